package org.ordeal.runner.run;

import com.google.common.base.Suppliers;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.control.ControlSecret;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.disk.daemon.DiskSelfTest.SelfTestStep;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.NodeKind;

/** A cluster that is nothing but its answers. */
final class FakeCluster implements RunningCluster {
  private static final int ASKED_UNTIL_KNOWN = 3;

  private final FakeWorld world;
  private final ClusterRuntime.Launch launch;
  private final List<ClusterNode> nodes;
  private final NodeClaims claims = new NodeClaims();

  FakeCluster(FakeWorld world, ClusterRuntime.Launch launch) {
    this.world = world;
    this.launch = launch;
    // Brokers that are stopped one after the other never meet here.
    CyclicBarrier stopping = new CyclicBarrier(launch.spec().members(NodeKind.BROKER).size());
    this.nodes =
        launch.spec().members().stream()
            .map(
                m ->
                    (ClusterNode)
                        new FakeNode(
                            world, m, launch.directory().resolve("nodes/" + m.name()), stopping))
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
  public List<ClusterNode> nodes() {
    return nodes;
  }

  @Override
  public String nameServerAddresses() {
    return "ns0:9876";
  }

  @Override
  public String namedAddress(PlannedNode broker) {
    return broker.name() + ":10911";
  }

  @Override
  public List<RoleReport> roles() {
    boolean changed =
        world.flaw == FakeWorld.Flaw.CHANGES_ITS_LEADER && world.rolesAsked.getAndIncrement() > 0;
    return Stream.of(
            new RoleReport(
                changed ? "n1" : "n0", "g0", BrokerRole.LEADER, OptionalLong.of(1), nanos()),
            new RoleReport(
                changed ? "n0" : "n1", "g0", BrokerRole.FOLLOWER, OptionalLong.of(1), nanos()))
        .filter(role -> nodes().stream().anyMatch(node -> node.name().equals(role.node())))
        .toList();
  }

  @Override
  public List<String> groups() {
    return List.of("g0");
  }

  @Override
  public Set<FaultRequirement> offers() {
    return EnumSet.allOf(FaultRequirement.class);
  }

  @Override
  public List<NetworkLink> links(String from, String to) {
    return from.equals("n0") && to.equals("n1")
        ? List.of(
            new FakeLink(
                from, to, world.flaw != FakeWorld.Flaw.NEVER_COMES_BACK_BEHIND_A_DEAD_PROXY))
        : List.of();
  }

  /** Disks that can be asked whether they are there, and be written back. */
  @Override
  public Optional<DiskControl> disks() {
    return launch.provisions().disks() != null ? Optional.of(disks.get()) : Optional.empty();
  }

  private final Supplier<DiskControl> disks = Suppliers.memoize(FakeDisks::new);

  private final class FakeDisks extends DiskControl {
    FakeDisks() {
      super(URI.create("http://127.0.0.1"), ControlSecret.create());
    }

    @Override
    public void sync(String disk) throws DiskException {
      super.sync(disk);
      world.writtenBack.add(disk + (world.loadBegan ? " under load" : ""));
    }

    @Override
    public String call(String method, String path, @Nullable Object body) throws DiskException {
      if (world.flaw == FakeWorld.Flaw.NEVER_COMES_BACK_WITH_DEAD_DISKS
          || path.endsWith("/statistics")) {
        throw new DiskException("The disk daemon does not answer.");
      }
      return "[]";
    }
  }

  @Override
  public List<DiskSelfTest> selfTests() {
    if (launch.provisions().disks() == null || world.flaw == FakeWorld.Flaw.NO_CANARY) {
      return List.of();
    }
    boolean trusted = world.flaw != FakeWorld.Flaw.A_DISK_KEEPS_WHAT_WAS_NOT_FORCED;
    List<String> brokers = spec().members(NodeKind.BROKER).stream().map(PlannedNode::name).toList();
    List<DiskSelfTest> selfTests = new ArrayList<>();
    for (String broker : brokers) {
      selfTests.add(selfTest(List.of(broker), trusted));
    }
    if (world.flaw != FakeWorld.Flaw.NO_CANARY_OF_ALL_DISKS) {
      selfTests.add(selfTest(brokers, trusted));
    }
    return selfTests;
  }

  private static DiskSelfTest selfTest(List<String> disks, boolean trusted) {
    return new DiskSelfTest(
        disks,
        trusted,
        List.of(new SelfTestStep(1, trusted, "The second page survived, and was not synced.")));
  }

  @Override
  public List<String> unawareOf(Collection<String> topics) {
    int times = world.loadBegan ? world.asked.get() : world.asked.incrementAndGet();
    return world.flaw == FakeWorld.Flaw.A_REPLICA_LEARNS_OF_TOPICS_LATE && times < ASKED_UNTIL_KNOWN
        ? List.of("n1")
        : List.of();
  }

  @Override
  public Optional<String> leader(String group) {
    return Optional.of(world.leader);
  }

  @Override
  public boolean burst(String leader) {
    return world.takesBurst;
  }

  @Override
  public long nanos() {
    return world.clock.nanos();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    world.clock.sleep(time);
  }

  @Override
  public void close() {
    world.closed.incrementAndGet();
  }

  @Override
  public void awaitRoutes(Duration timeout) {
    world.routedNanos.compareAndSet(0, nanos());
  }

  @Override
  public long replicationLag(String group) {
    return world.lag.getAsLong();
  }
}
