package org.ordeal.cluster.container;

import com.github.dockerjava.api.model.ContainerNetwork;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ProxyLinks;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;
import org.ordeal.model.failure.EnvironmentException;
import org.testcontainers.containers.GenericContainer;

/** Toxiproxy's container, which is on every node's network under the names of all other nodes. */
record ToxiproxyGateway(ToxiproxyClient client, ContainerAddresses addresses)
    implements ProxyLinks.Server {
  private static final Duration READY_BOUND = Duration.ofSeconds(30);

  /**
   * Starts the container, connects it to every network and waits until it answers.
   *
   * @param container described, not created
   */
  static ToxiproxyGateway start(
      Engine engine, GenericContainer<?> container, ContainerNetworks networks)
      throws InterruptedException {
    container.start();
    List<PlannedNode> members = List.copyOf(networks.ids().keySet());
    for (PlannedNode member : members) {
      List<String> others =
          members.stream().filter(other -> !other.equals(member)).map(PlannedNode::name).toList();
      engine
          .client()
          .connectToNetworkCmd()
          .withNetworkId(networks.id(member))
          .withContainerId(container.getContainerId())
          .withContainerNetwork(
              new ContainerNetwork()
                  .withAliases(others)
                  .withIpamConfig(
                      new ContainerNetwork.Ipam()
                          .withIpv4Address(networks.addresses().toxiproxy(member))))
          .exec();
    }
    String host = networks.addresses().toxiproxy(members.getFirst());
    ToxiproxyClient client = new ToxiproxyClient(host, ToxiproxyMain.PORT);
    if (!Polling.until(READY_BOUND, () -> answers(client))) {
      throw new EnvironmentException(
          "Toxiproxy's container does not answer at %s:%d; its log: %s"
              .formatted(host, ToxiproxyMain.PORT, container.getLogs()));
    }
    return new ToxiproxyGateway(client, networks.addresses());
  }

  private static boolean answers(ToxiproxyClient client) {
    try {
      client.version();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public String listenAddress(PlannedNode from, PlannedNode to) {
    return addresses.toxiproxy(from);
  }
}
