package org.ordeal.reports.timeline;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Unavailability;

/** Everything of a run that has a time. Times are nanoseconds since its start. */
public record RunTimeline(Results results, HistorySummary history, LatencySummary latencies) {

  /** Returns the cluster as a whole first, then the queues that were out longest. */
  public List<Unavailability> outages() {
    return results.unavailability().stream()
        .sorted(
            Comparator.comparing((Unavailability one) -> !one.key().equals("*"))
                .thenComparing(Comparator.comparingDouble(Unavailability::totalMillis).reversed())
                .thenComparing(Unavailability::key))
        .toList();
  }

  /** Returns the outages without those of the whole cluster. */
  public List<Unavailability> queueOutages() {
    return outages().stream().filter(queue -> !queue.key().equals("*")).toList();
  }

  /** Returns the series that the page's script draws, in a new map. */
  public Map<String, Object> data() {
    Map<String, Object> points = new LinkedHashMap<>();
    latencies.kinds().forEach(kind -> points.put(kind, latencies.points(kind)));
    Map<String, Object> data = history.data();
    data.put("latency", points);
    return data;
  }
}
