package org.ordeal.remoting;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/** The few threads on which all connections of a process are served. */
public final class EventLoops implements AutoCloseable {
  private final EventLoopGroup group;

  /**
   * @param threads 1 to 64
   */
  public EventLoops(int threads) {
    modestAllocator();
    group =
        new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory("remoting", true), NioIoHandler.newFactory());
  }

  /**
   * Netty's pooled allocator takes 4 MiB chunks from two arenas a core; for a process of this size
   * one arena of 1 MiB chunks is enough. Settings of the command line win.
   */
  private static void modestAllocator() {
    System.getProperties().putIfAbsent("io.netty.allocator.type", "pooled");
    System.getProperties().putIfAbsent("io.netty.allocator.numDirectArenas", "2");
    System.getProperties().putIfAbsent("io.netty.allocator.numHeapArenas", "1");
    System.getProperties().putIfAbsent("io.netty.allocator.maxOrder", "7");
    System.getProperties().putIfAbsent("io.netty.noPreferDirect", "false");
  }

  EventLoopGroup group() {
    return group;
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
  }
}
