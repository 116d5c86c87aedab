package org.ordeal.reports;

import static java.util.stream.Collectors.summarizingLong;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.text.StableJson;
import org.ordeal.reports.html.Figures;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;

/**
 * An operation of a linearizability counterexample, as a bar in the lane of its process.
 *
 * @param standing {@code kept}, {@code failing} or {@code loosened}
 * @param note the operation with its times, in words
 * @param order its place by order of events
 * @param time its place to scale
 */
record CounterexampleBar(
    long process, String label, String standing, String note, Place order, Place time) {

  private static final ObjectMapper JSON =
      StableJson.mapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private static final int MAX_BARS = 80;

  /** An entry of the anomaly's detail {@code bars}; it has no completion if it never completed. */
  private record BarDetail(
      long index,
      long process,
      String label,
      String standing,
      long invokedAtNanos,
      @Nullable Long completionIndex,
      @Nullable Long completedAtNanos) {}

  /** The ends of a bar, as shares of the width. A late bar has its text at its end. */
  record Place(double from, double to) {
    public double width() {
      return Math.max(0.006, to - from);
    }

    public double text() {
      return from > 0.6 ? to : from;
    }

    public String anchor() {
      return from > 0.6 ? "end" : "start";
    }
  }

  /** Returns the bars of an anomaly; none where it is no counterexample. */
  static List<CounterexampleBar> of(Anomaly anomaly) {
    List<BarDetail> all =
        Stream.of(
                JSON.convertValue(
                    anomaly.details().data().getOrDefault("bars", List.of()), BarDetail[].class))
            .limit(MAX_BARS)
            .toList();
    List<Long> order =
        all.stream()
            .flatMap(bar -> Stream.of(bar.index, bar.completionIndex))
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .toList();
    LongSummaryStatistics times =
        all.stream()
            .flatMap(bar -> Stream.of(bar.invokedAtNanos, bar.completedAtNanos))
            .filter(Objects::nonNull)
            .collect(summarizingLong(Long::longValue));
    return all.stream().map(bar -> placed(bar, order, times)).toList();
  }

  private static CounterexampleBar placed(
      BarDetail bar, List<Long> order, LongSummaryStatistics times) {
    double event = 0.98 / order.size();
    double nano = 0.98 / Math.max(1, times.getMax() - times.getMin());
    Long end = bar.completedAtNanos;
    String label = Figures.brief(bar.label, 120);
    return new CounterexampleBar(
        bar.process,
        label,
        bar.standing,
        "#%s process %s: %s, %s%s"
            .formatted(
                bar.index,
                bar.process,
                label,
                Figures.at(bar.invokedAtNanos),
                end == null ? ", never completed" : " to " + Figures.at(end)),
        new Place(
            0.01 + order.indexOf(bar.index) * event,
            bar.completionIndex == null
                ? 1
                : 0.01 + (order.indexOf(bar.completionIndex) + 0.7) * event),
        new Place(
            0.01 + (bar.invokedAtNanos - times.getMin()) * nano,
            end == null ? 1 : 0.01 + (end - times.getMin()) * nano));
  }
}
