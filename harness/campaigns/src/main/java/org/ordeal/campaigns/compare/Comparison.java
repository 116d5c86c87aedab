package org.ordeal.campaigns.compare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.compare.Ratio.Change;
import org.ordeal.model.store.RunCost;

/**
 * Comparison of the times of two systems under the same load. A system that refuses sends answers
 * the remaining sends sooner, so the number of sends per message is compared too.
 *
 * @param times one for each kind of time; unknown where a run did not measure it
 * @param margin factor within which two systems count as equally fast
 */
public record Comparison(List<Compared> times, double margin) {

  /** Confidence level of the two-sided intervals. */
  public static final double CONFIDENCE = 0.95;

  /** Shortest outage: anything shorter is a gap between operations. */
  private static final double LEAST_OUTAGE_MILLIS = 100;

  private static final Ratio NOTHING = new Ratio(1, 0, Double.POSITIVE_INFINITY);

  /** One kind of time, such as the longest outage. */
  public record Compared(String name, Ratio ratio) {}

  public Comparison {
    times = List.copyOf(times);
  }

  /**
   * Compares runs of two systems.
   *
   * @param outages whether the runs had faults, so that their outages can be compared
   */
  public static Comparison of(
      Collection<RunCost> before, Collection<RunCost> after, boolean outages, double margin) {
    List<Compared> times = new ArrayList<>();
    add(times, "99th percentile of sends", before, after, RunCost::sendP99Millis);
    add(times, "sends for each message", before, after, RunCost::sendsPerMessage);
    if (outages) {
      add(
          times,
          "longest outage",
          before,
          after,
          cost -> Math.max(LEAST_OUTAGE_MILLIS, cost.outageMillis()));
    }
    return new Comparison(times, margin);
  }

  private static void add(
      List<Compared> times,
      String name,
      Collection<RunCost> before,
      Collection<RunCost> after,
      Function<RunCost, @Nullable Double> time) {
    double[] earlier = values(before, time);
    double[] later = values(after, time);
    // A system that answered nothing has no latency, and is not the faster one for that.
    boolean whole =
        earlier.length > 0
            && later.length > 0
            && earlier.length == before.size()
            && later.length == after.size();
    times.add(new Compared(name, whole ? Ratio.of(earlier, later, CONFIDENCE) : NOTHING));
  }

  private static double[] values(
      Collection<RunCost> costs, Function<RunCost, @Nullable Double> time) {
    return costs.stream()
        .map(time)
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue)
        .filter(value -> value > 0)
        .toArray();
  }

  /** Returns the overall result: any slower time decides, then any unknown time. */
  public Change change() {
    List<Change> changes = times.stream().map(time -> time.ratio().change(margin)).toList();
    if (changes.contains(Change.SLOWER)) {
      return Change.SLOWER;
    }
    if (changes.contains(Change.UNKNOWN)) {
      return Change.UNKNOWN;
    }
    return changes.contains(Change.FASTER) ? Change.FASTER : Change.SAME;
  }

  /** Returns a line for each kind of time. */
  public List<String> lines() {
    return times.stream()
        .map(
            time ->
                String.format(
                    Locale.ROOT,
                    "%s: %.2f times as much (95 %%: %.2f to %.2f): %s",
                    time.name(),
                    time.ratio().median(),
                    time.ratio().low(),
                    time.ratio().high(),
                    time.ratio().change(margin).name().toLowerCase(Locale.ROOT)))
        .toList();
  }
}
