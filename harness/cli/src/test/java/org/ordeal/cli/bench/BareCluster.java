package org.ordeal.cli.bench;

import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;

/**
 * A cluster as it is started anywhere: with the files and flags that runs use, but nothing between
 * its nodes and its clients, since it is speed that is measured. All nodes are on 127.0.0.1.
 */
final class BareCluster implements AutoCloseable, Addresses {

  /** Below the ports that outgoing connections are given. */
  private static final int PORTS_TO = 32_000;

  private static final int MAX_WARNINGS = 10;
  private static final int APART = 10;
  private static final int STOP_SECONDS = 10;

  private final Path directory;
  private final Map<String, Integer> ports = new HashMap<>();
  private final List<Process> processes = new ArrayList<>();
  private final List<Process> brokers = new ArrayList<>();
  private final List<PlannedNode> nameServers;
  private int nextPort;

  private BareCluster(Path directory, ClusterSpec spec, int firstPort) {
    this.directory = directory;
    this.nextPort = firstPort;
    this.nameServers = spec.members(NodeKind.NAMESERVER);
  }

  /**
   * Starts all nodes and returns at once.
   *
   * @param hosts a hosts file in which every node's name is 127.0.0.1
   * @param firstPort where free ports are looked for
   */
  static BareCluster start(
      SystemUnderTest system, ClusterSpec spec, Path directory, Path hosts, int firstPort)
      throws IOException {
    var cluster = new BareCluster(directory, spec, firstPort);
    // The reference broker must work with this limit. Apache's keeps a file open for each queue.
    List<String> launcher =
        system.name().equals("reference") ? List.of("prlimit", "--nofile=4096") : List.of();
    try {
      for (PlannedNode member : spec.members()) {
        if (member.kind() != NodeKind.CLIENT) {
          cluster.start(launcher, system.program(spec, member, cluster), member, hosts);
        }
      }
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private void start(List<String> launcher, NodeProgram program, PlannedNode member, Path hosts)
      throws IOException {
    Path home = directory(member);
    Files.createDirectories(home);
    for (Map.Entry<String, String> file : program.files().entrySet()) {
      Files.createDirectories(home.resolve(file.getKey()).getParent());
      Files.writeString(home.resolve(file.getKey()), file.getValue());
    }
    List<String> command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(program.jvmFlags());
    command.add("-XX:-UseDynamicNumberOfCompilerThreads"); // See brokerCpuSeconds.
    command.add("-Djdk.net.hosts.file=" + hosts);
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(home.resolve("tmp")));
    command.add("-cp");
    command.add(
        program.classPath().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    command.add(program.mainClass());
    command.addAll(program.arguments());
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("console").toFile());
    builder.environment().putAll(program.environment());
    processes.add(builder.start());
    if (member.kind() == NodeKind.BROKER) {
      brokers.add(processes.getLast());
    }
  }

  /**
   * Returns the processor time of all brokers so far. It includes the kernel and the garbage
   * collector, but not the JIT compilers, whose work ends some minutes after a start.
   */
  double brokerCpuSeconds() throws IOException {
    double seconds = 0;
    for (Process broker : brokers) {
      Path process = Path.of("/proc/" + broker.pid());
      seconds += StartAndFailover.cpuSeconds(process);
      try (var threads = Files.list(process.resolve("task"))) {
        seconds -=
            threads.filter(BareCluster::compiles).mapToDouble(StartAndFailover::cpuSeconds).sum();
      }
    }
    return seconds;
  }

  private static boolean compiles(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).contains("CompilerThre");
    } catch (IOException ended) {
      return false;
    }
  }

  /** As clients take them. */
  String nameServerAddresses() {
    return nameServers.stream()
        .map(server -> server.name() + ":" + ports.get(server.name() + "/listen"))
        .collect(Collectors.joining(";"));
  }

  /** Resident memory of all nodes, MiB; pages that several share count once. */
  double memoryMebibytes() {
    return processes.stream()
        .mapToDouble(process -> StartAndFailover.memoryMebibytes(Path.of("/proc/" + process.pid())))
        .sum();
  }

  /** The name of a node that has ended, or empty. */
  String ended() {
    return processes.stream()
        .filter(process -> !process.isAlive())
        .map(process -> "a JVM ended with exit code " + process.exitValue() + "; see " + directory)
        .findFirst()
        .orElse("");
  }

  /** Returns the last warnings of each console, which {@link #close} deletes. */
  List<String> warnings() throws IOException {
    List<String> all = new ArrayList<>();
    try (var homes = Files.list(directory)) {
      for (Path home : homes.sorted().toList()) {
        List<String> own =
            Files.readAllLines(home.resolve("console")).stream()
                .filter(line -> line.matches(".* (WARN|ERROR) .*"))
                .toList();
        all.addAll(own.subList(Math.max(0, own.size() - MAX_WARNINGS), own.size()));
      }
    }
    return all;
  }

  @Override
  public String bindAddress(PlannedNode node) {
    return "127.0.0.1";
  }

  @Override
  public int bound(PlannedNode node, Port port) {
    return ports.computeIfAbsent(node.name() + "/" + port.name(), name -> freePort());
  }

  @Override
  public int seen(PlannedNode from, PlannedNode to, Port port) {
    return bound(to, port);
  }

  @Override
  public Path directory(PlannedNode node) {
    return directory.resolve(node.name());
  }

  @Override
  public Path store(PlannedNode node) {
    return directory(node).resolve("store");
  }

  /** A port whose neighbours are free too: Apache's broker takes some beside the one it is told. */
  private int freePort() {
    while (nextPort < PORTS_TO) {
      int port = nextPort;
      nextPort += APART;
      if (free(port) && free(port + 1) && free(port - 2)) {
        return port;
      }
    }
    throw new IllegalStateException("No port below " + PORTS_TO + " is free.");
  }

  private static boolean free(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    for (Process process : processes) {
      process.destroyForcibly();
    }
    try {
      for (Process process : processes) {
        process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (Files.exists(directory)) {
      try (var files = Files.walk(directory)) {
        for (Path file : files.sorted(Collections.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
