package org.ordeal.checks;

import java.util.List;
import org.ordeal.history.InconclusiveReason;

/**
 * Something that a run did not test, or could not decide. It rules out a pass for its time, which
 * is given in nanoseconds since the start of the run, both ends included. Immutable.
 */
public record Gap(InconclusiveReason.Kind kind, String message, long fromNanos, long toNanos) {
  /** Makes a gap of the whole run. */
  public Gap(InconclusiveReason.Kind kind, String message) {
    this(kind, message, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Returns the same gap for another time. */
  public Gap during(long from, long to) {
    return new Gap(kind, message, from, to);
  }

  /** Returns whether it has a moment in common with a time. */
  public boolean overlaps(long from, long to) {
    return fromNanos <= to && from <= toNanos;
  }

  /** Returns its form in results. */
  public InconclusiveReason reason() {
    return new InconclusiveReason(kind, message);
  }

  /** Returns a gap of the whole run for each reason. */
  public static List<Gap> of(List<InconclusiveReason> reasons) {
    return reasons.stream().map(why -> new Gap(why.kind(), why.message())).toList();
  }
}
