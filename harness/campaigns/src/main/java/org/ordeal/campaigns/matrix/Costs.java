package org.ordeal.campaigns.matrix;

import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Median;
import org.ordeal.model.store.RunCost;
import org.ordeal.reports.MatrixReport.Cost;

/**
 * Sums up what like runs cost: single runs scatter, so it takes the medians, but the worst outage.
 */
final class Costs {
  private Costs() {}

  /** Returns what the runs measured; null if none measured anything. */
  static @Nullable Cost of(Collection<MatrixEntry> entries) {
    return entries.stream().anyMatch(entry -> entry.cost() != null)
        ? new Cost(
            median(entries, RunCost::carriedPerSecond),
            median(entries, RunCost::quietP99Millis),
            Arrays.stream(values(entries, RunCost::outageMillis)).max().orElse(0))
        : null;
  }

  private static double median(
      Collection<MatrixEntry> entries, Function<RunCost, @Nullable Number> value) {
    double[] values = values(entries, value);
    return values.length == 0 ? 0 : Median.of(values);
  }

  private static double[] values(
      Collection<MatrixEntry> entries, Function<RunCost, @Nullable Number> value) {
    return entries.stream()
        .map(MatrixEntry::cost)
        .filter(Objects::nonNull)
        .map(value)
        .filter(Objects::nonNull)
        .mapToDouble(Number::doubleValue)
        .toArray();
  }
}
