package org.ordeal.faults.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.MountCalls;
import org.ordeal.faults.disk.libc.PathBytes;

/** Takes a mount away: directly where one may, else through {@code fusermount3}. */
public final class Unmounting {
  private static final int MNT_FORCE = 1;
  private static final int MNT_DETACH = 2;
  private static final int UMOUNT_NOFOLLOW = 8;

  private Unmounting() {}

  /**
   * Unmounts if nobody uses it; dirty pages go to the disk first. Returns whether it is unmounted,
   * be it by somebody else.
   */
  public static boolean gently(Path mountPoint) {
    int result = unmount(mountPoint, 0);
    boolean noMount = result == -Errno.EINVAL;
    return result == 0 || noMount || helper("-u", mountPoint);
  }

  /**
   * Takes the mount out of the name space at once; the kernel ends it when the last user lets go.
   */
  public static boolean lazily(Path mountPoint) {
    return unmount(mountPoint, MNT_DETACH) == 0 || helper("-uz", mountPoint);
  }

  /**
   * Ends the connection of a mount that is in use (its users get ENOTCONN), then takes it away.
   * Without the right to do that, the mount is taken away lazily.
   */
  public static boolean byForce(Path mountPoint) {
    return unmount(mountPoint, MNT_FORCE) == 0 || lazily(mountPoint);
  }

  private static int unmount(Path mountPoint, int flags) {
    return MountCalls.umount2(PathBytes.bytesOf(mountPoint.toString()), flags | UMOUNT_NOFOLLOW);
  }

  private static boolean helper(String options, Path mountPoint) {
    Path helper = FuseSupport.helper();
    if (helper == null) {
      return false;
    }

    try {
      Process process =
          new ProcessBuilder(helper.toString(), options, "--", mountPoint.toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return false;
      }
      return process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
