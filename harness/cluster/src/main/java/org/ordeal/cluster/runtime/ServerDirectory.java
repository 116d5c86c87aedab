package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.PrivateDirectory;

/** Chooses the directory in which the servers of a try run. */
public final class ServerDirectory {

  private ServerDirectory() {}

  /**
   * Returns the directory of the try itself, or a directory outside the store if a property is a
   * secret.
   *
   * @throws EnvironmentException if the latter cannot be made
   */
  public static PrivateDirectory open(Path published, Map<String, String> properties) {
    Path root = Machine.cache("private");
    try {
      return PrivateDirectory.open(published, Secrets.of(properties), root);
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "Servers with a secret property run in %s, which cannot be written: %s. Set XDG_CACHE_HOME to another folder."
              .formatted(root, unwritable),
          unwritable);
    }
  }
}
