package org.ordeal.runner.run;

import com.google.common.collect.Iterators;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.HdrHistogram.Histogram;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.format.LatencyTag.Phase;
import org.ordeal.history.typed.History;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.LatencyLog.TimedAttempt;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireHistory;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Makes {@code history.jsonl} and {@code latency.hlog} from the records of the client nodes and the
 * nemesis, in one pass.
 *
 * @param clients directories of the client nodes
 * @param events of the nemesis, or of any other source than a client, in order of time
 * @param loadEndNanos when the load had ended; later operations are the final read's
 * @param startMillis wall-clock time of the start of the run
 * @param names gives the name of the node at a host that a client has recorded
 */
public record HistoryFile(
    List<Path> clients,
    Iterable<Operation> events,
    Phases phases,
    long loadEndNanos,
    long startMillis,
    UnaryOperator<String> names) {

  /**
   * Writes the files, and returns how the cluster took the load before the first fault.
   *
   * @param steady whether the load began in a steady state, so that none of it is a warm-up
   */
  Saturation write(RunDirectory run, boolean steady) throws IOException {
    Map<Integer, TimedAttempt> open = new HashMap<>();
    long warmNanos = steady ? 0 : warmNanos();
    long lastNanos = 0;
    Histogram before = new Histogram(2);
    try (HistoryWriter writer = HistoryWriter.create(run.file("history.jsonl"));
        LatencyLog latency = new LatencyLog(run.latency(), startMillis)) {
      var others = WireHistory.merged(events, run.file(QueueReading.DIRECTORY));
      HistoryMerge merge = HistoryMerge.open(clients, others.iterator());
      while (merge.hasNext()) {
        Operation operation = merge.next();
        String host = operation.byNemesis() ? null : operation.node();
        writer.write(host == null ? operation : operation.withNode(names.apply(host)));
        if (operation.byNemesis()) {
          ClusterEvent event = ClusterEvent.of(operation);
          latency.record(operation.time(), event);
          if (event instanceof LoadCarried) {
            before.reset(); // a cold start is no saturation
          }
          continue;
        }
        if (operation.type() == OperationType.INVOKE) {
          if (operation.time() <= loadEndNanos) {
            long due = merge.intendedNanos() < 0 ? operation.time() : merge.intendedNanos();
            Phase phase = due < warmNanos ? Phase.WARM_UP : phases.at(due);
            open.put(operation.process(), new TimedAttempt(operation, phase, due));
            lastNanos = operation.time();
          }
          continue;
        }
        TimedAttempt attempt = open.remove(operation.process());
        if (attempt == null) {
          continue;
        }
        lastNanos = operation.time();
        latency.record(ended(attempt, lastNanos), operation.type(), lastNanos);
        // A send that timed out took at least as long: what succeeds is the faster part.
        if (LogOperations.writes(operation.f())
            && operation.type() != OperationType.FAIL
            && phases.at(attempt.dueNanos()) == Phase.BEFORE) {
          before.recordValue(Math.max(0, lastNanos - attempt.dueNanos()) / 1_000_000);
        }
      }
      for (TimedAttempt unanswered : open.values()) {
        latency.record(ended(unanswered, lastNanos), OperationType.INFO, lastNanos);
      }
      latency.endLoad(lastNanos);
    }
    return new Saturation(before.getValueAtPercentile(50));
  }

  /** Takes an attempt out of the baseline if the first fault began before its end. */
  private TimedAttempt ended(TimedAttempt attempt, long nanos) {
    return attempt.phase() == Phase.BEFORE && nanos > phases.firstFaultNanos()
        ? new TimedAttempt(attempt.invocation(), Phase.DURING, attempt.dueNanos())
        : attempt;
  }

  /** Returns since when the cluster kept up with the load; 0 if that was never seen. */
  private long warmNanos() {
    for (Operation event : events) {
      if (event.byNemesis() && ClusterEvent.of(event) instanceof LoadCarried) {
        return event.time();
      }
    }
    return 0;
  }

  /** Returns a part of the history, and writes nothing. */
  History only(Predicate<Operation> wanted) throws IOException {
    return only(others -> HistoryMerge.open(clients, others), wanted);
  }

  /** Returns a part of some records of the clients, and of all other events. */
  History only(HistoryMerge.Tail records, Predicate<Operation> wanted) throws IOException {
    try {
      return History.of(Iterators.filter(records.read(events.iterator()), wanted::test));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }
}
