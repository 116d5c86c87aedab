package org.ordeal.gate;

/**
 * Repetitions of the very input on which the candidate has failed, on both builds by turns. They
 * can show a regression, and never rule one out: the baseline also fails on a crash image that
 * lacks a sync which only the candidate has left out. Immutable.
 *
 * @param baselineDigest of the build that was the baseline then
 */
public record SameInput(String baselineDigest, Samples candidate, Samples baseline) {

  /** Failures of the candidate that chance hardly gives in a row. */
  private static final int MIN_FAILURES = 5;

  /** Returns whether the candidate has always failed, and the baseline never. */
  boolean isRegression() {
    return candidate.hits() >= Math.max(MIN_FAILURES, candidate.size()) && baseline.hits() == 0;
  }
}
