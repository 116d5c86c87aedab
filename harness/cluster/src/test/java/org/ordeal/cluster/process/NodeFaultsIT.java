package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.NotRecoveredException;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** Faults of a node's store, clock and processors, on toys that have clocks of their own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class NodeFaultsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long HOUR = 3_600_000;

  @TempDir private static Path directory;

  private RunningCluster cluster;

  @BeforeAll
  void launch() throws Exception {
    cluster =
        new ProcessRuntime()
            .launch(
                new Launch(
                    new ToySystem(""),
                    new ClusterSpec(
                        Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 1, Map.of(), Map.of(), false),
                    (client, addresses) -> ToySystem.idle(addresses, client),
                    directory,
                    System.nanoTime(),
                    new Provisions(null, true, new ToySystem("n2")),
                    line -> {}));
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  private Injection inject(String fault, Map<String, Object> attributes, String node)
      throws FaultException, InterruptedException {
    return FaultRegistry.named(fault)
        .orElseThrow()
        .inject(
            cluster,
            new InjectionRequest(
                fault, FaultTarget.ONE, List.of(node), attributes, 42, List.of(), 0));
  }

  @Test
  void shouldEmptyTheStoreOfANodeAndStartItAgain() throws Exception {
    Path store = cluster.node("n1").store();
    Files.createDirectories(store.resolve("commitlog"));
    Files.writeString(store.resolve("commitlog/0"), "messages");
    Injection loss = inject("disk-loss", Map.of(), "n1");
    assertThat(cluster.node("n1").state()).isEqualTo(NodeState.GONE);
    assertThat(store).isEmptyDirectory();
    assertThat(loss.tookEffect()).isTrue();
    loss.heal();
    assertThat(cluster.node("n1").state()).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void shouldSayThatTheLossOfAnEmptyDiskDidNotTake() throws Exception {
    Injection loss = inject("disk-loss", Map.of(), "n2");
    assertThat(loss.tookEffect()).isFalse();
    loss.heal();
  }

  @Test
  void shouldNeverGiveANodeItsFirstAddressBack() throws Exception {
    Path hosts = cluster.node("c0").directory().resolve("hosts");
    List<String> seen = new ArrayList<>(List.of(Files.readString(hosts)));
    for (int i = 0; i < 7; i++) {
      assertThat(cluster.changeAddress("ns0")).hasSize(4);
      seen.add(Files.readString(hosts));
    }
    assertThat(seen.subList(0, 6)).doesNotHaveDuplicates();
    assertThat(seen).containsOnlyOnce(seen.getFirst());
  }

  @Test
  void shouldKeepANodeCutOffAtItsNewAddress() throws Exception {
    NetworkLink link = cluster.links("n0", "n2").getFirst();
    Injection cut = inject("blackhole", Map.of(), "n2");
    inject("new-address", Map.of(), "n2").heal();
    assertThat(link.probe(0, Duration.ofMillis(300)).answered()).isFalse();
    cut.heal();
    assertThat(link.probe(0, TIMEOUT).answered()).isTrue();
  }

  @Test
  void shouldNotMoveANodeAwayFromAProgramThatKnowsNoNames(@TempDir Path other) throws Exception {
    Launch launch =
        new Launch(
            new ToySystem(""),
            new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 1, Map.of(), Map.of(), false),
            (_, _) -> NodeProgram.foreign(List.of("tail", "-f", "/dev/null"), Map.of(), Map.of()),
            other,
            System.nanoTime(),
            Provisions.NONE,
            line -> {});
    try (RunningCluster foreign = new ProcessRuntime().launch(launch)) {
      assertThatThrownBy(() -> foreign.changeAddress("n0"))
          .hasMessageContaining("c0 cannot follow");
    }
  }

  @Test
  void shouldNotEmptyAStoreThatIsInUse() {
    assertThatThrownBy(() -> cluster.node("n0").emptyStore())
        .isInstanceOf(FaultException.class)
        .hasMessageContaining("in use");
  }

  @Test
  void shouldRunAnotherVersionUntilHealed() throws Exception {
    Injection upgrade = inject("upgrade", Map.of("to", "toy:n2"), "n1");
    assertThat(commandLine("n1")).contains("-Dtoy=toy:n2");
    assertThat(commandLine("n0")).contains("-Dtoy=toy");
    assertThat(upgrade.tookEffect()).isTrue();
    assertThat(upgrade.completeNanos()).isGreaterThan(upgrade.startNanos());
    upgrade.heal();
    assertThat(commandLine("n1")).contains("-Dtoy=toy");
  }

  /** The node ends at once with the other version, as a broker does that cannot read its store. */
  @Test
  void shouldTakeBackAVersionThatDoesNotServe() throws Exception {
    assertThatThrownBy(() -> inject("upgrade", Map.of("to", "toy:n2"), "n2"))
        .isInstanceOf(FaultException.class)
        .hasMessageContaining("n2 does not serve with toy:n2 on the data that it has");
    assertThat(commandLine("n2")).contains("-Dtoy=toy");
  }

  @Test
  void shouldTakeBackAChangeWhoseSettingsAreNotInForce() {
    InvocationHandler unconfirmed =
        (_, method, arguments) -> {
          if (method.getName().equals("confirmUpgrade")) {
            throw new FaultException(arguments[0] + " runs with another flush mode.");
          }
          return method.invoke(cluster, arguments);
        };
    var environment =
        (FaultEnvironment)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FaultEnvironment.class}, unconfirmed);
    var request =
        new InjectionRequest(
            "upgrade", FaultTarget.ONE, List.of("n1"), Map.of("to", "toy:n2"), 42, List.of(), 0);

    assertThatThrownBy(() -> new UpgradeFault().inject(environment, request))
        .hasMessage("n1 runs with another flush mode.");
    assertThat(commandLine("n1")).contains("-Dtoy=toy");
  }

  @Test
  void shouldBlameTheSystemForAStoreThatTheOlderVersionCannotRead() throws Exception {
    Injection upgrade = inject("upgrade", Map.of("to", "toy:n2"), "n1");
    Path home =
        Path.of("/proc/%d/cwd".formatted(cluster.node("n1").pid().orElseThrow())).toRealPath();
    Path newFormat = Files.createFile(home.resolve(ToyNode.UNREADABLE_BY + "toy"));
    try {
      assertThatThrownBy(upgrade::heal).isInstanceOf(NotRecoveredException.class);
    } finally {
      Files.delete(newFormat);
      upgrade.heal();
    }
  }

  private List<String> commandLine(String node) {
    return ProcessHandle.of(cluster.node(node).pid().orElseThrow())
        .flatMap(process -> process.info().arguments())
        .map(List::of)
        .orElseThrow();
  }

  @Test
  void shouldShiftTheClockOfOneNodeAndSetItRight() throws Exception {
    assertThat(ahead("n0")).isLessThan(HOUR / 2);
    Injection clock = inject("clock", Map.of("offset_ms", HOUR), "n0");
    assertThat(ahead("n0")).isBetween(HOUR / 2, 2 * HOUR);
    assertThat(ahead("n1")).isLessThan(HOUR / 2);
    clock.heal();
    assertThat(clock.tookEffect()).isTrue();
    assertThat(ahead("n0")).isLessThan(HOUR / 2);
  }

  @Test
  void shouldSayThatAClockWhichNobodyReadDidNotTake() throws Exception {
    cluster.node("n2").pause();
    try {
      Injection clock = inject("clock", Map.of("offset_ms", -HOUR), "n2");
      clock.heal();
      assertThat(clock.tookEffect()).isFalse();
    } finally {
      cluster.node("n2").resume();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "throttle"})
  void shouldRefuseASecondOneOnANodeUntilTheFirstIsHealed(String fault) throws Exception {
    Injection first = inject(fault, Map.of(), "n0");
    try {
      assertThatThrownBy(() -> inject(fault, Map.of(), "n0"))
          .isInstanceOf(FaultException.class)
          .hasMessageContaining("by another fault already");
    } finally {
      first.heal();
    }
    inject(fault, Map.of(), "n0").heal();
  }

  @Test
  void shouldRefuseAClockThatStaysRight() {
    assertThatThrownBy(() -> inject("clock", Map.of("offset_ms", 0), "n0"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldThrottleANodeThatServesStillAndServesAfterwards() throws Exception {
    Injection throttle = inject("throttle", Map.of("share", 0.5), "n1");
    assertThat(ahead("n1")).isLessThan(HOUR / 2);
    throttle.heal();
    assertThat(throttle.healed()).isTrue();
    assertThat(cluster.node("n1").state()).isEqualTo(NodeState.RUNNING);
  }

  /** Milliseconds by which a node's clock is ahead of this machine's. */
  private long ahead(String node) throws IOException {
    InetSocketAddress address = cluster.node(node).address().orElseThrow();
    String now =
        WireConnection.call(WireEndpoint.plain(address), 9_999_999, TIMEOUT)
            .fields()
            .getOrDefault("now", "0");
    return Long.parseLong(now) - System.currentTimeMillis();
  }
}
