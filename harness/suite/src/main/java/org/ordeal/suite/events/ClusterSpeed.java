package org.ordeal.suite.events;

import org.jspecify.annotations.Nullable;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.WarmUpFigures;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.Warmth;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.TimeChart;

/**
 * The speed of a real cluster without a fault. Immutable.
 *
 * @param perSecond sends a second at full load
 * @param latency of the sends at a modest load
 */
record ClusterSpeed(Warmth warmth, long perSecond, TimeChart latency) {

  /** Reads a run; returns null if its warm-up or its load did not come about. */
  static @Nullable ClusterSpeed of(RunDirectory run) {
    RunInfo info = run.info();
    WarmUpFigures warmUp = info.setup().warmUp();
    TimeChart latency = LatencySummary.read(run.latency()).beforeFaults();
    if (info.spec().cluster().simulated()
        || warmUp == null
        || warmUp.perSecond() == 0
        || latency.nanos().getTotalCount() < 2) {
      return null;
    }
    Long steady = info.setup().carriedPerSecond();
    return new ClusterSpeed(Warmth.of(info), steady == null ? warmUp.perSecond() : steady, latency);
  }

  long medianNanos() {
    return latency.nanos().getValueAtPercentile(50);
  }

  String describe() {
    return "up to %s sends a second; at a modest load, median %s and p99 %s (%s)"
        .formatted(Figures.count(perSecond), latency.at(50), latency.at(99), warmth.words);
  }
}
