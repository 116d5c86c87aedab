package org.ordeal.cluster.systems;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Port.Binding;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.ControllerType;

/**
 * The ports of a system that reads RocketMQ's property files.
 *
 * @param wildcards whether DLedger, HA and controller servers listen on every address, as Apache's
 *     do
 * @param raftProtocol what members of a Raft group speak to each other
 */
record ApachePorts(boolean wildcards, Protocol raftProtocol) {

  private static final Set<NodeKind> EVERYBODY = Set.of(NodeKind.BROKER, NodeKind.CLIENT);

  Port listen() {
    return new Port("listen", 10911, Protocol.REMOTING, EVERYBODY, number());
  }

  Port vip() {
    return new Port("vip", 10909, Protocol.REMOTING, EVERYBODY, number());
  }

  Port ha() {
    return new Port("ha", 10912, Protocol.OPAQUE, Set.of(NodeKind.BROKER), everywhere());
  }

  Port raft() {
    return new Port("raft", 40911, raftProtocol, Set.of(NodeKind.BROKER), everywhere());
  }

  Port nameServer() {
    return new Port("listen", 9876, Protocol.REMOTING, EVERYBODY, Binding.ADDRESS);
  }

  Port controller() {
    return new Port(
        "controller",
        9986,
        Protocol.REMOTING,
        Set.of(NodeKind.BROKER, NodeKind.NAMESERVER, NodeKind.CONTROLLER),
        everywhere());
  }

  /** Returns the port on which JRaft's controllers agree; DLedger's use {@link #controller}. */
  Port controllerRaft() {
    return new Port(
        "controller-raft",
        9987,
        Protocol.BOLT,
        Set.of(NodeKind.NAMESERVER, NodeKind.CONTROLLER),
        everywhere());
  }

  /** Controllers dial a broker to tell it its new role; else it learns that up to 5 s later. */
  private static Port alsoForControllers(Port port, ClusterSpec spec) {
    return port.alsoFor(spec.controllers().stream().map(PlannedNode::kind).toList());
  }

  private Binding everywhere() {
    return wildcards ? Binding.WILDCARD : Binding.ADDRESS;
  }

  /** Returns a port's number. Before 5.1.1, HA uses listenPort + 1, not haListenPort. */
  private Binding number() {
    return wildcards ? Binding.NUMBER : Binding.ADDRESS;
  }

  /** Returns the ports that a node of such a cluster listens on. */
  List<Port> of(ClusterSpec spec, PlannedNode node) {
    List<Port> open = new ArrayList<>();
    switch (node.kind()) {
      case BROKER -> {
        open.add(alsoForControllers(listen(), spec));
        open.add(vip());
        switch (spec.topology()) {
          case SINGLE -> {
            // A single broker has no followers.
          }
          case DLEDGER -> open.add(raft());
          case ASYNC_MASTER, SYNC_MASTER, CONTROLLER -> open.add(ha());
        }
      }
      case NAMESERVER -> open.add(nameServer());
      case CONTROLLER, PROXY, CLIENT -> {
        // No ports but those of a controller.
      }
    }
    if (spec.controllers().contains(node)) {
      open.add(controller());
      if (spec.controllerType() == ControllerType.JRAFT) {
        open.add(controllerRaft());
      }
    }
    return open;
  }

  /**
   * Returns the ports that the protocol needs. Clients ask for the second port, for urgent
   * requests, only where they are told to; a group of one listens for no peers.
   */
  List<Port> needed(ClusterSpec spec, PlannedNode node) {
    return of(spec, node).stream()
        .filter(port -> !port.name().equals("vip"))
        .filter(port -> spec.nodes() > 1 || !port.name().equals("raft"))
        .toList();
  }
}
