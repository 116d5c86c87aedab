package org.ordeal.cluster.process;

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

/** A cluster of processes in a slot. */
final class ProcessCluster extends ServingCluster {

  private final Slot slot;
  private final SlotAddresses addresses;
  private final ProxyLinks links;
  private final @Nullable Disks disks;
  private final Spawner spawner;
  private final List<ClusterNode> nodes;
  private final AtomicBoolean closed = new AtomicBoolean();

  ProcessCluster(
      Launch launch,
      Slot slot,
      SlotAddresses addresses,
      ProxyLinks links,
      @Nullable Disks disks,
      Spawner spawner,
      List<ClusterNode> nodes) {
    super(launch, disks);
    this.slot = slot;
    this.addresses = addresses;
    this.links = links;
    this.disks = disks;
    this.spawner = spawner;
    this.nodes = List.copyOf(nodes);
  }

  @Override
  public List<ClusterNode> nodes() {
    return nodes;
  }

  @Override
  public List<Link> links(String from, String to) {
    return links.between(from, to);
  }

  @Override
  protected InetSocketAddress real(PlannedNode member, Port port) {
    return addresses.real(member, port);
  }

  @Override
  protected int seen(PlannedNode member, Port port) {
    return port.wildcard() ? port.number() : addresses.bound(member, port);
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      // All at once: what the others do while one ends matters to nobody any more.
      try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
        for (ClusterNode node : nodes) {
          if (node instanceof NodeProcess process) {
            each.execute(process::destroy);
          }
        }
      }
      spawner.close();
      if (disks != null) {
        disks.close();
      }
      links.close();
      slot.close();
    }
  }
}
