package org.ordeal.cluster.simulation.host;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.simulation.load.LoadPolicy;
import org.ordeal.simulation.load.RewritingLoader;

/**
 * The class loaders of a worker, one for each build. They stay, and so does their compiled code.
 */
public final class ProgramLoaders {

  private static final Map<List<Path>, ClassLoader> LOADERS = new HashMap<>();

  private static final Map<String, ClassLoader> ROCKS_DB_LOADERS = new HashMap<>();

  private ProgramLoaders() {}

  /** Prepares the loader of a class path before a trial, unless there is one. */
  public static ClassLoader prepare(List<Path> classPath, LoadPolicy policy) {
    ClassLoader loader = LOADERS.get(classPath);
    if (loader == null) {
      loader = new RewritingLoader(classPath, policy, parentOf(classPath));
      LOADERS.put(List.copyOf(classPath), loader);
    }
    return loader;
  }

  /** Builds share their RocksDB: two copies of its native library crash a JVM that uses both. */
  private static ClassLoader parentOf(List<Path> classPath) {
    return RocksDbHandles.jarIn(classPath)
        .map(
            jar ->
                ROCKS_DB_LOADERS.computeIfAbsent(
                    RocksDbHandles.versionOf(jar), _ -> RocksDbHandles.loaderOf(jar)))
        .orElse(ClassLoader.getPlatformClassLoader());
  }

  /** Returns a loader that was prepared. */
  public static ClassLoader of(List<Path> classPath) {
    ClassLoader loader = LOADERS.get(classPath);
    if (loader == null) {
      throw new IllegalStateException("No build was prepared for " + classPath + ".");
    }
    return loader;
  }
}
