package org.ordeal.remoting;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Accepts connections and serves their requests. */
public final class RemotingServer implements AutoCloseable {
  private static final int BACKLOG = 1024;

  private final ServerBootstrap bootstrap;
  private final ChannelGroup connections;
  private final List<Channel> listeners = new CopyOnWriteArrayList<>();

  private RemotingServer(ServerBootstrap bootstrap, ChannelGroup connections) {
    this.bootstrap = bootstrap;
    this.connections = connections;
  }

  /**
   * Listens from now on.
   *
   * @param address port 0 takes any free one
   * @param onConnect told of each connection before its first request, on its event loop
   * @throws IOException with a message, when the address cannot be had
   */
  public static RemotingServer listen(
      EventLoops loops,
      InetSocketAddress address,
      Limits limits,
      RequestHandler handler,
      Consumer<Peer> onConnect)
      throws IOException {
    var pipeline = new RemotingPipeline(limits, handler);
    var tls = TlsMode.configured();
    var certificate = new ServerCertificate();
    var group = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    var bootstrap =
        new ServerBootstrap()
            .group(loops.group())
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(limits.maxWaitingBytes() / 4, limits.maxWaitingBytes()))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    group.add(channel);
                    if (group.size() > limits.maxConnections()) {
                      var _ = channel.close();
                      return;
                    }
                    channel.pipeline().addLast(new TlsDetector(tls, certificate));
                    onConnect.accept(pipeline.install(channel));
                  }
                });
    var server = new RemotingServer(bootstrap, group);
    server.listenAlso(address);
    return server;
  }

  /**
   * Serves one more address, within the same limits.
   *
   * @throws IOException with a message, when the address cannot be had
   */
  public void listenAlso(InetSocketAddress address) throws IOException {
    var bound = bootstrap.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "Cannot listen on %s:%s: %s. Is another process listening there, or is the address not one of this machine?"
              .formatted(address.getHostString(), address.getPort(), bound.cause().getMessage()),
          bound.cause());
    }
    listeners.add(bound.channel());
  }

  /** Returns its first address. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listeners.getFirst().localAddress();
  }

  /** The open connections of all ports. */
  ChannelGroup connections() {
    return connections;
  }

  @Override
  public void close() {
    listeners.forEach(listener -> listener.close().awaitUninterruptibly(2, TimeUnit.SECONDS));
    connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
