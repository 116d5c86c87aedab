package org.ordeal.simulation.net;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;
import org.ordeal.simulation.kernel.VirtualFacade;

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

  /** The options that were set. Only {@code SO_LINGER} and the sizes of buffers have an effect. */
  final Map<SocketOption<?>, Object> options = new HashMap<>();

  /** The channel by which its program uses it; null for a plain socket. */
  @Nullable Channel channel;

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
   * Blocks until an operation is ready. As in the JDK, an interrupt closes a channel, and the
   * socket of a virtual thread; a platform thread goes on waiting for a plain socket.
   *
   * @param timeoutMillis 0 for none
   */
  final void await(int operation, long timeoutMillis) throws IOException {
    long deadline = network.kernel.nanos() + timeoutMillis * 1_000_000;
    boolean interrupted = false;
    try {
      closeChannelIfInterrupted();
      while (!closed && (readyOperations() & operation) == 0) {
        long left = deadline - network.kernel.nanos();
        if (timeoutMillis > 0 && left <= 0) {
          throw new SocketTimeoutException("Read timed out");
        }
        interrupted |= Thread.interrupted(); // or no park would wait
        if (interrupted && SimulatedThread.caller().facade() instanceof VirtualFacade) {
          close();
          throw new SocketException("Closed by interrupt");
        }
        park(timeoutMillis > 0 ? left : 0);
        closeChannelIfInterrupted();
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (closed) {
      throw channel == null
          ? new SocketException("Socket closed")
          : new AsynchronousCloseException();
    }
  }

  private void closeChannelIfInterrupted() throws IOException {
    if (channel != null && Thread.currentThread().isInterrupted()) {
      channel.close();
      throw new ClosedByInterruptException();
    }
  }

  /** Waits for {@link #changed}; 0 stands for no timeout. */
  private void park(long timeoutNanos) {
    Thread caller = Thread.currentThread();
    waiters.add(caller);
    if (timeoutNanos > 0) {
      LockSupport.parkNanos(timeoutNanos);
    } else {
      LockSupport.park();
    }
    waiters.remove(caller);
  }

  final <T> T option(SocketOption<T> option) {
    Object value = options.getOrDefault(option, DEFAULT_OPTIONS.get(option));
    if (value == null) {
      throw new UnsupportedOperationException("'" + option + "' not supported");
    }
    return option.type().cast(value);
  }
}
