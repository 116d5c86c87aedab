package org.ordeal.checks.log;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.Operation;
import org.ordeal.history.format.HistorySource;

/**
 * Drains of a history, for checks whose messages are no plain log: tells whether every replica was
 * read to its end, and how they differ.
 *
 * <p>Takes every event in order. Not thread-safe.
 */
public final class ReplicaDrains {

  private final LogPass pass = new LogPass(new LogAnomalies());

  /** Apart from those of the pass: a message that is delivered twice is no difference. */
  private final LogAnomalies differences = new LogAnomalies();

  /** Takes the next event. */
  public void take(Operation operation) {
    pass.takeDrain(operation);
  }

  /** Returns the faults so far. */
  public FaultTimeline faults() {
    return pass.faults;
  }

  /** Returns why not every replica was read to its end; empty where each was. */
  public Optional<String> incomplete() {
    if (pass.queueList.isEmpty()) {
      return Optional.of("no drain");
    }
    DrainCoverage coverage = new DrainCoverage(pass.queueList);
    return pass.queueList.stream()
        .filter(queue -> !coverage.complete(queue))
        .findFirst()
        .map(coverage::reason);
  }

  /**
   * Returns whether it is known of every message if any replica serves it. Replicas that end a
   * queue before others do are not whole, but say so much.
   */
  public boolean decided() {
    DrainCoverage coverage = new DrainCoverage(pass.queueList);
    return !pass.queueList.isEmpty() && pass.queueList.stream().allMatch(coverage::decided);
  }

  /**
   * Compares the replicas of every queue; call it once.
   *
   * @return whether the time sufficed
   */
  public boolean compare(Duration time) {
    long nanos = Math.min(time.toNanos(), Long.MAX_VALUE / 4);
    ReplicaComparison comparison =
        new ReplicaComparison(pass.values, differences, System.nanoTime() + nanos);
    pass.queueList.forEach(comparison::compare);
    return !comparison.outOfTime();
  }

  /** Returns how often each difference was found, by name of the anomaly. */
  public Map<String, Long> differences() {
    return differences.failures();
  }

  /** Returns the differences with their witnesses. */
  public List<Anomaly> anomalies(HistorySource history) throws IOException {
    return differences.anomalies(history);
  }
}
