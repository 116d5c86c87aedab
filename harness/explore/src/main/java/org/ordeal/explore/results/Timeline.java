package org.ordeal.explore.results;

import java.util.List;

/**
 * The writes, syncs and acknowledgements before a crash, in the order of the disk's record.
 *
 * @param from the first event that is shown
 * @param crash the point of the crash; all events are before it
 * @param millis the time between both
 */
public record Timeline(int from, int crash, long millis, List<Lane> rows) {

  /** The kinds of event; a later one is drawn over an earlier one. */
  public enum Sign {
    WRITTEN("written, and in the image"),
    ACKNOWLEDGED("acknowledged"),
    SYNCED("synced"),
    LOST("written, and lost or torn"),
    AFFECTED("acknowledged, and affected");

    private final String legend;

    Sign(String legend) {
      this.legend = legend;
    }

    public String legend() {
      return legend;
    }
  }

  /** One event, by its number in the record. */
  public record Tick(int event, Sign sign) {}

  /** The events of one page, one file, or the clients. */
  public record Lane(String label, List<Tick> ticks) {}
}
