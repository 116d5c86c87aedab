package org.ordeal.cluster.wire;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The harness's client of RocketMQ's remoting protocol. A connection sends any bytes and keeps
 * whatever comes back: answers by the number of their request, and the server's own requests in
 * order. {@link #call} asks one question. Safe for use by several threads.
 */
public final class WireConnection implements AutoCloseable {

  private final Socket socket;
  private final Duration timeout;
  private final Object writing = new Object();
  private final Map<Integer, WireCommand> answers = new HashMap<>();
  private final Deque<WireCommand> requests = new ArrayDeque<>();
  private boolean closed;
  private volatile long readAtNanos = System.nanoTime();

  /** Result of waiting: what came, or why nothing did. */
  public record Incoming(Optional<WireCommand> command, boolean closed) {}

  /**
   * Connects to a server. The bound holds for the dial and for each write.
   *
   * @throws IOException where nobody listens
   */
  public WireConnection(InetSocketAddress server, Duration timeout) throws IOException {
    this.socket = dial(server, timeout);
    this.timeout = timeout;
    socket.setSoTimeout(0);
    Thread.ofVirtual().name("wire-reader").start(this::read);
  }

  /** Returns a connected socket; the bound holds for the dial and for each read. */
  static Socket dial(InetSocketAddress server, Duration timeout) throws IOException {
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(millis);
      socket.connect(server, millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Returns a connected socket; with TLS, it offers these application protocols (ALPN). */
  static Socket dial(WireEndpoint server, Duration timeout, String... protocols)
      throws IOException {
    Socket socket = dial(server.address(), timeout);
    if (!server.tls()) {
      return socket;
    }
    var factory = RunKeys.tls().context().getSocketFactory();
    String host = server.address().getHostString();
    SSLSocket encrypted = (SSLSocket) factory.createSocket(socket, host, socket.getPort(), true);
    SSLParameters parameters = encrypted.getSSLParameters();
    parameters.setApplicationProtocols(protocols);
    encrypted.setSSLParameters(parameters);
    return encrypted;
  }

  /**
   * Sends one request on a connection of its own, and waits for the answer.
   *
   * @throws java.net.ConnectException if nobody listens
   * @throws java.net.SocketTimeoutException if nothing came back in time
   * @throws java.io.EOFException if the server closed the connection instead of answering
   * @throws IOException on anything else
   */
  public static WireCommand call(
      WireEndpoint server, int code, Map<String, String> fields, byte[] body, Duration timeout)
      throws IOException {
    var sent = server.account() == null ? fields : server.account().sign(fields, body);
    Map<String, Object> header = WireFormat.header(code, 1, 0, sent);
    try (Socket socket = dial(server, timeout)) {
      socket.getOutputStream().write(WireFormat.frame(header, body, false));
      return WireFormat.read(socket.getInputStream());
    }
  }

  /** Sends one request without fields and body, and waits for the answer. */
  public static WireCommand call(WireEndpoint server, int code, Duration timeout)
      throws IOException {
    return call(server, code, Map.of(), timeout);
  }

  /** Sends one request with fields and no body, and returns the answer. */
  public static WireCommand call(
      WireEndpoint server, int code, Map<String, String> fields, Duration timeout)
      throws IOException {
    return call(server, code, fields, new byte[0], timeout);
  }

  /** Returns the JSON body of a successful answer, or a missing node after any failure. */
  public static JsonNode query(
      WireEndpoint server, int code, Map<String, String> fields, Duration timeout) {
    try {
      WireCommand answer = call(server, code, fields, timeout);
      return answer.succeeded() ? answer.json() : MissingNode.getInstance();
    } catch (IOException silent) {
      return MissingNode.getInstance();
    }
  }

  /** Sends bytes; a connection that the server has closed is seen when the answer is awaited. */
  public void send(byte[] frame) {
    Future<?> watchdog =
        ForkJoinPool.commonPool().schedule(this::close, timeout.toNanos(), TimeUnit.NANOSECONDS);
    try {
      synchronized (writing) {
        socket.getOutputStream().write(frame);
      }
    } catch (IOException e) {
      end();
    } finally {
      watchdog.cancel(false);
    }
  }

  /** Reads at most one more frame for some time, as a client that is overloaded. */
  public void pauseReading(Duration time) {
    readAtNanos = System.nanoTime() + time.toNanos();
  }

  private synchronized void end() {
    closed = true;
    notifyAll();
  }

  /** Waits for the answer to a request. */
  public Incoming answer(int opaque, Duration timeout) throws InterruptedException {
    return await(timeout, () -> Optional.ofNullable(answers.remove(opaque)));
  }

  /**
   * Waits for a request of the server.
   *
   * @param code its code, in which case those before it stay; 0 for the next one
   */
  public Incoming request(int code, Duration timeout) throws InterruptedException {
    return await(
        timeout,
        () -> {
          var first = requests.stream().filter(one -> code == 0 || one.code() == code).findFirst();
          first.ifPresent(requests::remove);
          return first;
        });
  }

  private synchronized Incoming await(Duration timeout, Supplier<Optional<WireCommand>> search)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      Optional<WireCommand> found = search.get();
      long left = deadline - System.nanoTime();
      if (found.isPresent() || closed || left <= 0) {
        return new Incoming(found, closed);
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }

  private void read() {
    try (InputStream in = socket.getInputStream()) {
      while (true) {
        keep(WireFormat.read(in));
        TimeUnit.NANOSECONDS.sleep(readAtNanos - System.nanoTime());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      // The server has closed the connection, or sends an invalid frame: both end the connection.
      end();
    }
  }

  private synchronized void keep(WireCommand command) {
    if (command.answers()) {
      answers.put(command.opaque(), command);
    } else {
      requests.add(command);
    }
    notifyAll();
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
