package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.ordeal.history.text.Plurals.counted;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Median;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.model.store.RunCost;
import org.ordeal.model.store.RunDirectory;

/**
 * Limits on the times of runs. Single runs scatter (half of the time, the worst of ten is 1.5 times
 * the median), so medians of like runs are compared.
 *
 * @param unavailabilityMillis longest time of a run without a successful send
 * @param p99Millis 99th percentile of the latency of sends
 * @param slowdown most that each {@link Measure} may be, as a multiple of the baseline's
 * @param exposureMillis longest time from an acknowledgement until one disk has the message
 * @param quorumExposureMillis the same, until a majority of the group has it on disk
 */
record Limits(
    Optional<Double> unavailabilityMillis,
    Optional<Double> p99Millis,
    Optional<Double> slowdown,
    Optional<Double> exposureMillis,
    Optional<Double> quorumExposureMillis) {

  /**
   * The costs of a run. A build that refuses sends answers the others sooner, so both count. Under
   * a fault, the percentile of all sends is the outage, however slow the build is.
   */
  private enum Measure {
    OUTAGE("the longest time without a successful send", RunCost::outageMillis),
    P99("the 99th percentile of sends", RunCost::sendP99Millis),
    QUIET_P99("the 99th percentile before the first fault", RunCost::quietP99Millis),
    PACE(
        "the time for each operation at full load",
        cost ->
            cost.carriedPerSecond() == null ? null : 1e6 / Math.max(1, cost.carriedPerSecond())),
    SENDS("the number of sends for each message", RunCost::sendsPerMessage);

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // an accessor
    private final Function<RunCost, @Nullable Double> value;

    Measure(String text, Function<RunCost, @Nullable Double> value) {
      this.text = text;
      this.value = value;
    }

    /** Returns its value in each run; none if a run lacks it, since that may be the slowest. */
    double[] of(List<JudgedRun> runs) {
      double[] values =
          runs.stream()
              .map(
                  run ->
                      value.apply(RunCost.of(new RunDirectory(run.stored().path()), run.results())))
              .filter(Objects::nonNull)
              .mapToDouble(Double::doubleValue)
              .toArray();
      return values.length == runs.size() ? values : new double[0];
    }

    String whyMissing() {
      return "a run did not record %s.".formatted(text)
          + (this == P99 || this == QUIET_P99
              ? " It needs 100 sends, and a load that skipped none (note load-short)."
              : "");
    }

    /** Returns values for a ratio. An outage below 100 ms is a gap between operations. */
    double[] comparable(List<JudgedRun> runs) {
      return Arrays.stream(of(runs)).map(v -> Math.max(v, this == OUTAGE ? 100 : 1e-3)).toArray();
    }
  }

  static Limits of(PolicyEntry entry) {
    return new Limits(
        entry.millis("unavailability"),
        entry.millis("p99"),
        entry.factor("slowdown"),
        entry.millis("exposure"),
        entry.millis("quorum-exposure"));
  }

  /** Returns whether a limit needs runs in a steady state. */
  boolean onSpeed() {
    return p99Millis.isPresent() || slowdown.isPresent();
  }

  Limits withoutSpeed() {
    return new Limits(
        unavailabilityMillis,
        Optional.empty(),
        Optional.empty(),
        exposureMillis,
        quorumExposureMillis);
  }

  /** Applies the limits on speed to the runs in a steady state, and the others to all runs. */
  List<RuleResult> evaluate(Scope scope, List<JudgedRun> runs, List<JudgedRun> baseline) {
    List<RuleResult> ruleResults = new ArrayList<>();
    for (var like :
        runs.stream().collect(groupingBy(Limits::kind, TreeMap::new, toList())).entrySet()) {
      RunGroup group = new RunGroup(scope, like.getKey(), like.getValue());
      Stream.of(
              unavailabilityMillis.map(max -> group.hold("unavailability", Measure.OUTAGE, max)),
              exposureMillis.map(max -> group.exposure("exposure", MessageExposure::oneCopy, max)),
              quorumExposureMillis.map(
                  max -> group.exposure("quorum-exposure", MessageExposure::quorum, max)))
          .forEach(result -> result.ifPresent(ruleResults::add));
      RunGroup steady =
          new RunGroup(
              scope,
              group.kind,
              group.runs.stream().filter(run -> run.info().reachedSteadyState()).toList());
      if (steady.runs.isEmpty()) {
        if (onSpeed() && group.runs.getFirst().info().spec().load().measuresSpeed()) {
          String key = p99Millis.isPresent() ? "p99" : RunGroup.SLOWDOWN;
          ruleResults.add(group.unmet(key, "no run reached a steady state."));
        }
        continue;
      }
      p99Millis.ifPresent(max -> ruleResults.add(steady.hold("p99", Measure.P99, max)));
      var earlier =
          baseline.stream()
              .filter(run -> kind(run).equals(group.kind) && !run.is(Verdict.UNKNOWN))
              .filter(run -> run.info().reachedSteadyState());
      slowdown.ifPresent(factor -> ruleResults.addAll(steady.compare(earlier.toList(), factor)));
    }
    return ruleResults;
  }

  private static String kind(JudgedRun run) {
    String processors = run.info().origin().machine().getOrDefault("processors", "unknown");
    return "%s, %s processors".formatted(run.stored().kind(), processors)
        + (run.info().spec().load().measuresSpeed() ? ", after a warm-up" : "");
  }

  /** Returns the median of operations a second; 0 where no run tells it. */
  private static double rate(List<JudgedRun> runs) {
    return Median.of(
        runs.stream()
            .mapToDouble(run -> Objects.requireNonNullElse(run.info().spec().load().rate(), 0))
            .toArray());
  }

  /** Runs of one kind. */
  private record RunGroup(Scope scope, String kind, List<JudgedRun> runs) {
    private static final String SLOWDOWN = "slowdown";

    RuleResult hold(String key, Measure measure, double limit) {
      double[] found = measure.of(runs);
      if (found.length == 0) {
        return unmet(key, measure.whyMissing());
      }
      double median = Median.of(found);
      double max = Arrays.stream(found).max().orElse(0);
      return result(
          key,
          median <= limit,
          "%s is %.1f ms (median of %s, %.1f ms at most), the limit %.1f ms."
              .formatted(measure.text, median, counted(found.length, "run"), max, limit));
    }

    /** A recovery point holds for every message, so the worst of all runs counts. */
    RuleResult exposure(
        String key, Function<MessageExposure, Optional<TimeToDurable>> copies, double limit) {
      double max = 0;
      long load = 0;
      for (JudgedRun run : runs) {
        MessageExposure exposure = run.results().exposure();
        TimeToDurable times = copies.apply(exposure).orElse(null);
        if (times == null || !exposure.notMeasured().isEmpty()) {
          return unmet(key, "the exposure was not measured: %s.".formatted(exposure.notMeasured()));
        }
        // The judge has ruled on the messages that a fault took.
        if (times.never() > run.results().missingMessages()) {
          return unmet(
              key,
              "%s never reached %s.".formatted(counted(times.never(), "message"), times.disks()));
        }
        max = Math.max(max, Math.max(times.lostNanos(), times.histogram().getMaxValue()) / 1e6);
        load = Math.max(load, exposure.loadNanos());
      }
      if (max > 0 && max <= limit && load / 1e6 <= limit) {
        return unmet(key, "no load lasted longer than the limit, so it was not tested.");
      }
      return result(
          key,
          max <= limit,
          "the %s is %.1f ms at most, the limit %.1f ms.".formatted(key, max, limit));
    }

    List<RuleResult> compare(List<JudgedRun> earlier, double factor) {
      if (earlier.isEmpty()) {
        return List.of(
            unmet(SLOWDOWN, "the baseline has no such run of another build; give --baseline."));
      }
      // A slower build gets a lighter load from its warm-up, and may then answer as fast.
      if (rate(runs) * Math.max(1, factor) < rate(earlier)) {
        return List.of(
            unmet(
                SLOWDOWN,
                "the load was %.0f operations a second, the baseline's %.0f, so the latencies cannot be compared; run both with the same --rate."
                    .formatted(rate(runs), rate(earlier))));
      }
      return Stream.of(Measure.values()).map(each -> compare(each, earlier, factor)).toList();
    }

    private RuleResult compare(Measure measure, List<JudgedRun> earlier, double factor) {
      double[] found = measure.comparable(runs);
      double[] before = measure.comparable(earlier);
      if (found.length == 0 || before.length == 0) {
        return unmet(SLOWDOWN, measure.whyMissing());
      }
      Ratio ratio = Ratio.of(before, found);
      return result(
          SLOWDOWN,
          ratio.median() <= factor,
          "%s is %.2f times the baseline's (95 %%: %.2f to %.2f, from %d and %d runs), the limit %s times."
              .formatted(
                  measure.text,
                  ratio.median(),
                  ratio.low(),
                  ratio.high(),
                  before.length,
                  found.length,
                  factor));
    }

    private RuleResult unmet(String key, String message) {
      return result(key, false, message);
    }

    private RuleResult result(String key, boolean held, String message) {
      return new RuleResult(
          scope.entry().line(key), held ? Status.OK : Status.UNMET, kind + ": " + message, null);
    }
  }
}
