package org.ordeal.checks.log;

import static org.ordeal.history.Obligations.ObligationState.EXPIRED;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.CommittedOp;

/**
 * Committed offsets of one consumer group, by queue. A commit is satisfied when a broker names its
 * offset or a later one.
 *
 * <p>A broker keeps offsets in memory and writes and copies them every few seconds, so the newest
 * may go when its process ends or another broker leads. Without a fault no offset goes back at all.
 * Not thread-safe.
 */
final class GroupOffsets {

  private static final ObligationStatus NOT_STORED_YET =
      ObligationStatus.of(WAIVED, "the master ended or was replaced before they had to be stored");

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
  private final AnomalyJudge judge;

  /** Queues whose offset a fault took when it may have been in a broker's memory only. */
  private final Set<String> goneEarly = new HashSet<>();

  GroupOffsets(AnomalyCollector anomalies, FaultTimeline faults, AnomalyJudge judge) {
    this.faults = faults;
    this.judge = judge;
    this.anomalies = anomalies;
  }

  /** Returns a sentence where offsets are gone that were too young to prove anything. */
  Optional<String> whyInconclusive() {
    return goneEarly.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "A fault took the group's offsets of %d queues before brokers had to write and copy them: let the first fault come later (--time 30s or more)."
                .formatted(goneEarly.size()));
  }

  private Committed queue(String key) {
    return queues.computeIfAbsent(key, k -> new Committed());
  }

  void tried(String key, long offset) {
    queue(key).tried.add(offset);
    queue(key).unanswered.merge(offset, 1, Integer::sum);
  }

  void acknowledged(CommitOp commit) {
    long offset = commit.offset();
    int position = commit.completedAt();
    Committed committed = queue(commit.key());
    committed.unanswered.remove(offset);
    committed
        .beyond(offset, position)
        .forEach(later -> end(later, ObligationStatus.of(EXPIRED, "the group itself went back")));
    committed.standing.add(commit);
    committed.presentAt = position;
  }

  /** Takes the answer to a question for the group's offset and reports one that it cannot have. */
  void answered(String key, CommittedOp told) {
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
  }

  /** Reports undone commits to the judge. */
  private boolean isWaived(CommittedOp told, List<CommitOp> undone) {
    CommitOp last = undone.get(undone.size() - 1);
    Risk risk = told.node().equals(last.node()) ? Risk.OFFSET_FLUSH : Risk.OFFSET_REPLICATION;
    if (risk == Risk.OFFSET_FLUSH
        && !faults.forgot(told.node(), last.completedAt(), told.completedAt())) {
      return false;
    }
    // The oldest had the most time to be stored; the newest may be from after the recovery.
    long oldest = undone.get(0).endNanos();
    RiskInterval newest = risk.during(last.startNanos(), told.endNanos());
    return judge.waives(risk.during(oldest, told.endNanos()).changedAt(oldest).and(newest));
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
    // An election needs no fault: a starved leader misses its heartbeats.
    String master = undone.get(undone.size() - 1).node();
    boolean elected = faults.forgot(master, queue(key).presentAt, position);
    if ((elected || !explaining.isEmpty()) && isWaived(told, undone)) {
      undone.forEach(commit -> end(commit, NOT_STORED_YET));
      if (offset == 0) {
        goneEarly.add(key);
      }
      return;
    }
    anomalies.add(
        kind,
        key,
        AnomalyDetails.NONE.offset(offset),
        offset == 0
            ? "The group has no offset any more, though one had been committed."
            : "The group's offset in %s went back to %d, though %d had been committed."
                .formatted(key, offset, undone.get(undone.size() - 1).offset()),
        first.invokedAt(),
        first.completedAt(),
        told.invokedAt(),
        position);
    anomalies.explain(
        kind, explaining, undone.stream().map(CommitOp::completion).toArray(Operation[]::new));
  }

  private void end(CommitOp commit, ObligationStatus status) {
    anomalies.end(commit.completion(), status);
  }
}
