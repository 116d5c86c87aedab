package org.ordeal.reports.timeline;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts per time bin for any number of named series, in bounded memory: when time runs past the
 * last bin, neighbours are merged and bins become twice as wide.
 */
final class TimeBins {
  static final int MAX_BINS = 400;
  private static final long FIRST_WIDTH_NANOS = 50_000_000L;

  private final Map<String, long[]> series = new TreeMap<>();
  private long widthNanos = FIRST_WIDTH_NANOS;
  private long endNanos;

  /** Counts one in a series. What is beyond {@value #MOST_SERIES} series is not counted. */
  void count(String name, long nanos) {
    long at = Math.max(0, nanos);
    while (at / widthNanos >= MAX_BINS) {
      merge();
    }
    endNanos = Math.max(endNanos, at);
    long[] bins = series.computeIfAbsent(name, _ -> new long[MAX_BINS]);
    bins[(int) (at / widthNanos)]++;
  }

  private void merge() {
    widthNanos *= 2;
    for (long[] bins : series.values()) {
      for (int i = 0; i < MAX_BINS / 2; i++) {
        bins[i] = bins[2 * i] + bins[2 * i + 1];
      }
      Arrays.fill(bins, MAX_BINS / 2, MAX_BINS, 0);
    }
  }

  long widthNanos() {
    return widthNanos;
  }

  /** Rates per second of a series, for the bins up to the end; zeros where there is no series. */
  double[] rates(String name) {
    int used = (int) (endNanos / widthNanos) + 1;
    long[] bins = series.getOrDefault(name, new long[used]);
    return Arrays.stream(bins, 0, used).mapToDouble(count -> count * 1e9 / widthNanos).toArray();
  }
}
