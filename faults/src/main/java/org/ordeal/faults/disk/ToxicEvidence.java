package org.ordeal.faults.disk;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Evidence of one {@link DiskToxic}, finished or active. All times are {@link System#nanoTime()},
 * which on Linux is one clock (CLOCK_MONOTONIC) for all processes of a machine.
 *
 * @param toxic the fault
 * @param removedNanos when it was removed, or null while it is active
 * @param delayed operations that it held back, by kind
 * @param failed operations that it failed, by kind
 * @param waiting operations that it holds back now
 * @param interrupted operations that it held back and whose caller was killed or gave up
 * @param bytes bytes of the operations that it hit
 * @param pagesDropped dirty pages that failed syncs have reported once and dropped
 * @param mappedWithoutSpace bytes of memory maps that a full disk refused after the store to the
 *     map had succeeded, as no local disk does
 * @param globUnmatched whether it has a glob that has matched the file of no operation
 * @param firstNanos when it first hit an operation, or null
 * @param samples the first operations that it hit, at most {@value #MAX_SAMPLES}
 */
public record ToxicEvidence(
    DiskToxic toxic,
    @Nullable Long removedNanos,
    Map<String, Long> delayed,
    Map<String, Long> failed,
    long waiting,
    long interrupted,
    long bytes,
    long pagesDropped,
    long mappedWithoutSpace,
    boolean globUnmatched,
    @Nullable Long firstNanos,
    List<HitSample> samples) {

  /** Bound on {@link #samples()}. */
  public static final int MAX_SAMPLES = 32;

  public ToxicEvidence {
    delayed = Map.copyOf(delayed);
    failed = Map.copyOf(failed);
    samples = List.copyOf(samples);
  }

  /** Operations that it hit, over all kinds. */
  public long hits() {
    return delayed.values().stream().mapToLong(Long::longValue).sum()
        + failed.values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * One operation that was hit.
   *
   * @param nanos when
   * @param operation its kind
   * @param path its file, within the disk
   * @param outcome what became of it, in words
   */
  public record HitSample(long nanos, String operation, String path, String outcome) {
    /** The outcome of the operation that a trap has caught. */
    public static final String TRAPPED = "caught";
  }
}
