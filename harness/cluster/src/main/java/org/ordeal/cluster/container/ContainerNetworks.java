package org.ordeal.cluster.container;

import java.util.LinkedHashMap;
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
    AddressPool pool = AddressPool.ofEnvironment();
    for (Subnet block : pool.freeBlocks(engine)) {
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
    throw pool.exhausted();
  }

  /** Returns the name of a node's network, and of its container. */
  static String name(String run, PlannedNode member) {
    return "ordeal-%s-%s".formatted(run, member.name());
  }

  String id(PlannedNode member) {
    return Objects.requireNonNull(ids.get(member), member.name());
  }
}
