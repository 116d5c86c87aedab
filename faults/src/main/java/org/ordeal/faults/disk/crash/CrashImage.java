package org.ordeal.faults.disk.crash;

import java.util.List;

/**
 * One outcome of a power loss. Numbers of writes are indices into {@link CrashPoint#writes()}.
 *
 * @param point the number of events before the power loss
 * @param lost writes that did not reach the disk; those that depend on them are lost too
 * @param torn versions of pages that arrived in part, on top of the last version that survives
 *     whole; later versions are lost
 */
public record CrashImage(int point, List<Integer> lost, List<Tear> torn) {
  public CrashImage {
    lost = List.copyOf(lost);
    torn = List.copyOf(torn);
  }

  /** The bytes {@code [from, to)} of a page that arrived: its first or its last sectors. */
  public record Tear(int write, int from, int to) {}
}
