package org.ordeal.cluster.container;

import java.nio.file.Path;
import java.util.List;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.faults.PlannedNode;

/**
 * Addresses of a cluster in containers: a block of 64 networks of 16 addresses each. Immutable.
 *
 * <p>Block b takes 172.28.(4 b).0 to 172.28.(4 b + 3).255, so there are 64 blocks.
 */
record ContainerAddresses(int block, ClusterSpec spec) implements Addresses {
  /** Number of blocks. */
  static final int BLOCKS = 64;

  /** Mount point of a node's directory in its container. */
  static final Path MOUNT = Path.of("/data");

  private static final int NETWORK_SIZE = 16;
  private static final int NETWORKS_PER_BLOCK = 64;
  private static final int TOXIPROXY_HOST = 2;
  private static final int NODE_HOST = 3;
  private static final int PORTS_PER_NODE = 100;

  /** Returns whether one of some numeric addresses lies in a block. */
  static boolean isTaken(int block, List<String> addresses) {
    return addresses.stream()
        .filter(address -> address.startsWith("172.28."))
        .map(address -> Integer.parseInt(address.split("\\.", -1)[2]) << 8)
        .anyMatch(offset -> offset / (NETWORKS_PER_BLOCK * NETWORK_SIZE) == block);
  }

  /** Returns the subnet that a node is alone on. */
  String subnet(PlannedNode node) {
    return address(node, 0) + "/28";
  }

  /** Returns Toxiproxy's address on a node's network, at which that node reaches all others. */
  String toxiproxy(PlannedNode node) {
    return address(node, TOXIPROXY_HOST);
  }

  @Override
  public String bindAddress(PlannedNode node) {
    return address(node, NODE_HOST);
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

  private String address(PlannedNode node, int host) {
    int index = spec.members().indexOf(node);
    if (index < 0 || index >= NETWORKS_PER_BLOCK) {
      throw new IllegalArgumentException("No network is set aside for " + node.name() + ".");
    }
    int offset = (block * NETWORKS_PER_BLOCK + index) * NETWORK_SIZE + host;
    return "172.28.%d.%d".formatted(offset >> 8, offset & 0xff);
  }
}
