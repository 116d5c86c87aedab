package org.ordeal.campaigns.gate;

import static org.ordeal.campaigns.gate.Gate.counted;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.campaigns.Median;
import org.ordeal.campaigns.compare.Comparison;
import org.ordeal.campaigns.compare.Ratio;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;

/**
 * Limits on the times of runs. Single runs scatter (half of the time, the worst of ten is 1.5 times
 * the median), so medians of like runs are compared.
 *
 * @param unavailabilityMillis longest time of a run without a successful send
 * @param p99Millis 99th percentile of the latency of sends
 * @param p99Factor the same, as a multiple of the baseline's
 */
record Limits(
    Optional<Double> unavailabilityMillis, Optional<Double> p99Millis, Optional<Double> p99Factor) {

  private static final String OUTAGE = "the longest time without a successful send";
  private static final String P99 = "the 99th percentile of sends";

  static Limits of(PolicyEntry entry) {
    return new Limits(
        entry.millis("unavailability"), entry.millis("p99"), entry.factor("p99Factor"));
  }

  List<Finding> review(Scope scope, List<JudgedRun> runs, List<StoredRun> baseline) {
    List<Finding> findings = new ArrayList<>();
    runs.stream()
        .collect(Collectors.groupingBy(run -> kind(run.info()), TreeMap::new, Collectors.toList()))
        .forEach(
            (kind, judged) -> {
              Group group = new Group(scope, kind, judged.stream().map(JudgedRun::stored).toList());
              double[] outages =
                  judged.stream().mapToDouble(run -> run.results().longestOutageMillis()).toArray();
              List<StoredRun> earlier =
                  baseline.stream().filter(run -> kind(run.info()).equals(kind)).toList();
              unavailabilityMillis
                  .map(limit -> group.hold("unavailability", OUTAGE, outages, limit))
                  .ifPresent(findings::add);
              p99Millis
                  .map(limit -> group.hold("p99", P99, latencies(group.runs), limit))
                  .ifPresent(findings::add);
              p99Factor.map(factor -> group.compare(earlier, factor)).ifPresent(findings::add);
            });
    return findings;
  }

  /** Returns the properties that two runs must share before their times are compared. */
  private static String kind(RunInfo run) {
    RunSpec.Faults faults = run.spec().faults();
    Schedule schedule = faults.schedule();
    Stream<String> names =
        faults.requests().isEmpty() && schedule != null
            ? schedule.faults().stream().map(Schedule.Entry::fault)
            : faults.requests().stream().map(String::valueOf);
    return "%s %s %s %s, faults %s, %s processors"
        .formatted(
            run.workload(),
            run.topology(),
            run.flush(),
            run.runtime(),
            names.distinct().sorted().toList(),
            run.origin().machine().getOrDefault("processors", "unknown"));
  }

  private static double[] latencies(List<StoredRun> runs) {
    return runs.stream().flatMapToDouble(r -> RunCost.sendP99Millis(r.path()).stream()).toArray();
  }

  /** Returns the median of operations a second; 0 where no run tells it. */
  private static double rate(List<StoredRun> runs) {
    return Median.of(
        runs.stream()
            .mapToDouble(run -> Objects.requireNonNullElse(run.info().spec().load().rate(), 0))
            .toArray());
  }

  /** Runs of one kind; at least one. */
  private record Group(Scope scope, String kind, List<StoredRun> runs) {

    Finding hold(String key, String what, double[] found, double limit) {
      if (found.length < runs.size()) {
        return unrecorded(key);
      }
      double median = Median.of(found);
      double most = Arrays.stream(found).max().orElse(0);
      return finding(
          key,
          median <= limit,
          "%s is %.1f ms (median of %s, %.1f ms at most), the limit %.1f ms."
              .formatted(what, median, counted(found.length, "run"), most, limit));
    }

    Finding compare(List<StoredRun> earlier, double factor) {
      String key = "p99Factor";
      double[] found = latencies(runs);
      double[] before = latencies(earlier);
      if (found.length < runs.size()) {
        return unrecorded(key);
      }
      if (before.length == 0) {
        return finding(key, false, "the baseline has no such run; give --baseline.");
      }
      // A slower build gets a lighter load from its warm-up, and may then answer as fast.
      if (rate(runs) * Math.max(1, factor) < rate(earlier)) {
        return finding(
            key,
            false,
            "the load was %.0f operations a second, the baseline's %.0f, so the latencies cannot be compared; run both with the same --rate."
                .formatted(rate(runs), rate(earlier)));
      }
      Ratio ratio = Ratio.of(before, found, Comparison.CONFIDENCE);
      return finding(
          key,
          ratio.median() <= factor,
          "%s is %.2f times the baseline's (95 %%: %.2f to %.2f, from %d and %d runs), the limit %s times."
              .formatted(
                  P99,
                  ratio.median(),
                  ratio.low(),
                  ratio.high(),
                  before.length,
                  found.length,
                  factor));
    }

    private Finding unrecorded(String key) {
      return finding(key, false, "a run recorded no latency of sends.");
    }

    private Finding finding(String key, boolean held, String sentence) {
      return new Finding(scope.entry().line(key), held, kind + ": " + sentence, null, null);
    }
  }
}
