package org.ordeal.gate;

import org.apache.commons.statistics.distribution.BetaDistribution;

/** Bounds on the share of trials that fail, with 95 % confidence. */
public final class Confidence {

  private static final double LEVEL = 0.95;

  private Confidence() {}

  /**
   * Returns the upper bound on the probability of a failure (Clopper and Pearson, "The use of
   * confidence or fiducial limits", Biometrika 1934).
   */
  public static double upperBound(long failed, long passed) {
    return passed == 0
        ? 1
        : BetaDistribution.of((double) failed + 1, (double) passed)
            .inverseCumulativeProbability(LEVEL);
  }

  /** Returns the number of trials without a failure that bring the bound below a share. */
  public static long trialsFor(double share) {
    return (long) (Math.log(1 - LEVEL) / Math.log1p(-share)) + 1;
  }
}
