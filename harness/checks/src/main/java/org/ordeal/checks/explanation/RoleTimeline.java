package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultProof.Hit;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.NodeKind;

/** The roles of the brokers over the time of a history. Not thread-safe. */
public final class RoleTimeline {

  /** A broker became the leader of a group that another had led. */
  public record TakeOver(long nanos, String group, String former, String next) {}

  private final Map<String, String> groups = new TreeMap<>();
  private final List<TakeOver> takeOvers = new ArrayList<>();
  private final Map<String, NavigableMap<Long, BrokerRole>> roles = new HashMap<>();
  private final Map<String, String> leaders = new HashMap<>();

  void take(RoleChanged change, long nanos) {
    groups.put(change.node(), change.group());
    roles.computeIfAbsent(change.node(), any -> new TreeMap<>()).put(nanos, change.role());
    if (change.role() == BrokerRole.LEADER) {
      String former = leaders.put(change.group(), change.node());
      if (former != null && !former.equals(change.node())) {
        takeOvers.add(new TakeOver(nanos, change.group(), former, change.node()));
      }
    } else if (change.role() == BrokerRole.FOLLOWER
        && change.node().equals(leaders.get(change.group()))) {
      // A leader that was frozen claims to lead until it hears of its successor.
      for (String node : roles.keySet()) {
        if (change.group().equals(groups.get(node))
            && rolesOf(node).lastEntry().getValue() == BrokerRole.LEADER) {
          leaders.put(change.group(), node);
        }
      }
    }
  }

  /** Returns the names of broker groups by node. */
  public Map<String, String> groups() {
    return Collections.unmodifiableMap(groups);
  }

  /** Returns the changes of leader, in order of time. */
  public List<TakeOver> takeOvers() {
    return Collections.unmodifiableList(takeOvers);
  }

  /** Returns whether another broker of a node's group was seen as a leader at a time. */
  public boolean isLedByOther(String node, long nanos) {
    return groups.keySet().stream()
        .filter(other -> !other.equals(node) && Objects.equals(groups.get(other), groups.get(node)))
        .anyMatch(other -> hitByFault(other, nanos).role() == NodeRole.LEADER);
  }

  /**
   * Returns whether a node had a part in the last take-over before a time, and another leads then.
   * One poll can see two leaders, in either order, so the take-over does not tell who has won.
   */
  public boolean wasReplaced(String node, long nanos) {
    var last = takeOvers.stream().filter(one -> one.nanos < nanos).reduce((first, later) -> later);
    return isLedByOther(node, nanos)
        && last.stream().anyMatch(one -> one.former.equals(node) || one.next.equals(node));
  }

  /** Returns the different sizes of some groups, smallest first. */
  public List<Integer> sizes(Collection<String> names) {
    return names.stream()
        .map(name -> Collections.frequency(groups.values(), name))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether a node was seen as a leader at any moment between two times. */
  public boolean led(String node, long fromNanos, long toNanos) {
    return hit(node, fromNanos).role() == NodeRole.LEADER
        || rolesOf(node).subMap(fromNanos, toNanos).containsValue(BrokerRole.LEADER);
  }

  private NavigableMap<Long, BrokerRole> rolesOf(String node) {
    return roles.getOrDefault(node, Collections.emptyNavigableMap());
  }

  /**
   * Returns a node with the role in which a fault found it. A busy broker can miss a poll, so one
   * that does not answer keeps its last role until a leader changes.
   */
  public Hit hitByFault(String node, long nanos) {
    var last = rolesOf(node).lowerEntry(nanos);
    long since = last != null && last.getValue() == BrokerRole.NO_ANSWER ? last.getKey() : nanos;
    boolean changed = takeOvers.stream().anyMatch(one -> since <= one.nanos && one.nanos < nanos);
    return hit(node, changed ? nanos : since);
  }

  /** Returns a node with the role that it had just before a time. */
  public Hit hit(String node, long nanos) {
    var last = rolesOf(node).lowerEntry(nanos);
    NodeRole role =
        switch (last == null ? BrokerRole.DOWN : last.getValue()) {
          case LEADER -> NodeRole.LEADER;
          case FOLLOWER -> NodeRole.FOLLOWER;
          case NO_ANSWER, DOWN -> NodeKind.isNoBroker(node) ? NodeRole.NO_BROKER : NodeRole.UNKNOWN;
        };
    return new Hit(node, groups.getOrDefault(node, ""), role);
  }
}
