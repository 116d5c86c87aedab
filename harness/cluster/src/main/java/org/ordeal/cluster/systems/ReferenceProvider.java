package org.ordeal.cluster.systems;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;

/**
 * {@code reference}: the broker of this project, as it was built last.
 *
 * <p>The home of the installation is told by the property {@code ordeal.home}; without it, it is
 * the nearest directory above the current one that has a reference broker in it.
 */
public final class ReferenceProvider implements SystemProvider {

  @Override
  public String usage() {
    return "reference";
  }

  @Override
  public String description() {
    return "the reference broker that comes with Ordeal";
  }

  @Override
  public Optional<SystemUnderTest> outline(String argument) {
    return Optional.of(new ReferenceSystem(scheme(), "", List.of(), Path.of("")));
  }

  @Override
  public SystemTraits traits(String argument) {
    return SystemTraits.reference("Ordeal's reference broker, not Apache RocketMQ");
  }

  @Override
  public SystemUnderTest resolve(String argument, Consumer<String> progress) {
    if (!argument.isEmpty()) {
      throw new UsageException(
          "The reference broker comes in one version: write 'reference', not 'reference:%s'."
              .formatted(argument));
    }
    List<Path> classPath = classPath();
    return new ReferenceSystem(
        "reference", BrokerJvm.chosen().qualify(Digests.of(classPath)), classPath, aotCache());
  }

  /**
   * Returns the classes and jars of the broker as it was built last.
   *
   * @throws EnvironmentException where it is not built
   */
  public static List<Path> classPath() {
    return classPath(build());
  }

  /** Returns the directory with the broker's jar and its {@code lib}: a release has no target. */
  private static Path build() {
    Path broker = home().resolve("reference-broker");
    return Files.isDirectory(broker.resolve("lib")) ? broker : broker.resolve("target");
  }

  /** Returns the ahead-of-time cache where {@code bin/aot-cache} puts it; it need not exist. */
  private static Path aotCache() {
    String caches = System.getProperty("ordeal.cache");
    return (caches == null ? build() : Path.of(caches)).resolve("reference-broker.aot");
  }

  private static List<Path> classPath(Path target) {
    List<Path> classPath = new ArrayList<>();
    classPath.add(ownClasses(target));
    Path lib = target.resolve("lib");
    try (Stream<Path> jars = Files.list(lib)) {
      jars.filter(jar -> jar.toString().endsWith(".jar")).sorted().forEach(classPath::add);
      if (!Files.exists(classPath.getFirst())) {
        throw new NoSuchFileException(classPath.getFirst().toString());
      }
    } catch (IOException e) {
      throw new EnvironmentException(
          "The reference broker is not built: %s lacks classes/ or lib/. Run './ordeal' once, or 'mvn -DskipTests package'."
              .formatted(target),
          e);
    }
    return classPath;
  }

  /**
   * Returns the jar of the reference broker's own classes, since ahead-of-time caches know jars
   * only; the directory of the classes where they have been compiled since, or there is no jar.
   */
  private static Path ownClasses(Path target) {
    Path classes = target.resolve("classes");
    try (Stream<Path> files = Files.list(target)) {
      List<Path> jars =
          files
              .filter(
                  file -> file.getFileName().toString().matches("ordeal-reference-broker-.*\\.jar"))
              .toList();
      if (jars.size() != 1) {
        return classes;
      }
      long packaged = jars.getFirst().toFile().lastModified();
      List<Path> compiled = Files.isDirectory(classes) ? FileTree.files(classes) : List.of();
      boolean stale = compiled.stream().anyMatch(file -> file.toFile().lastModified() > packaged);
      return stale ? classes : jars.getFirst();
    } catch (IOException | UncheckedIOException e) {
      return classes;
    }
  }

  /** Returns the directory of the installation or the checkout. */
  public static Path home() {
    String told = System.getProperty("ordeal.home");
    if (told != null) {
      return Path.of(told).toAbsolutePath();
    }
    Path here = Path.of("").toAbsolutePath();
    for (Path above = here; above != null; above = above.getParent()) {
      if (Files.isDirectory(above.resolve("reference-broker"))) {
        return above;
      }
    }
    return here;
  }
}
