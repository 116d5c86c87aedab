package org.ordeal.cluster.process;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Topology;

/**
 * Toys instead of brokers: {@code n0} says that it leads, the others follow.
 *
 * @param broken name of a node that ends at once, empty for none
 */
record ToySystem(String broken) implements SystemUnderTest {

  private static final Set<NodeKind> EVERYBODY = Set.of(NodeKind.BROKER, NodeKind.CLIENT);

  @Override
  public String name() {
    return broken.isEmpty() ? "toy" : "toy:" + broken;
  }

  @Override
  public String digest() {
    return "0";
  }

  @Override
  public Optional<String> refusal(ClusterSpec spec) {
    return spec.topology() == Topology.CONTROLLER
        ? Optional.of("Toys have no controller.")
        : Optional.empty();
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    return switch (node.kind()) {
      case BROKER ->
          List.of(
              new Port("listen", 10911, Protocol.REMOTING, EVERYBODY, Port.Binding.ADDRESS),
              new Port(
                  "raft",
                  40911,
                  Protocol.REMOTING,
                  Set.of(NodeKind.BROKER),
                  Port.Binding.WILDCARD));
      case NAMESERVER ->
          List.of(new Port("listen", 9876, Protocol.REMOTING, EVERYBODY, Port.Binding.ADDRESS));
      case CONTROLLER, PROXY, CLIENT -> List.of();
    };
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    List<String> arguments = new ArrayList<>();
    if (node.name().equals(broken)) {
      arguments.add("broken");
    } else if (node.kind() == NodeKind.NAMESERVER) {
      arguments.add("nameserver");
    } else {
      arguments.add(node.name().equals("n0") ? "leader" : "follower");
    }
    arguments.add(addresses.bindAddress(node));
    for (Port port : ports(spec, node)) {
      arguments.add(Integer.toString(addresses.bound(node, port)));
    }
    return program(name(), arguments);
  }

  /** A toy that does nothing but live, as a client node. */
  static NodeProgram idle(Addresses addresses, PlannedNode client) {
    return program("client", List.of("follower", addresses.bindAddress(client), "7000"));
  }

  private static NodeProgram program(String name, List<String> arguments) {
    try {
      Path classes =
          Path.of(ToyNode.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return new NodeProgram(
          ToyNode.class.getName(),
          List.of(classes),
          List.of(
              "-Xmx24m",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-XX:-UsePerfData",
              "-Dtoy=" + name),
          arguments,
          Map.of(),
          Map.of("toy.conf", String.join(" ", arguments)),
          null);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("The tests' classes have no place.", e);
    }
  }
}
