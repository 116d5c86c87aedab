package org.ordeal.gate;

/**
 * Repetitions of the very input on which the candidate has failed, on both builds by turns. They
 * can show a regression, and never rule one out: the baseline also fails on a crash image that
 * lacks a sync which only the candidate has left out. Immutable.
 *
 * @param baselineDigest of the build that was the baseline then
 */
public record SameInput(String baselineDigest, Samples candidate, Samples baseline) {

  /** Returns whether the candidate has always failed, and the baseline never. */
  boolean isUnanimous() {
    return candidate.hits() == candidate.size() && baseline.hits() == 0;
  }
}
