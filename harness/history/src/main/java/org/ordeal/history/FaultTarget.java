package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.Schedule.Role;
import org.ordeal.history.text.Labeled;

/**
 * The nodes that a fault aims at, or the shape of a partition: the word behind the colon of {@code
 * kill:leader}. Each fault offers some of them, and describes them for {@code ordeal help faults}.
 */
public enum FaultTarget implements Labeled {
  ONE,
  LEADER(Role.LEADER),
  MINORITY,
  MAJORITY,
  ALL,
  FOLLOWER(Role.FOLLOWER),
  FOLLOWERS(Role.FOLLOWER),
  FORMER_LEADER(Role.FOLLOWER),
  OTHERS,
  ANOTHER,
  NEW_LEADER(Role.LEADER),
  NAMESERVER(Role.NAMESERVER),
  NAMESERVERS(Role.NAMESERVER),
  CONTROLLER(Role.CONTROLLER_LEADER),
  CONTROLLERS(Role.CONTROLLER_LEADER),
  CONTROLLER_LEADER(Role.CONTROLLER_LEADER),
  LEADERS(Role.LEADER, Role.CONTROLLER_LEADER),
  CLIENT(Role.CLIENT),
  CLIENTS(Role.CLIENT),
  PROXY(Role.PROXY),
  PROXIES(Role.PROXY),
  HALVES,
  BRIDGE,
  MAJORITIES_RING,
  ONE_WAY,
  INBOUND(Role.FOLLOWER),
  TO_CONTROLLERS(Role.LEADER),
  FROM_CONTROLLERS(Role.LEADER),
  SITES,
  LEADER_SITE,
  LAST_GROUP,
  /** Nobody aimed: an audit saw the disturbance from outside. */
  OBSERVED,
  /** Nobody aimed: a log of faults, or the record of an older plug-in, names the nodes. */
  @JsonEnumDefaultValue
  TOLD;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<Role> roles;

  /** Makes a target of brokers of either role. */
  FaultTarget() {
    this(Role.LEADER, Role.FOLLOWER);
  }

  FaultTarget(Role... roles) {
    this.roles = Set.of(roles);
  }

  /**
   * Finds the target of a spelling such as {@code new-leader}, or RocketMQ's {@code new-master}.
   */
  public static Optional<FaultTarget> named(String label) {
    String ours = label.replace("master", "leader").replace("slave", "follower");
    return Labeled.find(values(), ours);
  }

  /** Returns the roles of the nodes that it can select. */
  public Set<Role> roles() {
    return roles;
  }

  /** Returns whether it can select a broker. */
  public boolean hitsBrokers() {
    return roles.contains(Role.LEADER) || roles.contains(Role.FOLLOWER);
  }

  /** Returns whether the only broker that it selects is the leader of the moment. */
  public boolean aimsAtLeader() {
    return roles.contains(Role.LEADER) && !roles.contains(Role.FOLLOWER);
  }

  /** Returns the kind of node that a cluster must have for it. */
  public NodeKind kind() {
    if (roles.contains(Role.NAMESERVER) || roles.contains(Role.CONTROLLER_LEADER)) {
      return NodeKind.NAMESERVER;
    }
    if (roles.contains(Role.PROXY)) {
      return NodeKind.PROXY;
    }
    return hitsBrokers() ? NodeKind.BROKER : NodeKind.CLIENT;
  }

  /** Returns whether it selects by the nodes that other faults have hit. */
  public boolean isRelative() {
    return this == OTHERS || this == ANOTHER || this == NEW_LEADER || this == FORMER_LEADER;
  }

  /** Returns whether it is possible only in a topology with controllers. */
  public boolean needsControllers() {
    return roles.contains(Role.CONTROLLER_LEADER)
        || this == TO_CONTROLLERS
        || this == FROM_CONTROLLERS;
  }

  /** Returns the spelling on the command line and in stored runs. */
  @Override
  public String toString() {
    return label();
  }
}
