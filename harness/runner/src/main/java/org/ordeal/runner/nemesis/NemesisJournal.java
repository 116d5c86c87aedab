package org.ordeal.runner.nemesis;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistoryWriter;

/**
 * Journal of the nemesis, in order of time: kept in memory for the merge, and on disk line by line,
 * so that a crash of the harness does not lose it. Safe for use by several threads.
 */
public final class NemesisJournal implements Closeable {

  /** Process number of the search in nodes' files; client nodes use lower ones. */
  private static final int SEARCHER = 2_000_000_000;

  private final List<Operation> operations = new ArrayList<>();
  private final HistoryWriter writer;
  private final LongSupplier nanos;
  private long turns;
  private @Nullable IOException unwritten;

  /**
   * @param file where the lines go
   * @param nanos nanoseconds since the start of the run
   */
  public NemesisJournal(Path file, LongSupplier nanos) throws IOException {
    this.writer = HistoryWriter.create(file);
    this.nanos = nanos;
  }

  /** Writes one event; its time is now. */
  public synchronized void write(ClusterEvent event) {
    keep(event.at(operations.size(), now()));
    turns +=
        switch (event) {
          case RoleChanged change -> change.role() == BrokerRole.LEADER ? 1 : 0;
          case FaultChanged change -> change.stage().over() ? 1 : 0;
          case LogRead read -> read.afterLoss() ? 1 : 0;
          default -> 0;
        };
  }

  /** Returns how many events were written after which the logs of all brokers must be read. */
  synchronized long turns() {
    return turns;
  }

  private long now() {
    return Math.max(operations.isEmpty() ? 0 : operations.getLast().time(), nanos.getAsLong());
  }

  /**
   * Writes that messages were found on a node's disk, as an operation of a separate process: checks
   * take no event of the nemesis as evidence.
   *
   * @param key any queue of the run
   */
  public synchronized void found(String key, String node, Set<String> values) {
    for (OperationType type : List.of(OperationType.INVOKE, OperationType.OK)) {

      keep(
          new Operation(
              operations.size(),
              now(),
              SEARCHER,
              type,
              LogOperations.FOUND_IN_FILES,
              type == OperationType.OK ? List.copyOf(values) : null,
              key,
              node,
              null));
    }
  }

  private void keep(Operation operation) {
    operations.add(operation);
    try {
      if (unwritten == null) {
        writer.write(operation);
        writer.flush();
      }
    } catch (IOException e) {
      unwritten = e; // Thrown by close: the caller may still have to heal a fault.
    }
  }

  /** Returns everything that was written so far. */
  public synchronized List<Operation> operations() {
    return List.copyOf(operations);
  }

  @Override
  public synchronized void close() throws IOException {
    writer.close();
    if (unwritten != null) {
      throw unwritten;
    }
  }
}
