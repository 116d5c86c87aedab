package org.ordeal.faults.disk.server;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.faults.disk.fuse.FuseRequest;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.volume.Volume;

/**
 * The storage of a disk whose data path is a TCP connection.
 *
 * <pre>
 * request  u64 attempt | u64 epoch | u32 length | the kernel's request
 * answer   i32 length, or negated errno | the answer for the kernel
 * </pre>
 *
 * <p>An attempt that was given up is never carried out, however late it arrives: it would overwrite
 * what was written since. Thread-safe.
 */
final class StorageEnd implements AutoCloseable {

  private final DirectPath direct;
  private final String name;
  private final ServerSocket listener;
  private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();
  private final Map<Long, InFlight> attempts = new ConcurrentHashMap<>();
  private final SecureRandom numbers = new SecureRandom();

  /** A request on one connection; its lock is held while it is carried out. */
  private static final class InFlight {
    private boolean givenUp;
  }

  private StorageEnd(Volume volume, String name, ServerSocket listener) {
    this.direct = new DirectPath(volume);
    this.name = name;
    this.listener = listener;
  }

  /** Listens on a free port of loopback. */
  static StorageEnd open(Volume volume, String name) throws IOException {
    StorageEnd end =
        new StorageEnd(volume, name, new ServerSocket(0, 128, InetAddress.getLoopbackAddress()));
    Thread.ofPlatform().daemon().name("storage-" + name).start(end::accept);
    return end;
  }

  /** {@code host:port} at which it listens. */
  String address() {
    return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
  }

  /**
   * Returns the number of an attempt that is about to be sent. It is random, so that no other
   * account of the machine can connect and guess one that would be carried out.
   */
  long expect() {
    long number;
    do {
      number = numbers.nextLong();
    } while (attempts.putIfAbsent(number, new InFlight()) != null);
    return number;
  }

  /**
   * An attempt was answered or given up. Waits while it is being carried out, so that it is done
   * before the next attempt and not after.
   */
  void noLongerExpect(long number) {
    InFlight attempt = attempts.remove(number);
    if (attempt != null) {
      synchronized (attempt) {
        attempt.givenUp = true;
      }
    }
  }

  boolean closed() {
    return listener.isClosed();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket socket = listener.accept();
        socket.setTcpNoDelay(true);
        accepted.add(socket);
        Thread.ofPlatform().daemon().name("storage-" + name).start(() -> serve(socket));
      } catch (IOException e) {
        return;
      }
    }
  }

  /** The storage end of one connection. */
  private void serve(Socket socket) {
    FuseRequest request = new FuseRequest();
    try (socket) {
      DataInputStream in =
          new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
      OutputStream out = socket.getOutputStream();
      while (true) {
        long attempt = in.readLong();
        long epoch = in.readLong();
        request.receive(in);
        InFlight wanted = attempts.get(attempt);
        if (wanted == null) {
          return; // given up: nobody reads this connection any more
        }
        int status;
        synchronized (wanted) {
          if (wanted.givenUp) {
            return;
          }
          status = apply(request, epoch);
        }
        ByteBuffer answer = request.answer().asSlice(0, Math.max(0, status)).asByteBuffer();
        out.write(ByteBuffer.allocate(4 + answer.limit()).putInt(status).put(answer).array());
      }
    } catch (IOException e) {
      // The connection ended, or was cut.
    } finally {
      accepted.remove(socket);
      request.free();
    }
  }

  private int apply(FuseRequest request, long epoch) {
    try {
      return direct.carry(request, epoch);
    } catch (ErrnoException e) {
      return -e.errno();
    } catch (IOException e) {
      return -Errno.EIO;
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : accepted) {
      socket.close();
    }
  }
}
