package org.ordeal.simulation.net;

import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * One end of a TCP connection. What it sends arrives in order, and nothing is lost. As on Linux, a
 * write is short if it does not fit into the send buffer, which holds the bytes that travel and
 * those for which the peer's receive buffer has no room.
 */
final class TcpEnd extends MemorySocket {

  private static final int MIN_BUFFER_BYTES = 2 << 10;

  /** The size of a receive buffer unless its program sets another, and the limit of all sizes. */
  private static final int MAX_BUFFER_BYTES = 4 << 20;

  /**
   * Writes that follow each other within this time arrive together, as on a real host. With a delay
   * of its own for each write, Apache's replication fails in its handshake for minutes.
   */
  private static final long TOGETHER_NANOS = 10_000;

  /** Refused writes in a row after which a writer is taken to spin until its peer reads. */
  private static final int SPINNING_WRITES = 32;

  private static final long SPIN_PAUSE_NANOS = 2_000_000;

  private final Queue<ByteBuffer> received = new ArrayDeque<>();
  @Nullable InetSocketAddress remote;
  boolean connecting;
  boolean connected;
  boolean inputShut;
  boolean outputShut;

  private @Nullable TcpEnd peer;
  private boolean answered;
  private boolean peerFinished;
  private boolean reset;
  private int unreadByPeer;
  private int travelling;
  private int defaultSendBytes;
  private int refusedWrites;
  private long lastSentNanos = Long.MIN_VALUE / 2;
  private long lastArrivalNanos;

  /** The key of the process that has connected, of its target, and of this end's direction. */
  private long link;

  TcpEnd(SimulatedProcess process) {
    super(process);
  }

  void bind(InetSocketAddress wanted) {
    local = network.assign(wanted, link);
  }

  private void send(Runnable arrival) {
    long now = network.kernel.nanos();
    if (now - lastSentNanos > TOGETHER_NANOS) {
      lastArrivalNanos = Math.max(lastArrivalNanos, now + network.travelNanos(link));
      lastSentNanos = now;
    }
    network.kernel.after(lastArrivalNanos - now, arrival);
  }

  /** Begins to connect; {@link #finishConnect} follows once {@code OP_CONNECT} is ready. */
  void connect(InetSocketAddress target) throws UnknownHostException {
    if (target.isUnresolved()) {
      throw new UnknownHostException(target.getHostString());
    }
    link = Keys.of(process.key(), Keys.of(target.getAddress().hashCode(), target.getPort()));
    if (local == null) {
      bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }
    defaultSendBytes = network.sendBufferBytes(link);
    remote = target;
    connecting = true;
    send(() -> reach(target));
  }

  private void reach(InetSocketAddress target) {
    TcpListener listener = network.listener(target);
    Runnable answer =
        () -> {
          answered = true;
          changed();
        };
    if (listener == null || closed) {
      network.kernel.after(network.travelNanos(~link), answer);
      return;
    }
    TcpEnd accepted = new TcpEnd(listener.process);
    accepted.link = ~link;
    accepted.defaultSendBytes = network.sendBufferBytes(~link);
    accepted.options.putAll(listener.options);
    accepted.local = listener.local;
    // A listener learns the address of its peer, and no name.
    InetSocketAddress own = Objects.requireNonNull(local);
    accepted.remote =
        new InetSocketAddress(
            InetAddress.ofLiteral(own.getAddress().getHostAddress()), own.getPort());
    accepted.connected = true;
    accepted.peer = this;
    peer = accepted;
    accepted.send(answer);
    listener.offer(accepted);
  }

  boolean finishConnect() throws ConnectException {
    if (connecting && answered) {
      connecting = false;
      if (peer == null) {
        throw new ConnectException("Connection refused");
      }
      connected = true;
    }
    return connected;
  }

  @Override
  int readyOperations() {
    if (!connected) {
      return connecting && answered ? OP_CONNECT : 0;
    }
    boolean readable = !received.isEmpty() || peerFinished || reset || inputShut;
    return (readable ? OP_READ : 0) | (room() > 0 || reset ? OP_WRITE : 0);
  }

  /** Returns the free bytes of the send buffer. Linux doubles the size that a program asks for. */
  private int room() {
    int sendBytes =
        options.get(StandardSocketOptions.SO_SNDBUF) instanceof Integer asked
            ? 2 * Math.clamp(asked, MIN_BUFFER_BYTES, MAX_BUFFER_BYTES)
            : defaultSendBytes;
    int waiting = Math.max(travelling, unreadByPeer - Objects.requireNonNull(peer).receiveBytes());
    return Math.max(0, sendBytes - waiting);
  }

  private int receiveBytes() {
    return options.get(StandardSocketOptions.SO_RCVBUF) instanceof Integer asked
        ? Math.clamp(asked, MIN_BUFFER_BYTES, MAX_BUFFER_BYTES)
        : MAX_BUFFER_BYTES;
  }

  int available() {
    return received.stream().mapToInt(ByteBuffer::remaining).sum();
  }

  /** Reads without blocking; returns -1 at the end. As in Linux, data comes before a reset. */
  int read(ByteBuffer into) throws SocketException {
    if (received.isEmpty() || inputShut) {
      if (peerFinished || inputShut) {
        return -1;
      }
      if (reset) {
        throw new SocketException("Connection reset");
      }
      return 0;
    }
    int total = 0;
    while (into.hasRemaining() && !received.isEmpty()) {
      ByteBuffer packet = received.element();
      int length = Math.min(packet.remaining(), into.remaining());
      into.put(into.position(), packet, packet.position(), length);
      into.position(into.position() + length);
      if (!packet.position(packet.position() + length).hasRemaining()) {
        received.remove();
      }
      total += length;
    }
    Objects.requireNonNull(peer).wasRead(total);
    return total;
  }

  private void wasRead(int bytes) {
    boolean wasFull = room() == 0;
    unreadByPeer -= bytes;
    if (wasFull) {
      changed();
    }
  }

  private void hasArrived(int bytes) {
    boolean wasFull = room() == 0;
    travelling -= bytes;
    if (wasFull) {
      changed();
    }
  }

  static long remaining(ByteBuffer[] buffers, int first, int count) {
    long bytes = 0;
    for (int i = first; i < first + count; i++) {
      bytes += buffers[i].remaining();
    }
    return bytes;
  }

  /** Writes as much as the send buffer takes, without blocking. */
  int write(ByteBuffer[] buffers, int first, int count) throws IOException {
    if (reset || outputShut) {
      throw new SocketException("Broken pipe");
    }
    long wanted = remaining(buffers, first, count);
    byte[] packet = new byte[(int) Math.min(wanted, room())];
    for (int i = first, at = 0; at < packet.length; i++) {
      int length = Math.min(buffers[i].remaining(), packet.length - at);
      buffers[i].get(packet, at, length);
      at += length;
    }
    if (packet.length > 0) {
      SimulatedThread.caller().didSend();
      unreadByPeer += packet.length;
      travelling += packet.length;
      transmit(packet);
      refusedWrites = 0;
    } else if (wanted > 0 && ++refusedWrites > SPINNING_WRITES) {
      SimulatedThread.caller().delay(SPIN_PAUSE_NANOS);
    }
    return packet.length;
  }

  private void transmit(byte[] packet) {
    int head = network.firstPartBytes(link, packet.length);
    send(() -> deliver(ByteBuffer.wrap(packet, 0, head)));
    if (head < packet.length) {
      lastArrivalNanos += network.gapNanos(link, lastArrivalNanos);
      send(() -> deliver(ByteBuffer.wrap(packet, head, packet.length - head)));
    }
  }

  private void deliver(ByteBuffer part) {
    hasArrived(part.remaining());
    Objects.requireNonNull(peer).receive(part);
  }

  private void receive(ByteBuffer part) {
    if (closed) {
      sendReset();
    } else {
      received.add(part);
      changed();
    }
  }

  void shutdownOutput() {
    TcpEnd other = peer;
    if (other != null && !outputShut) {
      send(
          () -> {
            other.peerFinished = true;
            other.changed();
          });
    }
    outputShut = true;
  }

  private void sendReset() {
    TcpEnd other = peer;
    if (other != null) {
      send(
          () -> {
            other.reset = true;
            other.changed();
          });
    }
  }

  /** Closes with a reset. */
  void abort() {
    options.put(StandardSocketOptions.SO_LINGER, 0);
    close();
  }

  @Override
  void release() {
    if (!received.isEmpty() || option(StandardSocketOptions.SO_LINGER) == 0) {
      sendReset();
    } else {
      shutdownOutput();
    }
    received.clear();
  }
}
