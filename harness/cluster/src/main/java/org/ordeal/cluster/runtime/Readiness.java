package org.ordeal.cluster.runtime;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.wire.RoleObserver;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.InconclusiveReason.Kind;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.Secrets;

/** Starts the nodes of a cluster and waits until it serves; reports why if it does not. */
record Readiness(Launch launch, ServingCluster cluster) {

  /** Timeout from launch until every node serves and every group has a registered leader. */
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

  /** Words by which a log blames the machine, or the small heap that Ordeal gives a server. */
  private static final Pattern OF_MACHINE =
      Pattern.compile("already in use|OutOfMemory|insufficient memory");

  private static final int LOG_LINES = 25;
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

  void startAndAwait() throws ClusterException, InterruptedException {
    long begun = System.nanoTime();
    // A broker that finds no NameServer at its start registers only 10 s later.
    start(kind -> kind != NodeKind.BROKER && kind != NodeKind.PROXY, begun);
    FirstLogFile.create(launch, cluster.brokerNodes());
    start(kind -> kind == NodeKind.BROKER, begun);
    launch
        .progress()
        .accept(
            "%d nodes serve after %.1f s, waiting for a route to every group"
                .formatted(
                    cluster.nodes().size() - launch.spec().proxies(),
                    (System.nanoTime() - begun) / 1e9));
    cluster.proveSecurity();
    cluster.urgeRegistration();
    for (String group : cluster.groups()) {
      awaitRoute(group, begun);
    }
    // A proxy ends at once if it cannot create its own topic.
    start(kind -> kind == NodeKind.PROXY, begun);
    for (ClusterNode node : cluster.nodes()) {
      readBack(node);
    }
  }

  /** Asks a server for its settings. A proxy has no such request, but logs them. */
  void readBack(ClusterNode node) throws ClusterException {
    NodeKind kind = node.member().kind();
    Map<String, String> told =
        new TreeMap<>(kind == NodeKind.PROXY ? HarnessSetting.PROXY_LEASES.settings() : Map.of());
    NodeFile file = launch.spec().files().get(node.name());
    Map<String, String> written = new TreeMap<>(file == null ? Map.of() : file.properties());
    String release = launch.system().release();
    // Other brokers may report the role that they have chosen.
    if (!launch.spec().tuned() && !release.isEmpty()) {
      told.putAll(launch.spec().identity(node.member()));
    }
    if (launch.spec().topology().elects()) { // An election has replaced them.
      Stream.of(told, written)
          .forEach(all -> all.keySet().removeAll(Set.of("brokerRole", "brokerId")));
    }
    told.putAll(launch.system().settings(launch.spec(), node.member()));
    if ((file != null || !told.isEmpty()) && kind != NodeKind.CLIENT) {
      WireEndpoint server = new ClusterSecurity(launch.spec()).at(node.address().orElseThrow());
      Properties reported =
          kind == NodeKind.PROXY
              ? LogTail.proxySettings(node.directory())
              : RoleObserver.settings(server, kind, ANSWER_TIMEOUT);
      if (reported.isEmpty() && kind == NodeKind.BROKER && !launch.spec().tuned()) {
        throw new ClusterException(
            "%s does not report its settings, so they may not be in force.".formatted(node.name()));
      }
      KnownKeys keys = KnownKeys.load();
      ServerKind type = kind == NodeKind.BROKER ? ServerKind.BROKER : ServerKind.NAMESRV;
      Predicate<String> known =
          key -> release.isEmpty() || kind == NodeKind.PROXY || keys.has(release, type, key);
      Map<String, String> own = KnownKeys.spelling(release, written);
      Stream.ofNullable(file)
          .flatMap(one -> one.ignored().stream())
          .forEach(key -> own.put(key, "?"));
      String summary =
          compare(node.name(), own, KnownKeys.spelling(release, told), reported, known);
      if (!launch.spec().tuned()) {
        launch.progress().accept(summary);
      }
    }
  }

  /**
   * Compares what a node reports with the user's file, and with Ordeal's own settings.
   *
   * @param told the file with Ordeal's changes
   * @param known accepts the keys of the node's release
   * @return the outcome in a sentence
   * @throws ClusterException if it has another value for a setting of ours, or of the guarantee
   */
  static String compare(
      String node,
      Map<String, String> file,
      Map<String, String> told,
      Properties reported,
      Predicate<String> known)
      throws ClusterException {
    Map<String, String> ours = new TreeMap<>(told);
    ours.entrySet().removeAll(file.entrySet());
    Set<String> others = new TreeSet<>();
    List<String> counts = new ArrayList<>();
    for (Map<String, String> lines : List.of(file, ours)) {
      int confirmed = 0;
      for (Map.Entry<String, String> line : lines.entrySet()) {
        String key = line.getKey();
        String value = Secrets.isSecret(key, line.getValue()) ? null : reported.getProperty(key);
        if (value == null || !known.test(key)) {
          others.add(
              key + (known.test(key) ? " is not reported" : " is no known key of this release"));
        } else if (value.strip().equalsIgnoreCase(line.getValue().strip())) {
          confirmed++;
        } else if (told.entrySet().contains(line)
            && (HarnessSetting.setting(KnownKeys.spelling("", key), line.getValue()).isPresent()
                || Profile.isSwitch(line)
                || Configuration.DURABILITY_KEYS.contains(key))) {
          throw new ClusterException(
              "%s was given %s, but runs with %s: a verdict would be about another cluster."
                  .formatted(node, line, value));
        } else {
          others.add(key + " is " + value);
        }
      }
      counts.add(confirmed + " of " + lines.size());
    }
    String own = file.isEmpty() ? "" : counts.getFirst() + " settings of its file and ";
    return "%s confirms %s%s settings of the run%s."
        .formatted(
            node, own, counts.getLast(), others.stream().map("; "::concat).collect(joining()));
  }

  private void start(Predicate<NodeKind> kinds, long begun)
      throws ClusterException, InterruptedException {
    List<? extends ClusterNode> nodes =
        cluster.nodes().stream().filter(node -> kinds.test(node.member().kind())).toList();
    startAll(nodes);
    for (ClusterNode node : nodes) {
      // Another node may die meanwhile, and be the reason why this one waits.
      while (node.member().kind() != NodeKind.CLIENT && !node.awaitServing(Duration.ZERO)) {
        Thread.sleep(POLL);
        failIfAnyEnded(nodes);
        if (remaining(begun).isZero()) {
          throw failed(node.member(), "did not open its ports");
        }
      }
    }
  }

  /** Starts nodes at once: a container takes a second to be created. */
  private void startAll(List<? extends ClusterNode> nodes)
      throws ClusterException, InterruptedException {
    try {
      for (ClusterNode node : nodes) {
        if (launch.provisions().upgradeFirst() && node.member().kind() == NodeKind.BROKER) {
          node.changeSystem(true);
        }
      }
      NodeActions.<ClusterNode>onEach(nodes, ClusterNode::start);
    } catch (FaultException refused) {
      if (refused.getCause() instanceof ExecutionException defect) {
        throw new IllegalStateException("A node could not be started.", defect.getCause());
      }
      throw new ClusterException(
          "The cluster could not be started. " + refused.getMessage(), refused);
    }
  }

  private void awaitRoute(String group, long begun) throws ClusterException, InterruptedException {
    for (PlannedNode server : launch.spec().members(NodeKind.NAMESERVER)) {
      BooleanSupplier known =
          () ->
              cluster.namedLeader(server, group).isPresent()
                  || cluster.nodes().stream().anyMatch(Readiness::ended);
      boolean routed = Polling.until(remaining(begun), known);
      failIfAnyEnded(cluster.nodes().stream().filter(Readiness::ended).toList());
      if (!routed) {
        throw new ClusterException(
            Kind.NOT_SERVING,
            "The NameServer %s names no leader of the group %s after %d s, though every node serves; the nodes' logs are in %s."
                .formatted(
                    server.name(),
                    group,
                    READY_TIMEOUT.toSeconds(),
                    launch.directory().resolve("nodes")));
      }
    }
  }

  private void failIfAnyEnded(List<? extends ClusterNode> started) throws ClusterException {
    for (ClusterNode node : started) {
      if (node.state() == NodeState.GONE) {
        throw failed(node.member(), "ended");
      }
    }
  }

  private static boolean ended(ClusterNode node) {
    return node.state() == NodeState.GONE && node.member().kind() != NodeKind.PROXY;
  }

  private ClusterException failed(PlannedNode member, String what) {
    var node = cluster.node(member.name());
    boolean gone = node.state() == NodeState.GONE;
    StringBuilder message = new StringBuilder();
    message.append(
        gone
            ? "The %s %s ended while the cluster was starting (%s)."
                .formatted(member.kind().describe(), member.name(), node.stateEvidence())
            : "The %s %s %s within %d s."
                .formatted(
                    member.kind().describe(), member.name(), what, READY_TIMEOUT.toSeconds()));
    List<String> lines = node.lastLogLines(LOG_LINES);
    LogTail.cause(node.lastLogLines(20 * LOG_LINES))
        .ifPresent(cause -> message.append(" Reason: " + cause + "."));
    message.append(lines.isEmpty() ? " It logged nothing." : " Its last log lines:");
    lines.forEach(line -> message.append("\n  ").append(line));
    message.append("\nAll its files are in ").append(node.directory()).append('.');
    boolean ours =
        member.kind() == NodeKind.CLIENT
            || node.wasSignalled()
            || OF_MACHINE.matcher(message).find();
    return new ClusterException(ours ? Kind.HARNESS : Kind.NOT_SERVING, message.toString());
  }

  private static Duration remaining(long begun) {
    Duration left = READY_TIMEOUT.minusNanos(System.nanoTime() - begun);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
