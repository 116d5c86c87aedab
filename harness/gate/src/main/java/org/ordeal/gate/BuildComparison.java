package org.ordeal.gate;

import java.util.List;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult.TryState;

/**
 * The one comparison of two builds, for runs, crash images and conformance cases.
 *
 * <p>It is Fisher's exact test, one-sided, repeated after each try. All symptoms of a gate share
 * one budget of false closings (Bonferroni). The repetition spends more than the nominal budget and
 * the exact test less, so the constants were chosen by simulation: see {@code BuildComparisonTest}.
 *
 * @param symptoms the number of different symptoms that the whole gate compares, or might have
 * @param repetition of the tries; those on real processes take minutes, so fewer are made
 * @param precedents see {@link #knowing}
 */
public record BuildComparison(int symptoms, Repetition repetition, Samples precedents) {

  /** Nominal probability that chance alone closes a gate. */
  private static final double BUDGET = 0.03;

  /** A difference that chance gives more often than this needs no further trial. */
  private static final double UNREMARKABLE = 0.15;

  /** A difference that chance gives less often than this stays undecided after the last try. */
  private static final double SUSPICIOUS = 0.005;

  /** A symptom is rare once the candidate shows it in only one of so many tries. */
  private static final int RARE_ONE_IN = 6;

  /** The same for tries that are not simulated. */
  private static final int REAL_RARE_ONE_IN = 4;

  /** A symptom with a precedent is inherited after one hit in so many tries; one less if real. */
  private static final int FAMILIAR_ONE_IN = 3;

  /** A symptom is common if the baseline shows it in at least one of so many tries. */
  private static final int COMMON_ONE_IN = 3;

  /** Simulated tries of the candidate, before a symptom that they all show can be chance. */
  private static final int TRIES_FOR_A_RULE = 4;

  /** A share of tries above this multiple of the baseline's gets more simulated tries. */
  private static final int FREQUENT_FACTOR = 3;

  static final int MAX_CANDIDATE_TRIES = 24;
  static final int MAX_BASELINE_TRIES = 48;

  /** An amount is large above this multiple of the baseline's median, and above the minimum. */
  private static final int LARGE_FACTOR = 3;

  private static final int MIN_LARGE = 5;

  /** Makes a comparison that knows no precedent. */
  public BuildComparison(int symptoms, Repetition repetition) {
    this(symptoms, repetition, Samples.NONE);
  }

  /**
   * Returns the comparison for one symptom. One defect shows under many faults, and seldom under
   * most. So a symptom that the baseline has under another fault needs fewer tries, until it
   * recurs. The loss of a plain message gets all its tries.
   *
   * @param baseline its tries of all kinds
   */
  public BuildComparison knowing(Symptom symptom, String cluster, List<TryResult> baseline) {
    List<Long> amounts =
        baseline.stream()
            .filter(one -> one.id().cluster().equals(cluster) && symptom.harm() != Harm.PLAIN_LOSS)
            .filter(one -> one.state() == TryState.COMPLETE)
            .flatMap(one -> one.occurrences().stream())
            .filter(one -> one.symptom().under(symptom.fault()).equals(symptom))
            .map(Occurrence::amount)
            .toList();
    return new BuildComparison(symptoms, repetition, new Samples(amounts));
  }

  /** Returns the comparison with further precedents. */
  BuildComparison knowing(Samples further) {
    return new BuildComparison(symptoms, repetition, precedents.plus(further));
  }

  /** Returns whether the candidate has shown a symptom once, and no larger than its precedents. */
  boolean isFamiliar(Samples candidate) {
    return candidate.hits() == 1 && covers(precedents, candidate);
  }

  /** Attributes a symptom that the candidate has shown. */
  public Attribution attribute(Samples candidate, Samples baseline) {
    if (baseline.hits() == 0 && isFamiliar(candidate)) {
      int oneIn = isSimulated() ? FAMILIAR_ONE_IN : FAMILIAR_ONE_IN - 1;
      return candidate.size() >= oneIn ? Attribution.INHERITED : Attribution.NEEDS_TRIALS;
    }
    Attribution byFrequency = byFrequency(candidate, baseline);
    if (byFrequency == Attribution.REGRESSION || baseline.hits() == 0) {
      return byFrequency;
    }
    double large = large(baseline);
    if (candidate.above(large).hits() == 0) {
      return byFrequency;
    }
    return switch (byFrequency(candidate.above(large), baseline.above(large))) {
      case REGRESSION, LARGER, SPREAD, ON_SAME_INPUT -> Attribution.LARGER;
      case NEEDS_TRIALS -> Attribution.NEEDS_TRIALS;
      // The baseline never failed so badly, so the row must not say that it fails alike.
      case TOO_RARE -> byFrequency == Attribution.INHERITED ? Attribution.TOO_RARE : byFrequency;
      case INHERITED -> byFrequency;
    };
  }

  /** Returns whether some tries show a symptom, and no other try shows it clearly larger. */
  private static boolean covers(Samples some, Samples others) {
    return some.hits() > 0 && others.above(large(some)).hits() == 0;
  }

  private static double large(Samples baseline) {
    return Math.max(MIN_LARGE, LARGE_FACTOR * baseline.median());
  }

  private Attribution byFrequency(Samples candidate, Samples baseline) {
    List<SamplePair> both = List.of(new SamplePair(candidate, baseline));
    if (isClearlyMoreFrequent(both)) {
      return Attribution.REGRESSION;
    }
    if (baseline.hits() > 0
        && SamplePair.chance(both) > UNREMARKABLE
        && !mayHaveBecomeTheRule(candidate, baseline)
        && !mayHaveBecomeFrequent(candidate, baseline)) {
      return Attribution.INHERITED;
    }
    int oneIn = isSimulated() ? RARE_ONE_IN : REAL_RARE_ONE_IN;
    boolean rare = candidate.size() >= oneIn * candidate.hits();
    boolean exhausted =
        rare || (candidate.size() >= MAX_CANDIDATE_TRIES && SamplePair.chance(both) > SUSPICIOUS);
    if (!exhausted || baseline.size() < wantedOfBaseline(candidate)) {
      return Attribution.NEEDS_TRIALS;
    }
    return baseline.hits() > 0 ? Attribution.INHERITED : Attribution.TOO_RARE;
  }

  /** Returns whether both builds have had all the tries that one symptom gets. */
  public static boolean isSpent(Samples candidate, Samples baseline) {
    return candidate.size() >= MAX_CANDIDATE_TRIES && baseline.size() >= MAX_BASELINE_TRIES;
  }

  boolean isClearlyMoreFrequent(List<SamplePair> kinds) {
    return SamplePair.chance(kinds) <= BUDGET / Math.max(1, symptoms);
  }

  /** One hit in two tries is no surprise for a rare symptom, but is what a frequent one gives. */
  private boolean mayHaveBecomeFrequent(Samples candidate, Samples baseline) {
    return isSimulated()
        && candidate.size() < RARE_ONE_IN
        && (long) candidate.hits() * baseline.size()
            > (long) FREQUENT_FACTOR * baseline.hits() * candidate.size();
  }

  /** One try of the candidate that lacks the symptom rules this out. */
  private boolean mayHaveBecomeTheRule(Samples candidate, Samples baseline) {
    if (candidate.hits() < candidate.size()) {
      return false;
    }
    boolean few =
        baseline.hits() < baseline.size()
            ? candidate.size() < TRIES_FOR_A_RULE || baseline.size() < 2 * TRIES_FOR_A_RULE
            : baseline.size() < Math.min(2, candidate.size());
    return baseline.hits() * COMMON_ONE_IN < baseline.size()
        || (few && isSimulated() && candidate.size() > 1);
  }

  /**
   * Returns the build that makes the next try of a symptom that needs trials. In the simulation the
   * baseline begins: every answer but "inherited" needs its tries anyway, and each further try of
   * the candidate may show another rare symptom.
   */
  public BuildRole nextTurn(Samples candidate, Samples baseline) {
    if (baseline.size() > 0 && baseline.hits() == 0 && isFamiliar(candidate)) {
      return BuildRole.CANDIDATE;
    }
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
}
