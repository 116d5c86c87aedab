package org.ordeal.cluster.systems;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.workloads.application.GrpcEndpoint;

/** {@code rocketmq:<version>}: a release of Apache RocketMQ from Maven Central. */
public final class RocketmqProvider implements SystemProvider {

  /** The newest release that Ordeal was tested with. */
  private static final String NEWEST = "5.5.1";

  private static final String GROUP = "org.apache.rocketmq:";
  private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z][0-9A-Za-z.\\-]*");

  /** Returns the name of the system that is a release, such as {@code 5.5.0}. */
  public static String nameOf(String release) {
    return "rocketmq:" + release;
  }

  private static String version(String argument) {
    return argument.isEmpty() ? NEWEST : argument;
  }

  @Override
  public String usage() {
    return "rocketmq:<version>";
  }

  @Override
  public String description() {
    return "a release of Apache RocketMQ, from Maven Central; without a version " + NEWEST;
  }

  @Override
  public List<String> known() {
    return Stream.of(
            "4.4.0", "4.9.7", "5.0.0", "5.1.0", "5.1.1", "5.1.4", "5.2.0", "5.3.3", "5.4.0",
            "5.5.0", NEWEST)
        .map(version -> scheme() + ":" + version)
        .toList();
  }

  @Override
  public Optional<SystemUnderTest> outline(String argument) {
    return Optional.of(new ApacheSystem(nameOf(version(argument)), "", List.of()));
  }

  @Override
  public SystemTraits traits(String argument) {
    String version = version(argument);
    return SystemTraits.apache("Apache RocketMQ " + version, version);
  }

  @Override
  public SystemUnderTest resolve(String argument, Consumer<String> progress) {
    String version = version(argument);
    if (!VERSION.matcher(version).matches()) {
      throw new UsageException(
          "The system 'rocketmq:%s' has no version that could exist. Known: %s."
              .formatted(version, String.join(", ", known())));
    }
    return CarriedSystem.or(nameOf(version), () -> fetch(version, progress));
  }

  private SystemUnderTest fetch(String version, Consumer<String> progress) {
    List<Path> jars = serverJars(version, progress);
    return new ApacheSystem(nameOf(version), BrokerJvm.chosen().qualify(Digests.of(jars)), jars);
  }

  /**
   * Returns the class path of the servers of a release, such as {@code 5.5.1}.
   *
   * @param progress takes a line if a download begins
   * @throws org.ordeal.model.failure.OrdealException if it does not exist, or cannot be fetched
   */
  public List<Path> serverJars(String version, Consumer<String> progress) {
    return jars(
        version,
        version.startsWith("4.")
            ? List.of("namesrv", "broker")
            : List.of("namesrv", "broker", "controller"),
        progress);
  }

  /** Returns the jars of the proxy of a system: of the same release, or else of the newest. */
  List<Path> proxyFor(String system, Consumer<String> progress) {
    String release = system.startsWith(nameOf("")) ? system.substring(nameOf("").length()) : NEWEST;
    return jars(release, List.of("proxy"), progress);
  }

  /**
   * Returns the jar of Apache's gRPC client, which has all that it needs inside.
   *
   * @param progress takes a line if a download begins
   * @throws EnvironmentException if it cannot be fetched
   */
  public static Path grpcClient(Consumer<String> progress) {
    try {
      return new RocketmqProvider()
          .jars(GrpcEndpoint.CLIENT_VERSION, List.of("client-java"), progress)
          .getFirst();
    } catch (UsageException | EnvironmentException e) {
      throw new EnvironmentException(
          "Apache's gRPC client (%srocketmq-client-java:%s) is not in the local Maven repository and could not be fetched."
              .formatted(GROUP, GrpcEndpoint.CLIENT_VERSION),
          e);
    }
  }

  private List<Path> jars(String version, List<String> modules, Consumer<String> progress) {
    List<String> artifacts =
        modules.stream().map(module -> GROUP + "rocketmq-" + module + ":" + version).toList();
    // A snapshot may have a newer build each time.
    return paths(
        version.endsWith("SNAPSHOT")
            ? fetch(version, artifacts, progress)
            : FileCache.ofUser()
                .answer(
                    "jars of %s with %s"
                        .formatted(artifacts, MavenOptions.of(System.getenv()).fingerprint()),
                    RocketmqProvider::paths,
                    () -> fetch(version, artifacts, progress)));
  }

  private static List<Path> paths(String lines) {
    return lines.lines().map(Path::of).toList();
  }

  /** Returns the jars of a release, one on each line. */
  private String fetch(String version, List<String> artifacts, Consumer<String> progress) {
    try (MavenRepositories central =
        new MavenRepositories(MavenOptions.of(System.getenv()), progress)) {
      try {
        return central.resolve(artifacts).stream()
            .map(jar -> jar.toAbsolutePath().toString())
            .collect(joining("\n"));
      } catch (DependencyResolutionException e) {
        throw unresolved(central, version, e);
      }
    }
  }

  private RuntimeException unresolved(
      MavenRepositories central, String version, DependencyResolutionException cause) {
    List<String> published;
    try {
      published = central.versions(GROUP + "rocketmq-broker");
    } catch (VersionRangeResolutionException e) {
      published = List.of();
    }
    if (published.isEmpty() || published.contains(version)) {
      return new EnvironmentException(
          "The jars of Apache RocketMQ %s could not be fetched. %s Without a repository, name your own with --system dist:DIR or image:apache/rocketmq:%1$s."
              .formatted(version, MavenRepositories.reason(cause)),
          cause);
    }
    return new UsageException(
        "There is no Apache RocketMQ '%s' in your Maven repositories. They have %s."
            .formatted(version, String.join(", ", published)),
        cause);
  }
}
