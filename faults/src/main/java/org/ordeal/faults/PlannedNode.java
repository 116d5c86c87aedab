package org.ordeal.faults;

import org.ordeal.history.NodeKind;

/**
 * One node as a plan knows it, before anything runs.
 *
 * @param name host name, such as {@code n0}
 * @param kind what it does
 * @param group the replication group it belongs to; for nodes that replicate nothing (NameServers,
 *     controllers, clients) the name of their kind in lower case
 */
public record PlannedNode(String name, NodeKind kind, String group) {

  /** Returns its number among the nodes of its kind, from 0. */
  public int number() {
    return kind.number(name);
  }
}
