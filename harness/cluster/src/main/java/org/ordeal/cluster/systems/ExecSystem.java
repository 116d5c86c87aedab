package org.ordeal.cluster.systems;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * A broker that is any program. Its property file has plain addresses of NameServers and peers,
 * each of which leads through the proxy of that link, since the program cannot use a custom hosts
 * file. Only {@code brokerIP1}, which it has to announce and need not understand, is a name: each
 * client resolves it in its own way. The program must listen at {@code bindAddress}.
 *
 * @param name as on the command line
 * @param digest see {@link ExecProvider}
 * @param command the program and its first arguments
 * @param nameServer class path of the reference NameServer, which the cluster uses
 */
record ExecSystem(String name, String digest, List<String> command, List<Path> nameServer)
    implements SystemUnderTest {

  private static final ApachePorts PORTS = new ApachePorts(false, Protocol.OPAQUE);
  private static final BrokerProperties PROPERTIES = new BrokerProperties(PORTS, true, false);
  private static final String FILE = "broker.conf";

  ExecSystem {
    command = List.copyOf(command);
    nameServer = List.copyOf(nameServer);
  }

  @Override
  public Optional<String> refusal(ClusterSpec spec) {
    return spec.topology() == Topology.CONTROLLER
        ? Optional.of("The system exec has no topology controller: its NameServer has none.")
        : Optional.empty();
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    return PORTS.needed(spec, node);
  }

  @Override
  public Map<String, String> settings(ClusterSpec spec) {
    return PROPERTIES.settings(spec);
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    if (node.kind() == NodeKind.NAMESERVER) {
      return new ReferenceSystem(name, digest, nameServer, Path.of("none"))
          .program(spec, node, addresses);
    }
    List<String> line = new ArrayList<>(command);
    line.add("-c");
    line.add(addresses.directory(node).resolve(FILE).toString());
    return NodeProgram.foreign(
        line, Map.of(FILE, BrokerProperties.text(PROPERTIES.broker(spec, node, addresses))));
  }
}
