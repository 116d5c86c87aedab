package org.ordeal.faults.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;

/** Tests the evidence of network faults; the proxies are real, the nodes behind them are not. */
class LinkInjectionTest {

  private EmbeddedToxiproxy server;
  private World world;

  @BeforeEach
  void start() throws IOException {
    server = EmbeddedToxiproxy.start("127.0.0.1", 0);
    world = new World(new ToxiproxyClient(server.host(), server.port()));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Injection partition() throws FaultException, InterruptedException {
    return new PartitionFault()
        .inject(
            world,
            new InjectionRequest("f1", FaultTarget.ONE, List.of("n0"), Map.of(), 1, List.of(), 0));
  }

  @Test
  void shouldStandByWhatItSawWhenHealingHasToBeTriedAgain() throws Exception {
    Injection cut = partition();
    assertThat(cut.tookEffect()).isTrue();
    world.unreachable.set(true);
    assertThatThrownBy(cut::heal).isInstanceOf(FaultException.class);
    assertThat(world.toxics()).isZero();
    world.unreachable.set(false);
    cut.heal();
    assertThat(cut.tookEffect()).isTrue();
    assertThat(cut.healed()).isTrue();
  }

  @Test
  void shouldNotClaimToHaveSeparatedNodesThatStillHearEachOther() throws Exception {
    world.deaf.set(true);
    Injection cut = partition();
    assertThat(cut.tookEffect()).isFalse();
    cut.heal();
    assertThat(cut.tookEffect()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldHideThatAPeerClosedUntilItIsHealed(boolean diallerCloses) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    Proxy proxy = world.links("n0", "n1").getFirst().proxy();
    try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
      proxy.setUpstream("127.0.0.1:" + listener.getLocalPort());
      int port = Integer.parseInt(proxy.getListen().replaceAll(".*:", ""));
      try (Socket dialler = new Socket(loopback, port);
          Socket accepted = listener.accept()) {
        Injection cut = partition();
        (diallerCloses ? dialler : accepted).close();
        Socket other = diallerCloses ? accepted : dialler;

        other.setSoTimeout(500);
        assertThatThrownBy(other.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

        cut.heal();
        other.setSoTimeout(60_000);
        assertThat(other.getInputStream().read()).isEqualTo(-1);
        assertThat(world.toxics()).isZero();
      }
    }
  }

  @Test
  void shouldDeclareTheLinksThatAPartitionHolds() throws Exception {
    assertThat(partition().evidence())
        .filteredOn(seen -> seen.fact() == Fact.LINK_HELD)
        .extracting(Evidence::node)
        .containsExactly("n0->n1", "n1->n0");
  }

  @Test
  void shouldBlockOnlyTheConnectionsToAFollower() throws Exception {
    Injection firewall =
        new PartitionFault()
            .inject(
                world,
                new InjectionRequest(
                    "f1", FaultTarget.INBOUND, List.of(), Map.of(), 1, List.of(), 0));

    assertThat(firewall.nodes()).containsExactly("n1");
    assertThat(firewall.evidence()).noneMatch(seen -> seen.fact() == Fact.LINK_HELD);
    assertThat(world.links("n0", "n1").getFirst().proxy().toxics().getAll()).isNotEmpty();
    assertThat(world.links("n1", "n0").getFirst().proxy().toxics().getAll()).isEmpty();
    firewall.heal();
    assertThat(world.links("n0", "n1").getFirst().proxy().toxics().getAll()).isEmpty();
  }

  private Injection hold(String mode) throws FaultException, InterruptedException {
    return new HoldLinksFault()
        .inject(
            world,
            new InjectionRequest(
                "f1", FaultTarget.FOLLOWER, List.of(), Map.of("mode", mode), 1, List.of(), 0));
  }

  @Test
  void shouldHoldWhatTheLeaderSendsAndPassItOnWhenHealed() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    Proxy proxy = world.links("n1", "n0").getFirst().proxy();
    try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
      proxy.setUpstream("127.0.0.1:" + listener.getLocalPort());
      int port = Integer.parseInt(proxy.getListen().replaceAll(".*:", ""));
      try (Socket slave = new Socket(loopback, port);
          Socket master = listener.accept()) {
        Injection hold = hold("wait");
        master.getOutputStream().write(1);
        slave.getOutputStream().write(2);
        assertThat(master.getInputStream().read()).isEqualTo(2);
        slave.setSoTimeout(100);
        assertThatThrownBy(slave.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

        hold.heal();
        slave.setSoTimeout(60_000);
        assertThat(slave.getInputStream().read()).isEqualTo(1);
        assertThat(hold.tookEffect()).isTrue();
        assertThat(hold.evidence()).extracting(Evidence::fact).containsExactly(Fact.LINK_HELD);
      }
    }
  }

  @Test
  void shouldNotClaimAHoldThatAProbePasses() throws Exception {
    world.deaf.set(true);
    Injection hold = hold("wait");
    hold.heal();

    assertThat(hold.tookEffect()).isFalse();
    assertThat(world.toxics()).isZero();
  }

  /** Two brokers and a link each way. */
  private static final class World implements FaultEnvironment {
    private final NodeClaims claims = new NodeClaims();
    private final List<Broker> brokers = List.of(new Broker("n0"), new Broker("n1"));
    private final Map<String, NetworkLink> links = new HashMap<>();

    /** The links cannot even be probed once they carry no toxic any more. */
    final AtomicBoolean unreachable = new AtomicBoolean();

    /** Links answer whatever toxics they carry. */
    final AtomicBoolean deaf = new AtomicBoolean();

    World(ToxiproxyClient client) throws IOException {
      for (String way : List.of("n0->n1", "n1->n0")) {
        Proxy proxy = client.createProxy(way, "127.0.0.1:0", "127.0.0.1:9");
        links.put(way, new Wire(way.substring(0, 2), way.substring(4), proxy));
      }
    }

    int toxics() throws IOException {
      int all = 0;
      for (NetworkLink link : links.values()) {
        all += link.proxy().toxics().getAll().size();
      }
      return all;
    }

    @Override
    public Set<FaultRequirement> offers() {
      return EnumSet.of(FaultRequirement.NETWORK);
    }

    @Override
    public List<Broker> targets() {
      return brokers;
    }

    @Override
    public List<NetworkLink> links(String from, String to) {
      NetworkLink link = links.get(from + "->" + to);
      return link == null ? List.of() : List.of(link);
    }

    @Override
    public Optional<String> leader(String group) {
      return Optional.of("n0");
    }

    @Override
    public NodeClaims claims() {
      return claims;
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }

    private final class Wire implements NetworkLink {
      private final String from;
      private final String to;
      private final Proxy proxy;

      Wire(String from, String to, Proxy proxy) {
        this.from = from;
        this.to = to;
        this.proxy = proxy;
      }

      @Override
      public String from() {
        return from;
      }

      @Override
      public String to() {
        return to;
      }

      @Override
      public String port() {
        return "raft";
      }

      @Override
      public Proxy proxy() {
        return proxy;
      }

      @Override
      public ProbeResult probe(int payloadBytes, Duration timeout) {
        try {
          boolean silent = !proxy.toxics().getAll().isEmpty() && !deaf.get();
          if (!silent && unreachable.get()) {
            throw new IllegalStateException("no probe today");
          }
          return silent
              ? new ProbeResult(ProbeResult.Outcome.SILENT, timeout.toNanos())
              : new ProbeResult(ProbeResult.Outcome.ANSWERED, 1_000_000);
        } catch (IOException e) {
          throw new IllegalStateException(e);
        }
      }

      @Override
      public Optional<LinkTraffic> traffic() {
        return Optional.empty();
      }
    }
  }

  /** A broker that runs. */
  private static final class Broker extends StandInBroker {
    Broker(String name) {
      super(name);
    }
  }
}
