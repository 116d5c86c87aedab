package org.ordeal.cluster.container;

import static java.util.stream.Collectors.toSet;

import com.github.dockerjava.api.exception.DockerException;
import com.google.common.net.HostAndPort;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;
import org.ordeal.model.failure.EnvironmentException;
import org.testcontainers.containers.GenericContainer;

/**
 * Toxiproxy's container, and the networks on which the nodes reach it. The engine gives a container
 * one address on each network, so each generation of addresses has networks of its own.
 */
final class ToxiproxyGateway implements ProxyServer {
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(30);

  private final Engine engine;
  private final GenericContainer<?> container;
  private final ClusterSpec spec;
  private final String run;
  private final Teardown networks = new Teardown();
  private final List<ContainerNetworks> generations = new CopyOnWriteArrayList<>();

  /**
   * @param container described, not created
   */
  ToxiproxyGateway(Engine engine, GenericContainer<?> container, ClusterSpec spec, String run) {
    this.engine = engine;
    this.container = container;
    this.spec = spec;
    this.run = run;
  }

  /** Starts the container, waits until it answers, and returns the nodes' first networks. */
  ContainerNetworks start() throws InterruptedException {
    ContainerNetworks first = ContainerNetworks.open(engine, spec, run, networks);
    for (PlannedNode node : spec.members()) {
      container.withExtraHost(upstreamHost(node), SilentPorts.HOST);
      container.withExtraHost(upstreamHost(node), first.addresses().bindAddress(node));
    }
    container.start();
    addGeneration(first);
    if (!Polling.until(READY_TIMEOUT, this::answers)) {
      throw new EnvironmentException(
          "Toxiproxy's container does not answer at %s:%d; its log: %s"
              .formatted(host(), ToxiproxyMain.PORT, container.getLogs()));
    }
    return first;
  }

  private void addGeneration(ContainerNetworks added) {
    ContainerAddresses addresses = added.addresses();
    for (PlannedNode node : spec.members()) {
      engine.attach(container.getContainerId(), added.id(node), addresses.toxiproxy(node));
      if (!generations.isEmpty()) { // A node is created on its first network.
        engine.attach(
            ContainerNetworks.name(run, node), added.id(node), addresses.bindAddress(node));
      }
    }
    generations.add(added);
  }

  private boolean answers() {
    try {
      client().version();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String host() {
    return generations.getFirst().addresses().toxiproxy(spec.members().getFirst());
  }

  @Override
  public ToxiproxyClient client() {
    return new ToxiproxyClient(host(), ToxiproxyMain.PORT);
  }

  @Override
  public synchronized String listenAddress(PlannedNode from, PlannedNode to, int generation) {
    while (generations.size() <= generation) {
      addGeneration(ContainerNetworks.open(engine, spec, run + "-" + generations.size(), networks));
    }
    return generations.get(generation).addresses().toxiproxy(from);
  }

  /** Returns a name for two addresses, which a proxy tries in turn: see {@link SilentPorts}. */
  private static String upstreamHost(PlannedNode node) {
    return "upstream-" + node.name();
  }

  @Override
  public String upstream(PlannedNode to, InetSocketAddress real) {
    return upstreamHost(to) + ":" + real.getPort();
  }

  /**
   * {@inheritDoc}
   *
   * <p>The node is taken off its networks while it dies, so that no packet tells of its end. Toxics
   * would not do: Shopify's server loses track of a toxic on a half-closed connection when the
   * toxic of an overlapping fault is removed.
   */
  @Override
  public void powerOff(TargetNode node, List<NetworkLink> links)
      throws FaultException, InterruptedException {
    String name = ContainerNetworks.name(run, node.member());
    List<ContainerNetworks> detached = new ArrayList<>();
    try {
      silentPorts(node, links).open();
      try {
        for (ContainerNetworks generation : generations) {
          engine.detach(name, generation.id(node.member()));
          detached.add(generation);
        }
        node.kill();
      } finally {
        for (ContainerNetworks generation : detached) {
          engine.attach(
              name,
              generation.id(node.member()),
              generation.addresses().bindAddress(node.member()));
        }
      }
    } catch (IOException | DockerException e) {
      throw new FaultException(
          "%s could not be silenced: %s.".formatted(node.name(), e.getMessage()), e);
    }
  }

  @Override
  public void powerOn(TargetNode node, List<NetworkLink> links) throws FaultException {
    try {
      for (NetworkLink link : links) {
        link.proxy().disable();
        link.proxy().enable();
      }
      silentPorts(node, links).close();
    } catch (IOException e) {
      throw new FaultException(
          "The links of %s could not be restored: %s.".formatted(node.name(), e.getMessage()), e);
    }
  }

  private SilentPorts silentPorts(TargetNode node, List<NetworkLink> links) {
    return new SilentPorts(
        client(),
        links.stream()
            .filter(link -> link.to().equals(node.name()))
            .map(link -> HostAndPort.fromString(link.proxy().getUpstream()).getPort())
            .collect(toSet()));
  }

  /** Removes the container and all networks, which the nodes must have left. */
  synchronized void close() {
    engine.removeContainer(container.getContainerId());
    networks.run();
  }
}
