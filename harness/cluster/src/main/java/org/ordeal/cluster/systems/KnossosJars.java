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
  public static final String REPOSITORY = "ORDEAL_CLOJARS_URL";

  private static final String CLOJARS = "https://repo.clojars.org/";

  static final String ARTIFACT = "knossos:knossos:0.3.15";

  private KnossosJars() {}

  /**
   * Returns the class path of Knossos and all that it needs. Only the first call downloads.
   *
   * @param mirror address of a mirror; empty for Clojars itself
   * @param progress takes a line for each download
   * @throws EnvironmentException if it cannot be fetched
   */
  public static String classPath(String mirror, Consumer<String> progress) {
    String url = mirror.isEmpty() ? CLOJARS : mirror;
    RemoteRepository clojars = new RemoteRepository.Builder("clojars", "default", url).build();
    try (MavenCentral maven = new MavenCentral(progress, clojars)) {
      return Machine.classPath(maven.resolve(List.of(ARTIFACT)));
    } catch (DependencyResolutionException e) {
      throw new EnvironmentException(
          "Knossos (%s) could not be fetched from %s: %s. Set %s to the address of a mirror, or use --engine native."
              .formatted(ARTIFACT, url, e.getMessage(), REPOSITORY),
          e);
    }
  }
}
