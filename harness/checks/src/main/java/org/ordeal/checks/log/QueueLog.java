package org.ordeal.checks.log;

import com.carrotsearch.hppc.LongObjectHashMap;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Recorded;
import org.ordeal.history.typed.Sighting;

/** History of one queue. Its tables are by offset; an acknowledgement counts as a sighting. */
final class QueueLog {

  final String key;

  /** The messages that acknowledgements and reads during the load named first. */
  final LongObjectHashMap<Sighting> told = new LongObjectHashMap<>();

  /** Messages that differ, after a fault, from those named earlier for the same offsets. */
  final LongObjectHashMap<Sighting> retold = new LongObjectHashMap<>();

  final Map<String, ReplicaRead> finalReads = new LinkedHashMap<>();

  /** Nodes from which other queues of its group were read in the end, and this one was not. */
  final Set<String> leftOut = new TreeSet<>();

  /** Offsets at which two values were already found. */
  final Set<Long> inconsistent = new HashSet<>();

  /** The latest proof of an end; null as long as there is none. */
  @Nullable EndProof proof;

  long highestAcknowledged = -1;

  QueueLog(String key) {
    this.key = key;
  }

  /** Notes that an operation has proved the queue to end there, or later. */
  void prove(long end, Recorded by) {
    proof = EndProof.add(proof, end, by.invokedAt(), by.completedAt());
  }

  /** Returns the message at an offset as the latest event told it. */
  @Nullable Sighting latest(long offset) {
    return retold.getOrDefault(offset, told.get(offset));
  }

  /** The same without the events from a position on. */
  @Nullable Sighting latestBefore(long offset, int position) {
    return Stream.of(retold.get(offset), told.get(offset))
        .filter(seen -> seen != null && seen.completedAt() < position)
        .findFirst()
        .orElse(null);
  }

  /** Returns the offsets of a table, in rising order. */
  static long[] offsets(LongObjectHashMap<Sighting> table) {
    return Arrays.stream(table.keys().toArray()).sorted().toArray();
  }

  Stream<ReplicaRead> reads() {
    return finalReads.values().stream();
  }

  /** Returns whether every replica was read to its end. */
  boolean complete() {
    return decided() && reads().allMatch(read -> read.complete);
  }

  /**
   * Returns whether it is known of every message if any replica serves it. A replica that ends
   * before the others is known to serve no more.
   */
  boolean decided() {
    return leftOut.isEmpty()
        && reads().allMatch(read -> read.complete || read.endsShort)
        && reads().anyMatch(read -> read.complete);
  }

  /** Returns why it is not complete: queue, node and reason. */
  String whyIncomplete() {
    String nodes = leftOut.isEmpty() ? "" : " on " + String.join(", ", leftOut);
    return reads()
        .filter(read -> !read.complete)
        .min(Comparator.comparing(read -> read.endsShort))
        .map(read -> "%s on %s: %s".formatted(key, read.node, read.failure))
        .orElse(key + nodes + ": no final read");
  }

  /** Returns the current round of a node's final reads. A node is judged by what it serves last. */
  ReplicaRead reading(String node) {
    return finalReads.compute(
        node,
        (any, last) -> last == null || last.endedAt >= 0 ? new ReplicaRead(node, last) : last);
  }

  /** One round of the final read of the queue on one node. */
  static final class ReplicaRead {
    final String node;
    final LongObjectHashMap<Sighting> served = new LongObjectHashMap<>();

    /** The first message at each offset in the earlier rounds. */
    final LongObjectHashMap<Sighting> earlier;

    /** The number of complete rounds before this one. */
    final int round;

    boolean complete;

    /** True if it came to an end that lies before that of another node. */
    boolean endsShort;

    /** First offset, as the node names it. */
    long min;

    /** One past the last offset that was served. */
    long end;

    /** One past the last offset, as the node names it: it may serve less. */
    long named;

    int endedAt = -1;
    String failure = "the final read was not finished";

    ReplicaRead(String node, @Nullable ReplicaRead last) {
      this.node = node;
      round = last == null ? 0 : last.round + (last.complete ? 1 : 0);
      earlier = last == null ? new LongObjectHashMap<>() : last.earlier;
      if (last != null) {
        min = last.min;
        last.served.iterator().forEachRemaining(seen -> earlier.putIfAbsent(seen.key, seen.value));
      }
    }

    boolean serves(long offset, IndexedMessage message) {
      return served.containsKey(offset) && served.get(offset).message().equals(message);
    }

    void ended(ScanEndOp scan) {
      complete = scan.ok();
      endsShort = scan.endsShort();
      endedAt = scan.completedAt();
      failure =
          scan.error().isEmpty()
              ? "no reason given"
              : scan.error().replace(LogOperations.ENDS_SHORT, "");
      if (complete) {
        OffsetRange range = scan.served();
        if (range == null) {
          throw LogPass.unfit(scan, "names no offsets");
        }
        min = range.first();
        named = Math.max(range.end(), Objects.requireNonNullElse(scan.named(), range).end());
      }
    }
  }
}
