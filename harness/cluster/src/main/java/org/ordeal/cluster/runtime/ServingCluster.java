package org.ordeal.cluster.runtime;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_RUNTIME_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_BROKER_CONFIG;
import static org.ordeal.history.NodeKind.NAMESERVER;

import com.google.common.collect.Iterables;
import eu.rekawek.toxiproxy.Proxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.cluster.wire.BrokerTopics;
import org.ordeal.cluster.wire.OldMessages;
import org.ordeal.cluster.wire.Probes;
import org.ordeal.cluster.wire.RoleObserver;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.FileTree;

/** A running cluster of any runtime, which asks its nodes over the wire. */
public final class ServingCluster implements RunningCluster {

  private static final int MAX_REFUSALS = 15;
  private static final Duration ROLE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);
  private static final String PERMISSION = "brokerPermission";

  /** Time in which a broker that was urged has usually registered. */
  private static final Duration REGISTRATION = Duration.ofMillis(300);

  private volatile Duration recoveryTimeout = RunningCluster.super.recoveryTimeout();
  private final Launch launch;
  private final Addresses addresses;
  private final ClusterSecurity security;
  private final ProxyLinks links;
  private final @Nullable Disks disks;
  private final List<ClusterNode> nodes;
  private final Teardown teardown;
  private final NodeClaims claims = new NodeClaims();

  /**
   * Puts proxies between nodes that have not been started yet.
   *
   * @param disks under the brokers' stores; null for none
   * @param teardown releases what the runtime has acquired; runs when the cluster is closed
   */
  public ServingCluster(
      Launch launch,
      Addresses addresses,
      ProxyServer proxies,
      @Nullable Disks disks,
      List<ClusterNode> nodes,
      Teardown teardown) {
    this.launch = launch;
    this.addresses = addresses;
    this.security = new ClusterSecurity(launch.spec());
    this.links = new ProxyLinks(launch, addresses, proxies);
    this.disks = disks;
    this.nodes = List.copyOf(nodes);
    this.teardown = teardown;
  }

  /** Starts every node and waits until the cluster serves; the caller closes it on failure. */
  public RunningCluster start() throws ClusterException, InterruptedException {
    teardown.add(this::destroyNodes);
    new Readiness(launch, this).startAndAwait();
    return this;
  }

  /** Proves that access control and TLS are in force; see {@link ClusterSecurity#prove}. */
  void proveSecurity() throws ClusterException {
    for (PlannedNode broker : spec().members(NodeKind.BROKER)) {
      security.prove(broker, dialled(broker).address()).forEach(launch.progress());
    }
  }

  @Override
  public void confirmUpgrade(String name) throws FaultException {
    try {
      new Readiness(launch.upgraded(), this).readBack(node(name));
    } catch (ClusterException other) {
      throw new FaultException(String.valueOf(other.getMessage()), other);
    }
  }

  @Override
  public boolean isSlave(PlannedNode node) {
    return spec().isSlave(node);
  }

  @Override
  public boolean upgradeChangesRole(PlannedNode node) {
    return isSlave(node) != launch.upgraded().spec().isSlave(node);
  }

  /** Kills all nodes in parallel: their reactions to each other no longer matter. */
  private void destroyNodes() {
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      Iterables.filter(nodes, ServerNode.class).forEach(server -> each.execute(server::destroy));
    }
  }

  @Override
  public void close() {
    teardown.run();
  }

  @Override
  public List<ClusterNode> nodes() {
    return nodes;
  }

  @Override
  public List<NetworkLink> links(String from, String to) {
    return List.copyOf(links.between(from, to));
  }

  @Override
  public void tap(String from, String to, Supplier<LinkTap> taps) {
    links.between(from, to).forEach(link -> link.server().tap(link.proxy().getName(), taps));
  }

  @Override
  public void powerOff(String node) throws FaultException, InterruptedException {
    links.powerOff(node(node));
  }

  @Override
  public void powerOn(String node) throws FaultException {
    links.powerOn(node(node));
  }

  @Override
  public List<String> changeAddress(String node) throws FaultException {
    List<PlannedNode> viewers = new ArrayList<>();
    for (ClusterNode from : nodes) {
      // The user's own clients know no names, and keep the address that they have.
      if (from instanceof ServerNode ours && !links(from.name(), node).isEmpty()) {
        if (!ours.readsHostsFile()) {
          throw new FaultException(
              "%s cannot follow %s to another address: only Java programs are given names."
                  .formatted(from.name(), node));
        }
        viewers.add(from.member());
      }
    }
    return links.changeAddress(node(node).member(), viewers);
  }

  /** Returns the requirements of faults that this machine can meet with any runtime. */
  public static Set<FaultRequirement> offered() {
    Set<FaultRequirement> needs =
        EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK, FaultRequirement.COMMANDS);
    if (MountTrial.fuse().available()) {
      needs.add(FaultRequirement.DISK);
      needs.add(FaultRequirement.DISK_LINK);
    }
    if (NodeClock.available()) {
      needs.add(FaultRequirement.CLOCK);
    }
    return needs;
  }

  @Override
  public Set<FaultRequirement> offers() {
    Set<FaultRequirement> needs = EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK);
    if (disks != null) {
      needs.addAll(disks.needs());
    }
    if (launch.provisions().clocks()) {
      needs.add(FaultRequirement.CLOCK);
    }
    if (launch.provisions().upgrade() != null) {
      needs.add(FaultRequirement.UPGRADE);
    }
    if (commands().isPresent()) {
      needs.add(FaultRequirement.COMMANDS);
    }
    return needs;
  }

  @Override
  public Optional<GroupCommands> commands() {
    return system().commands(spec(), addresses::real);
  }

  @Override
  public StoreLayout layout() {
    return launch.system().layout();
  }

  @Override
  public Optional<DiskControl> disks() {
    return Optional.ofNullable(disks).map(Disks::control);
  }

  @Override
  public Optional<Proxy> diskLink(String node) {
    return disks == null ? Optional.empty() : disks.link(node);
  }

  @Override
  public List<DiskSelfTest> selfTests() {
    return disks == null ? List.of() : disks.selfTests();
  }

  @Override
  public Map<String, Long> processes() {
    Map<String, Long> ids = new HashMap<>(Map.of("harness", ProcessHandle.current().pid()));
    nodes.forEach(node -> node.localPid().ifPresent(pid -> ids.put(node.name(), pid)));
    if (disks != null) {
      disks.daemonPid().ifPresent(pid -> ids.put("disks", pid));
    }
    return ids;
  }

  @Override
  public long replicationLag(String group) {
    LongSummaryStatistics ends = new LongSummaryStatistics();
    for (PlannedNode broker : brokers(group).reversed()) { // a fixed master last, since logs grow
      OptionalLong end = logEnd(broker.name());
      if (end.isPresent()
          && end.getAsLong() < ends.getMax()
          && spec().topology().hasFixedMaster()
          && !spec().isSlave(broker)) {
        return end.getAsLong() - ends.getMax();
      }
      end.ifPresent(ends);
    }
    return ends.getCount() == 0 ? 0 : ends.getMax() - ends.getMin();
  }

  @Override
  public OptionalLong logEnd(String broker) {
    var answer =
        WireConnection.query(
            dialled(node(broker).member()), GET_BROKER_RUNTIME_INFO, Map.of(), ROLE_TIMEOUT);
    return answer.isMissingNode()
        ? OptionalLong.empty()
        : OptionalLong.of(answer.at("/table/commitLogMaxOffset").asLong(0));
  }

  @Override
  public List<Path> logFiles(String broker) throws IOException {
    Path store = node(broker).store();
    return FileTree.files(store).stream()
        .filter(file -> layout().classOf(store.relativize(file).toString()) == FileClass.COMMIT_LOG)
        .toList();
  }

  @Override
  public SystemUnderTest system() {
    return launch.system();
  }

  @Override
  public ClusterSpec spec() {
    return launch.spec();
  }

  @Override
  public NodeClaims claims() {
    return claims;
  }

  @Override
  public long nanos() {
    return System.nanoTime() - launch.originNanos();
  }

  @Override
  public List<String> groups() {
    return spec().members(NodeKind.BROKER).stream().map(PlannedNode::group).distinct().toList();
  }

  @Override
  public String nameServerAddresses() {
    return spec().members(NAMESERVER).stream().map(this::namedAddress).collect(joining(";"));
  }

  @Override
  public String namedAddress(PlannedNode node) {
    return node.name() + ":" + addresses.seen(node, node, listen(node));
  }

  @Override
  public List<RoleReport> roles() throws InterruptedException {
    return roles(spec().members(NodeKind.BROKER));
  }

  @Override
  public List<String> unawareOf(Collection<String> topics) throws InterruptedException {
    List<String> unaware = new ArrayList<>();
    for (PlannedNode broker : spec().members(NodeKind.BROKER)) {
      if (!BrokerTopics.knows(dialled(broker), topics, ROLE_TIMEOUT)) {
        unaware.add(broker.name());
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    return unaware;
  }

  @Override
  public void copyToSlaves(Collection<String> topics) {
    for (PlannedNode master : brokers(one -> !spec().isSlave(one))) {
      // A slave that its master shuts out would never get them.
      List<WireEndpoint> slaves = security.admitted(master).map(this::dialled).toList();
      BrokerTopics.copy(dialled(master), slaves, topics, ROLE_TIMEOUT);
    }
  }

  @Override
  public boolean fillLogs(long bytes) throws InterruptedException {
    for (String group : groups()) {
      int refusals = 0;
      Optional<RoleReport> leader = Optional.empty();
      for (int sent = 0; (long) sent * OldMessages.BATCH_BYTES < bytes; ) {
        leader = leader.isPresent() ? leader : RoleReport.leader(roles(), group);
        if (leader.isPresent()
            && OldMessages.send(dialled(node(leader.get().node()).member()), sent)) {
          sent++;
        } else if (++refusals > MAX_REFUSALS) {
          return false;
        } else {
          leader = Optional.empty();
          Thread.sleep(ROLE_TIMEOUT); // A new group waits for its slaves.
        }
      }
    }
    return true;
  }

  @Override
  public boolean burst(String leader) {
    return OldMessages.burst(dialled(node(leader).member()));
  }

  @Override
  public void openSlaves(boolean open) {
    for (PlannedNode broker : spec().withoutSlaveReads()) {
      configure(broker, HarnessSetting.SLAVE_READS.key() + "=" + open);
    }
  }

  @Override
  public void urgeRegistration() throws InterruptedException {
    if (spec().topology() != Topology.SINGLE && !spec().topology().hasFixedMaster()) {
      return;
    }
    long deadline = nanos() + CHANGE_TIMEOUT.toNanos(); // by then they register by themselves
    for (PlannedNode broker : brokers(_ -> true)) {
      do {
        register(broker);
      } while (!Polling.until(REGISTRATION, () -> registered(broker))
          && node(broker.name()).state() == NodeState.RUNNING
          && nanos() < deadline);
    }
  }

  @Override
  public void registerFollowers() throws InterruptedException {
    for (RoleReport report : roles()) {
      if (report.role() == BrokerRole.FOLLOWER) {
        register(node(report.node()).member());
      }
    }
  }

  @Override
  public Duration recoveryTimeout() {
    return recoveryTimeout;
  }

  @Override
  public void setRecoveryTimeout(Duration timeout) {
    recoveryTimeout = timeout;
  }

  /** A broker registers whenever its permission is set. */
  private void register(PlannedNode broker) {
    configure(broker, PERMISSION + "=" + spec().properties(broker).getOrDefault(PERMISSION, "6"));
  }

  private boolean registered(PlannedNode broker) {
    return spec().members(NAMESERVER).stream()
        .map(server -> RoleObserver.registered(dialled(server), broker.group(), ROLE_TIMEOUT))
        .allMatch(
            byId ->
                byId.properties().stream()
                    .anyMatch(id -> id.getValue().asString("").startsWith(broker.name() + ":")));
  }

  @Override
  public void forbidWrites(String broker) {
    configure(node(broker).member(), PERMISSION + "=4");
  }

  @Override
  public OptionalLong backlog(String broker, String consumers) {
    return BrokerTopics.backlog(dialled(node(broker).member()), consumers, ROLE_TIMEOUT);
  }

  /**
   * Changes a property until the broker's next start. Apache RocketMQ 4.x would then overwrite its
   * file with all that it runs with, its elected role too. It gives that up if it cannot write a
   * backup ({@code MixAll.string2File}).
   */
  private void configure(PlannedNode broker, String property) {
    byte[] line = property.getBytes(StandardCharsets.US_ASCII);
    try {
      Files.createDirectories(launch.directory(broker).resolve("broker.conf.bak"));
      WireConnection.call(dialled(broker), UPDATE_BROKER_CONFIG, Map.of(), line, CHANGE_TIMEOUT);
    } catch (IOException silent) {
      // Whoever asks this broker next will find that it does not answer.
    }
  }

  private List<PlannedNode> brokers(String group) {
    return brokers(broker -> broker.group().equals(group));
  }

  /** Returns some brokers, with slaves after masters. */
  private List<PlannedNode> brokers(Predicate<PlannedNode> wanted) {
    return spec().members(NodeKind.BROKER).stream()
        .filter(wanted)
        .sorted(Comparator.comparing(spec()::isSlave))
        .toList();
  }

  @Override
  public Optional<String> leader(String group) throws InterruptedException {
    List<RoleReport> reports = roles(brokers(group));
    Optional<RoleReport> leader = RoleReport.leader(reports, group);
    if (leader.isPresent()) {
      return leader.map(RoleReport::node);
    }
    Set<String> claimants =
        reports.stream()
            .filter(report -> report.role() == BrokerRole.LEADER)
            .map(RoleReport::node)
            .collect(toSet());
    return namedLeader(group).filter(claimants::contains);
  }

  @Override
  public Optional<String> refusesWrites(String broker) {
    return Probes.refusesWrites(dialled(node(broker).member()), ROLE_TIMEOUT);
  }

  @Override
  public boolean acknowledges(String broker) {
    return Probes.send(dialled(node(broker).member()), Duration.ofSeconds(10))
        .filter(WireCommand::succeeded)
        .isPresent();
  }

  @Override
  public Optional<String> controllerLeader() {
    return controller(address -> RoleObserver.leadsControllers(address, ROLE_TIMEOUT));
  }

  @Override
  public Optional<Boolean> allInSync() {
    Predicate<WireEndpoint> confirms =
        address ->
            groups().stream()
                .allMatch(
                    group ->
                        RoleObserver.syncStateSetSize(address, group, ROLE_TIMEOUT)
                            == spec().nodes());
    return spec().controllers().isEmpty()
        ? Optional.empty()
        : Optional.of(controller(confirms).isPresent());
  }

  private Optional<String> controller(Predicate<WireEndpoint> wanted) {
    for (PlannedNode server : spec().controllers()) {
      for (Port port : system().ports(spec(), server)) {
        if (port.name().equals("controller")
            && wanted.test(security.at(addresses.real(server, port)))) {
          return Optional.of(server.name());
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the leader that most NameServers name; empty if there is none or a tie. */
  Optional<String> namedLeader(String group) {
    Map<String, Integer> votes = new HashMap<>();
    for (PlannedNode server : spec().members(NAMESERVER)) {
      namedLeader(server, group).ifPresent(named -> votes.merge(named, 1, Integer::sum));
    }
    int max = votes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    votes.values().removeIf(count -> count < max);
    return votes.size() == 1 ? votes.keySet().stream().findFirst() : Optional.empty();
  }

  /** Returns the leader that one NameServer names. */
  Optional<String> namedLeader(PlannedNode server, String group) {
    return RoleObserver.leaderAddress(dialled(server), group, ROLE_TIMEOUT)
        .map(address -> address.substring(0, address.lastIndexOf(':')));
  }

  private List<RoleReport> roles(List<PlannedNode> brokers) {
    return brokers.stream()
        .gather(Gatherers.mapConcurrent(ClusterSpec.MAX_BROKERS, this::role))
        .toList();
  }

  private RoleReport role(PlannedNode broker) {
    NodeState state = node(broker.name()).state();
    BrokerRole silent = state == NodeState.GONE ? BrokerRole.DOWN : BrokerRole.NO_ANSWER;
    // A frozen or dead process answers nobody: no need to wait for that.
    RoleObserver.Claim claim =
        state == NodeState.RUNNING
            ? RoleObserver.ask(dialled(broker), ROLE_TIMEOUT)
            : new RoleObserver.Claim(silent, OptionalLong.empty());
    return new RoleReport(broker.name(), broker.group(), claim.role(), claim.term(), nanos());
  }

  /** Returns a node's address for clients as the harness dials it. */
  private WireEndpoint dialled(PlannedNode node) {
    return security.at(addresses.real(node, listen(node)));
  }

  private Port listen(PlannedNode member) {
    return system().ports(spec(), member).stream()
        .filter(port -> port.name().equals("listen"))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void awaitRoutes(Duration timeout) throws InterruptedException {
    Polling.until(
        timeout, () -> spec().members(NAMESERVER).stream().allMatch(this::namesEveryLeader));
  }

  private boolean namesEveryLeader(PlannedNode server) {
    return groups().stream().allMatch(group -> namedLeader(server, group).isPresent());
  }
}
