package org.ordeal.cluster.systems;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;

/** Fetches Knossos, which is published on Clojars only, into the user's Maven repository. */
public final class KnossosJars {

  /** Environment variable with an address of Clojars, which no mirror of Maven replaces. */
  private static final String REPOSITORY = "ORDEAL_CLOJARS_URL";

  /** Environment variable with folders and jars that have Knossos and its libraries. */
  private static final String CLASS_PATH = "ORDEAL_KNOSSOS_CLASSPATH";

  private static final String CLOJARS = "https://repo.clojars.org/";

  static final String ARTIFACT = "knossos:knossos:0.3.15";

  private KnossosJars() {}

  /**
   * Returns the class path of Knossos and all that it needs. Only the first call downloads.
   *
   * @param progress takes a line if a download begins
   * @throws EnvironmentException if it cannot be fetched
   */
  public static String classPath(Consumer<String> progress) {
    return classPath(System.getenv(), progress);
  }

  static String classPath(Map<String, String> environment, Consumer<String> progress) {
    String given = environment.getOrDefault(CLASS_PATH, "");
    if (!given.isEmpty()) {
      return given;
    }
    String mirror = environment.getOrDefault(REPOSITORY, "");
    try (MavenRepositories maven = new MavenRepositories(MavenOptions.of(environment), progress)) {
      if (mirror.isEmpty()) {
        maven.add(clojars(CLOJARS));
      } else {
        maven.addUnmirrored(clojars(mirror));
      }
      return Machine.classPath(maven.resolve(List.of(ARTIFACT)));
    } catch (DependencyResolutionException e) {
      throw new EnvironmentException(
          "Knossos could not be fetched. %s Only Clojars has it: add Clojars to your mirror, set %s to an address of Clojars, or set %s to the jars."
              .formatted(MavenRepositories.reason(e), REPOSITORY, CLASS_PATH),
          e);
    }
  }

  private static RemoteRepository clojars(String url) {
    return new RemoteRepository.Builder("clojars", "default", url).build();
  }
}
