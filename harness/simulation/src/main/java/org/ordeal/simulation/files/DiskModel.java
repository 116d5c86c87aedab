package org.ordeal.simulation.files;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A disk below a directory. It is told of each change just before the real file gets it, and may
 * make the caller wait, or refuse with a {@link DiskError}. It ignores a call that is wrong in
 * itself, such as the removal of a missing file: the real call then fails in the usual way. Paths
 * are relative to the directory, which is the empty path.
 */
public interface DiskModel {

  /** Size of a disk, as programs are told. */
  long CAPACITY_BYTES = 1L << 40;

  /** The failure of a system call by a fault. */
  final class DiskError extends IOException {
    private final int errno;

    public DiskError(int errno, String message) {
      super(message);
      this.errno = errno;
    }

    public int errno() {
      return errno;
    }
  }

  /** What an open does if the file exists, and if it does not. */
  enum Creation {
    NEVER,
    IF_MISSING,
    MUST
  }

  /** A file or directory that is open. */
  interface DiskFile {

    /** Returns what is equal for all that have opened the same file. */
    Object identity();

    /** Writes the first bytes, and returns their number: at least one, if there are any. */
    int write(long position, MemorySegment bytes) throws DiskError;

    /** Takes pages of a mapping. It never waits, and the next sync reports a failure. */
    void writeMapped(long position, MemorySegment pages);

    void resize(long size) throws DiskError;

    void sync(boolean dataOnly) throws DiskError;

    /** Closes it, and never waits. */
    void close();
  }

  /** Opens a file or directory; null if the real call will fail, or the model does not know it. */
  @Nullable DiskFile open(String path, Creation creation) throws DiskError;

  void makeDirectory(String path) throws DiskError;

  /** Removes a file or an empty directory. */
  void remove(String path) throws DiskError;

  void rename(String from, String to) throws DiskError;

  void link(String existing, String added) throws DiskError;

  void setModified(String path, long nanos) throws DiskError;

  /** Returns the time of the last change, in nanoseconds since 1970. */
  OptionalLong modifiedNanos(String path);

  long freeBytes();

  /** Notes that native code has stored data in a directory, past this model. */
  void bypassed(String path);

  /** Follows the real call, so that a fault can hold the caller after its change took effect. */
  void finishCall();
}
