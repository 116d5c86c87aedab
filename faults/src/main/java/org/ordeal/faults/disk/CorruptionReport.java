package org.ordeal.faults.disk;

import java.util.List;

/**
 * Damage done by a {@link Corruption}.
 *
 * @param damages one entry a place; empty if no file matched, so that nothing was damaged
 */
public record CorruptionReport(List<DamagedRange> damages) {
  public CorruptionReport {
    damages = List.copyOf(damages);
  }

  /**
   * One damaged place.
   *
   * @param path file within the disk
   * @param offset first byte that differs
   * @param description what was done, in words
   */
  public record DamagedRange(String path, long offset, String description) {}
}
