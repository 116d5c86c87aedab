package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.LatencyTag;
import org.ordeal.history.format.LatencyTag.Phase;
import org.ordeal.verdict.program.WireHistory;

/**
 * Writes {@code latency.hlog}: an HdrHistogram log with one histogram a second and tag, values in
 * nanoseconds from the intended start to the completion. Every attempt is recorded twice, see
 * {@link LatencyTag}. A refusal takes a millisecond, so the times of the answers alone would make
 * an outage look fast. Not safe for use by several threads.
 */
final class LatencyLog implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;
  private static final long MAX_NANOS = 3_600 * SECOND;
  private static final int DIGITS = 3;

  private final HistogramLogWriter writer;
  private final Map<String, Histogram> current = new TreeMap<>();
  private long second;

  /** By queue: the writes that have failed since its last acknowledgement. */
  private final Map<String, List<TimedAttempt>> failedWrites = new HashMap<>();

  /** An invocation, and when it was due, in nanoseconds since the start of the run. */
  record TimedAttempt(Operation invocation, Phase phase, long dueNanos) {}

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

  /**
   * Records one completion; times never go back by more than the histograms' second.
   *
   * @param completedNanos nanoseconds since the start of the run
   */
  void record(TimedAttempt attempt, OperationType outcome, long completedNanos) {
    add(attempt, outcome, completedNanos);
    String f = attempt.invocation.f();
    if (!LogOperations.writes(f) && !f.equals(WireHistory.SEND)) {
      add(attempt, null, completedNanos);
      return;
    }
    // The key of a register is queue/register.
    String queue = String.valueOf(attempt.invocation.key()).split("/", 2)[0];
    List<TimedAttempt> waiting = failedWrites.computeIfAbsent(queue, _ -> new ArrayList<>());
    waiting.add(attempt);
    if (outcome == OperationType.OK) {
      waiting.forEach(one -> add(one, null, completedNanos));
      waiting.clear();
    }
  }

  /** Records the writes whose queues acknowledged nothing more until the end of the load. */
  void endLoad(long nanos) {
    failedWrites.values().forEach(waiting -> waiting.forEach(one -> add(one, null, nanos)));
  }

  private void add(TimedAttempt attempt, @Nullable OperationType outcome, long completedNanos) {
    long now = completedNanos / SECOND;
    if (now > second) {
      flush();
      second = now;
    }
    current
        .computeIfAbsent(
            new LatencyTag(attempt.invocation.f(), attempt.phase, outcome).toString(),
            _ -> new Histogram(1_000, MAX_NANOS, DIGITS))
        .recordValue(Math.clamp(completedNanos - attempt.dueNanos, 0, MAX_NANOS));
  }

  private void flush() {
    current.forEach(
        (tag, histogram) -> {
          histogram.setTag(tag);

          // The maximum is written in milliseconds, for human readers.
          writer.outputIntervalHistogram((double) second, second + 1.0, histogram, 1e6);
        });
    current.clear();
  }

  @Override
  public void close() {
    flush();
    writer.close();
  }
}
