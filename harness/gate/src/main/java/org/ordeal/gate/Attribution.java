package org.ordeal.gate;

import org.ordeal.history.text.Labeled;

/** The answer of {@link BuildComparison} on one symptom. */
public enum Attribution implements Labeled {
  /** The candidate shows it clearly more often than the baseline. */
  REGRESSION,
  /** The candidate shows it clearly more often with a large amount. */
  LARGER,
  /**
   * No kind of try decides, but in all kinds together the candidate shows it clearly more often.
   */
  SPREAD,

  /** The candidate fails again and again on an input that the baseline passes. */
  ON_SAME_INPUT,
  NEEDS_TRIALS,
  /** Only the candidate has shown it, and too seldom to tell the builds apart. */
  TOO_RARE,
  /** The baseline shows it about as often, and about as large. */
  INHERITED;

  public boolean isWorse() {
    return this == REGRESSION || this == LARGER || this == SPREAD || this == ON_SAME_INPUT;
  }
}
