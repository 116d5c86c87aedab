package org.ordeal.cluster.runtime;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.wire.Probes;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.control.HostPort;

/**
 * A Toxiproxy proxy on every directed link of a cluster, and the names that lead to it.
 * Thread-safe.
 */
public final class ProxyLinks {

  /** Number of further addresses that a node takes in turn. It never gets its first one back. */
  public static final int GENERATIONS = 5;

  /**
   * Time after which a new connection to a machine without power fails. On a network its dial would
   * time out, in Apache RocketMQ after 5 s at most, but a proxy has to accept it. If it stayed
   * open, a slave would wait for the handshake of its dead master until that is back.
   */
  public static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);

  /** The Toxiproxy server of a runtime. */
  public interface ProxyServer {

    /** Returns a client of its API. */
    ToxiproxyClient client();

    /**
     * Returns the IP address at which {@code from} reaches the proxies before {@code to}.
     *
     * @param generation 0 until {@code to} changes its address, then 1 to 5
     */
    String listenAddress(PlannedNode from, PlannedNode to, int generation);

    /** Returns the {@code host:port} that the proxies before a port of a node dial. */
    default String upstream(PlannedNode to, InetSocketAddress real) {
      return HostPort.text(real);
    }

    /**
     * Kills a node so that its peers get neither a close nor a refusal until {@link #powerOn}.
     *
     * @param links all links from and to the node
     */
    void powerOff(TargetNode node, List<NetworkLink> links)
        throws FaultException, InterruptedException;

    /** Ends all connections of the links of a {@link #powerOff}, and lets new ones pass. */
    void powerOn(TargetNode node, List<NetworkLink> links) throws FaultException;

    /** Gives each connection of a proxy a tap; only a server in this JVM can. */
    default void tap(String proxy, Supplier<LinkTap> taps) {
      throw new UnsupportedOperationException("This runtime cannot show the traffic of " + proxy);
    }

    /** Returns the bytes that a proxy has passed on; empty if the server does not tell them. */
    default Optional<LinkTraffic> traffic(String proxy) {
      return Optional.empty();
    }
  }

  private final Launch launch;
  private final Addresses addresses;
  private final ProxyServer server;
  private final List<ProxiedLink> links = new ArrayList<>();
  private final Map<PlannedNode, Integer> generations = new HashMap<>();
  private final Set<String> powerless = ConcurrentHashMap.newKeySet();

  /**
   * Creates every hosts file, and every proxy unless the addresses are direct. The proxies end with
   * their server.
   *
   * @throws EnvironmentException if a proxy cannot listen
   */
  ProxyLinks(Launch launch, Addresses addresses, ProxyServer server) {
    this.launch = launch;
    this.addresses = addresses;
    this.server = server;
    ToxiproxyClient client = server.client();
    for (PlannedNode from : launch.spec().members()) {
      writeHosts(from);
      if (addresses.direct()) {
        continue;
      }
      for (PlannedNode to : launch.spec().members()) {
        for (Port port : dialled(launch.system(), launch.spec(), from, to)) {
          InetSocketAddress listen =
              new InetSocketAddress(host(from, to), addresses.seen(from, to, port));
          WireEndpoint real = new ClusterSecurity(launch.spec()).at(addresses.real(to, port));
          String name = from.name() + "-" + to.name() + "-" + port.name();
          try {
            Proxy proxy =
                client.createProxy(
                    name, HostPort.text(listen), server.upstream(to, real.address()));
            links.add(new ProxiedLink(from.name(), to.name(), port, proxy, real, server));
          } catch (IOException e) {
            throw new EnvironmentException(
                "The proxy from %s to the port %s of %s could not listen on %s: %s. Another program may hold that port; 'ss -ltnp' shows which."
                    .formatted(
                        from.name(), port.name(), to.name(), HostPort.text(listen), e.getMessage()),
                e);
          }
        }
      }
    }
  }

  /** Returns the ports that {@code from} dials; groups replicate among themselves only. */
  public static List<Port> dialled(
      SystemUnderTest system, ClusterSpec spec, PlannedNode from, PlannedNode to) {
    if (from.equals(to) || to.kind() == NodeKind.CLIENT) {
      return List.of();
    }
    boolean foreign =
        from.kind() == NodeKind.BROKER
            && to.kind() == NodeKind.BROKER
            && !from.group().equals(to.group());
    return system.ports(spec, to).stream()
        .filter(port -> port.dialledBy().contains(from.kind()))
        .filter(port -> !foreign || port.dialledBy().contains(NodeKind.CLIENT))
        .toList();
  }

  List<ProxiedLink> between(String from, String to) {
    return links.stream().filter(link -> link.from().equals(from) && link.to().equals(to)).toList();
  }

  /** Implements {@link org.ordeal.faults.FaultEnvironment#powerOff}. */
  void powerOff(TargetNode node) throws FaultException, InterruptedException {
    if (powerless.add(node.name())) {
      server.powerOff(node, linksOf(node));
    } else {
      node.kill();
    }
  }

  /** Implements {@link org.ordeal.faults.FaultEnvironment#powerOn}. */
  void powerOn(TargetNode node) throws FaultException {
    if (powerless.contains(node.name())) {
      server.powerOn(node, linksOf(node));
      powerless.remove(node.name());
    }
  }

  private List<NetworkLink> linksOf(TargetNode node) {
    return links.stream()
        .filter(link -> link.from().equals(node.name()) || link.to().equals(node.name()))
        .map(NetworkLink.class::cast)
        .toList();
  }

  private String host(PlannedNode from, PlannedNode to) {
    return from.equals(to)
        ? addresses.bindAddress(to)
        : server.listenAddress(from, to, generations.getOrDefault(to, 0));
  }

  private void writeHosts(PlannedNode viewer) {
    HostsFile.write(launch.directory(viewer), launch.spec().members(), to -> host(viewer, to));
  }

  /** Moves the proxies by which these viewers reach a node, and returns the evidence. */
  synchronized List<String> changeAddress(PlannedNode node, List<PlannedNode> viewers)
      throws FaultException {
    generations.put(node, generations.getOrDefault(node, 0) % GENERATIONS + 1);
    List<String> evidence = new ArrayList<>();
    try {
      for (PlannedNode from : viewers) {
        for (ProxiedLink link : between(from.name(), node.name())) {
          evidence.add(link.move(host(from, node)));
        }
        writeHosts(from);
      }
    } catch (IOException | RuntimeException e) {
      throw new FaultException("%s got no other address: %s.".formatted(node.name(), e), e);
    }
    return evidence;
  }

  record ProxiedLink(
      String from, String to, Port target, Proxy proxy, WireEndpoint real, ProxyServer server)
      implements NetworkLink {

    private synchronized InetSocketAddress listen() {
      return HostPort.parse(proxy.getListen());
    }

    /** Lets the proxy listen on another host, with the toxics that it has; returns the evidence. */
    private synchronized String move(String host) throws IOException {
      InetSocketAddress former = listen();
      InetSocketAddress next = new InetSocketAddress(host, former.getPort());
      proxy.setListen(HostPort.text(next));
      if (ServerNode.accepts(former) || !ServerNode.accepts(next)) {
        throw new IOException("the proxy of %s has not moved to %s".formatted(label(), host));
      }
      return "%s: %s is closed, %s is open"
          .formatted(label(), HostPort.text(former), HostPort.text(next));
    }

    @Override
    public String port() {
      return target.name();
    }

    @Override
    public ProbeResult probe(int payloadBytes, Duration timeout) {
      WireEndpoint proxied = new WireEndpoint(listen(), real.account(), real.tls());
      return Probes.probe(proxied, target.protocol(), payloadBytes, timeout);
    }

    @Override
    public ProbeResult probeDirectly(Duration timeout) {
      return Probes.probe(real, target.protocol(), 0, timeout);
    }

    @Override
    public Optional<LinkTraffic> traffic() {
      return server.traffic(proxy.getName());
    }
  }
}
