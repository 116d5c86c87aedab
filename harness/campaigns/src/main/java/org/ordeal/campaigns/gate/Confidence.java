package org.ordeal.campaigns.gate;

import org.ordeal.campaigns.Binomial;

/** Says in words what a number of runs without a loss allows to conclude. */
final class Confidence {

  private static final double LEVEL = 0.95;

  private Confidence() {}

  /** Returns the upper bound on the share of lossy runs after clean runs; 1 for no run. */
  static double share(int runs) {
    return Binomial.upperBound(0, runs, LEVEL);
  }

  /** Returns how many runs without a loss it takes to undercut a share between 0 and 1. */
  static int runs(double share) {
    int runs = Math.max(1, (int) (Math.log1p(-LEVEL) / Math.log1p(-share)));
    while (share(runs) >= share) {
      runs++;
    }
    return runs;
  }

  /**
   * Returns the conclusion in words.
   *
   * @param runs number of runs without a loss
   * @param known number of runs with known failures: the conclusion is about all others
   */
  static String sentence(int runs, int known) {
    String conclusion = sentence(runs);
    return known == 0
        ? conclusion
        : "%s This leaves out %s with known failures."
            .formatted(conclusion, DemandReview.runs(known));
  }

  private static String sentence(int runs) {
    return runs == 0
        ? "No run kept its promise, so nothing can be said of how often messages are lost."
        : "%s without a loss %s, with 95 %% confidence: fewer than %s of such runs lose messages."
            .formatted(
                DemandReview.runs(runs),
                runs == 1 ? "says" : "say",
                percent(roundedUp(share(runs))));
  }

  /** Rounds up to a tenth of a percent, so that the sentence never claims too much. */
  private static double roundedUp(double share) {
    return Math.ceil(share * 1000) / 1000;
  }

  static String percent(double share) {
    double percent = share * 100;
    return percent == Math.rint(percent)
        ? "%.0f %%".formatted(percent)
        : "%.1f %%".formatted(percent);
  }
}
