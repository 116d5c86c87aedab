package org.ordeal.faults.toxiproxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.toxiproxy.link.Direction;
import org.ordeal.faults.toxiproxy.link.ToxicLink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection through a proxy: the channel it opened, the channel opened for it, and a
 * {@link ToxicLink} each way. Both channels live on one event loop, and so does this.
 */
final class Connection {
  private static final Logger log = LoggerFactory.getLogger(Connection.class);

  private final Proxy proxy;
  private final EventLoops transport;
  private final Channel client;
  private @Nullable Channel upstream;
  private @Nullable ToxicLink up;
  private @Nullable ToxicLink down;
  private boolean aborted;
  private boolean silent;
  private final Relay clientRelay = new Relay(Direction.UPSTREAM);
  private Relay upstreamRelay = new Relay(Direction.DOWNSTREAM);

  Connection(Proxy proxy, EventLoops transport, Channel client) {
    this.proxy = proxy;
    this.transport = transport;
    this.client = client;
  }

  EventLoop loop() {
    return client.eventLoop();
  }

  /**
   * Connects to the upstream, then starts to carry data; nothing is read from the client before.
   */
  void open(HostAndPort address) {
    client.pipeline().addLast(clientRelay);
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address.host());
    if (literal != null) {
      dial(new InetAddress[] {literal}, address.port(), 0);
      return;
    }
    // Name services block: not on an event loop.
    Thread.ofVirtual()
        .name("toxiproxy-lookup")
        .start(
            () -> {
              InetAddress[] found = lookUp(address);
              loop().execute(() -> dial(found, address.port(), 0));
            });
  }

  /** Dials nobody and answers nothing, until a reset ends the connection after the timeout. */
  void openSilently(Duration timeout) {
    client.pipeline().addLast(clientRelay);
    silence();
    var _ = loop().schedule(this::resetIfSilent, timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Returns the address to dial from; null for any. Within 127/8 it is that of the listener, so
   * that a server can tell its clients apart: Linux would give 127.0.0.1 to all.
   */
  private @Nullable InetSocketAddress source(InetAddress target) {
    return client.localAddress() instanceof InetSocketAddress own
            && Stream.of(own.getAddress(), target)
                .allMatch(one -> one.getHostAddress().startsWith("127."))
        ? new InetSocketAddress(own.getAddress(), 0)
        : null;
  }

  private InetAddress[] lookUp(HostAndPort address) {
    try {
      return address.host().isEmpty()
          ? new InetAddress[] {InetAddress.getLoopbackAddress()}
          : address.lookUp();
    } catch (ApiException e) {
      log.warn("proxy {} cannot reach its upstream: {}", proxy.name(), e.getMessage());
      return new InetAddress[0];
    }
  }

  /** Tries the addresses of the upstream one after the other. */
  private void dial(InetAddress[] addresses, int port, int index) {
    if (silent) {
      return;
    }
    if (aborted || !client.isOpen() || index == addresses.length) {
      abort();
      return;
    }
    Relay relay = new Relay(Direction.DOWNSTREAM);
    upstreamRelay = relay;
    ChannelFuture connected =
        new Bootstrap()
            .group(loop())
            .channel(transport.socket())
            .option(ChannelOption.AUTO_READ, false)
            .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.SO_KEEPALIVE, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, EventLoops.WATER_MARK)
            .option(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readBuffers())
            .handler(relay)
            .connect(new InetSocketAddress(addresses[index], port), source(addresses[index]));
    upstream = connected.channel();
    connected.addListener(
        done -> {
          if (done.isSuccess()) {
            link(connected.channel());
          } else {
            log.debug("proxy {} cannot reach its upstream", proxy.name(), done.cause());
            upstream = null;
            dial(addresses, port, index + 1);
          }
        });
  }

  private void link(Channel opened) {
    if (silent) {
      return;
    }
    if (aborted || !client.isOpen()) {
      abort();
      return;
    }
    ToxicLink newUp = newLink(client, opened, Direction.UPSTREAM);
    ToxicLink newDown = newLink(opened, client, Direction.DOWNSTREAM);
    if (proxy.toxics().resetsPeers()) {
      // With nothing to linger for, closing sends RST.
      client.config().setOption(ChannelOption.SO_LINGER, 0);
      opened.config().setOption(ChannelOption.SO_LINGER, 0);
    }
    proxy.newTap().ifPresent(tap -> newUp.tap(newDown, tap));
    up = newUp;
    down = newDown;
    newUp.start();
    newDown.start();
    clientRelay.replay(newUp);
    upstreamRelay.replay(newDown);
  }

  private ToxicLink newLink(Channel from, Channel to, Direction direction) {
    return new ToxicLink(from, to, proxy.counters(direction), proxy.toxics().chain(direction));
  }

  /** Applies a change to the link of one direction; without effect before there are links. */
  void change(Direction direction, Consumer<ToxicLink> change) {
    ToxicLink link = direction == Direction.UPSTREAM ? up : down;
    if (link != null) {
      change.accept(link);
    }
  }

  /** Closes both channels at once and drops what is on its way. */
  void abort() {
    aborted = true;
    abandonLinks();
    if (upstream != null) {
      EventLoops.close(upstream);
    }
    EventLoops.close(client);
    proxy.forget(this);
  }

  /** Passes nothing from now on, neither data nor the end of a stream, and closes nothing. */
  void silence() {
    silent = true;
    abandonLinks();
    up = null;
    down = null;
  }

  /** Ends a silent connection with a reset on both channels; leaves any other as it is. */
  void resetIfSilent() {
    if (silent) {
      closeWithReset(client);
      closeWithReset(upstream);
      abort();
    }
  }

  private static void closeWithReset(@Nullable Channel channel) {
    if (channel != null && channel.isActive()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      EventLoops.close(channel);
    }
  }

  private void channelClosed() {
    Channel other = upstream;
    if (!client.isOpen() && (other == null || !other.isOpen())) {
      abandonLinks();
      proxy.forget(this);
    }
  }

  private void abandonLinks() {
    if (up != null) {
      up.abandon();
    }
    if (down != null) {
      down.abandon();
    }
    clientRelay.dropEarly();
    upstreamRelay.dropEarly();
  }

  /** Connects one channel with the link that it feeds and the link that it is fed by. */
  private final class Relay extends ChannelInboundHandlerAdapter {
    private final Direction feeds;

    /**
     * Chunks that arrived before there was a link to feed. Reading is switched off until then, but
     * epoll reads all the same once the peer has sent its end.
     */
    private final ArrayDeque<ByteBuf> early = new ArrayDeque<>();

    private boolean endedEarly;

    Relay(Direction feeds) {
      this.feeds = feeds;
    }

    private @Nullable ToxicLink fed() {
      return feeds == Direction.UPSTREAM ? up : down;
    }

    private @Nullable ToxicLink feeding() {
      return feeds == Direction.UPSTREAM ? down : up;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ToxicLink link = fed();
      if (!(message instanceof ByteBuf buffer) || aborted || silent) {
        ReferenceCountUtil.release(message);
      } else if (link == null) {
        early.add(buffer);
      } else {
        link.read(buffer);
      }
    }

    /** Feeds what came too early to the link that is there now. */
    void replay(ToxicLink link) {
      for (ByteBuf buffer = early.poll(); buffer != null; buffer = early.poll()) {
        link.read(buffer);
      }
      link.flushAndReadOn();
      if (endedEarly) {
        link.sourceEnded();
      }
    }

    void dropEarly() {
      for (ByteBuf buffer = early.poll(); buffer != null; buffer = early.poll()) {
        proxy.counters(feeds).received().add(buffer.readableBytes());
        buffer.release();
      }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      ToxicLink link = fed();
      if (link != null) {
        link.flushAndReadOn();
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      ToxicLink link = feeding();
      if (link != null) {
        link.adjustReading();
      }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      ToxicLink link = fed();
      if (event instanceof ChannelInputShutdownEvent) {
        if (link == null) {
          endedEarly = true;
        } else {
          link.sourceEnded();
        }
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      ToxicLink link = fed();
      if (link != null) {
        link.sourceEnded();
      }
      channelClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (cause instanceof java.io.IOException) {
        log.debug("connection through proxy {} broke", proxy.name(), cause);
      } else {
        log.warn("connection through proxy {} failed; it is closed", proxy.name(), cause);
        EventLoops.close(context.channel());
      }
    }
  }
}
