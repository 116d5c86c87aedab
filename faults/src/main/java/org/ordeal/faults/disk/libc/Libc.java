package org.ordeal.faults.disk.libc;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * System calls on open files and on the process itself. Each returns what the call returns, or the
 * negated error number (see {@link Errno}); none throws, but where it says so. Thread-safe.
 */
public final class Libc {
  public static final int O_RDONLY = 0;
  public static final int O_RDWR = 2;
  public static final int O_CREAT = 0x40;
  public static final int O_EXCL = 0x80;
  public static final int O_CLOEXEC = 0x80000;
  public static final int SEEK_DATA = 3;
  public static final int SEEK_HOLE = 4;
  public static final int FALLOC_FL_KEEP_SIZE = 1;
  public static final int FALLOC_FL_PUNCH_HOLE = 2;
  public static final int FALLOC_FL_ZERO_RANGE = 0x10;
  private static final int AT_EMPTY_PATH = 0x1000;
  private static final int STATX_BASIC = 0x7ff;

  private Libc() {}

  /** {@code kill(2)}. */
  public static int kill(int pid, int signal) {
    return Native.call("kill", pid, signal);
  }

  /** See {@code open(2)}. */
  public static int open(String path, int flags, int mode) {
    return Native.call("open", path, flags, mode);
  }

  /** See {@code close(2)}. */
  public static int close(int fd) {
    return Native.call("close", fd);
  }

  /** See {@code read(2)}. */
  public static long read(int fd, MemorySegment buffer, long length) {
    return Native.callLong("read", fd, buffer, length);
  }

  /** See {@code write(2)}. */
  public static long write(int fd, MemorySegment buffer, long length) {
    return Native.callLong("write", fd, buffer, length);
  }

  /** See {@code pread(2)}. */
  public static long pread(int fd, MemorySegment buffer, long length, long offset) {
    return Native.callLong("pread", fd, buffer, length, offset);
  }

  /** See {@code pwrite(2)}. */
  public static long pwrite(int fd, MemorySegment buffer, long length, long offset) {
    return Native.callLong("pwrite", fd, buffer, length, offset);
  }

  /** See {@code fdatasync(2)}. */
  public static int fdatasync(int fd) {
    return Native.call("fdatasync", fd);
  }

  /** See {@code ftruncate(2)}. */
  public static int ftruncate(int fd, long length) {
    return Native.call("ftruncate", fd, length);
  }

  /** See {@code fallocate(2)}. */
  public static int fallocate(int fd, int mode, long offset, long length) {
    return Native.call("fallocate", fd, mode, offset, length);
  }

  /** See {@code lseek(2)}. */
  public static long lseek(int fd, long offset, int whence) {
    return Native.callLong("lseek", fd, offset, whence);
  }

  /** See {@code sync_file_range(2)}. */
  public static int syncFileRange(int fd, long offset, long length, int flags) {
    return Native.call("sync_file_range", fd, offset, length, flags);
  }

  /** See {@code setsid(2)}. */
  public static int setsid() {
    return Native.call("setsid");
  }

  /** See {@code umask(2)}. */
  public static int umask(int mask) {
    return Native.call("umask", mask);
  }

  /** Returns the attributes of an open file. */
  public static FileStat fstat(int fd) throws ErrnoException {
    return stat(fd, "", AT_EMPTY_PATH);
  }

  /** See {@code statx(2)}. */
  static FileStat stat(int directory, String path, int flags) throws ErrnoException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(FileStat.SIZE, 8);
      int r = Native.call("statx", directory, path, flags, STATX_BASIC, buffer);
      ErrnoException.check(r, "stat", path);
      return FileStat.of(buffer);
    }
  }
}
