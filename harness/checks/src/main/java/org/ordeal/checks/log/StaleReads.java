package org.ordeal.checks.log;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.LogOperations;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.MaxOffsetOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ReadOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Recorded;
import org.ordeal.history.typed.Sighting;

/**
 * Sorts the out-of-date answers to {@code read}, {@code poll} and {@code max-offset} by one rule:
 * what anybody has read, a master must serve once it has acknowledged a later send that lasts. Such
 * a send shows that it was the master then. Does not change once it is built.
 */
public final class StaleReads {
  /** A lasting send, and the ends of the queues that had been read before its invocation. */
  private record Duty(int acknowledgedAt, Map<String, Long> ends) {}

  private final History history;

  /** By queue: the highest end that any answer has shown. */
  private final Map<String, Long> proven = new HashMap<>();

  /** The same for reads of messages that last. Replaced by a copy at each change. */
  private Map<String, Long> read = Map.of();

  private final Map<Integer, Map<String, Long>> readBeforeSend = new HashMap<>();
  private final Map<String, Duty> duties = new HashMap<>();
  private final BitSet stale = new BitSet();
  private final BitSet owed = new BitSet();

  /** The answers that break the rule even without the reads from followers. */
  private final BitSet forgotten;

  private final boolean countsFollowers;

  /** Returns the answers that all checks of a history share. */
  public static StaleReads of(History history) {
    return history.shared(StaleReads.class, all -> new StaleReads(all, true));
  }

  private StaleReads(History history, boolean countsFollowers) {
    this.history = history;
    this.countsFollowers = countsFollowers;
    history.positions().filter(at -> history.op(at).ok()).forEach(this::take);
    forgotten = countsFollowers && !owed.isEmpty() ? new StaleReads(history, false).owed : owed;
  }

  private void take(int position) {
    Op op = history.op(position);
    if (position != op.invokedAt()) {
      completed(op);
    } else if (op instanceof SendOp) {
      readBeforeSend.put(position, read);
    } else if (op instanceof MaxOffsetOp max) {
      claims(op, max.end());
    } else if (op instanceof ReadOp empty && op.sightings().isEmpty()) {
      claims(op, empty.offset());
    } else if (op instanceof PollOp empty
        && op.sightings().isEmpty()
        && role(op) != NodeRole.FOLLOWER) {
      owes(op, empty.from()); // A poll promises no newest message, so it is never merely stale.
    }
  }

  /** Takes an answer that the queue ends at an offset or before it. */
  private void claims(Op op, long end) {
    stale.set(op.invokedAt(), end < proven.getOrDefault(op.key(), 0L));
    owes(op, end);
  }

  private NodeRole role(Recorded answer) {
    return FaultTimeline.of(history).roles().hit(answer.node(), answer.endNanos()).role();
  }

  private void owes(Op op, long end) {
    Duty duty = duties.get(op.node());
    owed.set(
        op.invokedAt(),
        duty != null
            && end < duty.ends.getOrDefault(op.key(), 0L)
            && !FaultTimeline.of(history).ended(op.node(), duty.acknowledgedAt, op.completedAt()));
  }

  private void completed(Op op) {
    if (op instanceof SendOp send) {
      proven.merge(op.key(), send.offset() + 1, Math::max);
      Map<String, Long> ends =
          new HashMap<>(Objects.requireNonNull(readBeforeSend.remove(op.invokedAt())));
      if (history.survived(send.message())) {
        Optional.ofNullable(duties.put(op.node(), new Duty(op.completedAt(), ends)))
            .ifPresent(
                earlier -> earlier.ends.forEach((queue, end) -> ends.merge(queue, end, Math::max)));
      }
    } else if (op instanceof MaxOffsetOp max) {
      proven.merge(op.key(), max.end(), Math::max);
    } else if (op instanceof ReadOp || op instanceof PollOp) {
      op.sightings().forEach(this::seen);
    }
  }

  private void seen(Sighting seen) {
    proven.merge(seen.key(), seen.offset() + 1, Math::max);
    // A poll beside the master is the harness comparing replicas, and no read of a client.
    if (seen.offset() >= read.getOrDefault(seen.key(), 0L)
        && history.survived(seen.message())
        && (countsFollowers || role(seen) != NodeRole.FOLLOWER)
        && !seen.error().startsWith(LogOperations.BESIDE_MASTER)) {
      read = new HashMap<>(read);
      read.put(seen.key(), seen.offset() + 1);
    }
  }

  /** Returns whether an answer was out of date, and kept the rule. */
  public boolean isOnlyStale(Op op) {
    return stale.get(op.invokedAt()) && !breaksRule(op);
  }

  /** Returns whether an answer lacked what its node had to serve. */
  boolean breaksRule(Op op) {
    return owed.get(op.invokedAt());
  }

  /** Returns whether an answer breaks the rule only by what followers had served. */
  public boolean isBehindFollower(Op op) {
    return breaksRule(op) && !forgotten.get(op.invokedAt());
  }

  /** Returns the number of all answers that were out of date. */
  public long count() {
    return stale.cardinality();
  }
}
