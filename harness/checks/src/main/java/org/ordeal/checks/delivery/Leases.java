package org.ordeal.checks.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.typed.Op.LockOp;

/**
 * Finds locks of queues that were granted while another owner could rely on its own. Reads {@link
 * DeliveryOperations#LOCK} and {@link DeliveryOperations#UNLOCK}.
 *
 * <p>A fault that takes data from a disk may take a lock, so no lock counts across it. Not
 * thread-safe.
 */
final class Leases {

  /** Time for which Apache's client consumes after it was granted a lock; brokers keep it 60 s. */
  private static final Duration RELIED_ON = Duration.ofSeconds(30);

  private record Lock(String queue, String group) {}

  private final DeliveryAnomalies anomalies;
  private final Map<Lock, LockOp> leases = new HashMap<>();

  /** Names and numbers of the faults in force that take data from a disk. */
  private final Set<String> forgetting = new HashSet<>();

  private boolean asked;
  private boolean contested;
  private boolean disturbed;

  Leases(DeliveryAnomalies anomalies) {
    this.anomalies = anomalies;
  }

  void fault(FaultChanged change) {
    if (!disturbed) {
      disturbed = true;
      contested = false;
    }
    if (change.fault().traits().destroys()) {
      leases.clear();
      if (change.stage().over()) {
        forgetting.remove(change.fault().id());
      } else if (change.stage() == ClusterEvent.Stage.BEGINNING) {
        forgetting.add(change.fault().id());
      }
    }
  }

  /** Takes an operation of a client when it has ended. */
  void end(LockOp op) {
    Lock lock = new Lock(op.key(), op.group());
    LockOp held = leases.get(lock);
    boolean own = held != null && held.owner().equals(op.owner());
    asked = true;
    contested |= !op.releases() && op.ok() && held != null && !own;
    if (op.granted()) {
      if (held != null && !own && op.endNanos() - held.startNanos() < RELIED_ON.toNanos()) {
        anomalies.end(held.completion(), Ending.broken(AnomalyKind.DOUBLE_OWNERSHIP));
        report(held, op);
      }
      if (forgetting.isEmpty()) {
        leases.put(lock, op);
      }
    } else if (own && (op.releases() || op.ok())) {
      leases.remove(lock);
    } else if (held != null && !op.releases() && op.ok()) {
      anomalies.end(held.completion(), Ending.MET);
    }
  }

  boolean asked() {
    return asked;
  }

  /** Returns whether locks were asked for, but since the first fault none that another had. */
  boolean untested() {
    return asked && !contested;
  }

  private void report(LockOp held, LockOp second) {
    anomalies.add(
        AnomalyKind.DOUBLE_OWNERSHIP,
        second.key(),
        "The lock of a queue was granted to %s while %s had it."
            .formatted(second.owner(), held.owner()),
        AnomalyDetails.NONE,
        held.completion(),
        second.completion());
  }
}
