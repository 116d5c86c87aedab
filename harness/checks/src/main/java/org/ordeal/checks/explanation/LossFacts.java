package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation.Copies;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.messages.DurableTimes;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.typed.History;

/**
 * The copies that a group had of something that is gone, after one fault.
 *
 * <p>A group serves what its leader has. So a fault costs a message only when a node leads without
 * it: one that took over, or one that the fault hit. Readings of the logs tell who had the message
 * then. They never forget what a running broker has thrown away, so no broker waives itself.
 *
 * @param unreadable whether nobody can read the logs, as in an audit
 * @param history null if it is not decoded
 */
record LossFacts(
    FaultWindow fault,
    LossCause cause,
    Replicas group,
    Disappearance gone,
    boolean unreadable,
    @Nullable History history) {

  /** Anomalies that the answer of a single follower can show, though its leader lost nothing. */
  private static final Set<AnomalyKind> OF_ONE_REPLICA =
      Set.of(AnomalyKind.STALE_READ, AnomalyKind.END_OFFSET_REGRESSION, AnomalyKind.TORN_BATCH);

  /** Returns the copies at each time at which a node led that may have lacked it. */
  Stream<Copies> copies(AnomalyKind anomaly, List<FaultWindow> faults) {
    List<Copies> all = new ArrayList<>();
    boolean forgets = cause != LossCause.UNREPLICATED;
    // The first election counts however late it comes: a replica may lag for long.
    Long first = group.leads.higherKey(fault.beganAt);
    group
        .leads
        .subMap(fault.beganAt, true, Math.max(fault.followedAt, first == null ? 0 : first), true)
        .forEach(
            (position, leader) -> {
              if (group.tookOver(position, gone)
                  || (forgets && leader.filter(fault.nodes::contains).isPresent())) {
                addAt(position, leader.orElse(null), all);
              }
            });
    if (forgets) {
      faults.forEach(other -> addAfter(other, anomaly, all));
    }
    if (leaderIsUnknown(forgets)) {
      all.add(at(fault.beganAt, null));
    }
    return all.stream()
        .filter(
            copies ->
                copies.leaderLacks()
                    ? !wasDurable(anomaly, faults)
                    : fault.isAssumedToReach(cause, gone));
  }

  /**
   * Returns whether the message may be in the end of a log, and the run has measured which part of
   * that was unreplicated or unsynced. Its age does not matter then.
   */
  boolean isInMeasuredTail() {
    return history != null
        && !assumed()
        && group.wasRead()
        && (cause == LossCause.UNREPLICATED
            || (fault.traits.destroys() && history.durableTimes() != null))
        && gone.storedAt() > group.lastSurvivor(history, fault.beganAt, null, 0);
  }

  /**
   * Returns whether every disk that lost power had a lost message. A reading cannot tell that if
   * the cut took a second copy, such as a retry. Behind a hole in the log, a durable record is of
   * no use.
   */
  private boolean wasDurable(AnomalyKind anomaly, List<FaultWindow> faults) {
    DurableTimes disks = history == null ? null : history.durableTimes();
    List<String> hit = fault.nodes.stream().filter(group.members()::contains).toList();
    return disks != null
        && anomaly == AnomalyKind.LOST
        && cause == LossCause.UNSYNCED
        && !hit.isEmpty()
        && faults.stream()
            .filter(other -> other.beganAt <= fault.healedAt)
            .noneMatch(
                other ->
                    other.traits.has(Trait.FAILS_SYNCS, Trait.FILLS_DISK)
                        || other.traits.takes(LossCause.DAMAGED))
        && hit.stream()
            .allMatch(
                node -> disks.isDurable(String.valueOf(gone.message()), node, fault.beganNanos));
  }

  /**
   * Returns whether a leader has never had the message, but has one that was sent later and before
   * the fault. A power loss or a fail-over takes the end of a log, so the message was missing
   * before.
   */
  private boolean wasSkipped(long position, @Nullable String leader) {
    String message = gone.message();
    return history != null
        && leader != null
        && message != null
        && cause != LossCause.DAMAGED
        && !group.hasNamed(leader, MessageSet.Id.of(message))
        && group
            .reading(leader, position)
            .filter(
                reading ->
                    gone.storedAt() < group.lastSurvivor(history, fault.beganAt, leader, reading))
            .isPresent();
  }

  /** A follower's copy counts when a second fault takes that of the leader. */
  private void addAfter(FaultWindow other, AnomalyKind anomaly, List<Copies> all) {
    boolean adds = other.beganAt > fault.beganAt && other.beganAt < fault.followedAt;
    if (other == fault || (adds && other.traits.destroys())) {
      other.nodes.stream()
          .filter(group.members()::contains)
          .filter(
              node ->
                  OF_ONE_REPLICA.contains(anomaly)
                      || group.leaderAt(other.beganAt).equals(Optional.of(node)))
          .forEach(node -> addAt(after(other, node).orElse(Long.MAX_VALUE), node, all));
    }
  }

  private boolean leaderIsUnknown(boolean forgets) {
    return fault.traits.takes(LossCause.UNREPLICATED)
        && (group.leaderAt(fault.beganAt).isEmpty()
            || (fault.followedAt == Long.MAX_VALUE && group.leaderless())
            || (forgets && hitsStrangers()));
  }

  private void addAt(long position, @Nullable String leader, List<Copies> all) {
    Copies copies = at(position, leader);
    if (!copies.leaderLacks() || !wasSkipped(position, leader)) {
      all.add(copies);
    }
  }

  /** Returns whether the fault hit brokers that the history does not name as members. */
  private boolean hitsStrangers() {
    return fault.nodes.stream().noneMatch(group.members()::contains)
        && (fault.nodes.isEmpty() || !fault.nodes.stream().allMatch(NodeKind::isNoBroker));
  }

  /** Returns the copies when a node began to lead; null if it is not known who did. */
  private Copies at(long position, @Nullable String leader) {
    List<String> lacking = new ArrayList<>();
    List<String> holding = new ArrayList<>();
    for (String node : group.members()) {
      held(node, group.reading(node, position))
          .ifPresent(held -> (held ? holding : lacking).add(node));
    }
    if (cause != LossCause.UNREPLICATED && !assumed()) {
      // The fault must have taken it from a node: that others lag is no loss of data.
      List<Optional<Boolean>> hit =
          fault.nodes.stream().filter(group.members()::contains).map(this::kept).toList();
      if (!hit.contains(Optional.of(false))) {
        boolean open = hitsStrangers() || hit.contains(Optional.<Boolean>empty());
        return new Copies(leader, List.of(), open ? holding : List.copyOf(group.members()), false);
      }
    }
    return new Copies(leader, lacking, holding, assumed());
  }

  private boolean assumed() {
    return unreadable || gone.message() == null;
  }

  /** Returns whether the fault left it on a node that it hit, or came too early to take it. */
  private Optional<Boolean> kept(String node) {
    Optional<Long> reading = after(fault, node);
    return gone.sentAt() > Math.min(fault.hitAt, reading.orElse(Long.MAX_VALUE))
        ? Optional.of(true)
        : held(node, reading);
  }

  /** Finds the reading of what a fault has left on a node that it hit. */
  private Optional<Long> after(FaultWindow any, String node) {
    return any.traits.destroys()
        ? group.readingAfterLoss(node, any.beganAt, any.healedAt)
        : group.reading(node, any.healedAt);
  }

  private Optional<Boolean> held(String node, Optional<Long> reading) {
    String message = gone.message();
    if (unreadable || message == null) {
      return Optional.of(gone.storedAt() < fault.reachesBackTo && !fault.nodes.contains(node));
    }
    return reading.flatMap(position -> group.held(node, position, MessageSet.Id.of(message)));
  }
}
