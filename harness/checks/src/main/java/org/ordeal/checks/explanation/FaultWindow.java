package org.ordeal.checks.explanation;

import java.util.Map;
import java.util.Set;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;

/**
 * One fault of a history, from the order to inject it until the group had recovered.
 *
 * <p>A {@code position} is that of an event in the history. Not thread-safe.
 */
final class FaultWindow {

  static final long OPEN = Long.MAX_VALUE;

  final String fault;
  final FaultTraits traits;
  final long beganAt;
  final long beganNanos;

  private final int number;

  /** First event at which an acknowledged message may not have been synced or replicated yet. */
  final long reachesBackTo;

  private final long reachesBackToNanos;

  /**
   * By node whose data the fault damages: the first event at which an acknowledged message may
   * stand in what it damaged. Nodes that are missing may have lost everything.
   */
  Map<String, Long> damagedSince = Map.of();

  /** The earliest time in place of {@link #damagedSince}. */
  long sparedUntilNanos;

  /** Nodes that the fault hits; empty where the history does not name them. */
  Set<String> nodes = Set.of();

  /** True once a fail-over was seen that only this fault, or one like it, can have caused. */
  boolean causedFailOver;

  long healedNanos = OPEN;

  /** Last event of the time in which a message that is sent may be lost to this fault. */
  long settledAt = OPEN;

  long settledNanos = OPEN;

  FaultWindow(
      ClusterEvent.Fault fault,
      long beganAt,
      long beganNanos,
      long reachesBackTo,
      long reachesBackToNanos) {
    this.fault = fault.name();
    this.traits = fault.traits();
    this.number = fault.number();
    this.beganAt = beganAt;
    this.beganNanos = beganNanos;
    this.reachesBackTo = reachesBackTo;
    this.reachesBackToNanos = reachesBackToNanos;
  }

  void settle(long position, long nanos) {
    settledAt = position;
    settledNanos = nanos;
  }

  /** Returns whether the fault can take messages by a cause: by its traits, or as was seen. */
  boolean takes(LossCause cause) {
    return traits.takes(cause) || (cause == LossCause.UNREPLICATED && causedFailOver);
  }

  /**
   * Returns whether the fault can have taken a message by this cause, if the replicas that it
   * spared did not have the message.
   */
  boolean explains(LossCause cause, Disappearance gone) {
    return takes(cause)
        && beganAt < gone.missedAt()
        && gone.sentAt() <= settledAt
        && gone.presentAt() <= settledAt
        && gone.storedAt() >= (cause == LossCause.DAMAGED ? damagedSince(gone) : reachesBackTo);
  }

  /** Returns the first event at which a message may stand in the damaged data of any node. */
  private long damagedSince(Disappearance gone) {
    return gone.storedAgain()
        ? 0
        : nodes.stream().mapToLong(node -> damagedSince(node)).min().orElse(0);
  }

  /** Returns the first event at which a message may stand in the damaged data of a node. */
  long damagedSince(String node) {
    return damagedSince.getOrDefault(node, traits.has(Trait.ROLLS_BACK_FILES) ? reachesBackTo : 0);
  }

  private long damagedSinceNanos() {
    if (traits.has(Trait.ROLLS_BACK_FILES)) {
      return reachesBackToNanos;
    }
    return damagedSince.keySet().containsAll(nodes) ? sparedUntilNanos : 0;
  }

  Explanation.Candidate candidate(LossCause cause, long lastNanos) {
    return new Explanation.Candidate(
        cause,
        fault,
        number,
        cause == LossCause.DAMAGED ? damagedSinceNanos() : reachesBackToNanos,
        Math.max(beganNanos, Math.min(settledNanos, lastNanos)));
  }
}
