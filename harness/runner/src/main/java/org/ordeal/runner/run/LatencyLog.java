package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.HdrHistogram.PackedHistogram;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.FaultLatencyTag;
import org.ordeal.history.format.LatencyTag;
import org.ordeal.history.format.LatencyTag.Phase;
import org.ordeal.verdict.program.WireHistory;

/**
 * Writes {@code latency.hlog}: an HdrHistogram log with one histogram a second and tag, values in
 * nanoseconds from the intended start to the completion. An attempt stands in the second in which
 * it was due, beside the fault that delayed it.
 *
 * <p>Every attempt is recorded twice, see {@link LatencyTag}. A refusal takes a millisecond, so the
 * times of the answers alone would make an outage look fast. A write that meets a fault is also
 * recorded under its {@link FaultLatencyTag}. Not safe for use by several threads.
 */
final class LatencyLog implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;
  private static final long MAX_NANOS = 3_600 * SECOND;
  private static final int DIGITS = 3;

  /** Seconds that are kept in memory. An attempt that takes longer gets a further line. */
  private static final long OPEN_SECONDS = 120;

  private final HistogramLogWriter writer;
  private final LoadDisturbances disturbances = new LoadDisturbances();

  /** By second, and then by tag. */
  private final TreeMap<Long, Map<String, Histogram>> open = new TreeMap<>();

  /** By queue: the writes that have failed since its last acknowledgement. */
  private final Map<String, List<EndedAttempt>> failedWrites = new HashMap<>();

  private long second;

  /** An invocation, and when it was due, in nanoseconds since the start of the run. */
  record TimedAttempt(Operation invocation, Phase phase, long dueNanos) {}

  private record EndedAttempt(TimedAttempt attempt, long nanos) {}

  /**
   * @param startMillis wall-clock time of the start of the run
   */
  LatencyLog(Path file, long startMillis) throws IOException {
    writer = new HistogramLogWriter(file.toFile());
    writer.outputComment("Latencies of operations, in nanoseconds from their intended start.");
    writer.outputLogFormatVersion();
    writer.outputStartTime(startMillis);
    writer.setBaseTime(0);
    writer.outputLegend();
  }

  /** Notes an event of the cluster, in order of time with the completions. */
  void record(long nanos, ClusterEvent event) {
    disturbances.add(nanos, event);
  }

  /**
   * Records one completion.
   *
   * @param completedNanos nanoseconds since the start of the run
   */
  void record(TimedAttempt given, OperationType outcome, long completedNanos) {
    if (completedNanos / SECOND > second) {
      second = completedNanos / SECOND;
      flush(open.headMap(second - OPEN_SECONDS));
    }
    String f = given.invocation.f();
    if (f.equals(LogOperations.GARBLED_ANSWER)) {
      return;
    }
    boolean acknowledged = outcome == OperationType.OK;
    OptionalInt fault =
        LogOperations.writes(f) ? disturbances.faultOf(given.dueNanos) : OptionalInt.empty();
    // A write that meets a fault must not count for the warm-up or the baseline as well.
    TimedAttempt attempt =
        fault.isPresent() && given.phase != Phase.AFTER
            ? new TimedAttempt(given.invocation, Phase.DURING, given.dueNanos)
            : given;
    add(attempt, tag(attempt, outcome), completedNanos);
    if (!LogOperations.writes(f) && !f.equals(WireHistory.SEND)) {
      add(attempt, tag(attempt, null), completedNanos);
      return;
    }
    fault.ifPresent(
        number -> add(attempt, new FaultLatencyTag(number, acknowledged), completedNanos));
    if (acknowledged && LogOperations.writes(f)) {
      disturbances.acknowledged(attempt.dueNanos, completedNanos);
    }
    // The key of a register is queue/register.
    String queue = String.valueOf(attempt.invocation.key()).split("/", 2)[0];
    List<EndedAttempt> waiting = failedWrites.computeIfAbsent(queue, _ -> new ArrayList<>());
    waiting.add(new EndedAttempt(attempt, completedNanos));
    if (acknowledged) {
      waiting.forEach(one -> endWait(one, completedNanos));
      waiting.clear();
    }
  }

  /** Records the writes whose queues acknowledged nothing more until the end of the load. */
  void endLoad(long nanos) {
    failedWrites.values().forEach(waiting -> waiting.forEach(one -> endWait(one, nanos)));
  }

  /** While the load is paused, no write can show that a queue works again. */
  private void endWait(EndedAttempt write, long nanos) {
    long paused = disturbances.pausedNanos(write.nanos, nanos);
    add(write.attempt, tag(write.attempt, null), nanos - paused);
  }

  private static LatencyTag tag(TimedAttempt attempt, @Nullable OperationType outcome) {
    return new LatencyTag(attempt.invocation.f(), attempt.phase, outcome);
  }

  private void add(TimedAttempt attempt, Object tag, long completedNanos) {
    open.computeIfAbsent(attempt.dueNanos / SECOND, _ -> new TreeMap<>())
        .computeIfAbsent(tag.toString(), _ -> new PackedHistogram(1_000, MAX_NANOS, DIGITS))
        .recordValue(Math.clamp(completedNanos - attempt.dueNanos, 0, MAX_NANOS));
  }

  private void flush(SortedMap<Long, Map<String, Histogram>> seconds) {
    seconds.forEach(
        (from, histograms) ->
            histograms.forEach(
                (tag, histogram) -> {
                  histogram.setTag(tag);
                  // The maximum is written in milliseconds, for human readers.
                  writer.outputIntervalHistogram(from.doubleValue(), from + 1.0, histogram, 1e6);
                }));
    seconds.clear();
  }

  @Override
  public void close() {
    flush(open);
    writer.close();
  }
}
