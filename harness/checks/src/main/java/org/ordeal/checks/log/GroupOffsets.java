package org.ordeal.checks.log;

import static org.ordeal.history.Obligations.ObligationState.EXPIRED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.CommittedOp;
import org.ordeal.history.typed.Op.IdleStateOp;

/**
 * Committed offsets of one consumer group, by queue. A commit is satisfied when a broker names its
 * offset or a later one.
 *
 * <p>An offset that goes back is an anomaly. It is {@link ObservedState#UNSTORED} if its master
 * ended or was replaced, unless that master had shown the offset after an earlier restart. Not
 * thread-safe.
 */
final class GroupOffsets {

  private static final class Committed {
    final Set<Long> tried = new HashSet<>();

    /** Commits without an acknowledgement, by offset: each may take effect later, once. */
    final Map<Long, Integer> unanswered = new HashMap<>();

    /** The acknowledged commits that nothing has undone, with rising offsets. */
    final List<CommitOp> standing = new ArrayList<>();

    /** The number of them that a broker has confirmed. */
    int confirmed;

    /** Position of the last answer that undid nothing, or of the last acknowledgement. */
    long presentAt = -1;

    /** The last answer that a restarted master can only have had from its disk. */
    @Nullable CommittedOp stored;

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
      confirmed = Math.min(confirmed, from);
      return removed;
    }
  }

  private final AnomalyCollector anomalies;
  private final Map<String, Committed> queues = new HashMap<>();
  private final FaultTimeline faults;
  private final History history;

  /** Queues whose offset a fault took when it may have been in a broker's memory only. */
  private final Set<String> goneEarly = new HashSet<>();

  GroupOffsets(AnomalyCollector anomalies, History history) {
    this.faults = FaultTimeline.of(history);
    this.history = history;
    this.anomalies = anomalies;
  }

  /**
   * Returns a sentence if all offsets of a queue are gone, and nothing tested that any are stored.
   */
  Optional<String> whyInconclusive() {
    boolean tested =
        history.ok(IdleStateOp.class).anyMatch(op -> op.key().equals(LogOperations.PROGRESS));
    return Optional.of(
            "A fault took the group's offsets of %d queues, and the brokers were never seen to store them: let the first fault come later (--time 30s or more)."
                .formatted(goneEarly.size()))
        .filter(why -> !tested && !goneEarly.isEmpty());
  }

  private Committed queue(String key) {
    return queues.computeIfAbsent(key, k -> new Committed());
  }

  /** Takes the line at a position of the history. */
  void take(int position) {
    Op op = history.op(position);
    boolean answered = op.ok() && position == op.completedAt();
    if (op instanceof CommitOp commit && position == op.invokedAt()) {
      Committed queue = queue(LogPass.keyOf(op));
      queue.tried.add(commit.offset());
      queue.unanswered.merge(commit.offset(), 1, Integer::sum);
    } else if (op instanceof CommitOp commit && answered) {
      acknowledged(commit);
    } else if (op instanceof CommittedOp told && answered) {
      answered(LogPass.keyOf(op), told);
    }
  }

  private void acknowledged(CommitOp commit) {
    long offset = commit.offset();
    int position = commit.completedAt();
    Committed committed = queue(commit.key());
    committed.unanswered.remove(offset);
    committed
        .beyond(offset, position)
        .forEach(later -> end(later, ObligationStatus.of(EXPIRED, "the group itself went back")));
    committed.standing.add(commit);
    if (committed.stored != null && offset < committed.stored.offset()) {
      committed.stored = null;
    }
    committed.presentAt = position;
  }

  /** Takes the answer to a question for the group's offset and reports one that it cannot have. */
  private void answered(String key, CommittedOp told) {
    long offset = told.offset();
    int invokedAt = told.invokedAt();
    int position = told.completedAt();
    Committed committed = queue(key);
    if (offset != 0 && !committed.tried.contains(offset)) {
      anomalies.add(
          AnomalyKind.GROUP_OFFSET_REGRESSION,
          key,
          AnomalyDetails.NONE.offset(offset),
          "The group's offset is said to be %d, which nobody committed.".formatted(offset),
          invokedAt,
          position);
      return;
    }
    List<CommitOp> undone = committed.beyond(offset, invokedAt);
    for (; committed.confirmed < committed.standing.size(); committed.confirmed++) {
      CommitOp kept = committed.standing.get(committed.confirmed);
      if (kept.offset() > offset) {
        break;
      }
      end(kept, ObligationStatus.SATISFIED);
    }
    if (undone.isEmpty()) {
      committed.presentAt = position;
    } else if (committed.unanswered.getOrDefault(offset, 0) > 0) {
      committed.unanswered.merge(offset, -1, Integer::sum);
      undone.forEach(
          commit -> end(commit, ObligationStatus.of(EXPIRED, "an older commit came late")));
    } else {
      wentBack(key, told, undone);
    }
    if (!committed.standing.isEmpty()) {
      CommitOp last = committed.standing.get(committed.standing.size() - 1);
      if (last.offset() == offset && faults.restarted(told.node(), last.completedAt(), invokedAt)) {
        committed.stored = told;
      }
    }
  }

  /** Returns whether undone commits may have been only in the memory of a former master. */
  private boolean mayBeUnstored(CommittedOp told, CommitOp last) {
    CommittedOp stored = queue(told.key()).stored;
    // A slave overwrites its file with the offsets of its master.
    boolean wasOnDisk =
        stored != null
            && told.offset() < stored.offset()
            && stored.node().equals(told.node())
            && faults.roles().takeOvers().stream()
                .noneMatch(
                    change ->
                        stored.endNanos() < change.nanos() && change.nanos() < told.endNanos());
    return !wasOnDisk
        && (!told.node().equals(last.node())
            || faults.forgot(told.node(), last.completedAt(), told.completedAt()));
  }

  private void wentBack(String key, CommittedOp told, List<CommitOp> undone) {
    long offset = told.offset();
    int position = told.completedAt();
    AnomalyKind kind = AnomalyKind.GROUP_OFFSET_REGRESSION;
    CommitOp first = undone.get(0);
    var explaining =
        faults.explain(
            kind,
            key,
            new Disappearance(
                first.invokedAt(), first.completedAt(), queue(key).presentAt, position));
    CommitOp last = undone.get(undone.size() - 1);
    AnomalyDetails details = AnomalyDetails.NONE.offset(offset).since(last.startNanos());
    if (mayBeUnstored(told, last)) {
      details = details.observed(ObservedState.UNSTORED);
      if (offset == 0) {
        goneEarly.add(key);
      }
    }
    String summary =
        offset == 0
            ? "The group has no offset any more, though one had been committed."
            : "The group's offset in %s went back to %d, though %d had been committed."
                .formatted(key, offset, last.offset());
    int[] shown = {first.invokedAt(), first.completedAt(), told.invokedAt(), position};
    anomalies.add(kind, key, details, summary, shown);
    anomalies.explain(
        kind, explaining, undone.stream().map(CommitOp::completion).toArray(Operation[]::new));
  }

  private void end(CommitOp commit, ObligationStatus status) {
    anomalies.end(commit.completion(), status);
  }
}
