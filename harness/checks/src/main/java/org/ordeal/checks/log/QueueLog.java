package org.ordeal.checks.log;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** History of one queue. */
final class QueueLog {

  final int number;
  final String key;

  /** Values at offsets, as acknowledgements and reads during the load named them. */
  final OffsetTable told = new OffsetTable();

  /** Values that differ, after a fault, from those returned earlier for the same offsets. */
  final OffsetTable retold = new OffsetTable();

  /** Values returned by the final read of each node. */
  final Map<String, ReplicaRead> finalReads = new LinkedHashMap<>();

  /** Offsets at which two values were already found. */
  final Set<Long> inconsistent = new HashSet<>();

  /** Offsets that were given out again after a fault. */
  final Set<Long> reused = new HashSet<>();

  /** The latest proof of an end; null as long as there is none. */
  @Nullable EndProof proof;

  /** Highest offset acknowledged so far. */
  long highestAcknowledged = -1;

  QueueLog(int number, String key) {
    this.number = number;
    this.key = key;
  }

  /** Notes that an operation has proved the queue to end there, or later. */
  void prove(long end, int invokedAt, int position) {
    proof = EndProof.add(proof, end, invokedAt, position);
  }

  /** Returns one past the highest offset that a completed operation has proved to exist. */
  long provenEnd() {
    EndProof highest = proof;
    while (highest != null && highest.before() != null) {
      highest = highest.before();
    }
    return highest == null ? 0 : highest.end();
  }

  /** Returns the position of the latest event that told the value at an offset, or NOTHING. */
  int latestAt(long offset) {
    return (retold.value(offset) == OffsetTable.NOTHING ? told : retold).position(offset);
  }

  /** Returns the value at an offset as the latest event told it, or NOTHING. */
  int latestValue(long offset) {
    int again = retold.value(offset);
    return again == OffsetTable.NOTHING ? told.value(offset) : again;
  }

  /** Returns whether each node of the final read was read to its end. */
  boolean readToEnd() {
    return !finalReads.isEmpty()
        && finalReads.values().stream().allMatch(finalRead -> finalRead.complete);
  }

  /** Returns whether each node told everything that it serves, even if one of them ends short. */
  boolean answered() {
    return finalReads.values().stream()
            .allMatch(finalRead -> finalRead.complete || finalRead.endsShort)
        && finalReads.values().stream().anyMatch(finalRead -> finalRead.complete);
  }

  /** Returns whether any node served a message at this offset in its last final read. */
  boolean served(long offset) {
    return finalReads.values().stream()
        .anyMatch(finalRead -> finalRead.values.value(offset) != OffsetTable.NOTHING);
  }

  /** Final reads of one node for the queue. */
  static final class ReplicaRead {
    final String node;

    /** Values of the latest round. */
    OffsetTable values = new OffsetTable();

    /** Values of earlier rounds. */
    final OffsetTable earlier = new OffsetTable();

    /** True if the latest round was read to its end. */
    boolean complete;

    /** True if the latest round came to an end that lies before that of another node. */
    boolean endsShort;

    /** True if the latest round is over, in whatever way. */
    boolean ended;

    int rounds;

    /** First offset, as the node names it. */
    long min;

    /** One past the last offset, as the node names it: it may serve less. */
    long named;

    int endedAt = ValueRecords.NONE;
    @Nullable String failure = "the final read was not finished";

    ReplicaRead(String node) {
      this.node = node;
    }

    /** Begins a new round where the one before is over: a node is judged by what it serves last. */
    void goesOn() {
      if (!ended) {
        return;
      }
      ended = false;
      complete = false;
      endsShort = false;
      failure = "the final read was not finished";
      values.forEach(
          (offset, value, position) -> {
            if (earlier.value(offset) == OffsetTable.NOTHING) {
              earlier.put(offset, value, position);
            }
          });
      values = new OffsetTable();
    }
  }
}
