package org.ordeal.verdict.guarantee;

import org.jspecify.annotations.Nullable;
import org.ordeal.history.InconclusiveReason;

/**
 * The decision on one anomaly. Immutable.
 *
 * @param fact the reason, in a sentence; empty if the guarantee alone decides
 * @param row the row that waives it; null unless it is waived
 * @param gap the kind of gap that it leaves if it is undecided
 */
public record Ruling(
    RulingKind state, String fact, @Nullable Waiver row, InconclusiveReason.Kind gap) {
  /** The ruling on an anomaly that nothing waives. */
  public static final Ruling VIOLATION = new Ruling(RulingKind.VIOLATED, "");

  /** The decisions, mildest first. */
  public enum RulingKind {
    WAIVED,
    /** A fact is missing on which a waiver would rest. */
    UNDECIDED,
    VIOLATED
  }

  /** Makes a ruling that names no row. */
  public Ruling(RulingKind state, String fact) {
    this(state, fact, null, InconclusiveReason.Kind.UNDECIDED_CHECK);
  }

  /** Returns the ruling on an anomaly that leaves a gap of a kind. */
  public static Ruling undecided(InconclusiveReason.Kind gap, String why) {
    return new Ruling(RulingKind.UNDECIDED, why, null, gap);
  }

  static Ruling waived(Waiver row, String why) {
    return new Ruling(RulingKind.WAIVED, why, row, VIOLATION.gap);
  }
}
