package org.ordeal.simulation.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link TcpEnd} as a channel. */
final class MemorySocketChannel extends SocketChannel implements MemorySelector.SocketHolder {

  private final TcpEnd end;
  private @Nullable Socket adaptor;

  /** The same end as a {@code Socket}, which would otherwise keep a state of its own. */
  private final class ChannelSocket extends Socket {
    private final MemorySocketImpl streams;

    ChannelSocket(MemorySocketImpl streams) throws SocketException {
      super(streams);
      this.streams = streams;
    }

    @Override
    public InputStream getInputStream() {
      return streams.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
      return streams.getOutputStream();
    }

    @Override
    public void connect(SocketAddress target, int timeoutMillis) throws IOException {
      MemorySocketChannel.this.connect(target); // the answer takes no longer than a packet
    }

    @Override
    public boolean isConnected() {
      return end.connected;
    }

    @Override
    public boolean isBound() {
      return end.local != null;
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
      return end.local;
    }

    @Override
    public boolean isClosed() {
      return end.closed;
    }

    @Override
    public boolean isInputShutdown() {
      return end.inputShut;
    }

    @Override
    public boolean isOutputShutdown() {
      return end.outputShut;
    }

    @Override
    public SocketChannel getChannel() {
      return MemorySocketChannel.this;
    }

    @Override
    public void close() throws IOException {
      MemorySocketChannel.this.close();
    }
  }

  MemorySocketChannel(SelectorProvider provider, TcpEnd end) {
    super(provider);
    this.end = end;
    end.channel = this;
  }

  @Override
  public MemorySocket held() {
    return end;
  }

  @Override
  public SocketChannel bind(@Nullable SocketAddress address) {
    if (address != null) {
      end.bind((InetSocketAddress) address);
    }
    return this;
  }

  @Override
  public boolean connect(SocketAddress target) throws IOException {
    requireOpen();
    if (((InetSocketAddress) target).isUnresolved()) {
      throw new UnresolvedAddressException();
    }
    end.connect((InetSocketAddress) target);
    return finishConnect();
  }

  @Override
  public boolean finishConnect() throws IOException {
    requireOpen();
    try {
      if (isBlocking() && end.connecting) {
        end.await(SelectionKey.OP_CONNECT, 0);
      }
      return end.finishConnect();
    } catch (IOException refused) {
      close();
      throw refused;
    }
  }

  private void requireOpen() throws ClosedChannelException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
  }

  private void prepare(int operation) throws IOException {
    requireOpen();
    if (!end.connected) {
      throw new NotYetConnectedException();
    }
    if (isBlocking()) {
      end.await(operation, 0);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    prepare(SelectionKey.OP_READ);
    return end.read(into);
  }

  @Override
  public long read(ByteBuffer[] buffers, int first, int count) throws IOException {
    for (int i = first; i < first + count; i++) {
      if (buffers[i].hasRemaining()) {
        return read(buffers[i]);
      }
    }
    return 0;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    return (int) write(new ByteBuffer[] {from}, 0, 1);
  }

  @Override
  public long write(ByteBuffer[] buffers, int first, int count) throws IOException {
    long written = 0;
    do {
      prepare(SelectionKey.OP_WRITE);
      written += end.write(buffers, first, count);
    } while (isBlocking() && TcpEnd.remaining(buffers, first, count) > 0);
    return written;
  }

  @Override
  public SocketChannel shutdownInput() {
    end.inputShut = true;
    return this;
  }

  @Override
  public SocketChannel shutdownOutput() {
    end.shutdownOutput();
    return this;
  }

  @Override
  public Socket socket() {
    if (adaptor == null) {
      try {
        adaptor = new ChannelSocket(new MemorySocketImpl(end));
      } catch (SocketException declaredOnly) {
        throw new IllegalStateException(declaredOnly);
      }
    }
    return adaptor;
  }

  @Override
  public boolean isConnected() {
    return end.connected && isOpen();
  }

  @Override
  public boolean isConnectionPending() {
    return end.connecting;
  }

  @Override
  public @Nullable SocketAddress getRemoteAddress() {
    return end.connected ? end.remote : null;
  }

  @Override
  public @Nullable SocketAddress getLocalAddress() {
    return end.local;
  }

  @Override
  public <T> SocketChannel setOption(SocketOption<T> option, T value) {
    end.options.put(option, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> option) {
    return end.option(option);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return MemorySocket.DEFAULT_OPTIONS.keySet();
  }

  @Override
  protected void implCloseSelectableChannel() {
    end.close();
  }

  @Override
  protected void implConfigureBlocking(boolean blocking) {}
}
