package org.ordeal.checks.explanation;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;

/**
 * Tells whether the leaders of broker groups came through a fault with all their messages. Without
 * roles in the history, the answer is no. Not thread-safe.
 */
final class SparedLeaders {

  private final Map<String, Set<String>> groups;
  private final List<FaultWindow> windows;
  private final Map<String, Tenure> byGroup = new HashMap<>();

  /** Makes one on views of the nodes by group and of the faults, which grow with the history. */
  SparedLeaders(Map<String, Set<String>> groups, List<FaultWindow> windows) {
    this.groups = groups;
    this.windows = windows;
  }

  /** Takes the next role that a node reported at a position of the history. */
  void take(long position, RoleChanged change) {
    byGroup.computeIfAbsent(change.group(), name -> new Tenure()).take(position, change);
  }

  /** Returns whether a node is the only one of its group that leads now. */
  boolean leads(String node) {
    return byGroup.values().stream()
        .anyMatch(tenure -> tenure.soleLeaderSince(Long.MAX_VALUE).equals(Optional.of(node)));
  }

  /** Forgets who leads. */
  void forget() {
    byGroup.clear();
  }

  /**
   * Returns whether every group that a fault may have hit has had one leader since before it, and
   * that one cannot have lost what the fault took from others by a cause.
   */
  boolean keepAll(FaultWindow fault, LossCause cause) {
    if (fault.nodes.isEmpty() || byGroup.isEmpty()) {
      return false;
    }
    // Name servers and controllers serve every group.
    return groups.entrySet().stream()
        .filter(group -> !ofBrokers(fault) || !Collections.disjoint(group.getValue(), fault.nodes))
        .allMatch(
            group ->
                Optional.ofNullable(byGroup.get(group.getKey()))
                    .flatMap(tenure -> tenure.soleLeaderSince(fault.beganAt))
                    .filter(leader -> !mayHaveLost(leader, fault, cause))
                    .isPresent());
  }

  private boolean mayHaveLost(String leader, FaultWindow fault, LossCause cause) {
    // With transientStorePoolEnable, acknowledged messages are in the memory of the process.
    if (fault.traits.has(Trait.ENDS_PROCESS) && fault.nodes.contains(leader)) {
      return true;
    }
    // A follower gets again what it forgot; damage may stay unseen until the leader's copy is gone.
    return windows.stream()
        .filter(other -> other.beganAt <= fault.settledAt || cause == LossCause.DAMAGED)
        .filter(other -> other.nodes.contains(leader) || !ofBrokers(other))
        .anyMatch(other -> other.traits.destroys() || other.traits.has(Trait.UNKNOWN));
  }

  /** Returns whether a fault names its nodes, and all of them are known as brokers. */
  private boolean ofBrokers(FaultWindow fault) {
    return !fault.nodes.isEmpty()
        && fault.nodes.stream()
            .allMatch(node -> groups.values().stream().anyMatch(group -> group.contains(node)));
  }
}
