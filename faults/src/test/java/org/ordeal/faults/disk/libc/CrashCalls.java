package org.ordeal.faults.disk.libc;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;

/** System calls that only the comparison with real file systems needs. */
public final class CrashCalls {
  private static final long GOING_DOWN = 0x8004587dL;

  private CrashCalls() {}

  /** See {@code fsync(2)}. */
  public static int fsync(int fd) {
    return Native.call("fsync", fd);
  }

  /**
   * Shuts an ext4 or xfs file system down as a power loss would; flags as of {@code
   * EXT4_IOC_SHUTDOWN}.
   */
  public static int shutDown(int fd, int flags) {
    try (Arena arena = Arena.ofConfined()) {
      return Native.call("ioctl", fd, GOING_DOWN, arena.allocateFrom(JAVA_INT, flags));
    }
  }
}
