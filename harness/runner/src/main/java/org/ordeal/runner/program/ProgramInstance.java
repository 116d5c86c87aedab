package org.ordeal.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.process.OutsideClient;
import org.ordeal.cluster.process.OutsideClient.ProgramHooks;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.LogTail;
import org.ordeal.cluster.wire.RouteGateway;
import org.ordeal.cluster.wire.RunKeys;
import org.ordeal.faults.FaultException;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.ProgramSpec.ServiceSpec;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.verdict.program.WireEvent.AcceptSeen;
import org.ordeal.verdict.program.WireEvent.CheckRan;
import org.ordeal.verdict.program.WireEvent.InstanceEnded;
import org.ordeal.verdict.program.WireEvent.LineEffect;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.OutputSeen;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireSource;
import org.ordeal.workloads.client.ClusterAccess.Credentials;

/** One process of a user's program: its addresses, its environment and its output. Thread-safe. */
final class ProgramInstance implements AutoCloseable, ProgramHooks {
  /** Maximum length of a line of the output in bytes; a longer one is split. */
  private static final int MAX_LINE = 1 << 20;

  private static final int MAX_RECORDED_LINES = 50_000;

  /** Time for an instance to send, or for its connections to close. */
  private static final Duration REACTION = Duration.ofSeconds(5);

  /** The parts of a test that all instances share. */
  record ProgramContext(
      ProgramSpec spec,
      RunningCluster cluster,
      RunClock clock,
      WireLog log,
      Provocations provocations,
      UserCommands commands) {}

  final OutsideClient node;
  final ServiceSpec service;

  /** The node whose links it uses: the first of those that have its NameServer address. */
  String client;

  private boolean sharesLinks;
  private final ProgramContext context;
  private final Map<String, String> environment = new HashMap<>();

  /** The connections of its links before its latest end; null once it is at work again. */
  private volatile @Nullable Set<WireSource> before;

  private int kills;
  private int recordedLines;
  private volatile boolean running;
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

  ProgramInstance(OutsideClient node, ServiceSpec service, ProgramContext context) {
    this.node = node;
    this.service = service;
    this.context = context;
    cluster = context.cluster;
    log = context.log;
    client = node.name();
  }

  /** Opens its NameServer addresses; {@code create} gets each topic that it looks for. */
  void listen(List<ProgramInstance> all, Consumer<String> create) throws IOException {
    String fixed = service.nameServer();
    for (ProgramInstance other : all.subList(0, all.indexOf(this))) {
      if (fixed != null && fixed.equals(other.service.nameServer())) {
        gateways.addAll(other.gateways);
        client = other.client;
        sharesLinks = true;
        other.sharesLinks = true;
        return;
      }
    }
    Path hosts = node.directory().resolve("hosts");
    String servers = cluster.nameServerAddresses();
    for (String server : Objects.requireNonNullElse(fixed, servers).split(";")) {
      try {
        gateways.add(
            fixed == null
                ? RouteGateway.open(hosts, server, address -> address)
                : RouteGateway.open(hosts, servers, address -> address, server));
      } catch (BindException | IllegalArgumentException taken) {
        throw new EnvironmentException(
            "The NameServer cannot listen on %s: %s.".formatted(server, taken.getMessage()), taken);
      }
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
  }

  /** Starts the instance, which has a number from 0 in its service. */
  synchronized void start(int number) throws FaultException {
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
    environment.putAll(context.commands.environment());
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
    // A command such as 'systemctl start' ends at once.
    var starter =
        Stream.of("sh", "-c", "\"$@\" && exec sleep infinity", "sh")
            .filter(_ -> service.stop() != null);
    node.setHooks(this);
    node.run(Stream.concat(starter, service.command().stream()).toList(), environment);
    running = true;
  }

  private void untested(String why) {
    log.add(new TrafficUnread(cluster.nanos(), why));
  }

  Set<WireSource> connections() {
    return log.open.stream().filter(one -> one.client().equals(client)).collect(toSet());
  }

  @Override
  public void ending(boolean graceful) throws InterruptedException {
    if (!graceful && kills++ % context.spec.kills() > 0) {
      Map<String, Boolean> refused = context.provocations.refused;
      refused.put(client, false);
      context.clock.poll(REACTION, () -> refused.containsValue(true), seen -> seen);
      context.clock.sleep(Duration.ofMillis(500)); // The program handles the failure.
    }
    before = connections();
    String command = graceful ? service.stop() : service.kill();
    if (command != null) {
      CheckRan ran = context.commands.run(command, environment);
      if (ran.exitCode() != 0) {
        untested("The command that ends %s failed: %s".formatted(service.name(), ran.output()));
      }
      context.clock.sleep(Duration.ofSeconds(1)); // The follower of its log copies the last lines.
    }
  }

  @Override
  public void ended(boolean hung) throws InterruptedException {
    if (hung) {
      untested(describe("did not end within 30 s of SIGTERM, and was killed"));
    }
    readOutput();
    log.add(new InstanceEnded(cluster.nanos(), client));
    Set<WireSource> had = Objects.requireNonNull(before);
    int needed = Math.max(1, sharesLinks ? 1 : had.size());
    if (!context.clock.poll(
        REACTION, () -> Sets.difference(had, log.open).size() >= needed, closed -> closed)) {
      untested(
          "The connections of %s did not close, so it was not ended. Give a service that is no child of its command the commands stop and kill in --spec."
              .formatted(service.name()));
    }
    context.provocations.refused.remove(client);
  }

  @Override
  public void awaitWork(Duration timeout) throws InterruptedException {
    Set<WireSource> had = before;
    if (had != null) {
      before = null;
      if (!context.clock.poll(
          timeout,
          () -> !had.containsAll(connections()) || node.endedEarly() || log.unreadable != null,
          back -> back)) {
        untested(describe("did not connect after its restart"));
      }
      context.clock.sleep(RunningProgram.FLOW);
    }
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

  /** Records the lines that the program has completed since the last call. */
  synchronized void readOutput() {
    if (!running) {
      return;
    }
    long looked = cluster.nanos();

    try (RandomAccessFile file =
        new RandomAccessFile(node.directory().resolve(LogTail.CONSOLE).toFile(), "r")) {
      byte[] bytes = new byte[Math.clamp(file.length() - outputBytes, 0, MAX_LINE)];
      file.seek(outputBytes);
      file.readFully(bytes);
      int end = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
      outputBytes += end == 0 && bytes.length == MAX_LINE ? MAX_LINE : end;
      new String(bytes, 0, end, UTF_8).lines().forEach(this::record);
      outputNanos = bytes.length < MAX_LINE ? looked : outputNanos;
    } catch (IOException | StackOverflowError e) {
      log.gaps.add("The program's output cannot be read: %s.".formatted(e));
    }
  }

  private void record(String line) {
    long now = cluster.nanos();
    if (recordedLines++ < MAX_RECORDED_LINES) {
      log.add(new OutputSeen(now, client, UserCommands.shown(line)));
    }
    matches(context.spec.accepted(), line)
        .forEach(found -> log.add(new AcceptSeen(now, outputNanos, client, key(found))));
    for (MatchResult found : matches(context.spec.processed(), line)) {
      String group = Objects.toString(part(found, "group"), "");
      int digest = LineSeen.digestOf(key(found));
      log.add(new LineSeen(now, outputNanos, client, group, digest, effect(found)));
    }
  }

  private static List<MatchResult> matches(@Nullable String regex, String line) {
    return regex == null ? List.of() : Pattern.compile(regex).matcher(line).results().toList();
  }

  /** The effect has the key, since two keys may have one digest. */
  static LineEffect effect(MatchResult found) {
    String once = part(found, "once");
    String none = found.namedGroups().containsKey("once") ? "" : null;
    String effect = once == null ? none : UserCommands.shown(once + " " + key(found));
    return new LineEffect(effect, part(found, "sequence"));
  }

  /** Each alternative of an expression may have parentheses of its own. */
  static String key(MatchResult found) {
    var parts =
        IntStream.rangeClosed(found.namedGroups().getOrDefault("key", 1), found.groupCount());
    return parts.mapToObj(found::group).filter(Objects::nonNull).findFirst().orElse("");
  }

  private static @Nullable String part(MatchResult found, String name) {
    return found.namedGroups().containsKey(name) ? found.group(name) : null;
  }

  /** Returns a sentence about the program, and the end of its output. */
  String describe(String what) {
    List<String> lines = node.lastLogLines(10).stream().map(UserCommands::shown).toList();
    return "The %s %s. %s"
        .formatted(
            service.name().equals("program") ? "program" : "service " + service.name(),
            what,
            lines.isEmpty()
                ? "It printed nothing."
                : "Its output ends with:\n  " + String.join("\n  ", lines));
  }

  @Override
  public void close() {
    if (running && service.stop() != null) {
      context.commands.run(service.stop(), environment);
    }
    running = false;
    node.release();
    gateways.forEach(RouteGateway::close);
  }
}
