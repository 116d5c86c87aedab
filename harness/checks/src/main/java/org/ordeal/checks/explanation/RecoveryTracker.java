package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;

/**
 * Finds the event at which the cluster had recovered from each healed fault. No time is assumed.
 *
 * <p>That event is {@link CaughtUp}, if the run saw it before the next fault. Otherwise it is the
 * earlier of the end of the run's wait for the cluster, and the moment at which every broker was up
 * and every path had carried a message sent since the last healing, change of role or failed write.
 * A path is a queue for its producers, or for a consumer group. An election before the next fault
 * shows that such a moment was too early. Not thread-safe.
 */
final class RecoveryTracker {
  private final Collection<Replicas> groups;

  /** The healed faults from which the cluster has not recovered. */
  private final List<FaultWindow> waiting = new ArrayList<>();

  /** The faults whose recovery was derived since the last fault began. */
  private final List<FaultWindow> derived = new ArrayList<>();

  /** The faults for which the run has waited since the last fault began. */
  private final Set<FaultWindow> awaited = new HashSet<>();

  private final Set<Object> paths = new HashSet<>();
  private final Set<Object> working = new HashSet<>();
  private long disturbedAt;

  RecoveryTracker(Collection<Replicas> groups) {
    this.groups = groups;
  }

  void healed(FaultWindow fault) {
    waiting.add(fault);
    disturbed(fault.healedAt);
  }

  void faultBegins() {
    derived.clear();
    awaited.clear();
  }

  void elected() {
    reopen(derived.stream().filter(fault -> !awaited.contains(fault)).toList());
  }

  private void reopen(List<FaultWindow> faults) {
    faults.forEach(fault -> fault.recovered(Long.MAX_VALUE, Long.MAX_VALUE));
    waiting.addAll(faults);
    derived.removeAll(faults);
  }

  void disturbed(long position) {
    disturbedAt = position;
    working.clear();
  }

  void take(ClusterEvent event, long position, long nanos) {
    if (event instanceof CaughtUp) {
      reopen(List.copyOf(derived));
      recovered(position, nanos);
      derived.clear();
    } else if (event instanceof RecoveryEnded wait && wait.recovered()) {
      awaited.addAll(waiting);
      awaited.addAll(derived);
    } else if (event instanceof RecoveryEnded wait && wait.unrecovered().isEmpty()) {
      reopen(List.copyOf(derived)); // All nodes serve, but the run saw that they are still behind.
      awaited.clear();
      disturbed(position);
    } else if (event instanceof RoleChanged) {
      disturbed(position);
    }
    // A deposed leader acknowledges until it hears of its successor.
    if (awaited.containsAll(waiting) && groups.stream().noneMatch(Replicas::hasTwoLeaders)) {
      recovered(position, nanos);
    }
  }

  /** Takes the success of a path with a message that was sent at {@code sentAt}. */
  void carried(Object path, long sentAt, long position, long nanos) {
    paths.add(path);
    if (!waiting.isEmpty()
        && sentAt > disturbedAt
        && working.add(path)
        && working.size() == paths.size()
        && groups.stream().allMatch(Replicas::isWhole)) {
      recovered(position, nanos);
    }
  }

  private void recovered(long position, long nanos) {
    waiting.forEach(fault -> fault.recovered(position, nanos));
    derived.addAll(waiting);
    waiting.clear();
  }
}
