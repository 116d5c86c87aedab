package org.ordeal.simulation.hooks;

import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.kernel.JdkThreads;
import org.ordeal.simulation.kernel.SimulatedThread;

/** The conditions of {@link Diverts}. */
public final class Guards {

  private Guards() {}

  public static boolean always() {
    return true;
  }

  /** Returns whether the caller is a simulated thread. */
  public static boolean inside() {
    return SimulatedThread.current() != null;
  }

  /** Returns whether the caller is simulated, and in no code that runs once in a JVM. */
  public static boolean inTrial() {
    SimulatedThread thread = SimulatedThread.current();
    return thread != null && !thread.runsOnce();
  }

  public static boolean isSimulated(@Nullable Thread thread) {
    return thread != null && JdkThreads.simulated(thread) != null;
  }

  /** Returns whether a thread is one that a simulated program has started. */
  public static boolean isFacade(@Nullable Thread thread) {
    return thread != null && isSimulated(thread) && !thread.isVirtual();
  }

  /**
   * Returns whether a simulated thread makes a temporary file in a folder that is not the trial's.
   * Code that runs once counts too: it runs again, with the same random numbers, for another build.
   */
  public static boolean outlivesTrial(String prefix, String suffix, Object directory) {
    return inside() && Mounts.find(directory.toString()) == null;
  }

  /**
   * Returns whether the action of a cleaner may refer to objects of a simulated program. Those of
   * arenas and of zlib only free native memory, which nobody else would free.
   */
  public static boolean cleansProgram(Cleaner cleaner, Object owner, Runnable action) {
    String type = action.getClass().getName();
    return inTrial()
        && !type.startsWith("jdk.internal.foreign.")
        && !type.startsWith("java.util.zip.");
  }

  public static boolean isOnDisk(Path path) {
    Mounts.TrialPath found = Mounts.find(path.toString());
    return found != null && found.disk() != null;
  }

  public static boolean copiesFileToDisk(Path source, Path target) {
    return isOnDisk(target) && Files.isRegularFile(source);
  }
}
