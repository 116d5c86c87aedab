package org.ordeal.faults.disk;

import org.jspecify.annotations.Nullable;

/**
 * Counters of one disk since it was mounted.
 *
 * @param epoch how often it lost power
 * @param bytesWritten bytes taken in
 * @param dirtyPages unsynced 4 KiB pages now
 * @param lateWritesDiscarded writes of an earlier epoch that came after the cut and were dropped
 * @param hostRefusal what the backing directory refused last, such as a write for which the host
 *     has no room; null where it never did. Not a fault, and nothing that a broker could answer for
 * @param link the way to its storage; null where there is none
 */
public record DiskStatistics(
    long epoch,
    long bytesWritten,
    long dirtyPages,
    long lateWritesDiscarded,
    @Nullable String hostRefusal,
    @Nullable LinkStatistics link) {}
