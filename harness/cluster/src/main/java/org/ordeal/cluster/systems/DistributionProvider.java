package org.ordeal.cluster.systems;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.UsageException;

/** {@code dist:<directory>}: an unpacked binary release of RocketMQ, or of a build of it. */
public final class DistributionProvider implements SystemProvider {

  private static final String SCHEME = "dist:";

  /** Returns the name of the system in a directory. */
  public static String nameOf(Path directory) {
    return SCHEME + directory;
  }

  /** Returns the directory that the name of a system has; empty for another kind of system. */
  public static Optional<String> directoryOf(String system) {
    return system.startsWith(SCHEME)
        ? Optional.of(system.substring(SCHEME.length()))
        : Optional.empty();
  }

  @Override
  public String usage() {
    return SCHEME + "<directory>";
  }

  @Override
  public String description() {
    return "an unpacked binary release, with its jars in lib/";
  }

  @Override
  public SystemTraits traits(String directory) {
    return SystemTraits.apache("the build of Apache RocketMQ in " + directory, version(directory));
  }

  /** Returns the release that a build comes from, by the name of its broker's jar; else nothing. */
  private static String version(String directory) {
    return Stream.ofNullable(new File(directory, "lib").list())
        .flatMap(Stream::of)
        .map(Pattern.compile("rocketmq-broker-([45]\\.\\d+\\.\\d+).*\\.jar")::matcher)
        .filter(Matcher::matches)
        .map(jar -> jar.group(1))
        .findFirst()
        .orElse("");
  }

  @Override
  public Optional<SystemUnderTest> outline(String argument) {
    return Optional.of(new ApacheSystem(scheme() + ":" + argument, "", List.of()));
  }

  @Override
  public void checkExists(String argument) {
    var _ = resolve(argument, _ -> {});
  }

  @Override
  public SystemUnderTest resolve(String directory, Consumer<String> progress) {
    if (directory.isEmpty()) {
      throw new UsageException("The system 'dist' needs a directory: dist:<directory>.");
    }
    String name = scheme() + ":" + directory;
    return CarriedSystem.or(
        name, () -> release(name, Path.of(directory).toAbsolutePath().normalize()));
  }

  /**
   * Returns the release in a directory.
   *
   * @param name what the system is called
   * @throws UsageException if the directory has no release
   */
  public static SystemUnderTest release(String name, Path directory) {
    ReleaseJars lib = ReleaseJars.of(directory);
    List<Path> jars = lib.jars();
    for (String part : List.of("namesrv", "broker")) {
      if (jars.stream().noneMatch(jar -> String.valueOf(jar.getFileName()).contains(part))) {
        throw new UsageException(
            "The release in %s has no %s jar in its folder lib/.".formatted(directory, part));
      }
    }
    ReleaseFolder folder = ReleaseFolder.of(directory, lib);
    folder.requireCodeOnlyInJars();
    String digest = BrokerJvm.chosen().qualify(folder.digest());
    return new ApacheSystem(name, digest, jars, folder.configuration(), null);
  }

  @Override
  public List<String> unusedFiles(String argument) {
    Path directory = Path.of(argument).toAbsolutePath().normalize();
    try {
      return ReleaseFolder.of(directory, ReleaseJars.of(directory)).unused();
    } catch (UsageException gone) {
      return List.of(); // Stored results can be judged without the files of their build.
    }
  }
}
