package org.ordeal.faults.toxiproxy;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The event loops that all proxies of one server share, and the kinds of channel they drive: epoll
 * where Netty has it for this machine, else NIO.
 */
record EventLoops(
    EventLoopGroup group,
    Class<? extends ServerChannel> listener,
    Class<? extends Channel> socket) {

  /** Reading stops above the upper mark of unsent bytes and goes on below the lower. */
  static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(128 << 10, 512 << 10);

  /** Sizes the buffers of one channel by what comes in, up to what makes bulk data cheap. */
  static RecvByteBufAllocator readBuffers() {
    return new AdaptiveRecvByteBufAllocator(256, 4 << 10, 256 << 10).maxMessagesPerRead(4);
  }

  static EventLoops start(int threads) {
    DefaultThreadFactory factory = new DefaultThreadFactory("toxiproxy", true);
    return Epoll.isAvailable()
        ? new EventLoops(
            new MultiThreadIoEventLoopGroup(threads, factory, EpollIoHandler.newFactory()),
            EpollServerSocketChannel.class,
            EpollSocketChannel.class)
        : new EventLoops(
            new MultiThreadIoEventLoopGroup(threads, factory, NioIoHandler.newFactory()),
            NioServerSocketChannel.class,
            NioSocketChannel.class);
  }

  /** Closes a channel where nobody waits for it to be closed. */
  static void close(Channel channel) {
    var _ = channel.close();
  }
}
