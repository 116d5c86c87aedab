package org.ordeal.simulation.hooks;

import java.lang.ref.Reference;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.simulation.files.JdkFiles;
import org.ordeal.simulation.kernel.SimulatedProcess;

/**
 * Gives each process its own view of the JVM's one table of file locks. That table would refuse a
 * restarted process the lock that its killed predecessor held.
 */
public final class FileLockHooks {

  /** The locks of one process. The references are strong, so that no collection decides. */
  private record OwnLocks(List<FileLock> locks) {
    static List<FileLock> ofCaller() {
      return SimulatedProcess.current()
          .service(OwnLocks.class, () -> new OwnLocks(new ArrayList<>()))
          .locks();
    }
  }

  private FileLockHooks() {}

  @Intercepts("sun/nio/ch/FileLockTable.add")
  public static void add(Object table, FileLock lock) {
    JdkFiles.addLock(table, lock);
    if (Guards.inside()) {
      List<FileLock> own = OwnLocks.ofCaller();
      own.removeIf(earlier -> !earlier.isValid());
      own.add(lock);
    }
  }

  /** Refuses a region that overlaps a lock of the same process on the same file. */
  @Diverts(value = "sun/nio/ch/FileLockTable.checkList", when = "inside")
  public static void refuseOverlap(
      Object table, List<Reference<FileLock>> ofFile, long position, long size) {
    for (FileLock own : OwnLocks.ofCaller()) {
      if (own.overlaps(position, size) && ofFile.stream().anyMatch(held -> held.refersTo(own))) {
        throw new OverlappingFileLockException();
      }
    }
  }
}
