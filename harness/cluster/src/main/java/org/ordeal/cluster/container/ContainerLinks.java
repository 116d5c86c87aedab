package org.ordeal.cluster.container;

import com.github.dockerjava.api.model.ContainerNetwork;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.LinkPorts;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.faults.Link;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;
import org.ordeal.model.failure.EnvironmentException;
import org.testcontainers.containers.GenericContainer;

/** Toxiproxy's container on every node's network, and a proxy on every directed link. */
final class ContainerLinks implements AutoCloseable {
  private static final Duration READY_BOUND = Duration.ofSeconds(30);

  private record Pair(String from, String to) {}

  private final Engine engine;
  private final GenericContainer<?> container;
  private final Map<Pair, List<Link>> links = new HashMap<>();

  private ContainerLinks(Engine engine, GenericContainer<?> container) {
    this.engine = engine;
    this.container = container;
  }

  /**
   * Starts Toxiproxy, puts it on every network under the names of all other nodes, and makes every
   * proxy.
   *
   * @param container of Toxiproxy's server, described, not created
   */
  static ContainerLinks open(
      Engine engine,
      GenericContainer<?> container,
      ContainerNetworks networks,
      SystemUnderTest system,
      ClusterSpec spec,
      String run)
      throws InterruptedException {
    container.withLabels(engine.labels("toxiproxy"));
    container.withImagePullPolicy(name -> false);
    container.setExposedPorts(List.of());
    container.withCreateContainerCmdModifier(
        command -> command.withName("ordeal-%s-toxiproxy".formatted(run)));
    container.setWaitStrategy(Waiting.NOT_AT_ALL);
    ContainerLinks links = new ContainerLinks(engine, container);
    try {
      container.start();
      for (PlannedNode member : spec.members()) {
        links.join(networks, member, spec.members());
      }
      PlannedNode first = spec.members().getFirst();
      ToxiproxyClient client =
          new ToxiproxyClient(networks.addresses().toxiproxy(first), ToxiproxyMain.PORT);
      if (!Polling.until(READY_BOUND, () -> answers(client))) {
        throw new EnvironmentException(
            "Toxiproxy's container does not answer at %s:%d; its log: %s"
                .formatted(
                    networks.addresses().toxiproxy(first),
                    ToxiproxyMain.PORT,
                    container.getLogs()));
      }
      for (PlannedNode from : spec.members()) {
        for (PlannedNode to : spec.members()) {
          links.create(client, networks.addresses(), system, spec, from, to);
        }
      }
      return links;
    } catch (RuntimeException | InterruptedException e) {
      links.close();
      throw e;
    }
  }

  private void join(ContainerNetworks networks, PlannedNode member, List<PlannedNode> members) {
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

  private static boolean answers(ToxiproxyClient client) {
    try {
      client.version();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void create(
      ToxiproxyClient client,
      ContainerAddresses addresses,
      SystemUnderTest system,
      ClusterSpec spec,
      PlannedNode from,
      PlannedNode to) {
    List<Link> made = new ArrayList<>();
    for (Port port : LinkPorts.dialled(system, spec, from, to)) {
      InetSocketAddress listen = addresses.seenAt(from, to, port);
      InetSocketAddress real = addresses.real(to, port);
      String name = from.name() + "-" + to.name() + "-" + port.name();
      try {
        made.add(
            new ContainerLink(
                from.name(),
                to.name(),
                port,
                client.createProxy(name, text(listen), text(real)),
                listen));
      } catch (IOException e) {
        throw new EnvironmentException(
            "Toxiproxy refused the proxy %s at %s: %s."
                .formatted(name, text(listen), e.getMessage()),
            e);
      }
    }
    links.put(new Pair(from.name(), to.name()), List.copyOf(made));
  }

  private static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }

  /** Every link of one directed pair. */
  List<Link> between(String from, String to) {
    return links.getOrDefault(new Pair(from, to), List.of());
  }

  @Override
  public void close() {
    String id = container.getContainerId();
    if (id != null) {
      engine.removeContainer(id);
    }
  }
}
