package org.ordeal.checks.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.typed.Op.LockOp;

/**
 * Finds locks of queues that were granted while another owner could rely on its own. Reads {@link
 * DeliveryOperations#LOCK} and {@link DeliveryOperations#UNLOCK}.
 *
 * <p>Not thread-safe.
 */
final class Leases {

  /** Time for which Apache's client consumes after it was granted a lock; brokers keep it 60 s. */
  static final Duration RELIED_ON = Duration.ofSeconds(30);

  private record LeaseKey(String queue, String group) {}

  private final AnomalyCollector anomalies;
  private final Map<LeaseKey, LockOp> leases = new HashMap<>();

  private final FaultTimeline faults;

  private boolean asked;
  private boolean contested;

  Leases(AnomalyCollector anomalies, FaultTimeline faults) {
    this.faults = faults;

    this.anomalies = anomalies;
  }

  /** Takes an operation of a client when it has ended. */
  void end(LockOp op) {
    LeaseKey lock = new LeaseKey(op.key(), op.group());
    LockOp held = leases.get(lock);
    boolean own = held != null && held.owner().equals(op.owner());
    asked = true;
    boolean contests = !op.releases() && op.ok() && held != null && !own;
    contested |= contests && followsFirstFault(op);
    if (op.granted()) {
      if (held != null && !own && op.endNanos() - held.startNanos() < RELIED_ON.toNanos()) {
        report(held, op);
      }
      leases.put(lock, op);
    } else if (own && (op.releases() || op.ok())) {
      leases.remove(lock);
    } else if (held != null && contests) {
      anomalies.end(held.completion(), ObligationStatus.SATISFIED);
    }
  }

  private boolean followsFirstFault(LockOp op) {
    return faults.firstFaultNanos() == Long.MAX_VALUE || faults.firstFaultNanos() <= op.endNanos();
  }

  boolean asked() {
    return asked;
  }

  /** Returns whether locks were asked for, but since the first fault none that another had. */
  boolean untested() {
    return asked && !contested;
  }

  private void report(LockOp held, LockOp second) {
    boolean sameMaster =
        !held.node().isEmpty()
            && held.node().equals(second.node())
            && !faults.ended(held.node(), held.invokedAt(), second.completedAt());
    AnomalyDetails details = AnomalyDetails.NONE.since(held.startNanos());
    anomalies.end(held.completion(), ObligationStatus.violated(AnomalyKind.DOUBLE_OWNERSHIP));
    anomalies.add(
        AnomalyKind.DOUBLE_OWNERSHIP,
        second.key(),
        "The lock of a queue was granted to %s while %s had it."
            .formatted(second.owner(), held.owner()),
        sameMaster ? details.observed(ObservedState.SAME_MASTER) : details,
        held.completion(),
        second.completion());
  }
}
