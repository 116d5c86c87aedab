package org.ordeal.scenes;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Questions that need no simulation, so that a real JVM can answer them too. */
public final class JdkScenes {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private JdkScenes() {}

  /** Both ends of a connection with buffers of 64 KiB. */
  private record Pair(SocketChannel client, SocketChannel served) implements AutoCloseable {
    static Pair open() throws IOException {
      try (ServerSocketChannel server = ServerSocketChannel.open()) {
        server.setOption(StandardSocketOptions.SO_RCVBUF, 1 << 16);
        server.bind(new InetSocketAddress(LOOPBACK, 0));
        SocketChannel client = SocketChannel.open();
        client.setOption(StandardSocketOptions.SO_SNDBUF, 1 << 16);
        client.connect(server.getLocalAddress());
        return new Pair(client, server.accept());
      }
    }

    @Override
    public void close() throws IOException {
      client.close();
      served.close();
    }
  }

  private static String outcome(Callable<?> call) {
    try {
      return String.valueOf(call.call());
    } catch (Exception thrown) {
      return thrown.getClass().getSimpleName();
    }
  }

  /** Returns the outcome of a call by a thread that is interrupted, and its status afterwards. */
  private static String interrupted(Thread.Builder builder, Callable<?> call)
      throws InterruptedException, ExecutionException {
    var task = new FutureTask<>(() -> outcome(call) + " " + Thread.interrupted());
    Thread thread = builder.start(task);
    thread.join(50); // Whether the call has begun changes no answer.
    thread.interrupt();
    return task.get();
  }

  public static Object writeMoreThanTheBuffersHold() throws IOException {
    try (Pair pair = Pair.open()) {
      pair.client.configureBlocking(false);
      int taken = pair.client.write(ByteBuffer.allocate(2 << 20));
      return 32 << 10 < taken && taken < 512 << 10;
    }
  }

  public static Object writeSeveralBuffersAndBlock() throws Exception {
    try (Pair pair = Pair.open()) {
      var reader =
          new FutureTask<>(() -> pair.served.socket().getInputStream().readAllBytes().length);
      Thread.ofPlatform().start(reader);
      long taken =
          pair.client.write(
              new ByteBuffer[] {ByteBuffer.allocate(1), ByteBuffer.allocate(1 << 20)});
      pair.client.close();
      return List.of(taken, reader.get());
    }
  }

  public static Object interruptBeforeTheStart() throws Exception {
    var task = new FutureTask<>(Thread::interrupted);
    Thread thread = new Thread(task);
    thread.interrupt();
    thread.start();
    return task.get();
  }

  public static Object interruptTheReadOfAChannel() throws Exception {
    try (Pair pair = Pair.open()) {
      return interrupted(Thread.ofPlatform(), () -> pair.client.read(ByteBuffer.allocate(1)))
          + " "
          + pair.client.isOpen();
    }
  }

  public static Object interruptTheAcceptOfAChannel() throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(LOOPBACK, 0));
      return interrupted(Thread.ofPlatform(), server::accept) + " " + server.isOpen();
    }
  }

  public static Object writeToAChannelWhileInterrupted() throws IOException {
    try (Pair blocking = Pair.open();
        Pair other = Pair.open()) {
      other.client.configureBlocking(false);
      Thread.currentThread().interrupt();
      return List.of(
          outcome(() -> other.client.write(ByteBuffer.allocate(1))),
          outcome(() -> blocking.client.write(ByteBuffer.allocate(1))),
          Thread.interrupted());
    }
  }

  public static Object readASocketWhileInterrupted() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
        Socket socket = new Socket(LOOPBACK, server.getLocalPort())) {
      socket.setSoTimeout(50);
      Thread.currentThread().interrupt();
      return outcome(socket.getInputStream()::read) + " " + Thread.interrupted();
    }
  }

  public static Object interruptTheReadOfAVirtualThread() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
        Socket socket = new Socket(LOOPBACK, server.getLocalPort())) {
      return interrupted(Thread.ofVirtual(), socket.getInputStream()::read);
    }
  }

  public static Object lockAFileTwice() throws IOException {
    Path file = Files.createTempFile("ordeal-lock", null);
    try (FileChannel first = FileChannel.open(file, WRITE);
        FileChannel second = FileChannel.open(file, WRITE)) {
      FileLock held = first.tryLock(0, 10, false);
      String overlapping = outcome(() -> second.tryLock(5, 10, false) != null);
      String beside = outcome(() -> second.tryLock(20, 10, false) != null);
      held.release();
      return List.of(overlapping, beside, outcome(() -> second.tryLock(5, 10, false) != null));
    } finally {
      Files.delete(file);
    }
  }

  public static Object selectAKeyThatIsStillSelected() throws IOException {
    try (Pair pair = Pair.open();
        Selector selector = Selector.open()) {
      pair.client.configureBlocking(false);
      SelectionKey key = pair.client.register(selector, SelectionKey.OP_WRITE);
      int first = selector.select();
      int again = selector.select();
      key.interestOps(SelectionKey.OP_READ);
      pair.served.write(ByteBuffer.allocate(1));
      int readableToo = selector.select();
      int operations = key.readyOps();
      selector.selectedKeys().clear();
      return List.of(first, again, readableToo, operations, selector.selectNow(), key.readyOps());
    }
  }

  public static Object readAfterThePeerHasClosed() throws IOException {
    try (Pair pair = Pair.open()) {
      pair.served.close();
      return pair.client.read(ByteBuffer.allocate(1));
    }
  }

  public static Object readAfterThePeerHasLeftDataUnread() throws IOException {
    try (Pair pair = Pair.open()) {
      pair.client.write(ByteBuffer.allocate(2));
      pair.served.read(ByteBuffer.allocate(1));
      pair.served.close();
      return outcome(() -> pair.client.read(ByteBuffer.allocate(1)));
    }
  }
}
