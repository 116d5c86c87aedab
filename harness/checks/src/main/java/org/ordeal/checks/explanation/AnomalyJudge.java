package org.ordeal.checks.explanation;

/**
 * Receives the anomalies that a check finds and rules on each by the table of waivers. A check says
 * only which state was at risk, and when. It knows neither the faults that waive an anomaly nor
 * their grace periods. Not thread-safe.
 */
public interface AnomalyJudge {
  /** Waives nothing, so that the result of a check lists every anomaly. */
  AnomalyJudge STRICT = risks -> false;

  /**
   * Returns whether an anomaly with these risks would be waived, and counts nothing. Checks use it
   * to measure their coverage: an operation that could not have failed the run has tested nothing.
   */
  boolean wouldWaive(RiskInterval... risks);

  /**
   * Reports one anomaly, and returns whether it is waived. The judge counts a waived anomaly; the
   * check lists every other anomaly in its result.
   *
   * @param risks the ways in which it can have come about; a waiver for any of them suffices
   */
  default boolean waives(RiskInterval... risks) {
    return wouldWaive(risks);
  }
}
