package org.ordeal.campaigns.reproduce;

import org.ordeal.campaigns.Binomial;

/**
 * Share of runs that failed. Immutable.
 *
 * @param failures 0 to runs
 * @param runs the runs that proved something
 */
public record Frequency(int failures, int runs) {

  public static final Frequency NONE = new Frequency(0, 0);

  /** One-sided level of each bound: 95 % lie between the two. */
  private static final double LEVEL = 0.975;

  /** Probability of wrongly deciding that a fault is needed. */
  private static final double ERROR = 0.05;

  public Frequency {
    if (failures < 0 || runs < failures) {
      throw new IllegalArgumentException("%d failures in %d runs".formatted(failures, runs));
    }
  }

  Frequency plus(boolean failed) {
    return new Frequency(failures + (failed ? 1 : 0), runs + 1);
  }

  public Frequency plus(Frequency other) {
    return new Frequency(failures + other.failures, runs + other.runs);
  }

  /** Returns the share of runs that failed; 0 of none. */
  public double share() {
    return runs == 0 ? 0 : (double) failures / runs;
  }

  /** Returns the lower end of the 95 % interval of the probability of a failure. */
  public double low() {
    return 1 - Binomial.upperBound(runs - failures, runs, LEVEL);
  }

  /** Returns the upper end of the 95 % interval of the probability of a failure. */
  public double high() {
    return Binomial.upperBound(failures, runs, LEVEL);
  }

  /**
   * Returns how many runs without a failure show that a changed run fails less than half as often.
   * The estimate is lower than the share, which is too high where the last run is a failure.
   */
  public int quietRuns() {
    double probability = (failures - 0.5) / runs;
    return (int) Math.ceil(Math.log(ERROR) / Math.log1p(-probability / 2));
  }

  /** Returns the 95 % interval, such as {@code 0.62 to 0.97}. */
  String interval() {
    return "%.2f to %.2f".formatted(low(), high());
  }
}
