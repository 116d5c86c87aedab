package org.ordeal.gate;

import org.apache.commons.statistics.distribution.HypergeometricDistribution;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;

/**
 * The one comparison of two builds, for runs, crash images and conformance cases.
 *
 * <p>It is Fisher's exact test, one-sided, repeated after each try. All symptoms of a gate share
 * one budget of false closings (Bonferroni). The repetition spends more than the nominal budget and
 * the exact test less, so the constants were chosen by simulation: see {@code BuildComparisonTest}.
 *
 * @param symptoms the number of different symptoms that the candidate has shown in the whole gate
 * @param repetition of the tries; those on real processes take minutes, so fewer are made
 */
public record BuildComparison(int symptoms, Repetition repetition) {

  /** Nominal probability that chance alone closes a gate. */
  private static final double BUDGET = 0.03;

  /** A difference that chance gives more often than this needs no further trial. */
  private static final double UNREMARKABLE = 0.15;

  /** A symptom is rare once the candidate shows it in only one of so many tries. */
  private static final int RARE_ONE_IN = 6;

  /** The same for tries that are not simulated. */
  private static final int REAL_RARE_ONE_IN = 4;

  /** A symptom is common if the baseline shows it in at least one of so many tries. */
  private static final int COMMON_ONE_IN = 3;

  static final int MAX_CANDIDATE_TRIES = 24;
  static final int MAX_BASELINE_TRIES = 48;

  /** An amount is large above this multiple of the baseline's median, and above the minimum. */
  private static final int LARGE_FACTOR = 3;

  private static final int MIN_LARGE = 5;

  /**
   * Attributes a symptom that the candidate has shown.
   *
   * @param quietShorterTries tries of a shorter kind, in which the candidate did not show it again
   */
  public Attribution attribute(Samples candidate, Samples baseline, int quietShorterTries) {
    Attribution byFrequency = byFrequency(candidate, baseline, quietShorterTries);
    if (byFrequency == Attribution.REGRESSION || baseline.hits() == 0) {
      return byFrequency;
    }
    double large = large(baseline);
    if (candidate.above(large).hits() == 0) {
      return byFrequency;
    }
    return switch (byFrequency(candidate.above(large), baseline.above(large), quietShorterTries)) {
      case REGRESSION, LARGER -> Attribution.LARGER;
      case NEEDS_TRIALS -> Attribution.NEEDS_TRIALS;
      case TOO_RARE, INHERITED -> byFrequency;
    };
  }

  /** Returns whether some tries show a symptom, and no other try shows it clearly larger. */
  static boolean covers(Samples some, Samples others) {
    return some.hits() > 0 && others.above(large(some)).hits() == 0;
  }

  private static double large(Samples baseline) {
    return Math.max(MIN_LARGE, LARGE_FACTOR * baseline.median());
  }

  private Attribution byFrequency(Samples candidate, Samples baseline, int quietShorterTries) {
    double chance = chance(candidate, baseline);
    if (chance <= BUDGET / Math.max(1, symptoms)) {
      return Attribution.REGRESSION;
    }
    // A symptom that was rare may have become the rule, until one try of the candidate lacks it.
    boolean mayHaveGrown =
        candidate.hits() == candidate.size() && baseline.hits() * COMMON_ONE_IN < baseline.size();
    if (baseline.hits() > 0 && chance > UNREMARKABLE && !mayHaveGrown) {
      return Attribution.INHERITED;
    }
    int oneIn = isSimulated() ? RARE_ONE_IN : REAL_RARE_ONE_IN;
    boolean rare = candidate.sinceFirstHit() + quietShorterTries >= oneIn * candidate.hits();
    boolean exhausted = rare || candidate.size() >= MAX_CANDIDATE_TRIES;
    if (!exhausted || baseline.size() < wantedOfBaseline(candidate)) {
      return Attribution.NEEDS_TRIALS;
    }
    return baseline.hits() > 0 ? Attribution.INHERITED : Attribution.TOO_RARE;
  }

  /**
   * Returns the build that makes the next try of a symptom that needs trials. In the simulation the
   * baseline begins: every answer but "inherited" needs its tries anyway, and each further try of
   * the candidate may show another rare symptom.
   */
  public BuildRole nextTurn(Samples candidate, Samples baseline) {
    boolean begins = isSimulated() && baseline.hits() == 0 && baseline.size() < RARE_ONE_IN;
    return begins || baseline.size() < wantedOfBaseline(candidate)
        ? BuildRole.BASELINE
        : BuildRole.CANDIDATE;
  }

  /**
   * The baseline's tries serve later candidates too, so a symptom that recurs gets more of them.
   */
  private int wantedOfBaseline(Samples candidate) {
    int ofSingleHit = isSimulated() ? candidate.size() : 1;
    return Math.min(MAX_BASELINE_TRIES, candidate.hits() > 1 ? 2 * candidate.size() : ofSingleHit);
  }

  private boolean isSimulated() {
    return repetition == Repetition.EXACT;
  }

  /** Returns the probability that equal builds give the candidate at least so many of the hits. */
  private static double chance(Samples candidate, Samples baseline) {
    return HypergeometricDistribution.of(
            candidate.size() + baseline.size(),
            candidate.hits() + baseline.hits(),
            candidate.size())
        .survivalProbability(candidate.hits() - 1);
  }
}
