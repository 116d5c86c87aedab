package org.ordeal.cluster.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.runtime.ProxyLinks;
import org.ordeal.faults.PlannedNode;

/** The addresses of a cluster in a slot, as {@link org.ordeal.cluster.process} draws them. */
public record SlotAddresses(int slot, ClusterSpec spec, Path directory, boolean direct)
    implements Addresses {

  private static final int UNIQUE_BASE = 11_000;
  private static final int UNIQUE_PER_BROKER = 4;
  private static final int UNIQUE_PER_SLOT =
      ClusterSpec.MAX_BROKERS * UNIQUE_PER_BROKER + ClusterSpec.MAX_NAME_SERVERS;

  /** Lays out a cluster with a proxy on every link. */
  SlotAddresses(int slot, ClusterSpec spec, Path directory) {
    this(slot, spec, directory, false);
  }

  @Override
  public String bindAddress(PlannedNode node) {
    return "127.%d.0.%d".formatted(slot, host(node));
  }

  @Override
  public String host(PlannedNode from, PlannedNode to) {
    return from.equals(to) ? bindAddress(to) : viewAddress(from, to, 0);
  }

  /** A proxy dials from the address on which it listens. */
  @Override
  public List<String> sources(PlannedNode node) {
    return IntStream.rangeClosed(0, ProxyLinks.GENERATIONS)
        .mapToObj(generation -> viewAddress(node, node, generation).replaceFirst("\\d+$", "*"))
        .distinct()
        .toList();
  }

  @Override
  public int bound(PlannedNode node, Port port) {
    if (port.binding() == Port.Binding.ADDRESS) {
      return port.number();
    }
    int first = UNIQUE_BASE + slot * UNIQUE_PER_SLOT;
    int block = first + node.number() * UNIQUE_PER_BROKER;
    return switch (port.name()) {
      case "vip" -> block;
      case "raft" -> block + 1;
      case "listen" -> block + 2;
      case "ha" -> block + 3;
      case "controller" -> first + ClusterSpec.MAX_BROKERS * UNIQUE_PER_BROKER + node.number();
      default ->
          throw new IllegalArgumentException(
              "No unique numbers are set aside for ports called '" + port.name() + "'.");
    };
  }

  @Override
  public int seen(PlannedNode from, PlannedNode to, Port port) {
    return port.wildcard() && !direct ? port.number() : bound(to, port);
  }

  @Override
  public Path directory(PlannedNode node) {
    return directory.resolve("nodes").resolve(node.name());
  }

  @Override
  public Path store(PlannedNode node) {
    return directory(node).resolve("store");
  }

  /** Returns where {@code from} sees {@code to}: the address that its proxies listen on. */
  String viewAddress(PlannedNode from, PlannedNode to, int generation) {
    if (direct) {
      return bindAddress(to);
    }
    int view = 1 + spec.members().indexOf(from) + 80 * (generation / 2);
    return "127.%d.%d.%d".formatted(slot, view, host(to) + 128 * (generation % 2));
  }

  private static int host(PlannedNode node) {
    int first =
        switch (node.kind()) {
          case BROKER -> 10;
          case NAMESERVER -> 40;
          case CONTROLLER -> 55;
          case CLIENT -> 70;
          case PROXY -> 100;
        };
    return first + node.number();
  }

  @Override
  public boolean sharesHost(PlannedNode node) {
    return !Runtimes.simulating();
  }
}
