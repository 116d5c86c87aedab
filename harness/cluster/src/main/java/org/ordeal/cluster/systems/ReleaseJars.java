package org.ordeal.cluster.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.model.failure.UsageException;

/**
 * The jars of an unpacked release, in the order of the class path.
 *
 * <p>Apache's start script names {@code lib/*}, which a JVM expands in no defined order. So the
 * order must not matter for RocketMQ's classes, or be stated: by {@code lib/classpath}, with a name
 * on each line, or by a name that begins with {@code 0-}, which comes first.
 *
 * @param orderFile {@code lib/classpath}, if it exists
 */
record ReleaseJars(List<Path> jars, Optional<Path> orderFile) {

  /**
   * Lists the jars of a release.
   *
   * @throws UsageException if there is no {@code lib/}, or {@code lib/classpath} does not match it
   */
  static ReleaseJars of(Path release) {
    Path lib = release.resolve("lib");
    Path order = lib.resolve("classpath");
    try (Stream<Path> files = Files.list(lib)) {
      List<Path> present =
          files
              .filter(ReleaseJars::isJar)
              .sorted(
                  Comparator.comparing((Path jar) -> !comesFirst(jar))
                      .thenComparing(Comparator.naturalOrder()))
              .toList();
      return Files.exists(order)
          ? new ReleaseJars(stated(lib, order, present), Optional.of(order))
          : new ReleaseJars(present, Optional.empty());
    } catch (IOException e) {
      throw new UsageException(
          "There is no unpacked release in %s: its folder lib/ could not be read (%s)."
              .formatted(release, e),
          e);
    }
  }

  /** Returns whether {@code lib/*} would match the name of a file. */
  static boolean isJar(Path file) {
    return file.toString().endsWith(".jar") || file.toString().endsWith(".JAR");
  }

  private static boolean comesFirst(Path jar) {
    return String.valueOf(jar.getFileName()).startsWith("0-");
  }

  private static List<Path> stated(Path lib, Path order, List<Path> present) throws IOException {
    List<Path> named =
        Files.readAllLines(order).stream()
            .filter(line -> !line.isBlank())
            .map(line -> lib.resolve(line.strip()).normalize())
            .toList();
    for (Path jar : named) {
      if (!Files.isRegularFile(jar)) {
        throw new UsageException("%s names '%s', which is no file.".formatted(order, jar));
      }
    }
    for (Path jar : present) {
      if (!named.contains(jar.normalize())) {
        throw new UsageException(
            "%s does not name %s, which Apache's start script would load. Add its name, or delete the jar."
                .formatted(order, jar.getFileName()));
      }
    }
    return named;
  }

  /** Describes the first class that has two versions in no stated order. */
  Optional<String> conflict(List<JarIndex> indexes) {
    if (orderFile.isPresent()) {
      return Optional.empty();
    }
    Map<String, JarIndex> firstCopies = new HashMap<>();
    for (JarIndex index : indexes.stream().filter(JarIndex::hasRocketmqClasses).toList()) {
      for (String name : index.checksums().keySet()) {
        JarIndex first = JarIndex.isClass(name) ? firstCopies.putIfAbsent(name, index) : null;
        if (first != null
            && comesFirst(first.jar()) == comesFirst(index.jar())
            && !Objects.equals(first.checksums().get(name), index.checksums().get(name))) {
          return Optional.of(
              "%s and %s have different versions of %s, and Apache's start script may load either. Delete the old jar, or state the order: list all jars in lib/classpath, or begin only the name of the first with '0-'."
                  .formatted(first.jar(), index.jar().getFileName(), name));
        }
      }
    }
    return Optional.empty();
  }
}
