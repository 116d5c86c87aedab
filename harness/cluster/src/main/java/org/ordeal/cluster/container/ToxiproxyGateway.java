package org.ordeal.cluster.container;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.faults.PlannedNode;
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
  private final List<ContainerAddresses> generations = new ArrayList<>();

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
    container.start();
    ContainerNetworks first = addGeneration(run);
    if (!Polling.until(READY_TIMEOUT, this::answers)) {
      throw new EnvironmentException(
          "Toxiproxy's container does not answer at %s:%d; its log: %s"
              .formatted(host(), ToxiproxyMain.PORT, container.getLogs()));
    }
    return first;
  }

  private ContainerNetworks addGeneration(String name) {
    ContainerNetworks added = ContainerNetworks.open(engine, spec, name, networks);
    ContainerAddresses addresses = added.addresses();
    for (PlannedNode node : spec.members()) {
      engine.attach(container.getContainerId(), added.id(node), addresses.toxiproxy(node));
      if (!generations.isEmpty()) { // A node is created on its first network.
        engine.attach(
            ContainerNetworks.name(run, node), added.id(node), addresses.bindAddress(node));
      }
    }
    generations.add(addresses);
    return added;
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
    return generations.getFirst().toxiproxy(spec.members().getFirst());
  }

  @Override
  public ToxiproxyClient client() {
    return new ToxiproxyClient(host(), ToxiproxyMain.PORT);
  }

  @Override
  public synchronized String listenAddress(PlannedNode from, PlannedNode to, int generation) {
    while (generations.size() <= generation) {
      addGeneration(run + "-" + generations.size());
    }
    return generations.get(generation).toxiproxy(from);
  }

  /** Removes the container and all networks, which the nodes must have left. */
  synchronized void close() {
    engine.removeContainer(container.getContainerId());
    networks.run();
  }
}
