package org.ordeal.model.store;

import java.io.FileNotFoundException;
import java.util.List;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.format.LatencyTag;
import org.ordeal.history.format.LatencyTag.Phase;

/**
 * Performance cost of a configuration, as one run measured it. Rate and latencies are null unless
 * the run reached a steady state: before it, they measure the compiler of the JVM.
 *
 * @param carriedPerSecond operations a second that the cluster carried before the load
 * @param sendP99Millis 99th percentile of all sends after the warm-up, in which a failed send
 *     counts until its queue acknowledged again; null for fewer than 100 sends, and if the load
 *     skipped operations, since those were the slowest
 * @param quietP99Millis that percentile before the first fault; over the whole run it reflects the
 *     outage more than the configuration
 * @param outageMillis longest time in which no queue could be written
 * @param sendsPerMessage sends for each message that was acknowledged, at least 1; null if none was
 * @param steady whether the run reached a steady state; false in older documents, whose figures are
 *     of cold JVMs and successful sends
 */
public record RunCost(
    @Nullable Long carriedPerSecond,
    @Nullable Double sendP99Millis,
    @Nullable Double quietP99Millis,
    double outageMillis,
    @Nullable Double sendsPerMessage,
    boolean steady) {

  /** The fewest sends that have a 99th percentile. */
  public static final int MIN_SENDS = 100;

  private static final double NANOS_PER_MILLI = 1e6;

  /** Reads the cost from the files of a finished run. */
  public static RunCost of(RunDirectory run, Results results) {
    boolean steady = run.info().reachedSteadyState();
    boolean skipped = results.notes().stream().anyMatch(note -> note.kind() == NoteKind.LOAD_SHORT);
    return new RunCost(
        steady ? run.info().setup().carriedPerSecond() : null,
        steady && !skipped ? p99Millis(run, Set.of(Phase.BEFORE, Phase.DURING, Phase.AFTER)) : null,
        steady ? p99Millis(run, Set.of(Phase.BEFORE)) : null,
        results.longestOutageMillis(),
        sendsPerMessage(results.messages()),
        steady);
  }

  private static @Nullable Double sendsPerMessage(MessageCounts messages) {
    return messages.acknowledged() == 0
        ? null
        : Math.max(1, (double) messages.attempted() / messages.acknowledged());
  }

  private static @Nullable Double p99Millis(RunDirectory run, Set<Phase> phases) {
    List<String> tags =
        phases.stream().map(phase -> new LatencyTag("send", phase, null).toString()).toList();
    Histogram all = new Histogram(3);
    try (HistogramLogReader reader = new HistogramLogReader(run.latency().toFile())) {
      while (reader.hasNext()) {
        if (reader.nextIntervalHistogram() instanceof Histogram histogram
            && histogram.getTag() != null
            && tags.contains(histogram.getTag())) {
          all.add(histogram);
        }
      }
    } catch (FileNotFoundException absent) {
      return null;
    }
    return all.getTotalCount() < MIN_SENDS ? null : all.getValueAtPercentile(99) / NANOS_PER_MILLI;
  }
}
