package org.ordeal.runner.nemesis;

import static java.util.stream.Collectors.toSet;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Role;

/**
 * Binds the names of a recorded schedule to the nodes that have the same roles now. Thread-safe.
 *
 * <p>Within each group the binding is a permutation, so entries that hit the same node in the
 * recorded run hit the same node now, and others still hit different nodes. It changes only where a
 * leader's name stands for a node that does not lead, or a follower's for one that does: then the
 * two nodes change places. A follower that an earlier fault held back therefore keeps its name.
 */
final class RoleBinding {

  private final FaultEnvironment environment;
  private final RunEvents events;
  private final Map<String, String> nodes = new HashMap<>();

  /** Names of the schedule that were hit already. */
  private final Set<String> alreadyHit = new HashSet<>();

  /**
   * @param events tell who led before a fault left a group without a leader
   */
  RoleBinding(FaultEnvironment environment, RunEvents events) {
    this.environment = environment;
    this.events = events;
    Selection.members(environment).forEach(member -> nodes.put(member.name(), member.name()));
  }

  /**
   * Returns the nodes that an entry is to hit now: the named nodes if the entry has no roles.
   *
   * @param hitByOthers the nodes that other faults have hit, as in {@link InjectionRequest}
   * @throws FaultException where it was aimed at a leader and there is none for a while
   */
  synchronized List<String> bind(Schedule.Entry entry, List<String> hitByOthers)
      throws FaultException, InterruptedException {
    if (entry.roles().isEmpty()) {
      return entry.nodes();
    }
    if (entry.target().isRelative() && !hitByOthers.isEmpty()) {
      return relative(entry, hitByOthers);
    }
    for (int i = 0; i < entry.nodes().size(); i++) {
      String name = entry.nodes().get(i);
      String group = environment.target(name).member().group();
      switch (entry.roles().get(i)) {
        case LEADER -> exchange(name, leader(entry, group).orElse(name));
        case CONTROLLER_LEADER -> exchange(name, environment.controllerLeader().orElse(name));
        case FOLLOWER -> avoidLeader(name, group, entry.nodes());
        case NAMESERVER, PROXY, CLIENT -> {
          // These nodes are interchangeable, so each keeps its own name.
        }
      }
    }
    alreadyHit.addAll(entry.nodes());
    return named(entry);
  }

  /** Returns the nodes for which the names of an entry stand so far. */
  synchronized List<String> named(Schedule.Entry entry) {
    return entry.roles().isEmpty()
        ? entry.nodes()
        : entry.nodes().stream().map(name -> nodes.getOrDefault(name, name)).toList();
  }

  /** Selects anew: by roles alone, the node that the other fault holds could be hit again. */
  private List<String> relative(Schedule.Entry entry, List<String> hitByOthers)
      throws FaultException, InterruptedException {
    List<String> now =
        Selection.resolve(
            environment,
            new InjectionRequest("", entry.target(), List.of(), Map.of(), 0, hitByOthers, 0));
    if (now.size() == 1 && entry.nodes().size() == 1) {
      exchange(entry.nodes().getFirst(), now.getFirst());
    }
    alreadyHit.addAll(entry.nodes());
    return now;
  }

  /** Returns the leader, or else the last leader; an entry that aims at a leader waits for one. */
  private Optional<String> leader(Schedule.Entry entry, String group)
      throws FaultException, InterruptedException {
    return entry.target().aimsAtLeader()
        ? Optional.of(Selection.leaderOf(environment, group))
        : environment.leader(group).or(() -> events.leader(group));
  }

  /** Binds a name to a node, swapping with the name that the node had. */
  private void exchange(String name, String node) {
    String before = nodes.get(name);
    if (before != null && !before.equals(node)) {
      nodes.replaceAll((other, meant) -> meant.equals(node) ? before : meant);
      nodes.put(name, node);
    }
    assert nodes.values().stream().distinct().count() == nodes.size() : nodes;
  }

  /** Rebinds a follower's name if its node now leads; prefers a node that was never hit. */
  private void avoidLeader(String name, String group, List<String> hit)
      throws InterruptedException {
    Optional<String> leader = environment.leader(group);
    if (leader.isEmpty() || !leader.get().equals(nodes.get(name))) {
      return;
    }
    Selection.members(environment).stream()
        .filter(member -> member.group().equals(group))
        .map(PlannedNode::name)
        .filter(other -> !hit.contains(other))
        .min(Comparator.comparing(alreadyHit::contains))
        .ifPresent(other -> exchange(other, leader.get()));
  }

  /** Returns the brokers that led when they were last looked at. */
  Set<String> leaders() {
    return Selection.groups(Selection.members(environment)).keySet().stream()
        .flatMap(group -> events.leader(group).stream())
        .collect(toSet());
  }

  /** Returns the role that each node had when an entry hit it, given the leaders before that. */
  List<Role> roles(Schedule.Entry entry, List<String> hit, Set<String> leaders) {
    return hit.stream()
        .map(
            name ->
                // That leader is the first of its site, and may have been elected a moment ago.
                (entry.target() == FaultTarget.LEADER_SITE && name.equals(hit.getFirst()))
                    ? Role.LEADER
                    : role(entry, environment.target(name).member(), leaders))
        .toList();
  }

  private static Role role(Schedule.Entry entry, PlannedNode member, Set<String> leaders) {
    return switch (member.kind()) {
      case BROKER ->
          entry.target().aimsAtLeader()
                  || (leaders.contains(member.name()) && entry.target() != FaultTarget.FOLLOWER)
              ? Role.LEADER
              : Role.FOLLOWER;
      case NAMESERVER, CONTROLLER ->
          entry.target().roles().contains(Role.CONTROLLER_LEADER)
              ? Role.CONTROLLER_LEADER
              : Role.NAMESERVER;
      case PROXY -> Role.PROXY;
      case CLIENT -> Role.CLIENT;
    };
  }
}
