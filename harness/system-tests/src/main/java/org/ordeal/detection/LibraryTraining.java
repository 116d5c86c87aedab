package org.ordeal.detection;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Training run for a {@link LibraryCache}. It loads the broker with a class loader of its own,
 * which keeps the broker's classes off the cached class path. Uses no other class of the harness.
 */
final class LibraryTraining {
  private LibraryTraining() {}

  /** Trains with the broker whose jar or class directory is the only argument. */
  public static void main(String[] arguments) throws Exception {
    try (var loader = new URLClassLoader(new URL[] {Path.of(arguments[0]).toUri().toURL()})) {
      Thread.currentThread().setContextClassLoader(loader);
      loader
          .loadClass("org.ordeal.broker.CacheTraining")
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[0]);
    }
  }
}
