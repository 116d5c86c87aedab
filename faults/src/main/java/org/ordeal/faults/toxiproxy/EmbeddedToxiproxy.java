package org.ordeal.faults.toxiproxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;

/**
 * A Toxiproxy server inside this JVM: the HTTP API of Toxiproxy 2.12.0, to be driven by any of its
 * clients.
 *
 * <pre>{@code
 * try (EmbeddedToxiproxy server = EmbeddedToxiproxy.start("127.0.0.1", 0)) {
 *   ToxiproxyClient client = new ToxiproxyClient(server.host(), server.port());
 *   Proxy link = client.createProxy("n0->n1", "127.1.1.11:20911", "127.1.0.11:20911");
 *   link.toxics().latency("slow", ToxicDirection.UPSTREAM, 200);
 * }
 * }</pre>
 *
 * <p>The API, and unless told otherwise every proxy, listens on loopback addresses only: the API
 * knows no passwords, and an open proxy is a way into whatever it leads to. A proxy without a host
 * to listen at gets 127.0.0.1; any other host that is not loopback is refused.
 *
 * <p>Proxies share one small group of event loops, so that hundreds of them cost little more than
 * their sockets. Thread-safe. {@link #close()} closes every proxy and connection and must not be
 * called on an event loop.
 */
public final class EmbeddedToxiproxy implements AutoCloseable {
  private static final long CLOSE_SECONDS = 10;

  private final EventLoops transport;
  private final ProxyCollection proxies;
  private final Channel listener;

  private EmbeddedToxiproxy(EventLoops transport, ProxyCollection proxies, Channel listener) {
    this.transport = transport;
    this.proxies = proxies;
    this.listener = listener;
  }

  /**
   * Starts a server.
   *
   * @param host a loopback address or a name of one
   * @param port where the API listens; 0 for any free port
   * @throws IOException if the API cannot listen there
   * @throws IllegalArgumentException if the host is not this machine's loopback
   */
  public static EmbeddedToxiproxy start(String host, int port) throws IOException {
    return start(host, port, true);
  }

  /** Starts a server whose API and proxies may listen on every address, as the Go server's may. */
  static EmbeddedToxiproxy startUnrestricted(String host, int port) throws IOException {
    return start(host, port, false);
  }

  private static EmbeddedToxiproxy start(String host, int port, boolean loopbackOnly)
      throws IOException {
    InetAddress address = InetAddress.getByName(host);
    if (loopbackOnly && !address.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "cannot serve Toxiproxy's API at "
              + host
              + ": it has no access control, so it listens on loopback addresses only; use"
              + " 127.0.0.1");
    }
    EventLoops transport =
        EventLoops.start(Math.max(2, Runtime.getRuntime().availableProcessors()));
    ProxyCollection proxies = new ProxyCollection(transport, loopbackOnly);
    ToxiproxyApi api = new ToxiproxyApi(proxies);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(transport.group())
            .channel(transport.listener())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(new ApiConnections(api))
            .bind(new InetSocketAddress(address, port))
            .awaitUninterruptibly();
    EmbeddedToxiproxy server = new EmbeddedToxiproxy(transport, proxies, bound.channel());
    if (!bound.isSuccess()) {
      server.close();
      throw new IOException(
          "cannot serve Toxiproxy's API at %s:%d: %s; is another server running there?"
              .formatted(host, port, bound.cause().getMessage()),
          bound.cause());
    }
    return server;
  }

  /** The address at which the API listens. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /** The host at which the API listens, for a client's constructor. */
  public String host() {
    return address().getAddress().getHostAddress();
  }

  /** The port at which the API listens. */
  public int port() {
    return address().getPort();
  }

  /** Returns the traffic of one proxy so far; empty where there is none of that name. */
  public Optional<LinkTraffic> statistics(String proxy) {
    try {
      return Optional.of(proxies.get(proxy).statistics());
    } catch (ApiException e) {
      return Optional.empty();
    }
  }

  /**
   * Gives each new connection of a proxy a tap, and closes its present connections.
   *
   * @throws IllegalArgumentException if there is no proxy of that name
   */
  public void tap(String proxy, Supplier<LinkTap> taps) {
    named(proxy).tap(taps);
  }

  /**
   * Lets a proxy behave as if the machine on one side had no power. Its connections pass neither
   * data nor a close, whatever toxics come or go. If that machine is the upstream, new connections
   * are accepted and stay silent too. No toxic can do this: a proxy closes a new connection that
   * its upstream refuses.
   *
   * @param dialTimeout time after which such a new connection is reset
   * @throws IllegalArgumentException if there is no proxy of that name
   */
  public void silence(String proxy, ProxySide dead, Duration dialTimeout) {
    named(proxy).silence(dead, dialTimeout);
  }

  /**
   * Ends a {@link #silence}, and resets the connections that it has held.
   *
   * @throws IllegalArgumentException if there is no proxy of that name
   */
  public void endSilence(String proxy, ProxySide revived) {
    named(proxy).endSilence(revived);
  }

  private Proxy named(String proxy) {
    try {
      return proxies.get(proxy);
    } catch (ApiException e) {
      throw new IllegalArgumentException(proxy, e);
    }
  }

  /** Closes the API, every proxy and every connection. */
  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    proxies.clear();
    transport
        .group()
        .shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
