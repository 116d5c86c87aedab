package org.ordeal.checks.delivery;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.FaultTraits.Trait;

/**
 * Tracks the faults that may keep a consumer from reading a replica that is up: those of the
 * network, of clients and NameServers, and of the replica itself. A replica whose disk has lost
 * data may have nothing to serve, for the rest of the run. Not thread-safe.
 */
final class ReadObstacles {

  /** Stands for the end of a fault that has not ended. */
  private static final long NEVER = Long.MAX_VALUE;

  private record Obstacle(ClusterEvent.Fault fault, long endNanos) {}

  /** The faults by name and number. */
  private final Map<String, Obstacle> faults = new HashMap<>();

  private final Set<String> brokers = new HashSet<>();

  /** Notes that a node is a broker. */
  void broker(String node) {
    brokers.add(node);
  }

  void take(FaultChanged change, long nanos) {
    faults.put(
        change.fault().id(), new Obstacle(change.fault(), change.stage().over() ? nanos : NEVER));
  }

  /**
   * Returns since when nothing has kept consumers from one of these replicas, in nanoseconds;
   * {@link Long#MAX_VALUE} if something does now, or there is none.
   */
  long clearSince(Collection<String> replicas) {
    return replicas.stream().mapToLong(this::clearSince).min().orElse(NEVER);
  }

  private long clearSince(String replica) {
    long since = 0;
    for (Obstacle obstacle : faults.values()) {
      ClusterEvent.Fault fault = obstacle.fault;
      boolean own = fault.nodes().contains(replica);
      if (own && fault.traits().destroys()) {
        return NEVER;
      }
      if (own
          || fault.traits().has(Trait.SLOWS_NETWORK, Trait.CUTS_NETWORK)
          || !brokers.containsAll(fault.nodes())) {
        since = Math.max(since, obstacle.endNanos);
      }
    }
    return since;
  }
}
