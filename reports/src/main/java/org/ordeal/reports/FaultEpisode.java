package org.ordeal.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.TimeChart;

/**
 * A fault together with all faults that overlap it, directly or through another. A send in that
 * time cannot be given to one of them, so they share one histogram. Immutable.
 *
 * @param positions of the faults in {@link Results#faults()}, in order of their start
 * @param outages one for each of the faults, in the same order
 */
public record FaultEpisode(List<Integer> positions, List<WritesAfterFault> outages) {

  /** Returns the episodes of a run in order of time. Each fault is in exactly one. */
  public static List<FaultEpisode> of(Results results) {
    List<WritesAfterFault> outages = WritesAfterFault.of(results);
    return overlapping(results.faults()).stream()
        .map(group -> new FaultEpisode(group, group.stream().map(outages::get).toList()))
        .toList();
  }

  /** Returns the positions of the faults of each episode. */
  private static List<List<Integer>> overlapping(List<FaultRecord> faults) {
    List<Integer> byStart =
        IntStream.range(0, faults.size())
            .boxed()
            .sorted(Comparator.comparingLong(position -> faults.get(position).startNanos()))
            .toList();
    List<List<Integer>> groups = new ArrayList<>();
    long endNanos = Long.MIN_VALUE;
    for (int position : byStart) {
      FaultRecord fault = faults.get(position);
      if (fault.startNanos() > endNanos) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(position);
      // A fault that was refused has no end, and did not last.
      boolean refused = fault.endNanos() == null && !fault.acted();
      endNanos = Math.max(endNanos, refused ? fault.startNanos() : fault.lastNanos());
    }
    return groups.stream().map(List::copyOf).toList();
  }

  public List<FaultRecord> faults() {
    return outages.stream().map(WritesAfterFault::fault).toList();
  }

  /** Returns the writes that any of the faults has met. */
  public TimeChart writes(LatencySummary latencies) {
    return positions.stream().map(latencies::under).reduce(TimeChart.empty(), TimeChart::plus);
  }
}
