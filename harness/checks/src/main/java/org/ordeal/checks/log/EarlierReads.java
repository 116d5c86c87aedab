package org.ordeal.checks.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Operation;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.MaxOffsetOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ReadOp;

/**
 * A history in which each {@code read} and {@code max-offset} began earlier than it did.
 *
 * <p>A system whose reads may miss what was acknowledged shortly before is right just if this
 * history is. What one read has returned no later one may miss: those that do begin when they did.
 * Each of these operations gets a process of its own, since it now overlaps others of its client;
 * indexes stay as they were, and no longer grow.
 */
public final class EarlierReads {
  /** Processes of clients have smaller numbers. */
  private static final int FIRST_PROCESS = 1 << 30;

  private EarlierReads() {}

  /**
   * Returns such a history.
   *
   * @param earlier by how much a read may lag
   */
  public static History of(History history, Duration earlier) {
    Map<String, Long> provenEnds = new HashMap<>();
    BitSet moved = new BitSet();
    List<Operation> lines = new ArrayList<>();
    history.forEach(
        (line, position) -> {
          Op op = history.op(position);
          boolean begins = position == op.invokedAt();
          if (begins && (op instanceof ReadOp || op instanceof MaxOffsetOp)) {
            moved.set(position, maxEnd(op) >= provenEnds.getOrDefault(op.key(), 0L));
          } else if (!begins) {
            provenEnds.merge(op.key(), minEnd(op), Math::max);
          }
          long time = begins ? Math.max(0, line.time() - earlier.toNanos()) : line.time();
          lines.add(
              moved.get(op.invokedAt()) ? line.by(FIRST_PROCESS + op.invokedAt(), time) : line);
        });
    return history.rewritten(lines.stream().sorted(Comparator.comparingLong(Operation::time)));
  }

  /** Returns the offset from which on a read found nothing; the largest number for none. */
  private static long maxEnd(Op op) {
    if (op instanceof ReadOp read && op.ok() && op.sightings().isEmpty()) {
      return read.offset();
    }
    return op instanceof MaxOffsetOp max && op.ok() ? max.end() : Long.MAX_VALUE;
  }

  /** Returns the end of the queue that a read proves, 0 for none. */
  private static long minEnd(Op op) {
    if (op instanceof ReadOp || op instanceof PollOp) {
      return op.sightings().stream().mapToLong(seen -> seen.offset() + 1).max().orElse(0);
    }
    return op instanceof MaxOffsetOp max && op.ok() ? max.end() : 0;
  }
}
