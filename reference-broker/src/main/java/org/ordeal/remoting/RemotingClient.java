package org.ordeal.remoting;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;

/**
 * Asks servers by address, over one connection to each, made when needed. Names are resolved each
 * time a connection is made. Thread-safe.
 */
public final class RemotingClient implements AutoCloseable {
  private static final AttributeKey<Peer> PEER = AttributeKey.valueOf(RemotingClient.class, "peer");

  private final EventLoops loops;
  private final Duration connectTime;
  private final RemotingPipeline pipeline;
  private final Map<String, CompletableFuture<Peer>> peers = new ConcurrentHashMap<>();
  private volatile boolean closed;

  public RemotingClient(EventLoops loops, Limits limits, Duration connectTime) {
    this.loops = loops;
    this.connectTime = connectTime;
    this.pipeline = new RemotingPipeline(limits, RemotingClient::refuse);
  }

  /**
   * Asks a server.
   *
   * @param address {@code host:port}
   * @return fails with {@link IOException} or {@link java.util.concurrent.TimeoutException}; the
   *     timeout runs from when the connection stands
   */
  public CompletableFuture<Command> ask(String address, Command request, Duration timeout) {
    return connect(address).thenCompose(peer -> peer.ask(request, timeout));
  }

  /** The connection to a server, made now where there is none. */
  public CompletableFuture<Peer> connect(String address) {
    peers.values().removeIf(RemotingClient::hasEnded);
    return closed
        ? CompletableFuture.failedFuture(new IOException("This client is closed."))
        : peers.computeIfAbsent(address, this::dial);
  }

  private static boolean hasEnded(CompletableFuture<Peer> peer) {
    return peer.isDone() && (peer.isCompletedExceptionally() || !peer.join().isOpen());
  }

  private CompletableFuture<Peer> dial(String address) {
    var future = new CompletableFuture<Peer>();
    InetSocketAddress target;
    try {
      target = unresolved(address);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(new IOException(e.getMessage(), e));
    }
    var dialled =
        new Bootstrap()
            .group(loops.group())
            .channel(NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) connectTime.toMillis())
            .handler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    channel.attr(PEER).set(pipeline.install(channel));
                  }
                })
            .connect(target);
    dialled.addListener(
        _ -> {
          if (dialled.isSuccess()) {
            future.complete(dialled.channel().attr(PEER).get());
          } else {
            future.completeExceptionally(
                new IOException(
                    "Cannot connect to " + address + ": " + dialled.cause().getMessage(),
                    dialled.cause()));
          }
        });
    return future;
  }

  private static void refuse(Exchange exchange) {
    exchange.reply(
        ResponseCode.REQUEST_CODE_NOT_SUPPORTED,
        "Requests of code " + exchange.request().code() + " are not served on this connection.");
  }

  /**
   * Reads {@code host:port}.
   *
   * @throws IllegalArgumentException with a message
   */
  public static InetSocketAddress unresolved(String address) {
    int colon = address.lastIndexOf(':');
    try {
      Objects.checkIndex(colon - 1, address.length());
      return InetSocketAddress.createUnresolved(
          address.substring(0, colon).trim(),
          Integer.parseInt(address.substring(colon + 1).trim()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("\"" + address + "\" is no address host:port.", e);
    }
  }

  @Override
  public void close() {
    closed = true;
    for (var future : peers.values()) {
      var _ = future.thenAccept(Peer::close);
    }
  }
}
