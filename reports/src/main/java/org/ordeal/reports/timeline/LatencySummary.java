package org.ordeal.reports.timeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.HdrHistogram.PackedHistogram;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.FaultLatencyTag;
import org.ordeal.history.format.LatencyTag;
import org.ordeal.history.format.LatencyTag.Phase;

/**
 * Summary of {@code latency.hlog} for a report: a histogram per operation and phase, and
 * percentiles of each operation over time. Values are nanoseconds.
 *
 * <p>Leaves out the reads by which Ordeal inspects the replicas: they are no load.
 */
public final class LatencySummary {

  private static final int MAX_POINTS = 480;
  private static final int MAX_KINDS = 20;

  private static final double[] PERCENTILES = {
    0, 10, 25, 50, 60, 70, 75, 80, 85, 90, 92, 94, 95, 96, 97, 98, 98.5, 99, 99.3, 99.5, 99.7, 99.8,
    99.9, 99.95, 99.98, 99.99, 99.995, 99.999
  };

  private final Map<LatencyTag, Histogram> byTag = new HashMap<>();
  private final Map<String, Map<Long, Histogram>> overTime = new TreeMap<>();
  private final Map<FaultLatencyTag, Histogram> byFault = new HashMap<>();
  private long intervalMillis = 1_000;
  private @Nullable String problem;

  private LatencySummary() {}

  /**
   * Percentiles at one time.
   *
   * @param nanos middle of the interval, since the start of the run
   */
  record Percentiles(long nanos, long p50, long p99, long max) {}

  public static LatencySummary none() {
    return new LatencySummary();
  }

  public static LatencySummary read(Path file) {
    LatencySummary summary = new LatencySummary();
    try (HistogramLogReader reader = new HistogramLogReader(file.toFile())) {
      while (reader.hasNext()) {
        EncodableHistogram next = reader.nextIntervalHistogram();
        if (next instanceof Histogram histogram) {
          summary.add(histogram, reader.getStartTimeSec());
        }
      }
    } catch (IOException | RuntimeException e) {
      summary.problem = "The latency log could not be read to its end: " + e.getMessage();
    }
    return summary;
  }

  private void add(Histogram histogram, double startSeconds) {
    FaultLatencyTag fault = FaultLatencyTag.parse(histogram.getTag());
    if (fault != null) {
      byFault.computeIfAbsent(fault, _ -> new PackedHistogram(3)).add(histogram);
      return;
    }
    LatencyTag tag = LatencyTag.parse(histogram.getTag());
    if (tag == null || histogram.getTotalCount() == 0 || LogOperations.inspects(tag.operation())) {
      return;
    }
    String kind = tag.operation();
    if (!overTime.containsKey(kind) && overTime.size() >= MAX_KINDS) {
      return;
    }
    byTag.computeIfAbsent(tag, _ -> new Histogram(3)).add(histogram);
    if (tag.outcome() != null) {
      return;
    }
    // The reader may or may not have added the log's start time to relative time stamps.
    double start = startSeconds * 1_000;
    double from = histogram.getStartTimeStamp();
    long at = (long) (start > 0 && from >= start - 60_000 ? from - start : from);
    Map<Long, Histogram> times = overTime.computeIfAbsent(kind, _ -> new TreeMap<>());
    times.computeIfAbsent(at / intervalMillis, _ -> new Histogram(2)).add(histogram);
    if (times.size() > MAX_POINTS) {
      widen();
    }
  }

  private void widen() {
    intervalMillis *= 2;
    for (Map.Entry<String, Map<Long, Histogram>> kind : overTime.entrySet()) {
      Map<Long, Histogram> wider = new TreeMap<>();
      kind.getValue()
          .forEach(
              (at, histogram) ->
                  wider.computeIfAbsent(at / 2, _ -> new Histogram(2)).add(histogram));
      kind.setValue(wider);
    }
  }

  /** Operations, in order of name. */
  public List<String> kinds() {
    return new ArrayList<>(overTime.keySet());
  }

  /** Operations, those first that come first in {@code order}. */
  public List<String> kinds(List<String> order) {
    List<String> kinds = kinds();
    kinds.sort(
        Comparator.comparingInt(
            kind -> order.contains(kind) ? order.indexOf(kind) : Integer.MAX_VALUE));
    return kinds;
  }

  public @Nullable String problem() {
    return problem;
  }

  /** Returns whether the log has failed attempts too, unlike those of older runs. */
  public boolean hasOutcomes() {
    return byTag.keySet().stream().anyMatch(tag -> tag.outcome() != null);
  }

  /** Returns the attempts of an operation by outcome, within the phase that has this label. */
  public Map<OperationType, Histogram> outcomes(String kind, String phase) {
    Map<OperationType, Histogram> outcomes = new TreeMap<>();
    byTag.forEach(
        (tag, histogram) -> {
          if (tag.outcome() != null
              && tag.operation().equals(kind)
              && tag.phase().label().equals(phase)) {
            outcomes.put(tag.outcome(), histogram);
          }
        });
    return outcomes;
  }

  /** Returns all attempts of an operation by the label of their phase, in order of time. */
  public Map<String, Histogram> phases(String kind) {
    Map<String, Histogram> phases = new LinkedHashMap<>();
    for (Phase phase : Phase.values()) {
      phases.computeIfAbsent(phase.label(), _ -> byTag.get(new LatencyTag(kind, phase, null)));
    }
    return phases;
  }

  /** Returns the latency of an operation by percentile, with a curve for each phase. */
  public Map<String, Object> percentiles(String kind) {
    return chart(phases(kind));
  }

  /** Returns the same chart of any one histogram of nanoseconds. */
  public Map<String, Object> chartOf(Histogram nanos) {
    return chart(Map.of("all", nanos));
  }

  /** Returns the points {@code [percentile, nanos]} of each curve, as far as its samples reach. */
  private static Map<String, Object> chart(Map<String, Histogram> phases) {
    Map<String, Object> curves = new TreeMap<>();
    for (var phase : phases.entrySet()) {
      Histogram nanos = phase.getValue();
      double seen = 100 - 100.0 / nanos.getTotalCount();
      List<Object> points = new ArrayList<>();
      Arrays.stream(PERCENTILES)
          .filter(at -> at < seen)
          .forEach(at -> points.add(List.of(at, nanos.getValueAtPercentile(at))));
      points.add(List.of(seen, nanos.getMaxValue()));
      curves.put(phase.getKey(), points);
    }
    return curves;
  }

  /** Percentiles of an operation over time. */
  List<Percentiles> points(String kind) {
    List<Percentiles> points = new ArrayList<>();
    overTime
        .getOrDefault(kind, Map.of())
        .forEach(
            (at, histogram) ->
                points.add(
                    new Percentiles(
                        (at * intervalMillis + intervalMillis / 2) * 1_000_000,
                        histogram.getValueAtPercentile(50),
                        histogram.getValueAtPercentile(99),
                        histogram.getMaxValue())));
    return points;
  }

  /**
   * Returns the writes between the warm-up and the first fault. Later writes show the length of an
   * outage, not the cost of a flush mode.
   */
  public TimeChart beforeFaults() {
    return writes(Phase.BEFORE);
  }

  /** Returns the writes until the cluster kept up with the load, unless they met a fault. */
  public TimeChart warmUp() {
    return writes(Phase.WARM_UP);
  }

  /** Returns the writes after the start of the first fault that are {@link #under} no fault. */
  public TimeChart outsideFaults() {
    TimeChart rest = writes(Phase.DURING).plus(writes(Phase.AFTER));
    for (int fault : byFault.keySet().stream().map(FaultLatencyTag::fault).distinct().toList()) {
      rest = rest.minus(under(fault));
    }
    return rest;
  }

  /** Returns whether any write is {@link #under} a fault. Older runs did not record that. */
  public boolean hasFaults() {
    return !byFault.isEmpty();
  }

  private TimeChart writes(Phase phase) {
    TimeChart all = TimeChart.empty();
    for (var one : byTag.entrySet()) {
      LatencyTag tag = one.getKey();
      if (tag.phase() != phase || !LogOperations.writes(tag.operation())) {
        continue;
      }
      if (tag.outcome() == OperationType.OK || !hasOutcomes()) {
        all = all.plus(new TimeChart(one.getValue(), 0));
      } else if (tag.outcome() != null) {
        all = all.plus(new TimeChart(new Histogram(3), one.getValue().getTotalCount()));
      }
    }
    return all;
  }

  /** Returns the writes that a fault has met, by its position in the run's faults. */
  public TimeChart under(int fault) {
    Histogram none = new Histogram(3);
    return new TimeChart(
        byFault.getOrDefault(new FaultLatencyTag(fault, true), none),
        byFault.getOrDefault(new FaultLatencyTag(fault, false), none).getTotalCount());
  }
}
