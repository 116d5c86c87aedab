package org.ordeal.checks.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.Op.CommitOp;

/**
 * Committed offsets of one consumer group, by queue. A commit is met when a broker names its offset
 * or a later one.
 *
 * <p>A broker keeps offsets in memory and writes and copies them every few seconds, so the newest
 * may go when its process ends or another broker leads. One that had stood for {@link
 * #STORED_AFTER} without a fault has been written, and without a fault no offset goes back at all.
 * Not thread-safe.
 */
final class GroupOffsets {

  /** Twice RocketMQ's {@code flushConsumerOffsetInterval}. */
  static final Duration STORED_AFTER = Duration.ofSeconds(10);

  /** In controller mode, a slave copies the offsets every 12 s. */
  private static final Duration COPIED_AFTER = Duration.ofSeconds(13);

  private static final Ending NOT_STORED_YET =
      Ending.of(State.WAIVED, "the master ended or was replaced before they had to be stored");

  private static final class Committed {
    final Set<Long> tried = new HashSet<>();

    /** Commits without an acknowledgement, by offset: each may take effect later, once. */
    final Map<Long, Integer> unanswered = new HashMap<>();

    /** The acknowledged commits that nothing has undone, with rising offsets. */
    final List<CommitOp> standing = new ArrayList<>();

    /** How many of them the master has written, its slaves have copied, and it has confirmed. */
    int stored;

    int copied;

    int confirmed;

    /** Position of the last answer that undid nothing, or of the last acknowledgement. */
    long presentAt = -1;

    /**
     * Removes and returns the commits beyond an offset that were acknowledged before a position.
     */
    List<CommitOp> beyond(long offset, int before) {
      int to = standing.size();
      while (to > 0 && standing.get(to - 1).completedAt() > before) {
        to--;
      }
      int from = to;
      while (from > 0 && standing.get(from - 1).offset() > offset) {
        from--;
      }
      List<CommitOp> removed = List.copyOf(standing.subList(from, to));
      standing.subList(from, to).clear();
      stored = Math.min(stored, standing.size());
      copied = Math.min(copied, stored);
      confirmed = Math.min(confirmed, from);
      return removed;
    }
  }

  private final LogAnomalies findings;
  private final Map<String, Committed> queues = new HashMap<>();
  private final FaultTimeline faults = new FaultTimeline();
  private final Set<String> inForce = new HashSet<>();
  private final Set<String> brokers = new HashSet<>();

  /** Time of the last event of a fault, or of the last change of a role. */
  private long disturbedNanos = Long.MIN_VALUE;

  private long nowNanos;
  private long size;

  /** Queues whose offset a fault took when it may have been in a broker's memory only. */
  private final Set<String> goneEarly = new HashSet<>();

  GroupOffsets(LogAnomalies findings) {
    this.findings = findings;
  }

  /** Returns a sentence where offsets are gone that were too young to prove anything. */
  Optional<String> doubt() {
    return goneEarly.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "A fault took the group's offsets of %d queues before they had stood for %d s, in which brokers write and copy them: let the first fault come later (--time 30s or more)."
                .formatted(goneEarly.size(), COPIED_AFTER.toSeconds()));
  }

  /** Offsets that were tried. */
  long size() {
    return size;
  }

  /** Returns the faults so far. */
  FaultTimeline faults() {
    return faults;
  }

  /** Takes every event of the history in order. */
  void take(Operation operation, int position) {
    faults.take(operation, position);
    nowNanos = operation.time();
    ClusterEvent event = operation.byNemesis() ? ClusterEvent.of(operation) : null;
    if (event instanceof ClusterEvent.FaultChanged change) {
      disturbed();
      inForce.remove(change.fault().id());
      if (!change.stage().over()) {
        inForce.add(change.fault().id());
      }
    } else if (event instanceof ClusterEvent.RoleChanged change && !brokers.add(change.node())) {
      disturbed();
    }
  }

  private void disturbed() {
    queues.values().forEach(this::store);
    disturbedNanos = nowNanos;
  }

  /** Counts as written what has stood long enough since the last disturbance. */
  private void store(Committed committed) {
    for (int i = committed.copied; inForce.isEmpty() && i < committed.standing.size(); i++) {
      long nanos = committed.standing.get(i).completion().time();
      if (nanos >= disturbedNanos && nowNanos - nanos >= STORED_AFTER.toNanos()) {
        committed.stored = i + 1;
        committed.copied = nowNanos - nanos >= COPIED_AFTER.toNanos() ? i + 1 : committed.copied;
      }
    }
  }

  private Committed queue(String key) {
    return queues.computeIfAbsent(key, k -> new Committed());
  }

  void tried(String key, long offset) {
    size += queue(key).tried.add(offset) ? 1 : 0;
    queue(key).unanswered.merge(offset, 1, Integer::sum);
  }

  void acknowledged(CommitOp commit) {
    long offset = commit.offset();
    int position = commit.completedAt();
    Committed committed = queue(commit.key());
    committed.unanswered.remove(offset);
    committed
        .beyond(offset, position)
        .forEach(later -> end(later, Ending.of(State.EXPIRED, "the group itself went back")));
    committed.standing.add(commit);
    committed.presentAt = position;
  }

  /**
   * Takes the answer to a question for the group's offset and reports one that it cannot have.
   *
   * @param offset 0 where the broker knows none
   * @param invokedAt position of the question, which names the commits that count
   */
  void answered(String key, long offset, int invokedAt, int position, @Nullable String node) {
    Committed committed = queue(key);
    if (offset != 0 && !committed.tried.contains(offset)) {
      findings.add(
          AnomalyKind.GROUP_OFFSET_REGRESSION,
          key,
          AnomalyDetails.NONE.offset(offset),
          () -> "The group's offset is said to be %d, which nobody committed.".formatted(offset),
          invokedAt,
          position);
      return;
    }
    store(committed);
    int stored = committed.stored;
    int copied = committed.copied;
    List<CommitOp> undone = committed.beyond(offset, invokedAt);
    for (; committed.confirmed < committed.standing.size(); committed.confirmed++) {
      CommitOp kept = committed.standing.get(committed.confirmed);
      if (kept.offset() > offset) {
        break;
      }
      end(kept, Ending.MET);
    }
    if (undone.isEmpty()) {
      committed.presentAt = position;
    } else if (committed.unanswered.getOrDefault(offset, 0) > 0) {
      committed.unanswered.merge(offset, -1, Integer::sum);
      undone.forEach(commit -> end(commit, Ending.of(State.EXPIRED, "an older commit came late")));
    } else {
      CommitOp last = undone.get(undone.size() - 1);
      boolean owed =
          Objects.equals(node, last.node())
              ? committed.stored < stored
                  || !faults.forgot(String.valueOf(node), last.completedAt())
              : committed.copied < copied;
      wentBack(key, offset, undone, owed, invokedAt, position);
    }
  }

  private void wentBack(
      String key, long offset, List<CommitOp> undone, boolean stored, int invokedAt, int position) {
    AnomalyKind kind = AnomalyKind.GROUP_OFFSET_REGRESSION;
    CommitOp first = undone.get(0);
    var explaining =
        faults.explain(
            kind,
            key,
            new Disappearance(
                first.invokedAt(), first.completedAt(), queue(key).presentAt, position));
    if (!stored && !explaining.isEmpty()) {
      undone.forEach(commit -> end(commit, NOT_STORED_YET));
      if (offset == 0) {
        goneEarly.add(key);
      }
      return;
    }
    findings.add(
        kind,
        key,
        AnomalyDetails.NONE.offset(offset),
        () ->
            offset == 0
                ? "The group has no offset any more, though one had been committed."
                : "The group's offset in %s went back to %d, though %d had been committed."
                    .formatted(key, offset, undone.get(undone.size() - 1).offset()),
        first.invokedAt(),
        first.completedAt(),
        invokedAt,
        position);
    undone.forEach(commit -> end(commit, Ending.broken(kind)));
    findings.explain(
        kind, explaining, undone.stream().mapToLong(c -> c.completion().index()).toArray());
  }

  private void end(CommitOp commit, Ending ending) {
    findings.endings.end(commit.completion().index(), ending);
  }
}
