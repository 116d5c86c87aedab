package org.ordeal.live.manual;

import eu.rekawek.toxiproxy.model.toxic.SlowClose;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeState;
import org.ordeal.live.manual.ClusterState.NodeLink;
import org.ordeal.live.manual.ClusterState.NodeView;
import org.ordeal.runner.clock.RepeatedTask;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.nemesis.RoleWatch;
import org.ordeal.workloads.control.HostPort;

/**
 * Samples the state of a running cluster for the live page, and changes nothing in it. Thread-safe;
 * ends with {@link #close}.
 */
final class StateSampler implements AutoCloseable {

  private static final Duration ROLES_INTERVAL = Duration.ofMillis(200);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

  private final RunningCluster cluster;
  private final Supplier<List<FaultStatus>> faults;
  private final RoleHistory history;
  private final RoleWatch roles;
  private final RepeatedTask links;
  private volatile List<NodeLink> connections;
  private final SendStatistics sent;

  /**
   * Starts to sample.
   *
   * @param faults gives the progress of every fault
   * @param sent the page's own sends
   */
  StateSampler(RunningCluster cluster, Supplier<List<FaultStatus>> faults, SendStatistics sent) {
    RunClock clock = RunClock.startingNow();
    this.sent = sent;
    this.cluster = cluster;
    this.faults = faults;
    this.connections = connections();
    this.history = new RoleHistory(node -> cluster.node(node).state() == NodeState.RUNNING);
    this.roles =
        new RoleWatch(
            cluster,
            clock,
            () -> ROLES_INTERVAL,
            (_, known) -> cluster.groups().forEach(group -> history.note(known, group, now())));
    this.links = new RepeatedTask(clock, "sample-links", () -> SAMPLE_INTERVAL, this::sampleLinks);
  }

  /** Returns each pair of nodes that has links. */
  private List<NodeLink> connections() {
    List<NodeLink> pairs = new ArrayList<>();
    List<String> names = cluster.nodes().stream().map(ClusterNode::name).toList();
    for (int i = 0; i < names.size(); i++) {
      for (int j = i + 1; j < names.size(); j++) {
        pairs.add(new NodeLink(names.get(i), names.get(j), ""));
      }
    }
    return pairs.stream().filter(pair -> !links(pair).isEmpty()).toList();
  }

  private List<NetworkLink> links(NodeLink pair) {
    List<NetworkLink> both = new ArrayList<>(cluster.links(pair.from(), pair.to()));
    both.addAll(cluster.links(pair.to(), pair.from()));
    return both;
  }

  /** Returns the direct address of the leader of each group that has one. */
  Map<String, String> leaders() {
    Map<String, String> leaders = new HashMap<>();
    for (String group : cluster.groups()) {
      history
          .leader(group)
          .flatMap(leader -> cluster.node(leader).address())
          .ifPresent(address -> leaders.put(group, HostPort.text(address)));
    }
    return leaders;
  }

  private long now() {
    return cluster.nanos() / 1_000_000;
  }

  /** Polls the proxies, but only during faults: toxics do not change at other times. */
  private void sampleLinks() {
    if (connections.stream().anyMatch(pair -> !pair.harm().isEmpty())
        || faults.get().stream().anyMatch(fault -> !fault.stage().over())) {
      connections = connections.parallelStream().map(this::withToxics).toList();
    }
  }

  private NodeLink withToxics(NodeLink pair) {
    List<String> toxics =
        links(pair).stream().flatMap(StateSampler::toxics).distinct().sorted().toList();
    return new NodeLink(pair.from(), pair.to(), String.join(", ", toxics));
  }

  private static Stream<String> toxics(NetworkLink link) {
    try {
      return link.proxy().toxics().getAll().stream()
          .filter(toxic -> !(toxic instanceof SlowClose)) // part of every cut
          .map(toxic -> toxic.getClass().getSimpleName().toLowerCase(Locale.ROOT));
    } catch (IOException | RuntimeException unanswered) {
      return Stream.empty();
    }
  }

  /**
   * Returns the state of this moment.
   *
   * @param nameServer where clients outside find the cluster; empty where none can
   */
  ClusterState state(String nameServer) {
    return new ClusterState(
        cluster.system().name(),
        "%s, %s".formatted(cluster.spec().topology().label(), cluster.spec().flush().property()),
        now(),
        nameServer,
        cluster.nodes().stream().map(this::node).toList(),
        connections,
        history.periods(),
        faults.get(),
        sent.messages(cluster.nanos()));
  }

  private NodeView node(ClusterNode node) {
    RoleReport report = roles.roles().of(node.name()).orElse(null);

    return new NodeView(
        node.name(),
        node.member().kind().name().toLowerCase(Locale.ROOT),
        node.member().group(),
        node.state().name().toLowerCase(Locale.ROOT),
        report != null ? report.role().label() : "",
        report != null && report.term().isPresent() ? (Long) report.term().getAsLong() : null,
        node.address().map(HostPort::text).orElse(""));
  }

  @Override
  public void close() {
    links.close();
    roles.close();
  }
}
