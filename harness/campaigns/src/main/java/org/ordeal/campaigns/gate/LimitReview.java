package org.ordeal.campaigns.gate;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.ordeal.campaigns.Median;
import org.ordeal.campaigns.compare.Comparison;
import org.ordeal.campaigns.compare.Ratio;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.model.store.RunCost;

/**
 * Checks the times of runs against the limits of a demand. Single runs scatter, and the worst of
 * many scatters most, so medians of like runs are compared.
 *
 * @param demand the demand
 * @param runs the runs that count for it
 * @param findings takes the outcome of each limit
 */
record LimitReview(Policy.Demand demand, List<StoredRun> runs, List<Finding> findings) {

  private static final String OUTAGE = "the longest time without a successful send";
  private static final String P99 = "the 99th percentile of sends";

  void review(List<StoredRun> baseline) {
    Policy.Limits limits = demand.limits();
    Map<ComparableRuns, List<StoredRun>> groups = ComparableRuns.groups(runs);
    limits
        .unavailabilityMillis()
        .ifPresent(
            limit ->
                groups.forEach(
                    (like, group) -> hold("unavailability", like, OUTAGE, outages(group), limit)));
    if (limits.p99Millis().isEmpty() && limits.p99Factor().isEmpty()) {
      return;
    }
    Map<ComparableRuns, List<StoredRun>> earlier = ComparableRuns.groups(baseline);
    groups.forEach(
        (like, group) -> {
          double[] found = latencies(group);
          if (found.length < group.size()) {
            refuse(
                limits.p99Millis().isPresent() ? "p99" : "p99Factor",
                "%s: %d of %s recorded no latency of sends."
                    .formatted(
                        like.words(),
                        group.size() - found.length,
                        DemandReview.runs(group.size())));
            return;
          }
          limits.p99Millis().ifPresent(limit -> hold("p99", like, P99, found, limit));
          limits
              .p99Factor()
              .ifPresent(
                  factor -> {
                    List<StoredRun> before = earlier.getOrDefault(like, List.of());
                    compare(like, found, factor, latencies(before));
                    compareLoads(like, rate(group), factor, rate(before));
                  });
        });
  }

  private void compare(ComparableRuns like, double[] found, double factor, double[] before) {
    if (before.length == 0) {
      refuse(
          "p99Factor",
          "%s: the baseline has no like run (same workload, topology, flush mode, runtime, faults and number of processors) to compare the latency with; give --baseline."
              .formatted(like.words()));
      return;
    }
    Ratio ratio = Ratio.of(before, found, Comparison.CONFIDENCE);
    add(
        "p99Factor",
        ratio.median() <= factor,
        "%s: %s is %.2f times the baseline's (95 %%: %.2f to %.2f, from %s and %s), the limit %s times."
            .formatted(
                like.words(),
                P99,
                ratio.median(),
                ratio.low(),
                ratio.high(),
                DemandReview.runs(before.length),
                DemandReview.runs(found.length),
                factor));
  }

  /** Compares the rates: a slower build gets a lighter load, and may then answer as fast. */
  private void compareLoads(ComparableRuns like, double rate, double factor, double before) {
    if (rate * Math.max(1, factor) < before) {
      refuse(
          "p99Factor",
          "%s: the load was %.0f operations a second, the baseline's %.0f, so the latencies cannot be compared; run both with the same --rate."
              .formatted(like.words(), rate, before));
    }
  }

  /** Returns the median of operations a second; 0 where no run tells it. */
  private static double rate(List<StoredRun> runs) {
    double[] rates =
        runs.stream()
            .mapToDouble(run -> Objects.requireNonNullElse(run.info().spec().load().rate(), 0))
            .toArray();
    return rates.length == 0 ? 0 : Median.of(rates);
  }

  private static double[] outages(List<StoredRun> runs) {
    return runs.stream().mapToDouble(run -> run.results().longestOutageMillis()).toArray();
  }

  private static double[] latencies(List<StoredRun> runs) {
    return runs.stream()
        .map(run -> RunCost.sendP99Millis(run.path()))
        .filter(OptionalDouble::isPresent)
        .mapToDouble(OptionalDouble::getAsDouble)
        .toArray();
  }

  private void hold(String key, ComparableRuns like, String what, double[] found, double limit) {
    double median = Median.of(found);
    add(
        key,
        median <= limit,
        "%s: %s is %.1f ms (median of %s, %.1f ms at most), the limit %.1f ms."
            .formatted(
                like.words(),
                what,
                median,
                DemandReview.runs(found.length),
                Arrays.stream(found).max().orElse(0),
                limit));
  }

  private void refuse(String key, String sentence) {
    add(key, false, sentence);
  }

  private void add(String key, boolean held, String sentence) {
    findings.add(new Finding(demand.lineOf(key), held, sentence, null, null));
  }
}
