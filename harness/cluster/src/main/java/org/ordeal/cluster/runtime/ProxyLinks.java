package org.ordeal.cluster.runtime;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.wire.Probes;
import org.ordeal.faults.Link;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.control.HostPort;

/** A Toxiproxy proxy on every directed link of a cluster. Immutable. */
public final class ProxyLinks {

  /** The Toxiproxy server of a runtime. */
  public interface Server {

    /** Returns a client of its API. */
    ToxiproxyClient client();

    /** Returns the IP address at which {@code from} reaches the proxies before {@code to}. */
    String listenAddress(PlannedNode from, PlannedNode to);

    /** Returns the bytes that a proxy has passed on; empty if the server does not tell them. */
    default Optional<Link.Traffic> traffic(String proxy) {
      return Optional.empty();
    }
  }

  private final List<Link> links = new ArrayList<>();

  /**
   * Creates every proxy; they end with their server.
   *
   * @throws EnvironmentException if a proxy cannot listen
   */
  ProxyLinks(Launch launch, Addresses addresses, Server server) {
    ToxiproxyClient client = server.client();
    for (PlannedNode from : launch.spec().members()) {
      for (PlannedNode to : launch.spec().members()) {
        for (Port port : dialled(launch.system(), launch.spec(), from, to)) {
          InetSocketAddress listen =
              new InetSocketAddress(server.listenAddress(from, to), addresses.seen(from, to, port));
          InetSocketAddress real = addresses.real(to, port);
          String name = from.name() + "-" + to.name() + "-" + port.name();
          try {
            Proxy proxy = client.createProxy(name, HostPort.text(listen), HostPort.text(real));
            links.add(new ProxiedLink(from.name(), to.name(), port, proxy, listen, real, server));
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

  List<Link> between(String from, String to) {
    return links.stream().filter(link -> link.from().equals(from) && link.to().equals(to)).toList();
  }

  private record ProxiedLink(
      String from,
      String to,
      Port target,
      Proxy proxy,
      InetSocketAddress listen,
      InetSocketAddress real,
      Server server)
      implements Link {

    @Override
    public String port() {
      return target.name();
    }

    @Override
    public Probe probe(int payloadBytes, Duration atMost) {
      return Probes.probe(listen, target.protocol(), payloadBytes, atMost);
    }

    @Override
    public Probe probeDirectly(Duration atMost) {
      return Probes.probe(real, target.protocol(), 0, atMost);
    }

    @Override
    public Optional<Traffic> traffic() {
      return server.traffic(proxy.getName());
    }
  }
}
