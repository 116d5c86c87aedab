package org.ordeal.runner.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;
import org.ordeal.workloads.ClientMain;
import org.ordeal.workloads.application.Groups;
import org.ordeal.workloads.client.ClientConfig;
import org.ordeal.workloads.client.ClientEnvironment;

/**
 * Program of client nodes: {@link ClientMain} on the harness's own class path, in a JVM of its own.
 *
 * @param system whose NameServers the client nodes dial
 * @param spec the cluster
 * @param originNanos {@link System#nanoTime} at the start of the run
 * @param libraries jars behind the harness's own
 * @param instances the client nodes that run a program of the user instead
 */
public record ClientLaunch(
    SystemUnderTest system,
    ClusterSpec spec,
    long originNanos,
    List<Path> libraries,
    List<String> instances)
    implements ClientPrograms {

  public static final String FILE = "client.json";

  /** JVM flags for some ten thousand operations a second; too little memory distorts results. */
  private static final List<String> FLAGS =
      List.of(
          "-ea:org.ordeal...",
          "-Xms64m",
          "-Xmx320m",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=128m", // no full collections while classes load
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:+ExitOnOutOfMemoryError");

  /**
   * Up to this many processors, clients go without the optimizing compiler. In a run of half a
   * minute it takes 40 % of a client's processor time, which the brokers then lack.
   */
  private static final int FEW_PROCESSORS = 4;

  /** Returns the program, after it has fetched the gRPC client if the cluster has proxies. */
  public static ClientLaunch of(
      SystemUnderTest system,
      ClusterSpec spec,
      long originNanos,
      List<String> instances,
      Consumer<String> progress) {
    return new ClientLaunch(
        system,
        spec,
        originNanos,
        spec.proxies() == 0 ? List.of() : List.of(RocketmqProvider.grpcClient(progress)),
        instances);
  }

  @Override
  public boolean outside(PlannedNode client) {
    return instances.contains(client.name());
  }

  @Override
  public NodeProgram program(PlannedNode client, Addresses addresses) {
    List<String> nameServers = addresses.dialled(system, spec, client, NodeKind.NAMESERVER);
    List<String> proxies = new ArrayList<>(addresses.dialled(system, spec, client, NodeKind.PROXY));
    // A gRPC client takes the first that answers.
    Collections.rotate(proxies, -NodeKind.CLIENT.number(client.name()));
    List<Path> classPath = new ArrayList<>(NodeProgram.ownClassPath());
    classPath.addAll(libraries);
    Path directory = addresses.directory(client);
    ClientConfig config =
        ClientConfig.ofNode(
            NodeKind.CLIENT.number(client.name()),
            client.name(),
            nameServers,
            directory,
            originNanos,
            addresses.bindAddress(client) + ":0",
            proxies);
    NodeProgram program =
        new NodeProgram(
            ClientMain.class.getName(),
            classPath,
            flags(directory),
            List.of("-c", directory.resolve(FILE).toString()),
            Map.of(),
            Map.of(FILE, Documents.text(config)),
            NodeProgram.ownAotCache().orElse(null));
    return new ClusterSecurity(spec).secured(program, client, addresses);
  }

  /** Returns the JVM flags, with a private home directory for the Apache client's log. */
  private List<String> flags(Path directory) {
    List<String> flags = new ArrayList<>(FLAGS);
    flags.add("-Duser.home=" + directory);
    flags.add("-Dordeal.log=console");
    flags.add("-D%s=%s".formatted(ClientEnvironment.DEFAULTS, spec.defaults()));
    flags.add("-D%s=%s".formatted(Groups.SHORT, spec.topology() == Topology.CONTROLLER));
    if (spec.jvms() == JvmProfile.SPEED) {
      flags.addAll(List.of("-Xms320m", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining"));
    } else if (Runtime.getRuntime().availableProcessors() <= FEW_PROCESSORS) {
      flags.add("-XX:TieredStopAtLevel=1");
    }
    return flags;
  }
}
