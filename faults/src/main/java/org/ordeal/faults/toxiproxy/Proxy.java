package org.ordeal.faults.toxiproxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.toxiproxy.RequestBodies.ProxyInput;
import org.ordeal.faults.toxiproxy.link.ByteCounters;
import org.ordeal.faults.toxiproxy.link.Direction;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.faults.toxiproxy.link.LinkTraffic;
import org.ordeal.faults.toxiproxy.link.ToxicLink;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One proxy: a listener, its connections and its toxics.
 *
 * <p>Starting, stopping and changing are done under a lock and wait for the network; they must not
 * be called on an event loop.
 */
final class Proxy {
  private final String name;
  private final EventLoops transport;
  private final boolean loopbackOnly;
  private final ToxicCollection toxics = new ToxicCollection(this);
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final ByteCounters upstreamBytes = new ByteCounters(new LongAdder(), new LongAdder());
  private final ByteCounters downstreamBytes = new ByteCounters(new LongAdder(), new LongAdder());
  private volatile @Nullable Supplier<LinkTap> taps;
  private volatile String listen;
  private volatile String upstream;

  /** Time for which a new connection is held; null unless the upstream is silent. */
  private volatile @Nullable Duration dialTimeout;

  private volatile @Nullable Channel listener;

  /**
   * Changes whenever this proxy starts or stops; what an older listener accepted late is refused.
   */
  private final AtomicLong era = new AtomicLong();

  Proxy(ProxyInput input, EventLoops transport, boolean loopbackOnly) {
    this.name = input.name();
    this.listen = input.listen();
    this.upstream = input.upstream();
    this.transport = transport;
    this.loopbackOnly = loopbackOnly;
  }

  String name() {
    return name;
  }

  ToxicCollection toxics() {
    return toxics;
  }

  boolean enabled() {
    return listener != null;
  }

  ByteCounters counters(Direction direction) {
    return direction == Direction.UPSTREAM ? upstreamBytes : downstreamBytes;
  }

  LinkTraffic statistics() {
    return new LinkTraffic(
        upstreamBytes.received().sum(),
        upstreamBytes.sent().sum(),
        downstreamBytes.received().sum(),
        downstreamBytes.sent().sum());
  }

  /** Returns this proxy as a request would describe it: the defaults of an update. */
  ProxyInput current() {
    return new ProxyInput(name, listen, upstream, enabled());
  }

  /** Changes addresses (which closes all connections) and whether it is enabled. */
  synchronized void update(ProxyInput input) throws ApiException {
    if (differs(input)) {
      stop();
      listen = input.listen();
      upstream = input.upstream();
    }
    if (input.enabled()) {
      start();
    } else {
      stop();
    }
  }

  /** Returns whether a description names other addresses than this proxy has. */
  boolean differs(ProxyInput input) throws ApiException {
    return !listen.equals(HostAndPort.parse(input.listen()).resolved())
        || !upstream.equals(input.upstream());
  }

  /** Listens, if it does not yet. */
  synchronized void start() throws ApiException {
    if (listener != null) {
      return;
    }
    InetSocketAddress address = listenAddress();
    ConnectionOpener begin = new ConnectionOpener(era.incrementAndGet());
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(transport.group())
            .channel(transport.listener())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, EventLoops.WATER_MARK)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readBuffers())
            .childHandler(begin);
    ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      String reason = String.valueOf(bound.cause().getMessage()).toLowerCase(Locale.ROOT);
      throw ApiException.internal("cannot listen at %s: %s".formatted(listen, reason));
    }
    Channel opened = bound.channel();
    listen = HostAndPort.print((InetSocketAddress) opened.localAddress());
    listener = opened;
  }

  private InetSocketAddress listenAddress() throws ApiException {
    HostAndPort parsed = HostAndPort.parse(listen);
    if (loopbackOnly && parsed.host().isEmpty()) {
      return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), parsed.port());
    }
    InetSocketAddress address = parsed.toListen();
    if (loopbackOnly && !address.getAddress().isLoopbackAddress()) {
      throw ApiException.internal(
          "cannot listen at %s: use a loopback address, in 127.0.0.0/8 or [::1]".formatted(listen));
    }
    return address;
  }

  /** Closes the listener and every connection; returns when they are closed. */
  synchronized void stop() {
    Channel closing = listener;
    if (closing == null) {
      return;
    }
    // First this, so that what is accepted from now on finds that it came too late.
    era.incrementAndGet();
    listener = null;
    closing.close().awaitUninterruptibly();
    onEachConnection(Connection::abort);
  }

  void tap(Supplier<LinkTap> each) {
    taps = each;
    onEachConnection(Connection::abort);
  }

  /** Silences the present connections, and for a dead upstream the future ones too. */
  void silence(ProxySide dead, Duration timeoutOfDials) {
    // First this, so that a connection that is accepted meanwhile is not missed.
    if (dead == ProxySide.UPSTREAM) {
      dialTimeout = timeoutOfDials;
    }
    onEachConnection(Connection::silence);
  }

  /** Resets the silent connections. */
  void endSilence(ProxySide revived) {
    if (revived == ProxySide.UPSTREAM) {
      dialTimeout = null;
    }
    onEachConnection(Connection::resetIfSilent);
  }

  Optional<LinkTap> newTap() {
    return Optional.ofNullable(taps).map(Supplier::get);
  }

  void forget(Connection connection) {
    connections.remove(connection);
  }

  /** Applies a change to every link of a direction and waits until all have made it. */
  void changeLinks(Direction direction, Consumer<ToxicLink> change) {
    onEachConnection(connection -> connection.change(direction, change));
  }

  /** Runs an action on the event loop of each connection, and waits for all. */
  private void onEachConnection(Consumer<Connection> action) {
    List<Future<?>> changes = new ArrayList<>();
    for (Connection connection : connections) {
      changes.add(connection.loop().submit(() -> action.accept(connection)));
    }
    changes.forEach(Future::awaitUninterruptibly);
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", name)
        .put("listen", listen)
        .put("upstream", upstream)
        .put("enabled", enabled());
    json.putObject("Logger"); // The Go server's logger leaks into its JSON.
    ArrayNode list = json.putArray("toxics");
    toxics.all().forEach(toxic -> list.add(toxic.json()));
    return json;
  }

  /** Opens the connection once the client's channel is active. */
  @ChannelHandler.Sharable
  private final class ConnectionOpener extends ChannelInboundHandlerAdapter {
    private final long acceptedIn;

    ConnectionOpener(long era) {
      this.acceptedIn = era;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      Channel client = context.channel();
      context.pipeline().remove(this);
      Connection connection = new Connection(Proxy.this, transport, client);
      // Registered before looking at the era: see stop().
      connections.add(connection);
      if (era.get() != acceptedIn) {
        connection.abort();
        return;
      }
      Duration silence = dialTimeout;
      if (silence != null) {
        connection.openSilently(silence);
        return;
      }
      try {
        connection.open(HostAndPort.parse(upstream));
      } catch (ApiException e) {
        connection.abort();
      }
    }
  }
}
