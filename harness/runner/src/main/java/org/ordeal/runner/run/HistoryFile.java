package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.ordeal.history.HistoryWriter;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.nemesis.IntactMessages;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Makes {@code history.jsonl} and {@code latency.hlog} of what client nodes and the fault runner
 * wrote down, in one pass.
 */
final class HistoryFile {

  private HistoryFile() {}

  /**
   * Counts made while merging; operations of the drain do not count.
   *
   * @param operations events in the history
   * @param invoked operations that the load began
   * @param sends sends, or writes of a register, that were begun
   * @param sendsAcknowledged sends that certainly took effect
   * @param medianMillisBefore median latency of the sends that were due before the first fault,
   *     from when they were due; those that certainly failed do not count. 0 where there were none
   */
  record Counts(
      long operations, long invoked, long sends, long sendsAcknowledged, long medianMillisBefore) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0);
  }

  /**
   * Merges.
   *
   * @param clients directories of the client nodes
   * @param nemesis the fault runner's events, in order of time
   * @param loadEndNanos when the load had ended; later operations are the drain's
   * @param startMillis wall-clock time of the start of the run
   */
  static Counts write(
      RunDirectory run,
      List<Path> clients,
      Iterable<Operation> nemesis,
      Phases phases,
      long loadEndNanos,
      long startMillis)
      throws IOException {
    Map<Integer, Long> intended = new HashMap<>();
    long operations = 0;
    long invoked = 0;
    long sends = 0;
    long acknowledged = 0;
    Histogram before = new Histogram(2);
    IntactMessages intact = new IntactMessages(nemesis);
    try (HistoryWriter writer = HistoryWriter.create(run.file("history.jsonl"));
        LatencyLog latency = new LatencyLog(run.latency(), startMillis)) {
      HistoryMerge merge = HistoryMerge.open(clients, nemesis.iterator());
      while (merge.hasNext()) {
        Operation operation = intact.take(merge.next());
        writer.write(operation);
        operations++;
        if (operation.byNemesis()) {
          continue;
        }
        boolean send = LogOperations.writes(operation.f());
        if (operation.type() == OperationType.INVOKE) {
          if (operation.time() <= loadEndNanos) {
            long due = merge.intendedNanos();
            intended.put(operation.process(), due < 0 ? operation.time() : due);
            invoked++;
            sends += send ? 1 : 0;
          }
          continue;
        }
        Long due = intended.remove(operation.process());
        if (due == null) {
          continue;
        }
        // A send that timed out took at least as long: what succeeds is the faster part.
        if (send
            && operation.type() != OperationType.FAIL
            && phases.at(due) == Phases.Phase.BEFORE) {
          before.recordValue(Math.max(0, operation.time() - due) / 1_000_000);
        }
        if (operation.type() == OperationType.OK) {
          acknowledged += send ? 1 : 0;
          latency.record(operation.f(), phases.at(due), operation.time() - due, operation.time());
        }
      }
    }
    return new Counts(operations, invoked, sends, acknowledged, before.getValueAtPercentile(50));
  }
}
