package org.ordeal.cluster.systems;

import java.util.List;
import java.util.function.Consumer;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;

/** Fetches Knossos, which is published on Clojars only, into the user's Maven repository. */
public final class KnossosJars {

  /** Environment variable with the address of a mirror of Clojars. */
  private static final String REPOSITORY = "ORDEAL_CLOJARS_URL";

  /** Environment variable with folders and jars that have Knossos and its libraries. */
  private static final String CLASS_PATH = "ORDEAL_KNOSSOS_CLASSPATH";

  private static final String CLOJARS = "https://repo.clojars.org/";

  static final String ARTIFACT = "knossos:knossos:0.3.15";

  private KnossosJars() {}

  /**
   * Returns the class path of Knossos and all that it needs. Only the first call downloads.
   *
   * @param progress takes a line for each download
   * @throws EnvironmentException if it cannot be fetched
   */
  public static String classPath(Consumer<String> progress) {
    String given = System.getenv().getOrDefault(CLASS_PATH, "");
    return given.isEmpty() ? fetch(System.getenv().getOrDefault(REPOSITORY, ""), progress) : given;
  }

  /** Fetches from a mirror, or from Clojars itself if the address is empty. */
  static String fetch(String mirror, Consumer<String> progress) {
    String url = mirror.isEmpty() ? CLOJARS : mirror;
    RemoteRepository clojars = new RemoteRepository.Builder("clojars", "default", url).build();
    try (MavenCentral maven = new MavenCentral(progress, clojars)) {
      return Machine.classPath(maven.resolve(List.of(ARTIFACT)));
    } catch (DependencyResolutionException e) {
      throw new EnvironmentException(
          "Knossos (%s) could not be fetched from %s: %s. Set %s to the address of a mirror, or %s to its jars."
              .formatted(ARTIFACT, url, e.getMessage(), REPOSITORY, CLASS_PATH),
          e);
    }
  }
}
