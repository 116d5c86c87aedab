package org.ordeal.checks.log;

import java.util.List;
import java.util.Objects;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.history.LogOperations;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Sighting;

/** Takes what the nodes returned after the load. */
record FinalReadPass(ValueRecords values, OffsetAssignments places) {

  /** Takes messages that a node returned. */
  void returned(ScanOp scan, QueueLog queue) {
    ReplicaRead finalRead = finalRead(queue, scan.node());
    for (Sighting seen : scan.sightings()) {
      returned(queue, finalRead, seen.offset(), seen.message().number(), seen.completedAt());
    }
  }

  private static ReplicaRead finalRead(QueueLog queue, String node) {
    ReplicaRead finalRead = queue.finalReads.computeIfAbsent(node, ReplicaRead::new);
    finalRead.goesOn();
    return finalRead;
  }

  private void returned(
      QueueLog queue, ReplicaRead finalRead, long offset, int value, int position) {
    values.set(value, ValueRecords.IN_FINAL_READ);
    values.round[value] = Math.min(values.round[value], finalRead.rounds);
    places.seen(queue, offset, value, position);
    if (finalRead.values.value(offset) == OffsetTable.NOTHING) {
      finalRead.values.put(offset, value, position);
    }
    for (OffsetTable table : List.of(finalRead.values, finalRead.earlier)) {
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
    ReplicaRead finalRead = finalRead(queue, end.node());
    finalRead.ended = true;
    finalRead.complete = end.ok();
    finalRead.endedAt = end.completedAt();
    if (!end.ok()) {
      finalRead.endsShort = end.endsShort();
      finalRead.failure =
          end.error().isEmpty()
              ? "no reason given"
              : end.error().replace(LogOperations.ENDS_SHORT, "");
      return;
    }
    OffsetRange served = end.served();
    if (served == null) {
      throw LogPass.unfit(end, "names no offsets");
    }
    finalRead.min = served.first();
    finalRead.named = Math.max(served.end(), Objects.requireNonNullElse(end.named(), served).end());
    finalRead.failure = null;
    finalRead.rounds++;
  }
}
