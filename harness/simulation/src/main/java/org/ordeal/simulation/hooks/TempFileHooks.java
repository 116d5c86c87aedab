package org.ordeal.simulation.hooks;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.simulation.kernel.SimulatedProcess;

/**
 * Names the temporary files that a process makes outside of the trial's directory, and deletes them
 * when it ends.
 *
 * <p>All trials of a JVM share that folder. A name from the seed could exist there already, and the
 * JDK would draw further numbers of the trial for another. Nor may a name come twice: programs load
 * native libraries from such files, and the JVM loads a path for one class loader only.
 */
public final class TempFileHooks {
  private static final AtomicLong NAMES = new AtomicLong();

  private TempFileHooks() {}

  @Diverts(value = "java/io/File$TempDirectory.generateFile", when = "outlivesTrial")
  public static File newFile(String prefix, String suffix, File directory) {
    return newPath(prefix, suffix, directory.toPath()).toFile();
  }

  @Diverts(value = "java/nio/file/TempFileHelper.generatePath", when = "outlivesTrial")
  public static Path newPath(String prefix, String suffix, Path directory) {
    Path path = directory.resolve(prefix + NAMES.incrementAndGet() + suffix);
    SimulatedProcess.current()
        .own(
            () -> {
              var _ = path.toFile().delete(); // A folder with files goes with the JVM's own.
            });
    return path;
  }
}
