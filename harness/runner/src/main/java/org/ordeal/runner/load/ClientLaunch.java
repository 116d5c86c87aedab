package org.ordeal.runner.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.store.Documents;
import org.ordeal.workloads.ClientMain;
import org.ordeal.workloads.client.ClientConfig;

/**
 * Program of client nodes: {@link ClientMain} on the harness's own class path, in a JVM of its own.
 *
 * @param system whose NameServers the client nodes dial
 * @param spec the cluster
 * @param originNanos {@link System#nanoTime} at the start of the run
 */
public record ClientLaunch(SystemUnderTest system, ClusterSpec spec, long originNanos)
    implements ClientPrograms {

  public static final String FILE = "client.json";

  /** JVM flags for some ten thousand operations a second; too little memory distorts results. */
  private static final List<String> FLAGS =
      List.of(
          "-ea:org.ordeal...",
          "-Xms64m",
          "-Xmx320m",
          "-XX:+UseSerialGC",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:+ExitOnOutOfMemoryError");

  /**
   * Up to this many processors, clients go without the optimizing compiler. In a run of half a
   * minute it takes 40 % of a client's processor time, which the brokers then lack.
   */
  private static final int FEW_PROCESSORS = 4;

  @Override
  public NodeProgram program(PlannedNode client, Addresses addresses) {
    List<String> nameServers =
        spec.members(NodeKind.NAMESERVER).stream()
            .map(server -> server.name() + ":" + addresses.seen(client, server, listenPort(server)))
            .toList();
    Path directory = addresses.directory(client);
    ClientConfig config =
        ClientConfig.ofNode(
            NodeKind.CLIENT.number(client.name()),
            client.name(),
            nameServers,
            directory,
            originNanos,
            addresses.bindAddress(client) + ":0");
    return new NodeProgram(
        ClientMain.class.getName(),
        NodeProgram.ownClassPath(),
        flags(directory),
        List.of("-c", directory.resolve(FILE).toString()),
        Map.of(),
        Map.of(FILE, Documents.text(config)),
        NodeProgram.ownAotCache().orElse(null));
  }

  /** Returns the JVM flags, with a private home directory for the Apache client's log. */
  private static List<String> flags(Path directory) {
    List<String> flags = new ArrayList<>(FLAGS);
    flags.add("-Duser.home=" + directory);
    flags.add("-Dordeal.log=console");
    if (Runtime.getRuntime().availableProcessors() <= FEW_PROCESSORS) {
      flags.add("-XX:TieredStopAtLevel=1");
    }
    return flags;
  }

  private Port listenPort(PlannedNode server) {
    return system.ports(spec, server).stream()
        .filter(port -> port.protocol() == Port.Protocol.REMOTING)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s says of no port of %s that clients dial it."
                        .formatted(system.name(), server.name())));
  }
}
