package org.ordeal.checks.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.DeliveryOperations;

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

  private record Lock(String queue, Object group) {}

  private record Lease(Object owner, Operation asked, Operation granted) {}

  private final DeliveryAnomalies anomalies;
  private final Map<Lock, Lease> leases = new HashMap<>();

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
  void end(Operation request, Operation answer) {
    String queue = request.key();
    boolean unlocks = request.f().equals(DeliveryOperations.UNLOCK);
    if (queue == null
        || !(unlocks || request.f().equals(DeliveryOperations.LOCK))
        || !(request.value() instanceof List<?> names && names.size() == 2)) {
      return;
    }
    Lock lock = new Lock(queue, names.get(0));
    Object owner = names.get(1);
    Lease held = leases.get(lock);
    boolean own = held != null && held.owner.equals(owner);
    boolean answered = answer.type() == OperationType.OK;
    asked = true;
    contested |= !unlocks && answered && held != null && !own;
    if (!unlocks && answered && Boolean.TRUE.equals(answer.value())) {
      if (held != null && !own && answer.time() - held.asked.time() < RELIED_ON.toNanos()) {
        anomalies.end(held.granted, Ending.broken(AnomalyKind.DOUBLE_OWNERSHIP));
        report(queue, held, owner, answer);
      }
      if (forgetting.isEmpty()) {
        leases.put(lock, new Lease(owner, request, answer));
      }
    } else if (own && (unlocks || answered)) {
      leases.remove(lock);
    } else if (held != null && !unlocks && answered) {
      anomalies.end(held.granted, Ending.MET);
    }
  }

  boolean asked() {
    return asked;
  }

  /** Returns whether locks were asked for, but since the first fault none that another had. */
  boolean untested() {
    return asked && !contested;
  }

  private void report(String queue, Lease held, Object owner, Operation granted) {
    anomalies.add(
        AnomalyKind.DOUBLE_OWNERSHIP,
        queue,
        "The lock of a queue was granted to %s while %s had it.".formatted(owner, held.owner),
        AnomalyDetails.NONE,
        held.granted,
        granted);
  }
}
