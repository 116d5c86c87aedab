package org.ordeal.suite.events;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.reports.timeline.TimeChart;

/**
 * The measurements of one variant, on which the advice of a comparison rests. Immutable.
 *
 * @param real by event; an event without a result is absent
 * @param simulated the same of the simulated trials
 * @param violated the events in which a trial violated a guarantee, with the names of the anomalies
 * @param exposure from the acknowledgement of a message until one disk had it, in real runs
 * @param speed null where no real run has measured it
 */
record VariantFigures(
    String name,
    Map<TestEvent, EventLosses> real,
    Map<TestEvent, EventLosses> simulated,
    Map<TestEvent, Set<String>> violated,
    TimeChart exposure,
    @Nullable ClusterSpeed speed) {

  /**
   * The losses under one event.
   *
   * @param lossy the trials that lost a message
   */
  record EventLosses(int trials, int lossy, long messages) {
    static final EventLosses NONE = new EventLosses(0, 0, 0);

    EventLosses plus(EventLosses other) {
      return new EventLosses(trials + other.trials, lossy + other.lossy, messages + other.messages);
    }
  }

  /** Adds up the trials of one variant. */
  static VariantFigures of(String name, List<EventTrial> trials, @Nullable ClusterSpeed speed) {
    Map<TestEvent, EventLosses> real = new TreeMap<>();
    Map<TestEvent, EventLosses> simulated = new TreeMap<>();
    Map<TestEvent, Set<String>> violated = new TreeMap<>();
    for (EventTrial trial : trials) {
      if (trial.result().outcome().verdict == Verdict.FAIL) {
        violated
            .computeIfAbsent(trial.result().event(), _ -> new LinkedHashSet<>())
            .addAll(trial.round() == null ? Set.of() : trial.round().violations());
      }
      if (trial.counts()) {
        long missing = trial.result().missing();
        (trial.simulated() ? simulated : real)
            .merge(
                trial.result().event(),
                new EventLosses(1, missing > 0 ? 1 : 0, missing),
                EventLosses::plus);
      }
    }
    return new VariantFigures(name, real, simulated, violated, exposure(trials), speed);
  }

  /** Ordeal slows the syncs before a power loss, so such rounds count only if there is no other. */
  private static TimeChart exposure(List<EventTrial> trials) {
    List<Results> rounds =
        trials.stream()
            .filter(trial -> !trial.simulated() && trial.counts())
            .flatMap(trial -> Stream.ofNullable(trial.round()))
            .toList();
    List<Results> undisturbed =
        rounds.stream()
            .filter(round -> round.faults().stream().noneMatch(one -> one.traits().dropsUnsynced()))
            .toList();
    return (undisturbed.isEmpty() ? rounds : undisturbed)
        .stream()
            .flatMap(round -> round.exposure().oneCopy().stream())
            .map(times -> new TimeChart(times.histogram(), times.never()))
            .reduce(TimeChart.empty(), TimeChart::plus);
  }

  /** Returns the losses of all trials of an event, real and simulated. */
  EventLosses losses(TestEvent event) {
    return real.getOrDefault(event, EventLosses.NONE)
        .plus(simulated.getOrDefault(event, EventLosses.NONE));
  }

  /** Returns {@link #exposed()} as a share of the measured messages, from 0 to 1. */
  double exposedShare() {
    return (double) exposed() / Math.max(1, exposure.total());
  }

  /** Returns the number of messages that were acknowledged before any disk had them. */
  long exposed() {
    return exposure.total() - exposure.nanos().getCountAtValue(0);
  }
}
