package org.ordeal.gate;

import org.ordeal.history.text.Labeled;

/** The answer of {@link BuildComparison} on one symptom. */
public enum Attribution implements Labeled {
  /** The candidate shows it again and again where the baseline does not. */
  REGRESSION,
  /** Both builds show it, and the candidate again and again clearly larger. */
  LARGER,
  /** The candidate fails again and again on a crash image that the baseline passes. */
  ON_SAME_INPUT,
  /** A loss that did not recur, and the like of which the baseline has never had. */
  NEW_LOSS,
  NEEDS_TRIALS,
  /** The baseline has not shown it like this, and further tries did not confirm a regression. */
  TOO_RARE,
  /** The baseline shows it too, and about as large. */
  INHERITED;

  public boolean isWorse() {
    return compareTo(NEEDS_TRIALS) < 0;
  }
}
