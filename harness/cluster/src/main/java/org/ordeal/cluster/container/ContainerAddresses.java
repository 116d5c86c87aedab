package org.ordeal.cluster.container;

import java.nio.file.Path;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.faults.PlannedNode;

/** Addresses of a cluster in containers: a block of 64 networks of 16 addresses each. Immutable. */
record ContainerAddresses(Subnet block, ClusterSpec spec) implements Addresses {
  /** Mount point of a node's directory in its container. */
  static final Path MOUNT = Path.of("/data");

  static final int NETWORK_PREFIX = 28;

  private static final int NETWORKS_PER_BLOCK = 64;
  private static final int TOXIPROXY_HOST = 2;
  private static final int NODE_HOST = 3;
  private static final int PORTS_PER_NODE = 100;

  /** Returns the subnet that a node is alone on. */
  String subnet(PlannedNode node) {
    return network(node).toString();
  }

  /** Returns Toxiproxy's address on a node's network, at which that node reaches all others. */
  String toxiproxy(PlannedNode node) {
    return network(node).host(TOXIPROXY_HOST);
  }

  @Override
  public String bindAddress(PlannedNode node) {
    return network(node).host(NODE_HOST);
  }

  @Override
  public int bound(PlannedNode node, Port port) {
    return port.number() + PORTS_PER_NODE * (1 + spec.members().indexOf(node));
  }

  @Override
  public int seen(PlannedNode from, PlannedNode to, Port port) {
    return bound(to, port);
  }

  @Override
  public Path directory(PlannedNode node) {
    return MOUNT;
  }

  @Override
  public Path store(PlannedNode node) {
    return MOUNT.resolve("store");
  }

  private Subnet network(PlannedNode node) {
    int index = spec.members().indexOf(node);
    if (index < 0 || index >= NETWORKS_PER_BLOCK) {
      throw new IllegalArgumentException("No network is set aside for " + node.name() + ".");
    }
    return block.part(NETWORK_PREFIX, index);
  }
}
