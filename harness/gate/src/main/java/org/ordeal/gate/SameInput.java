package org.ordeal.gate;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * Repetitions of the very input on which the candidate has failed, on both builds by turns. They
 * can show a regression, and never rule one out: the baseline also fails on a crash image that
 * lacks a sync which only the candidate has left out. Immutable.
 *
 * @param baselineDigest of the build that was the baseline then
 * @param alike whether the baseline showed the same failure, and did not merely break down
 */
public record SameInput(
    String baselineDigest,
    Samples candidate,
    Samples baseline,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean alike) {

  /** Failures of the candidate that chance hardly gives in a row. */
  private static final int MIN_FAILURES = 5;

  /** Returns whether the candidate has always failed, and the baseline never. */
  boolean isRegression() {
    return candidate.hits() >= Math.max(MIN_FAILURES, candidate.size()) && baseline.hits() == 0;
  }
}
