package org.ordeal.cluster.container;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.cluster.runtime.ServingCluster;
import org.ordeal.faults.Link;
import org.ordeal.faults.PlannedNode;

/** A cluster of containers. */
final class ContainerCluster extends ServingCluster {
  private final ContainerNetworks networks;
  private final ContainerLinks links;
  private final @Nullable Disks disks;
  private final List<ContainerNode> nodes;
  private final Thread atExit = Thread.ofPlatform().unstarted(this::close);
  private final AtomicBoolean closed = new AtomicBoolean();

  ContainerCluster(
      Launch launch,
      ContainerNetworks networks,
      ContainerLinks links,
      @Nullable Disks disks,
      List<ContainerNode> nodes) {
    super(launch, disks);
    this.networks = networks;
    this.links = links;
    this.disks = disks;
    this.nodes = List.copyOf(nodes);
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  @Override
  public List<ClusterNode> nodes() {
    return List.copyOf(nodes);
  }

  @Override
  public List<Link> links(String from, String to) {
    return links.between(from, to);
  }

  @Override
  protected InetSocketAddress real(PlannedNode member, Port port) {
    return networks.addresses().real(member, port);
  }

  @Override
  protected int seen(PlannedNode member, Port port) {
    return networks.addresses().bound(member, port);
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
        nodes.forEach(node -> each.execute(node::remove));
      }
      if (disks != null) {
        disks.close();
      }
      links.close();
      networks.close();
      try {
        Runtime.getRuntime().removeShutdownHook(atExit);
      } catch (IllegalStateException goingDown) {
        // The hook is what closes it.
      }
    }
  }
}
