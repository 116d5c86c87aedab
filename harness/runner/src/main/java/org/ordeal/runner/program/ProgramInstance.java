package org.ordeal.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.process.OutsideClient;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.wire.RouteGateway;
import org.ordeal.cluster.wire.RunKeys;
import org.ordeal.faults.FaultException;
import org.ordeal.history.NodeKind;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.workloads.client.ClusterAccess.Credentials;

/** One process of a user's program: its addresses, its environment and its output. Thread-safe. */
final class ProgramInstance implements AutoCloseable {
  /** Maximum length of a line of the output in bytes; a longer one is split. */
  private static final int MAX_LINE = 1 << 20;

  final OutsideClient node;
  private final RunningCluster cluster;
  private final WireLog log;

  /** One for each NameServer. */
  private final List<RouteGateway> gateways = new ArrayList<>();

  private final Set<String> asked = ConcurrentHashMap.newKeySet();

  /** The process whose connections to NameServers were closed, and whether it has asked since. */
  private volatile long disconnectedPid;

  private volatile boolean askedAgain;
  private long outputBytes;
  private long outputNanos;

  ProgramInstance(OutsideClient node, RunningCluster cluster, WireLog log) {
    this.node = node;
    this.cluster = cluster;
    this.log = log;
  }

  /** Starts the instance with a number from 0; {@code create} gets each topic that it looks for. */
  void start(List<String> command, int number, Consumer<String> create)
      throws IOException, FaultException {
    for (String server : cluster.nameServerAddresses().split(";")) {
      gateways.add(
          RouteGateway.open(node.directory().resolve("hosts"), server, address -> address));
      gateways
          .getLast()
          .beforeRoute(
              create.andThen(
                  _ -> {
                    asked.add(server);
                    if (node.pid().orElse(-1) == disconnectedPid) {
                      askedAgain = true;
                    }
                  }));
    }
    String servers = gateways.stream().map(RouteGateway::address).collect(joining(";"));
    String proxies =
        cluster.spec().members(NodeKind.PROXY).stream()
            .map(
                proxy ->
                    gateways
                        .getFirst()
                        .address(
                            proxy.name(),
                            cluster.node(proxy.name()).address().orElseThrow().getPort()))
            .collect(joining(";"));
    // A broadcast consumer keeps its offsets in a file, and must not find those of another cluster.
    String offsets = "rocketmq.client.localOffsetStoreDir";
    Path own = node.directory().resolve("offsets");
    Map<String, String> environment = new HashMap<>();
    environment.put("NAMESRV_ADDR", servers);
    environment.put("ROCKETMQ_NAMESERVER", servers); // Spring Boot's rocketmq.name-server
    environment.put("ROCKETMQ_ENDPOINTS", proxies);
    environment.put("ORDEAL_INSTANCE", Integer.toString(number));
    environment.put("PYTHONUNBUFFERED", "1");
    environment.put(offsets, own.toString());
    environment.put(
        "JAVA_TOOL_OPTIONS",
        "%s \"-D%s=%s\""
            .formatted(System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", ""), offsets, own));
    if (new ClusterSecurity(cluster.spec()).signed()) {
      environment.put(Credentials.VARIABLES.get(0), RunKeys.ACCOUNT.accessKey());
      environment.put(Credentials.VARIABLES.get(1), RunKeys.ACCOUNT.secretKey());
    }
    node.run(command, environment);
  }

  /**
   * Closes the connection to the only NameServer in use: a client that knows others takes the next.
   */
  void disconnect() throws IOException {
    if (gateways.size() > 1 && asked.size() == 1) {
      for (RouteGateway gateway : gateways) {
        gateway.disconnect();
      }
      disconnectedPid = node.pid().orElse(0);
    }
  }

  boolean knowsOneNameServer() {
    return askedAgain && asked.size() == 1;
  }

  /** Records the keys in the lines that the program has completed since the last call. */
  synchronized void readOutput(Pattern processed) {
    long looked = cluster.nanos();
    Map<String, Integer> parts = processed.namedGroups();
    try (RandomAccessFile file =
        new RandomAccessFile(node.directory().resolve(LogTail.CONSOLE).toFile(), "r")) {
      byte[] bytes = new byte[Math.clamp(file.length() - outputBytes, 0, MAX_LINE)];
      file.seek(outputBytes);
      file.readFully(bytes);
      int end = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
      outputBytes += end == 0 && bytes.length == MAX_LINE ? MAX_LINE : end;
      for (var found :
          new String(bytes, 0, end, UTF_8)
              .lines()
              .flatMap(line -> processed.matcher(line).results())
              .toList()) {
        String key = String.valueOf(found.group(parts.getOrDefault("key", 1)));
        String group = parts.containsKey("group") ? Objects.toString(found.group("group"), "") : "";
        log.add(
            new LineSeen(
                cluster.nanos(), outputNanos, node.name(), group, LineSeen.digestOf(key), null));
      }
      outputNanos = bytes.length < MAX_LINE ? looked : outputNanos;
    } catch (IOException | StackOverflowError e) {
      log.gaps.add("The program's output cannot be read: %s.".formatted(e));
    }
  }

  /** Returns a sentence about the program, and the end of its output. */
  String describe(String what) {
    List<String> lines = node.lastLogLines(10);
    return "The program %s. %s"
        .formatted(
            what,
            lines.isEmpty()
                ? "It printed nothing."
                : "Its output ends with:\n  " + String.join("\n  ", lines));
  }

  @Override
  public void close() {
    node.release();
    gateways.forEach(RouteGateway::close);
  }
}
