package org.ordeal.faults.disk.daemon;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;

/**
 * Result of the self-test: a cut on these disks must keep what was forced and drop what was not.
 *
 * @param disks the disk; or all that were cut at once
 * @param trusted whether every observation was as it must be; without it no verdict on durability
 *     may be given
 * @param observations what was written, forced, cut and found, one sentence each with its time
 */
public record DiskSelfTest(List<String> disks, boolean trusted, List<SelfTestStep> observations) {

  /** Number of repetitions of a trial that was slower than write-back by age. */
  private static final int AGAIN = 3;

  public DiskSelfTest {
    disks = List.copyOf(disks);
    observations = List.copyOf(observations);
  }

  /** One observation; {@code nanos} is {@link System#nanoTime()}. */
  public record SelfTestStep(
      long nanos, boolean expected, @JsonProperty("sentence") String message) {}

  static DiskSelfTest of(List<String> disks, List<SelfTestStep> seen) {
    return new DiskSelfTest(disks, seen.stream().allMatch(SelfTestStep::expected), seen);
  }

  /**
   * Tries each disk, and then all of them at once. On each, pages are written through a memory map
   * and through write, forced and not, and a file is made that nobody syncs; half a second later
   * the power is cut, and what is left is looked at, on the disk and in its backing directory. If
   * there are several, all are then cut while all are written to, in which no write may succeed
   * that began after a write to another disk had failed. That misses a gap shorter than a time
   * slice of the writers.
   *
   * <p>To be called before anything of worth is on the disks: the cuts drop all unsynced data.
   *
   * @return one for each disk in the order given, and where there are several one for all
   * @throws DiskException if the daemon fails, a disk can not be written, or the thread is
   *     interrupted
   */
  public static List<DiskSelfTest> prove(DiskControl control, List<String> disks)
      throws DiskException {
    List<DiskSelfTest> proofs = new ArrayList<>();
    List<SelfTestTrial> trials = new ArrayList<>();
    try {
      for (String disk : disks) {
        trials.add(SelfTestTrial.begin(control.disk(disk).options()));
      }
      TimeUnit.MILLISECONDS.sleep(SelfTestTrial.WATCHED_MILLIS);
      for (SelfTestTrial trial : trials) {
        proofs.add(settled(control, trial));
      }
      if (disks.size() > 1) {
        proofs.add(SharedCutTrial.run(control, disks));
      }
    } catch (DiskException e) {
      throw e;
    } catch (IOException e) {
      throw new DiskException("The disk self-test could not write on disks " + disks + ": " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DiskException("The disk self-test was interrupted.", e);
    } finally {
      trials.forEach(SelfTestTrial::close);
    }
    return proofs;
  }

  /** Ends a trial, and makes it again if the machine stood still: that says nothing of the disk. */
  private static DiskSelfTest settled(DiskControl control, SelfTestTrial first)
      throws IOException, InterruptedException {
    DiskSelfTest proof = first.end(control);
    boolean again = first.provesNothing();
    for (int i = 0; again && i < AGAIN; i++) {
      try (SelfTestTrial next = SelfTestTrial.begin(first.options())) {
        TimeUnit.MILLISECONDS.sleep(SelfTestTrial.WATCHED_MILLIS);
        proof = next.end(control);
        again = next.provesNothing();
      }
    }
    return proof;
  }
}
