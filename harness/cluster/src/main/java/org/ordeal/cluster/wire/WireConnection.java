package org.ordeal.cluster.wire;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A connection that sends any bytes and keeps whatever comes back: answers by the number of their
 * request, and the server's own requests in order. Safe for use by several threads.
 */
public final class WireConnection implements AutoCloseable {

  private final Socket socket;
  private final OutputStream out;
  private final ReentrantLock writing = new ReentrantLock();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<Integer, WireAnswer> answers = new HashMap<>();
  private final Deque<WireAnswer> requests = new ArrayDeque<>();
  private boolean closed;

  /** Result of waiting: what came, or why nothing did. */
  public record Arrival(Optional<WireAnswer> command, boolean closed) {}

  /**
   * Dials.
   *
   * @throws IOException where nobody listens
   */
  public WireConnection(InetSocketAddress server, Duration atMost) throws IOException {
    this.socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.connect(server, Math.toIntExact(atMost.toMillis()));
      this.out = socket.getOutputStream();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    Thread.ofVirtual().name("conformance-reader").start(this::read);
  }

  /** Sends bytes; a connection that the server has closed is seen when the answer is awaited. */
  public void send(byte[] frame) {
    writing.lock();
    try {
      out.write(frame);
      out.flush();
    } catch (IOException e) {
      end();
    } finally {
      writing.unlock();
    }
  }

  private void end() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the answer to a request. */
  public Arrival answer(int opaque, Duration atMost) throws InterruptedException {
    return await(atMost, () -> Optional.ofNullable(answers.remove(opaque)));
  }

  /**
   * Waits for a request of the server.
   *
   * @param code its code, in which case those before it stay; 0 for the next one
   */
  public Arrival request(int code, Duration atMost) throws InterruptedException {
    return await(
        atMost,
        () -> {
          for (Iterator<WireAnswer> each = requests.iterator(); each.hasNext(); ) {
            WireAnswer request = each.next();
            if (code == 0 || request.code() == code) {
              each.remove();
              return Optional.of(request);
            }
          }
          return Optional.empty();
        });
  }

  private Arrival await(Duration atMost, Search search) throws InterruptedException {
    long left = atMost.toNanos();
    lock.lockInterruptibly();
    try {
      while (true) {
        Optional<WireAnswer> found = search.look();
        if (found.isPresent() || closed || left <= 0) {
          return new Arrival(found, closed);
        }
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  private interface Search {
    Optional<WireAnswer> look();
  }

  private void read() {
    try (DataInputStream in = new DataInputStream(socket.getInputStream())) {
      while (true) {
        int length = in.readInt();
        if (length < 4 || length > WireFormat.MOST_BYTES) {
          throw new IOException("a frame of " + length + " bytes");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        keep(WireFormat.read(frame));
      }
    } catch (IOException | RuntimeException e) {
      // The server has closed the connection, or sends what is no frame: both end it.
      end();
    }
  }

  private void keep(WireAnswer command) {
    lock.lock();
    try {
      if (command.answers()) {
        answers.put(command.opaque(), command);
      } else {
        requests.add(command);
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    try {
      socket.setSoLinger(true, 0);
      socket.close();
    } catch (IOException e) {
      // It is closed, or was never open.
    }
  }
}
