package org.ordeal.gate;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.Pair.PairResult;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryState;

/**
 * The one comparison of two builds: for runs, crash images, conformance cases and the search. It
 * attributes one symptom that the candidate has shown in one kind of try. Immutable.
 *
 * <p>Simulated tries are compared {@linkplain #byPairs by pairs}, and all others {@linkplain
 * #byTurns by turns}. Both look for a regression in the earliest tries that show one, so no later
 * try takes it back. {@code BuildComparisonTest} measures false closings and power.
 */
public final class BuildComparison {

  /** Level of the one-sided sign test. It is met at 7:0, 10:1 and 12:2. */
  private static final double LEVEL = 0.01;

  /** A gate has about so many kinds. A longer search divides the level among as many. */
  private static final int TRIALS_AT_FULL_LEVEL = 100;

  /** Pairs that are made together, since a change between the builds costs a warm JVM. */
  private static final int BATCH = 6;

  private static final int MAX_BATCHES = 5;

  /** Tries without a pair that show a regression, unless they are the first few in a row. */
  private static final int SCATTERED_HITS = 7;

  /** Tries in which the baseline may show a loss, before the candidate's loss is new. */
  private static final int SIMULATED_TRIES_FOR_A_LOSS = 40;

  private static final int REAL_TRIES_FOR_A_LOSS = 10;

  /**
   * Further evidence on the baseline, from the rule of a symptom.
   *
   * @param tries the baseline's tries of other kinds, with the settings and faults of the rule
   * @param simulated the kind that simulates the same row, if this kind is real; else null
   */
  record RuleEvidence(List<TryResult> tries, @Nullable String simulated) {
    static final RuleEvidence NONE = new RuleEvidence(List.of(), null);
  }

  /** The tries of both builds, and the means to get more of the baseline's. */
  record Builds(BuildTries candidate, BuildTries baseline, BaselineSource source) {}

  private final Builds builds;
  private final TrialKind kind;
  private final Symptom symptom;
  private final RuleEvidence rule;
  private final double level;

  /** The tries of the kind that tell whether the symptom occurs. */
  private final List<TryResult> own;

  private final List<TryResult> earlier;

  private BuildComparison(
      Builds builds, TrialKind kind, Symptom symptom, RuleEvidence rule, double level) {
    this.builds = builds;
    this.kind = kind;
    this.symptom = symptom;
    this.rule = rule;
    this.level = level;
    own = builds.candidate.of(kind.id()).stream().filter(made -> made.isSampleOf(symptom)).toList();
    earlier = samplesOfBaseline(kind.id());
  }

  static SymptomComparison inGate(
      Builds builds, TrialKind kind, Symptom symptom, RuleEvidence rule) {
    return new BuildComparison(builds, kind, symptom, rule, LEVEL).compare();
  }

  /**
   * Compares a symptom of a drawn trial.
   *
   * @param trial its number in the search, from 0
   */
  public static SymptomComparison inSearch(
      TrialKind kind,
      Symptom symptom,
      List<TryResult> candidate,
      List<TryResult> baseline,
      int trial) {
    Builds builds =
        new Builds(
            new BuildTries(BuildRole.CANDIDATE, candidate),
            new BuildTries(BuildRole.BASELINE, baseline),
            BaselineSource.RUNNABLE);
    double level = LEVEL / (trial / TRIALS_AT_FULL_LEVEL + 1);
    return new BuildComparison(builds, kind, symptom, RuleEvidence.NONE, level).compare();
  }

  private SymptomComparison compare() {
    Optional<SameInput> proof = sameInputs().filter(SameInput::isRegression).findFirst();
    if (proof.isPresent()) {
      return new SymptomComparison(
          Attribution.ON_SAME_INPUT, proof.get().candidate(), proof.get().baseline(), List.of());
    }
    return kind.repetition() == Repetition.EXACT && builds.source == BaselineSource.RUNNABLE
        ? byPairs()
        : byTurns();
  }

  /**
   * Gives the baseline each seed with which the candidate has the symptom. From the first pair that
   * leaves it unexplained, batches of further pairs follow while the candidate's lead is at least
   * the number of the batch.
   */
  private SymptomComparison byPairs() {
    List<Pair> pairs =
        builds.candidate.bySeed(kind.id(), symptom).stream()
            .map(made -> new Pair(symptom, made, builds.baseline.partnerOf(made)))
            .dropWhile(pair -> !pair.isUnexplained())
            .toList();
    if (pairs.isEmpty()) {
      return answer(Attribution.INHERITED);
    }
    if (pairs.getFirst().result() == PairResult.PENDING) {
      return asking(partners(pairs));
    }
    if (failsSignTest(pairs)) {
      return regression();
    }
    for (int batch = 1; batch <= MAX_BATCHES; batch++) {
      int size = 1 + batch * BATCH;
      if (pairs.size() < size) {
        return asking(builds.candidate.request(kind.id(), size - pairs.size(), Purpose.COMPARISON));
      }
      List<Pair> made = pairs.subList(0, size);
      if (!partners(made).isEmpty()) {
        return asking(partners(made));
      }
      if (count(made, PairResult.WORSE) - count(made, PairResult.BETTER) <= batch) {
        break;
      }
    }
    boolean untested = 2 * count(pairs, PairResult.UNTESTED) > pairs.size() && !isInherited();
    return untested || !partners(pairs).isEmpty() ? asking(partners(pairs)) : unconfirmed();
  }

  /** Returns whether the first pairs that differ are too one-sided for chance. */
  private boolean failsSignTest(List<Pair> pairs) {
    int worse = 0;
    int differing = 0;
    for (Pair pair : pairs) {
      PairResult result = pair.result();
      if (result == PairResult.PENDING) {
        break;
      }
      worse += result == PairResult.WORSE ? 1 : 0;
      differing += result == PairResult.WORSE || result == PairResult.BETTER ? 1 : 0;
      if (BinomialDistribution.of(differing, 0.5).survivalProbability(worse - 1) < level) {
        return true;
      }
    }
    return false;
  }

  /** Asks for the baseline's halves. Seeds without the symptom matter after two worse pairs. */
  private List<TryRequest> partners(List<Pair> pairs) {
    boolean all = count(pairs, PairResult.WORSE) > 1;
    return pairs.stream()
        .filter(pair -> pair.baseline() == null && (all || pair.hasSymptom()))
        .map(pair -> partner(pair.candidate()))
        .toList();
  }

  private TryRequest partner(TryResult made) {
    return new TryRequest(
        BuildRole.BASELINE,
        kind.id(),
        Math.max(0, made.id().number()),
        OptionalLong.of(made.id().seed()),
        Purpose.COMPARISON);
  }

  private static long count(List<Pair> pairs, PairResult result) {
    return pairs.stream().filter(pair -> pair.result() == result).count();
  }

  /**
   * Lets the builds take turns until the baseline shows the symptom, the candidate lacks it, or the
   * candidate has shown it a fixed number of times. Older tries of a baseline may be of a quieter
   * machine, so only those after the candidate's first try can show a regression.
   */
  private SymptomComparison byTurns() {
    Instant since =
        builds.source == BaselineSource.RUNNABLE ? own.getFirst().id().start() : Instant.MIN;
    List<TryResult> beside =
        earlier.stream().filter(made -> made.id().start().isAfter(since)).toList();
    int turns = kind.repetition().turns;
    int decisive =
        IntStream.rangeClosed(1, own.size())
            .filter(tries -> hits(tries, beside) >= (tries == turns ? turns : SCATTERED_HITS))
            .findFirst()
            .orElse(0);
    if (decisive > 0 && beside.size() >= decisive) {
      return regression();
    }
    if (isInherited()) {
      return answer(Attribution.INHERITED);
    }
    int hits = hits(own.size(), beside);
    if (beside.size() < Math.max(decisive, hits)) {
      return oneMore(BuildRole.BASELINE);
    }
    return hits == own.size() ? oneMore(BuildRole.CANDIDATE) : unconfirmed();
  }

  /** Counts those of the candidate's first tries that exceed as many tries of the baseline. */
  private int hits(int tries, List<TryResult> baseline) {
    long limit = Samples.of(baseline.stream().limit(tries).toList(), symptom).largest();
    return (int)
        own.stream()
            .limit(tries)
            .filter(made -> Samples.exceeds(made.amount(symptom), limit))
            .count();
  }

  /** Decides a symptom that further tries have not confirmed. No loss is passed over. */
  private SymptomComparison unconfirmed() {
    if (isInherited()) {
      return answer(Attribution.INHERITED);
    }
    if (!symptom.isLoss() || baselineLosesAlike()) {
      return answer(Attribution.TOO_RARE);
    }
    boolean exact = kind.repetition() == Repetition.EXACT;
    String simulated = exact ? kind.id() : rule.simulated;
    if (simulated != null) {
      int lacking = SIMULATED_TRIES_FOR_A_LOSS - samplesOfBaseline(simulated).size();
      List<TryRequest> next = request(BuildRole.BASELINE, simulated, Math.min(BATCH, lacking));
      if (!next.isEmpty() || (exact && lacking > 0)) {
        return asking(next);
      }
    }
    return earlier.size() < REAL_TRIES_FOR_A_LOSS
        ? oneMore(BuildRole.BASELINE)
        : answer(Attribution.NEW_LOSS);
  }

  private boolean isInherited() {
    return !Samples.exceeds(largest(), Samples.of(ofBaseline(), symptom).largest());
  }

  /**
   * Explorations record different loads, and Apache's broker has rare defects that few of them
   * reach. So a small loss also counts as the baseline's if that loses alike on the same crash
   * image.
   */
  private boolean baselineLosesAlike() {
    boolean onItsImages =
        largest() <= Samples.SMALL
            && sameInputs().filter(SameInput::alike).count() >= Samples.of(own, symptom).hits();
    // The files of a try that was killed do not tell where its messages are.
    boolean unplaced =
        symptom.place() == LossPlace.NONE
            && own.stream()
                .allMatch(made -> made.amount(symptom) == 0 || made.state() == TryState.ABORTED);
    return onItsImages
        || ofBaseline().stream()
            .flatMap(made -> made.occurrences().stream())
            .filter(
                shown ->
                    (unplaced ? shown.symptom().withoutPlace() : shown.symptom())
                        .losesLike(symptom))
            .anyMatch(shown -> !Samples.exceeds(largest(), shown.amount()));
  }

  private long largest() {
    return Samples.of(own, symptom).largest();
  }

  private List<TryResult> ofBaseline() {
    return Stream.concat(builds.baseline.of(kind.id()).stream(), rule.tries.stream()).toList();
  }

  private Stream<SameInput> sameInputs() {
    return own.stream()
        .flatMap(made -> made.occurrences().stream())
        .filter(shown -> shown.symptom().equals(symptom))
        .flatMap(shown -> Stream.ofNullable(shown.sameInput()));
  }

  private List<TryResult> samplesOfBaseline(String ofKind) {
    TryResult witness =
        own.stream().filter(made -> made.amount(symptom) > 0).findFirst().orElseThrow();
    return builds.baseline.of(ofKind).stream()
        .filter(made -> made.tests(symptom, witness))
        .toList();
  }

  private SymptomComparison oneMore(BuildRole role) {
    return asking(request(role, kind.id(), 1));
  }

  /** Asks for no try of a build that cannot run, or whose tries mostly fail to test the symptom. */
  private List<TryRequest> request(BuildRole role, String ofKind, int count) {
    boolean ofCandidate = role == BuildRole.CANDIDATE;
    BuildTries tries = ofCandidate ? builds.candidate : builds.baseline;
    int samples = (ofCandidate ? own : samplesOfBaseline(ofKind)).size();
    boolean possible =
        kind.repetition() != Repetition.IMPOSSIBLE
            && (ofCandidate || builds.source == BaselineSource.RUNNABLE)
            && tries.used(ofKind) < 2L * samples + BuildTries.SPARE_TRIES;
    return possible ? tries.request(ofKind, count, Purpose.COMPARISON) : List.of();
  }

  private SymptomComparison regression() {
    boolean shared = 2 * Samples.of(earlier, symptom).hits() > Samples.of(own, symptom).hits();
    return answer(shared ? Attribution.LARGER : Attribution.REGRESSION);
  }

  private SymptomComparison asking(List<TryRequest> next) {
    return new SymptomComparison(
        Attribution.NEEDS_TRIALS, Samples.of(own, symptom), Samples.of(earlier, symptom), next);
  }

  private SymptomComparison answer(Attribution attribution) {
    return new SymptomComparison(
        attribution, Samples.of(own, symptom), Samples.of(earlier, symptom), List.of());
  }
}
