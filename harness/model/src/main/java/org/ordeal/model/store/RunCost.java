package org.ordeal.model.store;

import java.io.FileNotFoundException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Results;

/**
 * Performance cost of a configuration, as one run measured it.
 *
 * @param carriedPerSecond operations a second that the cluster carried before the load; null if the
 *     rate of the load was given
 * @param sendP99Millis 99th percentile of the latency of sends; null if none was recorded
 * @param quietP99Millis that percentile before the first fault; over the whole run it reflects the
 *     outage more than the configuration
 * @param outageMillis longest time in which no queue could be written
 * @param sendsPerMessage sends for each message that was acknowledged, at least 1; null if none
 *     was. Only these have a latency
 */
public record RunCost(
    @Nullable Long carriedPerSecond,
    @Nullable Double sendP99Millis,
    @Nullable Double quietP99Millis,
    double outageMillis,
    @Nullable Double sendsPerMessage) {

  private static final double NANOS_PER_MILLI = 1e6;

  /** Reads the cost from the files of a finished run. */
  public static RunCost of(RunDirectory run, Results results) {
    return new RunCost(
        run.info().setup().carriedPerSecond(),
        p99Millis(run, "send"),
        p99Millis(run, "send-before"),
        results.longestOutageMillis(),
        sendsPerMessage(results.messages()));
  }

  private static @Nullable Double sendsPerMessage(MessageCounts messages) {
    return messages.acknowledged() == 0
        ? null
        : Math.max(1, (double) messages.attempted() / messages.acknowledged());
  }

  private static @Nullable Double p99Millis(RunDirectory run, String tagPrefix) {
    Histogram all = new Histogram(3);
    try (HistogramLogReader reader = new HistogramLogReader(run.latency().toFile())) {
      while (reader.hasNext()) {
        if (reader.nextIntervalHistogram() instanceof Histogram histogram
            && histogram.getTag() != null
            && histogram.getTag().startsWith(tagPrefix)) {
          all.add(histogram);
        }
      }
    } catch (FileNotFoundException absent) {
      return null;
    }
    return all.getTotalCount() == 0 ? null : all.getValueAtPercentile(99) / NANOS_PER_MILLI;
  }
}
