package org.ordeal.suite.gate;

import static org.ordeal.history.text.Plurals.counted;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.BetaDistribution;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.suite.gate.JudgedRun.Tolerance;

/**
 * A guarantee that must have passed enough trials.
 *
 * <p>A run is one cluster. A trial is one fault in a run that passed or whose harm is tolerated, as
 * {@link RequiredFault} defines it; if the rule names several faults, a run has as many trials as
 * it has of the rarest, and if it names none, one.
 *
 * @param nodes brokers in a group; empty for the default of each run's topology
 * @param bound share of trials that fail, to be undercut with 95 % confidence
 * @param regression see {@link RunRule#regression}
 */
record GuaranteeRule(
    Scope scope,
    Optional<Long> nodes,
    Minimums least,
    Optional<Double> bound,
    Limits limits,
    List<Tolerance> tolerated,
    Optional<Double> regression)
    implements RunRule {

  static final List<String> KEYS =
      Scope.keys(
          "hardened",
          "keeps",
          "tolerate",
          "regression",
          "exposure",
          "quorum-exposure",
          SecondOpinion.KEY,
          "nodes",
          "trials",
          "runs",
          "seeds",
          "acknowledged",
          "bound",
          "unavailability",
          "repeats",
          "fresh-repeats",
          "deliveries-per-message",
          "wait",
          "fresh-wait",
          "p99",
          "slowdown");

  private static final double CONFIDENCE = 0.95;

  /** Most trials that are planned for one cluster. */
  private static final int TRIALS_OF_A_RUN = 10;

  /** Runs of each build that are planned for a comparison of times; 4 give the first interval. */
  private static final int COMPARED_RUNS = 5;

  private static final Duration MAX_WARM_UP = Duration.ofMinutes(20);

  /** Amounts that the runs with a trial must reach together. */
  record Minimums(long trials, long runs, long seeds, long acknowledged) {}

  static GuaranteeRule of(Scope scope) {
    PolicyEntry entry = scope.entry();
    Function<String, Tolerance> parser =
        word -> UsageException.named("harm", word, List.of(Tolerance.values()), Tolerance::label);
    List<Tolerance> tolerated = new ArrayList<>(entry.list("tolerate", parser));
    entry.factor("regression").ifPresent(_ -> tolerated.add(Tolerance.OLD));
    return new GuaranteeRule(
        scope,
        entry.count("nodes"),
        new Minimums(
            entry.count("trials").orElse(1L),
            entry.count("runs").orElse(1L),
            entry.count("seeds").orElse(1L),
            entry.count("acknowledged").orElse(1L)),
        entry.share("bound"),
        Limits.of(entry),
        List.copyOf(tolerated),
        entry.factor("regression"));
  }

  /**
   * Returns a rule for ordinary runs, and further rules for limits that these cannot measure. A
   * hold prolongs the exposure. The light clients that measure speed read less, so their runs never
   * stand for the trials that the policy asks for, and they have no fault disks.
   */
  Stream<GuaranteeRule> parts() {
    boolean apart = scope.hasTable() && !limits.exposureMillis().isEmpty();
    Limits own =
        new Limits(limits.ordinary(), List.of(), apart ? Map.of() : limits.exposureMillis());
    var parts = Stream.<GuaranteeRule>builder();
    parts.add(new GuaranteeRule(scope, nodes, least, bound, own, tolerated, regression));
    if (apart) {
      parts.add(
          measuring(
              scope.withoutHolds(), new Limits(List.of(), List.of(), limits.exposureMillis())));
    }
    if (limits.onSpeed()) {
      parts.add(measuring(scope, new Limits(limits.ordinary(), limits.speed(), Map.of())));
    }
    return parts.build();
  }

  private GuaranteeRule measuring(Scope runs, Limits some) {
    Minimums measured = new Minimums(1, least.runs, 1, 1);
    return new GuaranteeRule(runs, nodes, measured, Optional.empty(), some, tolerated, regression);
  }

  @Override
  public int planned() {
    long runs = Math.ceilDiv(wanted(0), scope.faults().isEmpty() ? 1 : TRIALS_OF_A_RUN);
    return Math.clamp(Math.max(runs, minRuns()), 1, 100_000);
  }

  private long minRuns() {
    return Math.max(Math.max(least.runs, least.seeds), limits.needBaseline() ? COMPARED_RUNS : 1);
  }

  private long trialsOfARun() {
    return Math.ceilDiv(wanted(0), planned());
  }

  /** Returns the number of trials that must hold beside some that failed. */
  private long wanted(int failures) {
    // No fewer can suffice: without a failure, (1 - bound)^trials must be below 5 %.
    int trials = bound.map(b -> (int) (Math.log(1 - CONFIDENCE) / Math.log1p(-b))).orElse(0);
    while (bound.isPresent() && upperBound(failures, trials) >= bound.get()) {
      trials += 1 + trials / 100;
    }
    return Math.max(least.trials, trials);
  }

  @Override
  public boolean compares() {
    return limits.needBaseline() || scope.hasTable();
  }

  /** Hardens the cluster unless the policy declines, or has settings of its own. */
  @Override
  public RunSpec spec() {
    RunSpec run = scope.run(trialsOfARun()).withWarmUp(limits.onSpeed() ? MAX_WARM_UP : null);
    // Disks write everything back when the run ends, so only a longer load can exceed a limit.
    double millis = limits.exposureMillis().values().stream().reduce(0.0, Math::max);
    Integer rounds = run.faults().count();
    if (millis > 0 && rounds != null) {
      run =
          run.withFaults(
              run.faults().requests(), Duration.ofMillis((long) millis + 6_000L * rounds));
    }
    Map<String, String> hardening = run.cluster().topology().hardened();
    Map<String, String> properties = new TreeMap<>(scope.properties());
    if (scope.entry().flag("hardened").orElse(true)
        && Collections.disjoint(hardening.keySet(), properties.keySet())) {
      properties.putAll(hardening);
    }

    if (scope.entry().flag("keeps").orElse(false)) {
      run = run.withRequirement(Requirement.KEEPS);
    }
    return run.withCluster(run.cluster().withProperties(properties));
  }

  @Override
  public long missing(List<JudgedRun> runs) {
    List<JudgedRun> counting = runs.stream().filter(run -> trials(run, _ -> {}) > 0).toList();
    long trials = counting.stream().mapToLong(run -> trials(run, _ -> {})).sum();
    return LongStream.of(
            Math.ceilDiv(
                wanted(failures(runs)) - (bound.isPresent() ? passedTrials(runs).getSum() : trials),
                trialsOfARun()),
            minRuns() - counting.size(),
            least.seeds - seeds(counting),
            acknowledged(counting) < least.acknowledged ? 1 : 0)
        .max()
        .orElseThrow();
  }

  private static long seeds(List<JudgedRun> runs) {
    return runs.stream().mapToLong(run -> run.info().seed()).distinct().count();
  }

  private static long acknowledged(List<JudgedRun> runs) {
    return runs.stream().mapToLong(run -> run.results().messages().acknowledged()).sum();
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    List<JudgedRun> runs = release.runs(scope);
    Map<String, Integer> uncounted = new TreeMap<>();
    List<JudgedRun> counting = new ArrayList<>();
    List<RuleResult> ruleResults = new ArrayList<>();
    int trials = 0;
    for (JudgedRun run : runs) {
      for (String message : limits.onSpeed() ? List.<String>of() : missedFailOvers(run)) {
        ruleResults.add(run.result(scope.entry().line(), Status.FAIL, message));
      }
      int found = trials(run, why -> uncounted.merge(why, 1, Integer::sum));
      trials += found;
      if (found > 0) {
        counting.add(run);
      }
    }
    StringBuilder reasons = new StringBuilder();
    uncounted.forEach(
        (why, times) ->
            reasons.append(" Not counted, %s: %s.".formatted(counted(times, "time"), why)));

    boolean held = counting.stream().allMatch(run -> run.is(Verdict.PASS));
    String what =
        (held ? "trials that passed" : "trials without a new failure")
            + (limits.onSpeed() ? " after a warm-up" : "")
            + (limits.exposureMillis().isEmpty() ? "" : ", in runs without holds")
            + properties(counting);
    RuleResult enough = scope.atLeast("trials", trials, least.trials, what);
    ruleResults.add(scope.result("trials", enough.held(), enough.message() + reasons));
    // One trial implies one of each.
    if (least.runs > 1) {
      ruleResults.add(scope.atLeast("runs", counting.size(), least.runs, "runs with such a trial"));
    }
    if (least.seeds > 1) {
      ruleResults.add(scope.atLeast("seeds", seeds(counting), least.seeds, "different seeds"));
    }
    if (least.acknowledged > 1) {
      ruleResults.add(
          scope.atLeast(
              "acknowledged", acknowledged(counting), least.acknowledged, "acknowledged messages"));
    }
    if (bound.isPresent() || (trials > 1 && held && !limits.onSpeed())) {
      ruleResults.add(confidence(runs));
    }
    BuildResults other = release.differsFrom(baseline) ? baseline : BuildResults.NONE;
    List<JudgedRun> limited =
        runs.stream().filter(run -> trialsAtAnySpeed(run, _ -> {}) > 0).toList();
    // Further runs can still move a median.
    Status exceeded = missing(runs) > 0 ? Status.UNMET : Status.FAIL;
    ruleResults.addAll(limits.evaluate(scope, limited, other.runs(scope), exceeded));
    if (scope.hasTable()
        && release.differsFrom(baseline)
        && !Regression.byCluster(other.runs())
            .keySet()
            .containsAll(Regression.byCluster(counting).keySet())) {
      ruleResults.add(
          scope.result(
              "workload",
              false,
              "the baseline has no such table; give its system as --baseline, and --run."));
    }
    return ruleResults;
  }

  private static List<String> missedFailOvers(JudgedRun run) {
    return run.results().inconclusive().stream()
        .filter(gap -> gap.kind() == InconclusiveReason.Kind.NO_FAIL_OVER)
        .map(InconclusiveReason::message)
        .toList();
  }

  /**
   * Returns the trials of each run that passed and has some. A tolerated failure lowers no bound.
   */
  private IntSummaryStatistics passedTrials(List<JudgedRun> runs) {
    return runs.stream()
        .filter(run -> run.is(Verdict.PASS))
        .mapToInt(run -> trials(run, _ -> {}))
        .filter(trials -> trials > 0)
        .summaryStatistics();
  }

  /** Names the properties that runs were given: without them, the trials may not hold. */
  private static String properties(List<JudgedRun> runs) {
    List<String> given =
        runs.stream()
            .flatMap(run -> run.info().spec().cluster().settings().entrySet().stream())
            .map(Object::toString)
            .distinct()
            .sorted()
            .toList();
    return given.isEmpty() ? "" : ", with " + String.join(", ", given);
  }

  /** Returns the number of trials in a run, and reports why the others are none. */
  private int trials(JudgedRun run, Consumer<String> uncounted) {
    int trials = trialsAtAnySpeed(run, uncounted);
    if (trials > 0 && limits.onSpeed() && !run.info().reachedSteadyState()) {
      uncounted.accept("no steady state was reached (--warm-up)");
      return 0;
    }
    return trials;
  }

  private int trialsAtAnySpeed(JudgedRun run, Consumer<String> uncounted) {
    Optional<String> unproven = run.whyUnproven(tolerated);
    if (unproven.isPresent()) {
      uncounted.accept(unproven.get());
      return 0;
    }
    if (limits.onSpeed() != run.info().spec().load().measuresSpeed()) {
      uncounted.accept(limits.onSpeed() ? "the run had no --warm-up" : "the run measured speed");
      return 0;
    }
    if (run.hasHolds() && !limits.exposureMillis().isEmpty()) {
      uncounted.accept("a run with holds cannot test a limit on exposure");
      return 0;
    }
    if (!scope.entry().flag("hardened").orElse(true)
        && !scope
            .properties()
            .keySet()
            .containsAll(run.info().spec().cluster().settings().keySet())) {
      uncounted.accept("the run had further properties, and the rule says 'hardened: false'");
      return 0;
    }
    Topology topology = run.info().topology();
    long size = nodes.orElse((long) topology.defaultNodes());
    int had = run.info().spec().cluster().groupSize();
    if (had != size) {
      uncounted.accept("the group's size was %d, not %d".formatted(had, size));
      return 0;
    }
    int rarest = scope.faults().isEmpty() ? 1 : Integer.MAX_VALUE;
    for (RequiredFault fault : scope.faults()) {
      List<Optional<String>> shortfalls =
          fault.in(run).stream().map(p -> fault.shortfall(p, size, topology.elects())).toList();
      shortfalls.forEach(why -> why.ifPresent(uncounted));
      rarest = Math.min(rarest, (int) shortfalls.stream().filter(Optional::isEmpty).count());
    }
    return rarest;
  }

  /**
   * Bounds the share of trials that fail. Known failures count against it. Trials on one cluster
   * share its state, so the sentence also has the weaker bound that holds without independence.
   */
  private RuleResult confidence(List<JudgedRun> runs) {
    int trials = (int) passedTrials(runs).getSum();
    int clusters = (int) passedTrials(runs).getCount();
    List<JudgedRun> failed = runs.stream().filter(run -> failures(List.of(run)) > 0).toList();
    int failures = failures(runs);
    double share = upperBound(failures, trials);
    String message =
        "%d of %s failed. With 95 %% confidence, fewer than %s of such trials fail"
            .formatted(failures, counted(failures + trials, "trial"), percent(share));
    if (trials > clusters) {
      int all = failed.size() + clusters;
      message +=
          " if trials on one cluster are independent; otherwise, fewer than %s of such runs (%s)"
              .formatted(percent(upperBound(failed.size(), clusters)), counted(all, "run"));
    }
    return scope.result(
        "bound",
        bound.isEmpty() || share < bound.get(),
        message + bound.map(limit -> ". The limit is %s.".formatted(percent(limit))).orElse("."));
  }

  /** Returns the number of trials that failed; at least one for each failed run. */
  private int failures(List<JudgedRun> runs) {
    return runs.stream()
        .mapToInt(
            run ->
                run.is(Verdict.FAIL)
                    ? Math.max(1, run.failedFaults().size())
                    : missedFailOvers(run).size())
        .sum();
  }

  /** Rounds up, so that a sentence never claims too much. */
  private static String percent(double share) {
    return "%.1f %%".formatted(Math.ceil(share * 1000 - 1e-9) / 10);
  }

  /**
   * Returns the upper confidence bound on the probability of a failure (Clopper and Pearson, "The
   * use of confidence or fiducial limits", Biometrika 1934).
   */
  private static double upperBound(int failed, int passed) {
    return passed == 0
        ? 1
        : BetaDistribution.of(failed + 1, passed).inverseCumulativeProbability(CONFIDENCE);
  }
}
