package org.ordeal.suite.policy;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.ordeal.history.text.Plurals.counted;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.RuleCheck;
import org.ordeal.gate.Standing;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.DeliveryFigures.Figure;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.model.store.RunCost;
import org.ordeal.suite.Ratio;
import org.ordeal.suite.trial.JudgedRun;

/**
 * Limits on the figures of runs. Single runs scatter (half of the time, the worst of ten is 1.5
 * times the median), so medians of like runs are compared.
 *
 * @param ordinary limits on all runs
 * @param speed limits on the runs that reached a steady state
 * @param exposureMillis by key: longest time from an acknowledgement until the disks have a message
 */
public record Limits(List<Limit> ordinary, List<Limit> speed, Map<String, Double> exposureMillis) {
  private static final String EXPOSURE = "exposure";
  private static final String SENDS_NEEDED =
      " It needs 100 sends, and a load that skipped none (note load-short).";

  /** An outage below 100 ms is a gap between operations. */
  private static final Measure OUTAGE =
      cost("the longest time without a successful send", RunCost::outageMillis, 100, "");

  private static final Measure P99 =
      cost("the 99th percentile of sends", RunCost::sendP99Millis, 1e-3, SENDS_NEEDED);

  /**
   * The costs of a run. A build that refuses sends answers the others sooner, so both count. Under
   * a fault, the percentile of all sends is the outage, however slow the build is.
   */
  private static final List<Measure> COSTS =
      List.of(
          OUTAGE,
          P99,
          cost(
              "the 99th percentile before the first fault",
              RunCost::quietP99Millis,
              1e-3,
              SENDS_NEEDED),
          cost(
              "the time for each operation at full load",
              run ->
                  run.carriedPerSecond() == null ? null : 1e6 / Math.max(1, run.carriedPerSecond()),
              1e-3,
              ""),
          cost("the number of sends for each message", RunCost::sendsPerMessage, 1, ""));

  /**
   * The maximum of a measure: in its unit, or if {@code relative}, in multiples of the baseline's.
   */
  record Limit(String key, Measure measure, double max, boolean relative) {}

  /**
   * A number that a run may have.
   *
   * @param floor smaller values are noise, and count as this value in a ratio
   * @param needs a sentence on what a run needs to have it; may be empty
   */
  record Measure(
      String text,
      Function<JudgedRun, OptionalDouble> value,
      DoubleFunction<String> format,
      double floor,
      String needs) {

    /** Returns its value in each run; none if a run lacks it, since that may be the worst. */
    double[] of(List<JudgedRun> runs, double least) {
      double[] values =
          runs.stream()
              .flatMapToDouble(run -> value.apply(run).stream())
              .map(one -> Math.max(one, least))
              .toArray();
      return values.length == runs.size() ? values : new double[0];
    }

    String whyMissing() {
      return "a run did not record %s.%s".formatted(text, needs);
    }
  }

  private static Measure cost(
      String text, Function<RunCost, @Nullable Double> part, double floor, String needs) {
    Function<JudgedRun, OptionalDouble> value =
        run -> {
          Double found = part.apply(RunCost.of(run.directory(), run.results()));
          return found == null ? OptionalDouble.empty() : OptionalDouble.of(found);
        };
    return new Measure(text, value, "%.1f ms"::formatted, floor, needs);
  }

  static Limits of(PolicyEntry entry) {
    List<Limit> ordinary = new ArrayList<>();
    entry
        .millis("unavailability")
        .ifPresent(max -> ordinary.add(new Limit("unavailability", OUTAGE, max, false)));
    Stream.of(Figure.values()).forEach(figure -> limit(entry, figure).ifPresent(ordinary::add));
    List<Limit> speed = new ArrayList<>();
    entry.millis("p99").ifPresent(max -> speed.add(new Limit("p99", P99, max, false)));
    entry
        .factor("slowdown")
        .ifPresent(max -> COSTS.forEach(cost -> speed.add(new Limit("slowdown", cost, max, true))));
    Map<String, Double> exposure = new TreeMap<>();
    for (String key : List.of(EXPOSURE, "quorum-exposure")) {
      entry.millis(key).ifPresent(max -> exposure.put(key, max));
    }
    return new Limits(ordinary, speed, exposure);
  }

  private static Optional<Limit> limit(PolicyEntry entry, Figure figure) {
    String key = figure.label();
    Optional<Double> times = entry.multiple(key);
    Optional<Double> max =
        times.or(
            () ->
                switch (figure) {
                  case REPEATS, FRESH_REPEATS -> entry.percent(key);
                  case DELIVERIES_PER_MESSAGE -> entry.factor(key);
                  case WAIT, FRESH_WAIT -> entry.millis(key);
                });
    double floor = figure == Figure.WAIT || figure == Figure.FRESH_WAIT ? 1_000 : 1;
    Measure measure =
        new Measure(
            "the figure " + key,
            run -> run.results().deliveries().worst(figure),
            figure::format,
            floor,
            " It needs a workload with consumer groups, such as application.");
    return max.map(value -> new Limit(key, measure, value, times.isPresent()));
  }

  /** Returns whether a limit needs runs in a steady state. */
  boolean onSpeed() {
    return !speed.isEmpty();
  }

  /** Returns whether a limit depends on the speed of code. Exposure depends on timers. */
  boolean needRealTime() {
    return !ordinary.isEmpty() || onSpeed();
  }

  public boolean isEmpty() {
    return ordinary.isEmpty() && speed.isEmpty() && exposureMillis.isEmpty();
  }

  public boolean needBaseline() {
    return Stream.concat(ordinary.stream(), speed.stream()).anyMatch(Limit::relative);
  }

  /**
   * Applies the limits on speed to the runs in a steady state, and the others to all runs.
   *
   * @param exceeded the status of a limit that is exceeded
   */
  public List<RuleCheck> evaluate(
      List<JudgedRun> runs, List<JudgedRun> baseline, Standing exceeded) {
    Set<RuleCheck> results = new LinkedHashSet<>();
    for (var like :
        runs.stream().collect(groupingBy(Limits::kind, TreeMap::new, toList())).entrySet()) {
      List<JudgedRun> earlier =
          baseline.stream()
              .filter(
                  run ->
                      kind(run).equals(like.getKey()) && run.results().verdict() != Verdict.UNKNOWN)
              .toList();
      RunGroup all = new RunGroup(like.getKey(), like.getValue(), earlier, exceeded);
      ordinary.forEach(limit -> results.add(all.apply(limit)));
      if (all.runs.stream().allMatch(Limits::measuresExposure)) {
        exposureMillis.forEach((key, max) -> results.add(all.exposure(key, max)));
      }
      RunGroup steady = new RunGroup(all.kind, steady(all.runs), steady(earlier), exceeded);
      if (!steady.runs.isEmpty()) {
        speed.forEach(limit -> results.add(steady.apply(limit)));
      }
    }
    if (!runs.isEmpty() && runs.stream().noneMatch(Limits::measuresExposure)) {
      exposureMillis
          .keySet()
          .forEach(
              key ->
                  results.add(new RuleCheck(key, Standing.UNDECIDED, "No run has measured it.")));
    }
    return List.copyOf(results);
  }

  /** A hold prolongs the exposure, and a run that measures speed has no fault disks. */
  private static boolean measuresExposure(JudgedRun run) {
    return !run.info().spec().load().measuresSpeed()
        && run.results().faults().stream()
            .noneMatch(one -> one.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS));
  }

  private static List<JudgedRun> steady(List<JudgedRun> runs) {
    return runs.stream().filter(run -> run.info().reachedSteadyState()).toList();
  }

  private static String kind(JudgedRun run) {
    String processors = run.info().origin().machine().getOrDefault("processors", "unknown");
    return "%s %s %s %s, faults %s, %s processors"
            .formatted(
                run.info().workload(),
                run.info().topology(),
                run.info().flush(),
                run.info().runtime(),
                run.results().faults().stream()
                    .map(FaultRecord::fault)
                    .distinct()
                    .sorted()
                    .toList(),
                processors)
        + (run.info().spec().load().measuresSpeed() ? ", after a warm-up" : "");
  }

  /** Returns the median of operations a second; 0 where no run tells it. */
  private static double rate(List<JudgedRun> runs) {
    return Quantiles.median()
        .compute(
            runs.stream()
                .mapToDouble(run -> Objects.requireNonNullElse(run.info().spec().load().rate(), 0))
                .toArray());
  }

  /** Runs of one kind, and the {@code earlier} runs of that kind in the baseline. */
  private record RunGroup(
      String kind, List<JudgedRun> runs, List<JudgedRun> earlier, Standing exceeded) {

    RuleCheck apply(Limit limit) {
      Measure measure = limit.measure;
      double[] found = measure.of(runs, limit.relative ? measure.floor : 0);
      if (found.length == 0) {
        return unmet(limit.key, measure.whyMissing());
      }
      if (limit.relative) {
        return compare(limit, found);
      }
      double median = Quantiles.median().compute(found);
      return result(
          limit.key,
          median <= limit.max ? Standing.KEPT : exceeded,
          "%s is %s (median of %s, %s at most), the limit %s."
              .formatted(
                  measure.text,
                  measure.format.apply(median),
                  counted(found.length, "run"),
                  measure.format.apply(Arrays.stream(found).max().orElse(0)),
                  measure.format.apply(limit.max)));
    }

    /** A recovery point holds for every message, so the worst of all runs counts. */
    RuleCheck exposure(String key, double limit) {
      double max = 0;
      long load = 0;
      for (JudgedRun run : runs) {
        MessageExposure exposure = run.results().exposure();
        TimeToDurable times =
            (key.equals(EXPOSURE) ? exposure.oneCopy() : exposure.quorum()).orElse(null);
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
          max <= limit ? Standing.KEPT : Standing.BROKEN,
          "the %s is %.1f ms at most, the limit %.1f ms.".formatted(key, max, limit));
    }

    private RuleCheck compare(Limit limit, double[] found) {
      if (earlier.isEmpty()) {
        return unmet(limit.key, "the baseline has no such run of another build; give --baseline.");
      }
      // A slower build gets a lighter load from its warm-up, and may then answer as fast.
      if (rate(runs) * Math.max(1, limit.max) < rate(earlier)) {
        return unmet(
            limit.key,
            "the load was %.0f operations a second, the baseline's %.0f, so the runs cannot be compared; run both with the same --rate."
                .formatted(rate(runs), rate(earlier)));
      }
      Measure measure = limit.measure;
      double[] before = measure.of(earlier, measure.floor);
      if (before.length == 0) {
        return unmet(limit.key, measure.whyMissing());
      }
      Ratio ratio = Ratio.of(before, found);
      return result(
          limit.key,
          ratio.median() <= limit.max ? Standing.KEPT : exceeded,
          "%s is %.2f times the baseline's (95 %%: %.2f to %.2f, from %d and %d runs), the limit %s times."
              .formatted(
                  measure.text,
                  ratio.median(),
                  ratio.low(),
                  ratio.high(),
                  before.length,
                  found.length,
                  limit.max));
    }

    private RuleCheck unmet(String key, String message) {
      return result(key, Standing.UNDECIDED, message);
    }

    private RuleCheck result(String key, Standing status, String message) {
      return new RuleCheck(key, status, kind + ": " + message);
    }
  }
}
