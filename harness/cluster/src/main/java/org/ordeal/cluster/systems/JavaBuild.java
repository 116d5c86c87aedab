package org.ordeal.cluster.systems;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.cluster.SystemUnderTest;

/**
 * A build of Apache RocketMQ or of the reference as plain data, so that another JVM gets exactly
 * the same build without resolving it again.
 *
 * @param homeFiles as for Apache's builds; empty for the reference
 */
public record JavaBuild(
    String name,
    String digest,
    boolean reference,
    List<String> classPath,
    Map<String, String> homeFiles) {

  public JavaBuild {
    classPath = List.copyOf(classPath);
    homeFiles = Map.copyOf(homeFiles);
  }

  /** Describes a system; empty if it is another program, or comes as an image. */
  public static Optional<JavaBuild> of(SystemUnderTest system) {
    if (system instanceof ApacheSystem apache) {
      return Optional.of(of(system, false, apache.jars(), apache.homeFiles()));
    }
    return system instanceof ReferenceSystem own
        ? Optional.of(of(system, true, own.classPath(), Map.of()))
        : Optional.empty();
  }

  private static JavaBuild of(
      SystemUnderTest system, boolean reference, List<Path> entries, Map<String, String> files) {
    List<String> classPath = entries.stream().map(one -> one.toAbsolutePath().toString()).toList();
    return new JavaBuild(system.name(), system.digest(), reference, classPath, files);
  }

  public SystemUnderTest system() {
    List<Path> entries = classPath.stream().map(Path::of).toList();
    return reference
        ? new ReferenceSystem(name, digest, entries, Path.of("none"))
        : new ApacheSystem(name, digest, entries, homeFiles, null);
  }
}
