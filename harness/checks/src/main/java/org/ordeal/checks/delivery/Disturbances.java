package org.ordeal.checks.delivery;

import java.util.HashSet;
import java.util.Set;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Operation;

/** Faults, changes of roles and recoveries, as stretches of time. Not thread-safe. */
final class Disturbances extends TimeSpans {
  private final Set<String> nodes = new HashSet<>();

  /** Takes the next event of the nemesis. */
  void take(Operation event) {
    long now = event.time();
    ClusterEvent what = ClusterEvent.of(event);
    if (what instanceof ClusterEvent.FaultChanged change) {
      if (change.stage().over()) {
        end(change.fault().id(), now);
      } else {
        begin(change.fault().id(), now);
      }
    } else if (what instanceof ClusterEvent.RoleChanged change
        ? !nodes.add(change.node())
        : what instanceof ClusterEvent.BrokersRestarted
            || (what instanceof ClusterEvent.RecoveryEnded && before(now))) {
      add(now, now);
    }
  }
}
