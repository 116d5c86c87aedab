package org.ordeal.faults.disk.server;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.volume.Inode;
import org.ordeal.faults.disk.volume.Volume;

/**
 * Makes the kernel hand the dirty pages of memory maps to the disk, without a sync. Each file stays
 * open here while a program has it open, so that one without such pages costs one system call and
 * no request. Thread-safe; the disk must go on serving while a method runs.
 */
final class KernelPages {
  private static final int WRITE_AND_WAIT = 7;

  private final Volume volume;
  private final Path mountPoint;
  private final Map<Inode, Integer> descriptors = new HashMap<>();

  KernelPages(Volume volume, Path mountPoint) {
    this.volume = volume;
    this.mountPoint = mountPoint;
  }

  /**
   * Fetches the pages of all open files.
   *
   * @param syncing a file that is left out, because its sync would make them durable
   */
  synchronized void fetch(@Nullable Inode syncing) {
    List<Inode> open = volume.openFiles();
    for (Inode file : List.copyOf(descriptors.keySet())) {
      if (!open.remove(file)) {
        close(file);
      } else if (file != syncing) {
        // Before it is closed: a program that has unmapped it may have left dirty pages.
        Libc.syncFileRange(descriptors.getOrDefault(file, -1), 0, 0, WRITE_AND_WAIT);
        if (file.opens() == 1) {
          close(file);
        }
      }
    }
    open.remove(syncing);
    for (Inode file : open) {
      String path = PathBytes.bytesOf(mountPoint + "/" + volume.path(file));
      int fd = Libc.open(path, Libc.O_RDONLY | Libc.O_CLOEXEC, 0);
      if (fd >= 0) {
        descriptors.put(file, fd);
        Libc.syncFileRange(fd, 0, 0, WRITE_AND_WAIT);
      }
    }
    if (!volume.isRecording()) {
      List.copyOf(descriptors.keySet()).forEach(this::close);
    }
  }

  private void close(Inode file) {
    Integer fd = descriptors.remove(file);
    if (fd != null) {
      Libc.close(fd);
    }
  }
}
