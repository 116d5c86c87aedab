package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.LinkStatistics;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.volume.Volume;

/** The way by which programs reach a volume, with its page cache: FUSE, or a simulation. */
public interface DiskMount {

  /** Mounts volumes. */
  @FunctionalInterface
  interface Mounter {
    DiskMount mount(DiskOptions options, Volume volume, Toxics toxics) throws IOException;
  }

  /** Gives the volume the dirty pages of memory maps; returns false if a fault holds them back. */
  boolean fetchMappedPages();

  /** Drops all that is cached, after a power loss. */
  void forgetAll() throws IOException;

  /** Drops the cached content of some files, after damage. */
  void forgetContents(List<Long> inodes) throws IOException;

  /** Ends all use of the volume, and returns whether the mount point is free again. */
  boolean unmount() throws IOException;

  /** Returns where a proxy must lead to; null for a disk without a link. */
  default @Nullable String linkTarget() {
    return null;
  }

  /** Returns the counters of its link; null for a disk without one. */
  default @Nullable LinkStatistics linkStatistics() {
    return null;
  }
}
