package org.ordeal.simulation.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** A blocking {@code Socket} or {@code ServerSocket} in memory. */
final class MemorySocketImpl extends SocketImpl {

  private MemorySocket socket;
  private int timeoutMillis;

  /** Makes the end of a connection; {@link #listen} turns it into a listener. */
  MemorySocketImpl() {
    this(new TcpEnd(SimulatedProcess.current()));
  }

  MemorySocketImpl(MemorySocket socket) {
    this.socket = socket;
  }

  private TcpEnd end() {
    return (TcpEnd) socket;
  }

  @Override
  protected void create(boolean stream) {}

  @Override
  protected void connect(String host, int targetPort) throws IOException {
    connect(new InetSocketAddress(host, targetPort), 0);
  }

  @Override
  protected void connect(InetAddress host, int targetPort) throws IOException {
    connect(new InetSocketAddress(host, targetPort), 0);
  }

  @Override
  protected void connect(SocketAddress target, int connectMillis) throws IOException {
    end().connect((InetSocketAddress) target);
    socket.await(SelectionKey.OP_CONNECT, connectMillis);
    end().finishConnect();
  }

  @Override
  protected void bind(InetAddress host, int localPort) {
    end().bind(new InetSocketAddress(host, localPort));
  }

  @Override
  protected void listen(int backlog) throws IOException {
    TcpListener listener = new TcpListener();
    listener.options.putAll(socket.options);
    InetSocketAddress bound = socket.local;
    socket.close();
    socket = listener;
    listener.bind(bound);
  }

  @Override
  protected void accept(SocketImpl blank) throws IOException {
    socket.await(SelectionKey.OP_ACCEPT, timeoutMillis);
    MemorySocketImpl accepted = (MemorySocketImpl) blank;
    accepted.socket.close();
    accepted.socket = Objects.requireNonNull(((TcpListener) socket).accept());
  }

  @Override
  protected InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
          return 0;
        }
        socket.await(SelectionKey.OP_READ, timeoutMillis);
        return end().read(ByteBuffer.wrap(into, offset, length));
      }
    };
  }

  @Override
  protected OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer[] rest = {ByteBuffer.wrap(bytes, offset, length)};
        while (rest[0].hasRemaining()) {
          socket.await(SelectionKey.OP_WRITE, 0);
          end().write(rest, 0, 1);
        }
      }
    };
  }

  @Override
  protected int available() {
    return end().available();
  }

  @Override
  protected void close() {
    socket.close();
  }

  @Override
  protected void shutdownInput() {
    end().inputShut = true;
    socket.changed();
  }

  @Override
  protected void shutdownOutput() {
    end().shutdownOutput();
  }

  @Override
  protected void sendUrgentData(int data) throws IOException {
    throw new IOException("Urgent data is not simulated.");
  }

  /** Returns the address that {@code SocketImpl} means: the peer's, or a listener's own. */
  private @Nullable InetSocketAddress named() {
    return socket instanceof TcpEnd end ? end.remote : socket.local;
  }

  @Override
  protected @Nullable InetAddress getInetAddress() {
    InetSocketAddress named = named();
    return named == null ? null : named.getAddress();
  }

  @Override
  protected int getPort() {
    InetSocketAddress named = named();
    return named == null ? 0 : named.getPort();
  }

  @Override
  protected int getLocalPort() {
    return socket.local == null ? 0 : socket.local.getPort();
  }

  @Override
  public void setOption(int option, Object value) throws SocketException {
    switch (option) {
      case SO_TIMEOUT -> timeoutMillis = (Integer) value;
      case SO_LINGER -> socket.options.put(standard(option), value instanceof Integer ? value : -1);
      default -> socket.options.put(standard(option), value);
    }
  }

  @Override
  public @Nullable Object getOption(int option) throws SocketException {
    return switch (option) {
      case SO_TIMEOUT -> timeoutMillis;
      case SO_BINDADDR -> socket.local == null ? null : socket.local.getAddress();
      default -> socket.option(standard(option));
    };
  }

  private static SocketOption<?> standard(int option) throws SocketException {
    return switch (option) {
      case SO_SNDBUF -> StandardSocketOptions.SO_SNDBUF;
      case SO_RCVBUF -> StandardSocketOptions.SO_RCVBUF;
      case SO_LINGER -> StandardSocketOptions.SO_LINGER;
      case IP_TOS -> StandardSocketOptions.IP_TOS;
      case SO_KEEPALIVE -> StandardSocketOptions.SO_KEEPALIVE;
      case SO_REUSEADDR -> StandardSocketOptions.SO_REUSEADDR;
      case TCP_NODELAY -> StandardSocketOptions.TCP_NODELAY;
      default -> throw new SocketException("The socket option " + option + " is not simulated.");
    };
  }
}
