package org.ordeal.simulation.net;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link TcpListener} as a channel. */
final class MemoryServerChannel extends ServerSocketChannel implements MemorySelector.SocketHolder {

  private final TcpListener listener = new TcpListener();

  private final ServerSocket adaptor =
      new ServerSocket(new MemorySocketImpl(listener)) {
        @Override
        public void bind(SocketAddress address, int backlog) throws IOException {
          listener.bind(address);
        }

        @Override
        public boolean isBound() {
          return listener.local != null;
        }

        @Override
        public void close() throws IOException {
          MemoryServerChannel.this.close();
        }
      };

  MemoryServerChannel(SelectorProvider provider) {
    super(provider);
    listener.channel = this;
  }

  @Override
  public MemorySocket held() {
    return listener;
  }

  @Override
  public ServerSocketChannel bind(@Nullable SocketAddress address, int backlog) throws IOException {
    listener.bind(address);
    return this;
  }

  @Override
  public @Nullable SocketChannel accept() throws IOException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    if (isBlocking()) {
      listener.await(SelectionKey.OP_ACCEPT, 0);
    }
    TcpEnd accepted = listener.accept();
    return accepted == null ? null : new MemorySocketChannel(provider(), accepted);
  }

  @Override
  public @Nullable SocketAddress getLocalAddress() {
    return listener.local;
  }

  @Override
  public ServerSocket socket() {
    return adaptor;
  }

  @Override
  public <T> ServerSocketChannel setOption(SocketOption<T> option, T value) {
    listener.options.put(option, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> option) {
    return listener.option(option);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return MemorySocket.DEFAULT_OPTIONS.keySet();
  }

  @Override
  protected void implCloseSelectableChannel() {
    listener.close();
  }

  @Override
  protected void implConfigureBlocking(boolean blocking) {}
}
