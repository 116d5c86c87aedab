package org.ordeal.cluster;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.ImpossibleException;

/** Addresses of nodes and of the links between them, as a runtime has laid them out. */
public interface Addresses {

  /** Returns the address that this node shall listen on: an IP literal. */
  String bindAddress(PlannedNode node);

  /**
   * Returns the host at which {@code from} reaches {@code to} without resolving a name: an IP
   * literal, or the name where the runtime has no other.
   */
  default String host(PlannedNode from, PlannedNode to) {
    return from.equals(to) ? bindAddress(to) : to.name();
  }

  /**
   * Returns the addresses from which the connections of this node alone arrive, as {@code
   * 127.1.2.*}.
   *
   * @throws ImpossibleException if those of all nodes arrive from one address
   */
  default List<String> sources(PlannedNode node) {
    throw new ImpossibleException(
        "With aclEnable, a master knows its slaves by their addresses, which only --runtime process keeps apart.");
  }

  /** Returns whether nodes dial each other's real addresses, so that no link has a proxy. */
  default boolean direct() {
    return false;
  }

  /** Returns the number to which this node's port is really bound. */
  int bound(PlannedNode node, Port port);

  /** Returns where the harness dials a port of a node, past all proxies. */
  default InetSocketAddress real(PlannedNode node, Port port) {
    return new InetSocketAddress(bindAddress(node), bound(node, port));
  }

  /**
   * Returns the number at which {@code from} reaches a port of {@code to}, by {@code to}'s name.
   * For a port that is not a wildcard it is always the bound one.
   */
  int seen(PlannedNode from, PlannedNode to, Port port);

  /** Returns the first port of each server of a kind as {@code name:port}, as a node dials it. */
  default List<String> dialled(
      SystemUnderTest system, ClusterSpec spec, PlannedNode from, NodeKind kind) {
    return spec.members(kind).stream()
        .map(to -> to.name() + ":" + seen(from, to, system.ports(spec, to).getFirst()))
        .toList();
  }

  /** Returns the node's own directory, as its process sees it: configuration, logs. */
  Path directory(PlannedNode node);

  /**
   * Returns where the node shall keep its data, as its process sees it; a fault disk may be under
   * it.
   */
  Path store(PlannedNode node);

  /** Returns whether a server that listens on all addresses would get those of other nodes too. */
  default boolean sharesHost(PlannedNode node) {
    return bindAddress(node).startsWith("127.");
  }
}
