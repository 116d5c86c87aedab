package org.ordeal.faults.disk;

import java.util.List;

/**
 * Effect of a power cut.
 *
 * @param cutNanos the instant of the cut: all operations were then either whole or not begun, on
 *     all disks
 * @param disks what each disk lost
 */
public record PowerLossReport(long cutNanos, List<Loss> disks) {
  public PowerLossReport {
    disks = List.copyOf(disks);
  }

  /**
   * Losses of one disk. Dirty pages of memory maps that the kernel had not yet handed to the disk
   * are not in these counts: they arrive after the cut and are counted in {@link
   * DiskStatistics#lateWritesDiscarded()}.
   *
   * @param disk its name
   * @param epoch its epoch after the cut
   * @param pagesLost unsynced 4 KiB pages that are gone
   * @param pagesKept unsynced pages that survived, torn ones included
   * @param pagesTorn survivors of which only some sectors arrived
   * @param metadataLost changes of names, sizes and attributes that are gone
   * @param metadataKept such changes that survived unsynced
   * @param requestsInFlight operations that stood at a fault in the instant of the cut, and are
   *     gone
   * @param files the files that lost something, at most {@value #MAX_FILES}
   */
  public record Loss(
      String disk,
      long epoch,
      long pagesLost,
      long pagesKept,
      long pagesTorn,
      long metadataLost,
      long metadataKept,
      long requestsInFlight,
      List<FileLoss> files) {
    /** Bound on {@link #files()}. */
    public static final int MAX_FILES = 256;

    public Loss {
      files = List.copyOf(files);
    }
  }

  /**
   * Losses of one file.
   *
   * @param path its path within the disk before the cut
   * @param firstLostByte position of the first byte that is not what was written, or -1
   */
  public record FileLoss(String path, long firstLostByte) {}
}
