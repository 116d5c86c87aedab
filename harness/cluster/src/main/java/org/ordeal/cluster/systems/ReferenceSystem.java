package org.ordeal.cluster.systems;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Topology;

/**
 * The reference broker. It heeds {@code bindAddress} on every port.
 *
 * @param name as on the command line
 * @param digest SHA-256 over its classes and jars
 * @param classPath classes and jars
 * @param aotCache an ahead-of-time cache of the class path, which need not exist
 */
record ReferenceSystem(String name, String digest, List<Path> classPath, Path aotCache)
    implements SystemUnderTest {

  private static final ApachePorts PORTS = new ApachePorts(false, Protocol.BOLT);

  ReferenceSystem {
    classPath = List.copyOf(classPath);
  }

  @Override
  public Optional<String> refusal(ClusterSpec spec) {
    return Optional.of(spec.topology())
        .filter(topology -> topology != Topology.SINGLE && topology != Topology.DLEDGER)
        .map("The system reference has no topology %s; it has single and dledger."::formatted);
  }

  @Override
  public StoreLayout layout() {
    return new StoreLayout(
        Map.of(
            FileClass.COMMIT_LOG, "commitlog/0*",
            FileClass.QUEUE, "consumequeue/**",
            FileClass.INDEX, "index/**",
            FileClass.CHECKPOINT, "state/**",
            FileClass.EPOCH, "{vote,identity}*"));
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    // A group of one listens for no peers.
    return PORTS.of(spec, node).stream()
        .filter(port -> spec.nodes() > 1 || !port.equals(PORTS.raft()))
        .toList();
  }

  @Override
  public Map<String, String> settings(ClusterSpec spec) {
    return new BrokerProperties(PORTS, false).settings(spec);
  }

  @Override
  public Optional<GroupCommands> commands(
      ClusterSpec spec, BiFunction<PlannedNode, Port, InetSocketAddress> addresses) {
    return spec.nodes() > 1
        ? Optional.of(
            new ReferenceCommands(spec, broker -> addresses.apply(broker, PORTS.listen())))
        : Optional.empty();
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    BrokerProperties properties = new BrokerProperties(PORTS, false);
    boolean broker = node.kind() == NodeKind.BROKER;
    String file = BrokerProperties.module(node) + ".conf";
    Path home = addresses.directory(node);
    List<String> flags = new ArrayList<>(JvmFlags.SHARED_CACHE);
    flags.add("-Duser.home=" + home);
    if (spec.jvms() == JvmProfile.LIGHT_LOAD) {
      flags.add(JvmFlags.QUICK_COMPILER);
    }
    if (!broker) {
      flags.add("-Xms16m"); // as bin/mqnamesrv does
    }
    return new NodeProgram(
        broker ? "org.ordeal.broker.BrokerMain" : "org.ordeal.nameserver.NameServerMain",
        classPath,
        JvmFlags.of(node.kind(), spec.jvms(), flags),
        List.of("-c", home.resolve(file).toString()),
        Map.of(),
        Map.of(file, BrokerProperties.text(properties.of(spec, node, addresses))),
        aotCache);
  }
}
