package org.ordeal.verdict.guarantee;

import java.util.Map;

/**
 * The decision on some occurrences of anomalies.
 *
 * @param fact the reason, in a sentence; empty if the guarantee alone decides
 * @param waived numbers of the waived occurrences, by {@link Waiver#id}
 */
public record Ruling(RulingKind state, String fact, Map<String, Long> waived) {
  /** The decisions, mildest first. */
  public enum RulingKind {
    WAIVED,
    /** A fact is missing on which a waiver would rest. */
    UNDECIDED,
    VIOLATED
  }

  Ruling(RulingKind state, String fact) {
    this(state, fact, Map.of());
  }
}
