package org.ordeal.cluster.container;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.faults.PlannedNode;
import org.ordeal.model.failure.EnvironmentException;

/** The networks of a cluster, one for each node. */
record ContainerNetworks(ContainerAddresses addresses, Map<PlannedNode, String> ids) {

  /**
   * Makes the networks in the first block that is free.
   *
   * @param run unique name of the run, for the networks' names
   * @throws EnvironmentException where none of the blocks is free
   */
  static ContainerNetworks open(Engine engine, ClusterSpec spec, String run, Teardown teardown) {
    List<String> local = localAddresses();
    for (int block = 0; block < ContainerAddresses.BLOCKS; block++) {
      if (ContainerAddresses.isTaken(block, local)) {
        continue;
      }
      ContainerAddresses addresses = new ContainerAddresses(block, spec);
      Map<PlannedNode, String> ids = new LinkedHashMap<>();
      teardown.add(() -> ids.values().forEach(engine::removeNetwork));
      for (PlannedNode member : spec.members()) {
        Optional<String> id = engine.createNetwork(name(run, member), addresses.subnet(member));
        if (id.isEmpty()) {
          break;
        }
        ids.put(member, id.get());
      }
      if (ids.size() == spec.members().size()) {
        return new ContainerNetworks(addresses, ids);
      }
      ids.values().forEach(engine::removeNetwork);
      ids.clear();
    }
    throw new EnvironmentException(
        "The container engine has no room for the networks of a cluster: every subnet of"
            + " 172.28.0.0/16 that Ordeal uses is taken. 'ip address' shows by whom.");
  }

  /** An engine knows nothing of the bridges of another, or of those that a killed one has left. */
  private static List<String> localAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .map(InetAddress::getHostAddress)
          .toList();
    } catch (SocketException e) {
      throw new EnvironmentException(
          "The addresses of this machine cannot be listed: %s.".formatted(e.getMessage()), e);
    }
  }

  /** Returns the name of a node's network, and of its container. */
  static String name(String run, PlannedNode member) {
    return "ordeal-%s-%s".formatted(run, member.name());
  }

  String id(PlannedNode member) {
    return Objects.requireNonNull(ids.get(member), member.name());
  }
}
