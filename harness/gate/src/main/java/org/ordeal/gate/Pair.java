package org.ordeal.gate;

import org.jspecify.annotations.Nullable;

/**
 * One symptom in the simulated tries of both builds with one seed. Immutable.
 *
 * @param baseline null if the baseline has not had the seed
 */
record Pair(Symptom symptom, TryResult candidate, @Nullable TryResult baseline) {

  /** The candidate's try, measured by the baseline's. */
  enum PairResult {
    WORSE,
    BETTER,
    NONE,
    /** The candidate has the symptom, and the baseline's try did not get far enough to show it. */
    UNTESTED,
    /** The baseline has yet to make its try. */
    PENDING
  }

  boolean hasSymptom() {
    return candidate.amount(symptom) > 0;
  }

  PairResult result() {
    if (baseline == null) {
      return PairResult.PENDING;
    }
    long own = candidate.amount(symptom);
    long earlier = baseline.amount(symptom);
    if (Samples.exceeds(own, earlier)) {
      return baseline.tests(symptom, candidate) ? PairResult.WORSE : PairResult.UNTESTED;
    }
    return Samples.exceeds(earlier, own) && candidate.tests(symptom, baseline)
        ? PairResult.BETTER
        : PairResult.NONE;
  }

  /** Returns whether the candidate has the symptom, and the baseline's try does not explain it. */
  boolean isUnexplained() {
    return hasSymptom() && result() != PairResult.NONE && result() != PairResult.BETTER;
  }
}
