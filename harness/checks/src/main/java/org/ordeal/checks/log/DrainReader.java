package org.ordeal.checks.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/** Takes what the nodes returned after the load. */
record DrainReader(ValueRecords values, OffsetAssignments places) {

  /** Takes messages that a node returned. */
  void returned(Operation operation, QueueLog queue, String node, int position) {
    QueueLog.NodeDrain drain = drain(queue, node);
    for (Object entry : CompletionReader.list(operation.value(), operation)) {
      CompletionReader.Pair pair = CompletionReader.pair(entry, operation);
      if (pair.value() != null) {
        returned(queue, drain, pair.offset(), values.number(pair.value()), position);
      }
    }
  }

  private static QueueLog.NodeDrain drain(QueueLog queue, String node) {
    QueueLog.NodeDrain drain = queue.drains.computeIfAbsent(node, QueueLog.NodeDrain::new);
    drain.goesOn();
    return drain;
  }

  private void returned(
      QueueLog queue, QueueLog.NodeDrain drain, long offset, int value, int position) {
    values.set(value, ValueRecords.DRAINED);
    byte round = (byte) Math.min(drain.rounds, QueueLog.MOST_ROUNDS - 1);
    values.round[value] = (byte) Math.min(values.round[value], round);
    places.seen(queue, offset, value, position);
    if (drain.values.value(offset) == OffsetTable.NOTHING) {
      drain.values.put(offset, value, position);
    }
    for (OffsetTable table : List.of(drain.values, drain.earlier)) {
      int before = table.value(offset);
      if (before != OffsetTable.NOTHING && before != value) {
        places.inconsistent(queue, offset, before, value, table.position(offset), position);
      }
    }
    if (queue.told.value(offset) != OffsetTable.NOTHING) {
      places.told(queue, offset, value, position);
    }
  }

  /**
   * Takes the end of a drain.
   *
   * @param named first offset and end as the node names them, or null where that was not recorded
   */
  void ended(
      Operation operation, QueueLog queue, String node, @Nullable Object named, int position) {
    QueueLog.NodeDrain drain = drain(queue, node);
    drain.ended = true;
    drain.complete = operation.type() == OperationType.OK;
    drain.endedAt = position;
    if (!drain.complete) {
      String error = operation.error() == null ? "no reason given" : operation.error();
      drain.endsShort = error.startsWith(LogOperations.ENDS_SHORT);
      drain.failure = drain.endsShort ? error.substring(LogOperations.ENDS_SHORT.length()) : error;
      return;
    }
    List<?> read = ends(operation.value(), operation);
    drain.min = CompletionReader.whole(read.get(0), operation);
    long end = CompletionReader.whole(read.get(1), operation);
    drain.named =
        named == null
            ? end
            : Math.max(end, CompletionReader.whole(ends(named, operation).get(1), operation));
    drain.failure = null;
    drain.rounds++;
  }

  private static List<?> ends(@Nullable Object value, Operation operation) {
    List<?> ends = CompletionReader.list(value, operation);
    if (ends.size() != 2) {
      throw CompletionReader.malformed(operation);
    }
    return ends;
  }
}
