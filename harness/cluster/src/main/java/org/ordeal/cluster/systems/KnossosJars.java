package org.ordeal.cluster.systems;

import java.util.List;
import java.util.function.Consumer;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;

/** Fetches Knossos, which is published on Clojars only, into the user's Maven repository. */
public final class KnossosJars {

  /** Environment variable with the address of Clojars' repository, or of a mirror. */
  public static final String REPOSITORY = "ORDEAL_CLOJARS_URL";

  static final String ARTIFACT = "knossos:knossos:0.3.15";

  private KnossosJars() {}

  /**
   * Returns the class path of Knossos and all that it needs. Only the first call downloads.
   *
   * @param url of the repository; empty where a mirror in Maven's settings has Knossos
   * @param progress takes a line for each download
   * @throws EnvironmentException if it cannot be fetched
   */
  public static String classPath(String url, Consumer<String> progress) {
    RemoteRepository clojars = new RemoteRepository.Builder("clojars", "default", url).build();
    try (MavenCentral maven =
        url.isEmpty() ? new MavenCentral(progress) : new MavenCentral(progress, clojars)) {
      return Machine.classPath(maven.resolve(List.of(ARTIFACT)));
    } catch (DependencyResolutionException e) {
      throw new EnvironmentException(
          "Knossos (%s) could not be fetched%s. Set %s to the address of the Maven repository of Clojars or of a mirror, or take --engine native."
              .formatted(ARTIFACT, url.isEmpty() ? "" : ": " + e.getMessage(), REPOSITORY),
          e);
    }
  }
}
