package org.ordeal.reports.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.ordeal.reports.html.Figures;

/**
 * A distribution of times, as bars and as a curve by percentile.
 *
 * @param never samples that are not in {@code nanos}: sends without an acknowledgement, or messages
 *     that reached no disk
 */
public record TimeChart(Histogram nanos, long never) {
  /**
   * The upper ends of the bars. One more bar has the longer times, and the last has {@code never}.
   */
  private static final List<Long> EDGES_MILLIS =
      List.of(0L, 1L, 3L, 10L, 30L, 100L, 300L, 1_000L, 3_000L, 10_000L);

  /** Powers of ten on the curve's axis of time, which begins at 0.1 ms. */
  private static final int DECADES = 6;

  /** Nines of the curve's last percentile, 99.99. */
  private static final int NINES = 4;

  public static TimeChart empty() {
    return new TimeChart(new Histogram(3), 0);
  }

  /** Returns a new chart with the samples of both. */
  public TimeChart plus(TimeChart other) {
    Histogram sum = new Histogram(3);
    sum.add(nanos);
    sum.add(other.nanos);
    return new TimeChart(sum, never + other.never);
  }

  /** Returns a new chart without the samples of another, as far as this chart has them. */
  TimeChart minus(TimeChart other) {
    Histogram rest = new Histogram(3);
    for (var step : nanos.recordedValues()) {
      long value = step.getValueIteratedTo();
      long taken = value > other.nanos.getMaxValue() ? 0 : other.nanos.getCountAtValue(value);
      if (step.getCountAtValueIteratedTo() > taken) {
        rest.recordValueWithCount(value, step.getCountAtValueIteratedTo() - taken);
      }
    }
    return new TimeChart(rest, Math.max(0, never - other.never));
  }

  public long total() {
    return nanos.getTotalCount() + never;
  }

  /** Returns the number of samples in each bar; each sample is in one. */
  public List<Long> bars() {
    List<Long> bars = new ArrayList<>(Collections.nCopies(EDGES_MILLIS.size() + 1, 0L));
    for (var step : nanos.recordedValues()) {
      long value = nanos.lowestEquivalentValue(step.getValueIteratedTo());
      int bar = (int) EDGES_MILLIS.stream().filter(edge -> edge * 1_000_000 < value).count();
      bars.set(bar, bars.get(bar) + step.getCountAtValueIteratedTo());
    }
    bars.add(never);
    return bars;
  }

  /** Returns the time at a percentile of the samples that ended; a dash if they are too few. */
  public String at(double percentile) {
    long needed = percentile == 100 ? 1 : Math.round(100 / (100 - percentile));
    long value = nanos.getValueAtPercentile(percentile);
    return nanos.getTotalCount() < needed ? "-" : value == 0 ? "0" : Figures.duration(value);
  }

  /** Returns the points of an SVG polyline in the unit square, as far as the samples reach. */
  public String curve() {
    List<String> points = new ArrayList<>();
    double reach = Math.min(NINES, Math.log10((double) nanos.getTotalCount()));
    for (double nines = 0; nines <= reach; nines += 0.02) {
      long value = nanos.getValueAtPercentile(100 - 100 / Math.pow(10, nines));
      double height = Math.clamp(Math.log10(value / 1e5) / DECADES, 0, 1);
      points.add(String.format(Locale.ROOT, "%.3f,%.3f", nines / NINES, 1 - height));
    }
    return String.join(" ", points);
  }
}
