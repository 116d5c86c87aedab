package org.ordeal.faults.disk.libc;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * System calls on what a path names; symbolic links are never followed. A path has one char for
 * each byte (see {@link PathBytes}). Each returns what the call returns, or the negated error
 * number (see {@link Errno}); none throws, but where it says so. Thread-safe.
 */
public final class PathCalls {
  public static final int RENAME_EXCHANGE = 2;
  private static final int AT_FDCWD = -100;
  private static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int AT_STATX_FORCE_SYNC = 0x2000;

  /** glibc has a function for this system call only since 2.30. */
  private static final long SYS_GETDENTS64 =
      "amd64".equals(System.getProperty("os.arch")) ? 217 : 61;

  private PathCalls() {}

  /** See {@code mkdir(2)}. */
  public static int mkdir(String path, int mode) {
    return Native.call("mkdir", path, mode);
  }

  /** See {@code mknod(2)}. */
  public static int mknod(String path, int mode, long device) {
    return Native.call("mknod", path, mode, device);
  }

  /** See {@code unlink(2)}. */
  public static int unlink(String path) {
    return Native.call("unlink", path);
  }

  /** See {@code rmdir(2)}. */
  public static int rmdir(String path) {
    return Native.call("rmdir", path);
  }

  /** See {@code link(2)}. */
  public static int link(String existing, String path) {
    return Native.call("link", existing, path);
  }

  /** See {@code symlink(2)}. */
  public static int symlink(String target, String path) {
    return Native.call("symlink", target, path);
  }

  /** See {@code chmod(2)}. */
  public static int chmod(String path, int mode) {
    return Native.call("chmod", path, mode);
  }

  /** See {@code lchown(2)}. */
  public static int lchown(String path, int uid, int gid) {
    return Native.call("lchown", path, uid, gid);
  }

  /** See {@code lsetxattr(2)}. */
  public static int lsetxattr(
      String path, String name, MemorySegment value, long length, int flags) {
    return Native.call("lsetxattr", path, name, value, length, flags);
  }

  /** See {@code lremovexattr(2)}. */
  public static int lremovexattr(String path, String name) {
    return Native.call("lremovexattr", path, name);
  }

  /** See {@code renameat2(2)}, with absolute paths; flags 0 replaces. */
  public static int rename(String from, String to, int flags) {
    return Native.call("renameat2", AT_FDCWD, from, AT_FDCWD, to, flags);
  }

  /**
   * Returns the attributes of a path, symbolic links not followed.
   *
   * @throws ErrnoException if it names nothing, or for any other reason
   */
  public static FileStat lstat(String path) throws ErrnoException {
    return Libc.stat(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW);
  }

  /**
   * The same, asked of whoever serves the path's file system instead of the kernel's cache, which
   * outlives a server by as long as that has let it. May wait for ever.
   *
   * @throws ErrnoException as {@link #lstat}; ENOTCONN or ECONNABORTED where the server is gone
   */
  public static FileStat lstatUncached(String path) throws ErrnoException {
    return Libc.stat(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW | AT_STATX_FORCE_SYNC);
  }

  /** Sets both times of a path, in nanoseconds since 1970; symbolic links not followed. */
  public static int setTimes(String path, long atime, long mtime) {
    return Native.call("utimensat", AT_FDCWD, path, times(atime, mtime), AT_SYMLINK_NOFOLLOW);
  }

  /** Sets both times of an open file, in nanoseconds since 1970. */
  public static int setTimes(int fd, long atime, long mtime) {
    return Native.call("futimens", fd, times(atime, mtime));
  }

  private static long[] times(long atime, long mtime) {
    long second = 1_000_000_000L;
    return new long[] {
      Math.floorDiv(atime, second),
      Math.floorMod(atime, second),
      Math.floorDiv(mtime, second),
      Math.floorMod(mtime, second)
    };
  }

  /**
   * The target of a symbolic link.
   *
   * @throws ErrnoException if it can not be read
   */
  public static String readlink(String path) throws ErrnoException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(4096);
      long r = Native.callLong("readlink", path, buffer, 4096L);
      ErrnoException.check(r, "readlink", path);
      return PathBytes.latin1(buffer.asSlice(0, r).toArray(ValueLayout.JAVA_BYTE));
    }
  }

  /**
   * The value of an extended attribute of a path.
   *
   * @throws ErrnoException ENODATA if it has none of that name
   */
  public static byte[] getXattr(String path, String name) throws ErrnoException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(65536);
      long r = Native.callLong("lgetxattr", path, name, buffer, 65536L);
      ErrnoException.check(r, "getxattr", path);
      return buffer.asSlice(0, r).toArray(ValueLayout.JAVA_BYTE);
    }
  }

  /** The names of a path's extended attributes; none where the file system has no such thing. */
  public static List<String> listXattr(String path) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(65536);
      long r = Native.callLong("llistxattr", path, buffer, 65536L);
      if (r <= 0) {
        return List.of();
      }
      String names = PathBytes.latin1(buffer.asSlice(0, r).toArray(ValueLayout.JAVA_BYTE));
      return List.of(names.split("\0"));
    }
  }

  /**
   * The names in a directory, without {@code .} and {@code ..}.
   *
   * @throws ErrnoException if it can not be read
   */
  public static List<String> list(String path) throws ErrnoException {
    int fd = Libc.open(path, Libc.O_RDONLY | Libc.O_CLOEXEC, 0);
    ErrnoException.check(fd, "open directory", path);
    List<String> names = new ArrayList<>();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(65536, 8);
      while (true) {
        long r = Native.callLong("syscall", SYS_GETDENTS64, (long) fd, buffer, 65536L);
        ErrnoException.check(r, "read directory", path);
        if (r == 0) {
          return names;
        }
        for (long at = 0;
            at < r;
            at += Short.toUnsignedInt(buffer.get(ValueLayout.JAVA_SHORT, at + 16))) {
          String name = buffer.asSlice(at + 19).getString(0, StandardCharsets.ISO_8859_1);
          if (!name.equals(".") && !name.equals("..")) {
            names.add(name);
          }
        }
      }
    } finally {
      Libc.close(fd);
    }
  }
}
