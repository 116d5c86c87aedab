package org.ordeal.campaigns.gate;

import static org.ordeal.campaigns.gate.Gate.counted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ordeal.campaigns.Binomial;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.history.FaultProof;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Topology;

/**
 * A promise that must have been at stake often enough, and have held.
 *
 * <p>A run is one cluster. A trial is one fault in a run that passed, as {@link DemandedFault}
 * defines it; if the demand names several faults, a run has as many trials as it has of the rarest,
 * and if it names none, one.
 *
 * @param nodes brokers in a group; empty for the default of each run's topology
 * @param bound share of trials that fail, to be undercut with 95 % confidence
 */
record PromiseDemand(
    Scope scope, Optional<Long> nodes, Least least, Optional<Double> bound, Limits limits)
    implements Demand {

  static final List<String> KEYS =
      List.of(
          "nodes",
          "trials",
          "runs",
          "seeds",
          "acknowledged",
          "bound",
          "unavailability",
          "p99",
          "p99Factor");

  private static final double CONFIDENCE = 0.95;

  /** Amounts that the runs with a trial must reach together. */
  record Least(long trials, long runs, long seeds, long acknowledged) {}

  static PromiseDemand of(PolicyEntry entry) {
    return new PromiseDemand(
        Scope.of(entry),
        entry.count("nodes"),
        new Least(
            entry.count("trials").orElse(1L),
            entry.count("runs").orElse(1L),
            entry.count("seeds").orElse(1L),
            entry.count("acknowledged").orElse(1L)),
        entry.share("bound"),
        Limits.of(entry));
  }

  @Override
  public List<Finding> review(Build build, List<JudgedRun> runs, List<StoredRun> baseline) {
    Map<String, Integer> uncounted = new TreeMap<>();
    List<JudgedRun> counting = new ArrayList<>();
    int trials = 0;
    for (JudgedRun run : runs) {
      int found = trials(run, why -> uncounted.merge(why, 1, Integer::sum));
      trials += found;
      if (found > 0) {
        counting.add(run);
      }
    }
    String reasons =
        uncounted.entrySet().stream()
            .map(
                why ->
                    ". Not counted, %s: %s"
                        .formatted(counted(why.getValue(), "time"), why.getKey()))
            .collect(Collectors.joining());
    long seeds = counting.stream().mapToLong(run -> run.info().seed()).distinct().count();
    long acknowledged =
        counting.stream().mapToLong(run -> run.results().messages().acknowledged()).sum();
    List<Finding> findings = new ArrayList<>();
    findings.add(scope.atLeast("trials", trials, least.trials, "trials that held" + reasons));
    findings.add(scope.atLeast("runs", counting.size(), least.runs, "runs with such a trial"));
    findings.add(scope.atLeast("seeds", seeds, least.seeds, "different seeds"));
    if (least.acknowledged > 1) {
      findings.add(
          scope.atLeast("acknowledged", acknowledged, least.acknowledged, "acknowledged messages"));
    }
    if (trials > 0 || bound.isPresent()) {
      findings.add(confidence(trials, counting.size(), runs));
    }
    findings.addAll(limits.review(scope, counting, baseline));
    return findings;
  }

  /** Returns the number of trials in a run, and reports why the others are none. */
  private int trials(JudgedRun run, Consumer<String> uncounted) {
    Optional<String> unproven = run.whyUnproven();
    if (unproven.isPresent()) {
      uncounted.accept(unproven.get());
      return 0;
    }
    Topology topology = run.info().topology();
    long size = nodes.orElse((long) topology.defaultNodes());
    int had =
        Objects.requireNonNullElse(run.info().spec().cluster().nodes(), topology.defaultNodes());
    if (had != size) {
      uncounted.accept("the group's size was %d, not %d".formatted(had, size));
      return 0;
    }
    int rarest = scope.faults().isEmpty() ? 1 : Integer.MAX_VALUE;
    for (DemandedFault fault : scope.faults()) {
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
  private Finding confidence(int trials, int clusters, List<JudgedRun> runs) {
    List<JudgedRun> failed = runs.stream().filter(run -> run.is(Verdict.FAIL)).toList();
    int failures = failed.stream().mapToInt(run -> Math.max(1, failedFaults(run))).sum();
    double share = Binomial.upperBound(failures, failures + trials, CONFIDENCE);
    String sentence =
        "%d of %s failed. With 95 %% confidence, fewer than %s of such trials fail"
            .formatted(failures, counted(failures + trials, "trial"), percent(share));
    if (trials > clusters) {
      int all = failed.size() + clusters;
      sentence +=
          " if trials on one cluster are independent; otherwise, fewer than %s of such runs (%s)"
              .formatted(
                  percent(Binomial.upperBound(failed.size(), all, CONFIDENCE)),
                  counted(all, "run"));
    }
    return scope.finding(
        "bound",
        bound.isEmpty() || share < bound.get(),
        sentence + bound.map(limit -> ". The limit is %s.".formatted(percent(limit))).orElse("."));
  }

  private static int failedFaults(JudgedRun run) {
    return (int)
        run.results().proven().stream()
            .map(FaultProof::verdict)
            .filter(Verdict.FAIL::equals)
            .count();
  }

  /** Rounds up, so that a sentence never claims too much. */
  private static String percent(double share) {
    return "%.1f %%".formatted(Math.ceil(share * 1000 - 1e-9) / 10);
  }
}
