package org.ordeal.checks.log;

import java.util.List;
import java.util.Objects;
import org.ordeal.history.LogOperations;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Sighting;

/** Takes what the nodes returned after the load. */
record DrainReader(ValueRecords values, OffsetAssignments places) {

  /** Takes messages that a node returned. */
  void returned(ScanOp scan, QueueLog queue) {
    QueueLog.NodeDrain drain = drain(queue, scan.node());
    for (Sighting seen : scan.sightings()) {
      returned(queue, drain, seen.offset(), seen.message().number(), seen.completedAt());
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
    values.round[value] = Math.min(values.round[value], drain.rounds);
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

  /** Takes the end of the read of one replica. */
  void ended(ScanEndOp end, QueueLog queue) {
    QueueLog.NodeDrain drain = drain(queue, end.node());
    drain.ended = true;
    drain.complete = end.ok();
    drain.endedAt = end.completedAt();
    if (!end.ok()) {
      drain.endsShort = end.endsShort();
      drain.failure =
          end.error().isEmpty()
              ? "no reason given"
              : end.error().replace(LogOperations.ENDS_SHORT, "");
      return;
    }
    OffsetRange served = end.served();
    if (served == null) {
      throw LogPass.unfit(end, "names no offsets");
    }
    drain.min = served.first();
    drain.named = Math.max(served.end(), Objects.requireNonNullElse(end.named(), served).end());
    drain.failure = null;
    drain.rounds++;
  }
}
