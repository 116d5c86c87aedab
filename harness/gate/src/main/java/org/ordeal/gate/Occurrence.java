package org.ordeal.gate;

import org.jspecify.annotations.Nullable;

/**
 * A symptom in one try.
 *
 * @param amount of messages or other things that it hit; at least 1
 * @param example a sentence for people, which no decision reads
 * @param sameInput null if its input was not repeated on a baseline
 */
public record Occurrence(
    Symptom symptom, long amount, String example, @Nullable SameInput sameInput) {

  public Occurrence {
    amount = Math.max(1, amount);
  }

  public Occurrence(Symptom symptom, long amount, String example) {
    this(symptom, amount, example, null);
  }

  /** Returns it without repetitions on another baseline than this one. */
  Occurrence against(String baselineDigest) {
    return sameInput == null || sameInput.baselineDigest().equals(baselineDigest)
        ? this
        : new Occurrence(symptom, amount, example);
  }
}
