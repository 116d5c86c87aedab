package org.ordeal.simulation.net;

import java.io.Closeable;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** A socket as a kernel keeps it, whichever API its process uses. It is closed with its process. */
abstract sealed class MemorySocket implements Closeable permits TcpEnd, TcpListener {

  static final Map<SocketOption<?>, Object> DEFAULT_OPTIONS =
      Map.of(
          StandardSocketOptions.SO_SNDBUF,
          1 << 16,
          StandardSocketOptions.SO_RCVBUF,
          1 << 16,
          StandardSocketOptions.SO_LINGER,
          -1,
          StandardSocketOptions.IP_TOS,
          0,
          StandardSocketOptions.SO_KEEPALIVE,
          false,
          StandardSocketOptions.SO_REUSEADDR,
          false,
          StandardSocketOptions.TCP_NODELAY,
          false);

  final MemoryNetwork network = MemoryNetwork.present();
  final SimulatedProcess process;

  /** Only {@code SO_LINGER} has an effect. */
  final Map<SocketOption<?>, Object> options = new HashMap<>(DEFAULT_OPTIONS);

  final List<MemorySelector.MemoryKey> keys = new ArrayList<>(1);
  @Nullable InetSocketAddress local;
  boolean closed;

  private final long ownership;
  private final List<Thread> waiters = new ArrayList<>(1);

  MemorySocket(SimulatedProcess process) {
    this.process = process;
    this.ownership = process.own(this);
  }

  /** Returns the operations that would not block, as bits of {@code SelectionKey}. */
  abstract int readyOperations();

  /** Tells the other side that this socket was closed. */
  abstract void release();

  @Override
  public final void close() {
    if (!closed) {
      closed = true;
      process.disown(ownership);
      release();
      changed();
    }
  }

  /** Wakes whoever waits for this socket. */
  final void changed() {
    for (int i = 0; i < keys.size(); i++) {
      keys.get(i).changed();
    }
    for (int i = 0; i < waiters.size(); i++) {
      LockSupport.unpark(waiters.get(i));
    }
  }

  /**
   * Blocks until an operation is ready. An interrupt closes the socket, as for a virtual thread.
   *
   * @param timeoutMillis 0 for none
   */
  final void await(int operation, long timeoutMillis)
      throws SocketException, SocketTimeoutException {
    long deadline = network.kernel.nanos() + timeoutMillis * 1_000_000;
    Thread caller = Thread.currentThread();
    while (!closed && (readyOperations() & operation) == 0) {
      long left = deadline - network.kernel.nanos();
      if (timeoutMillis > 0 && left <= 0) {
        throw new SocketTimeoutException("Read timed out");
      }
      if (caller.isInterrupted()) {
        close();
        throw new SocketException("Closed by interrupt");
      }
      waiters.add(caller);
      if (timeoutMillis > 0) {
        LockSupport.parkNanos(left);
      } else {
        LockSupport.park();
      }
      waiters.remove(caller);
    }
    if (closed) {
      throw new SocketException("Socket closed");
    }
  }

  final <T> T option(SocketOption<T> option) {
    Object value = options.get(option);
    if (value == null) {
      throw new UnsupportedOperationException("'" + option + "' not supported");
    }
    return option.type().cast(value);
  }
}
