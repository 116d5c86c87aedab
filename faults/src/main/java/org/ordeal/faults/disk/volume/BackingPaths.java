package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathCalls;
import org.ordeal.faults.disk.volume.Inode.DurableName;

/**
 * Paths of inodes in the backing directory, each short enough for a system call and open to the
 * daemon.
 *
 * <p>The kernel takes no path above 4,096 bytes, though a tree may be deeper: beyond {@link
 * #MAX_PATH_LENGTH} a directory is reached by a descriptor of its own. Guarded by the volume's
 * name-space lock.
 */
final class BackingPaths {
  private static final int MAX_PATH_LENGTH = 3_000;
  private static final int O_PATH = 0x200000;
  private static final int OWNER = 0700;
  private static final int CAP_CHOWN = 0;
  private static final int CAP_DAC_OVERRIDE = 1;

  private final String root;
  private final long capabilities;

  BackingPaths(String root) throws IOException {
    this.root = root;
    this.capabilities = FuseSupport.capabilities();
  }

  /** Returns whether this process may give files to others. */
  boolean mayChown() {
    return (capabilities >>> CAP_CHOWN & 1) != 0;
  }

  /** Returns where an inode lies. */
  String of(Inode inode) throws ErrnoException {
    if (inode.orphanPath != null) {
      return inode.orphanPath;
    }
    for (DurableName durable : inode.durableNames) {
      return of(durable);
    }
    if (inode.id() == Volume.ROOT) {
      return root;
    }
    throw new ErrnoException(
        Errno.ENOENT, "inode " + inode.id() + " has no place in the backing directory");
  }

  /** Returns where a name lies, or will lie. */
  String of(DurableName name) throws ErrnoException {
    return within(name.directory()) + "/" + name.name();
  }

  private String within(Inode directory) throws ErrnoException {
    if (directory.descriptor < 0) {
      String path = of(directory);
      if (path.length() <= MAX_PATH_LENGTH) {
        return path;
      }
      int fd = Libc.open(path, O_PATH | Libc.O_CLOEXEC, 0);
      ErrnoException.check(fd, "open the directory", path);
      directory.descriptor = fd;
    }
    return "/proc/self/fd/" + directory.descriptor;
  }

  /** Closes the descriptor by which a directory was reached, if there is one. */
  static void release(Inode directory) {
    if (directory.descriptor >= 0) {
      Libc.close(directory.descriptor);
      directory.descriptor = -1;
    }
  }

  /** Modes to be restored. */
  final class Access implements AutoCloseable {
    private record Changed(String path, int mode) {}

    private final Deque<Changed> changed = new ArrayDeque<>();

    private void grant(Inode directory) throws ErrnoException {
      String path = of(directory);
      int mode = PathCalls.lstat(path).mode() & Inode.PERMISSIONS;
      if ((mode & OWNER) != OWNER && PathCalls.chmod(path, mode | OWNER) == 0) {
        changed.push(new Changed(path, mode));
      }
    }

    @Override
    public void close() {
      for (Changed each : changed) {
        int ignored = PathCalls.chmod(each.path(), each.mode());
      }
    }
  }

  /**
   * Opens directories and all above them to this process for a while: a program may have shut their
   * owner out before what is in them was committed. Whoever is root needs none of it.
   */
  Access access(Collection<Inode> directories) throws ErrnoException {
    Access access = new Access();
    if ((capabilities >>> CAP_DAC_OVERRIDE & 1) != 0) {
      return access;
    }
    try {
      for (Inode directory : directories) {
        for (Inode above : fromRoot(directory)) {
          access.grant(above);
        }
      }
      return access;
    } catch (ErrnoException e) {
      access.close();
      throw e;
    }
  }

  /** Directories that exist in the backing tree, from the root down to this one. */
  private static List<Inode> fromRoot(Inode directory) {
    List<Inode> chain = new ArrayList<>();
    Inode at = directory;
    while (true) {
      if (at.isPlaced()) {
        chain.add(at);
      }
      if (at.durableNames.isEmpty()) {
        return chain.reversed();
      }
      at = at.durableNames.iterator().next().directory();
    }
  }
}
