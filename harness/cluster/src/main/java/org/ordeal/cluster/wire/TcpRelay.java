package org.ordeal.cluster.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.io.IOUtils;

/** Forwards the connections of a port to some servers in turn. Thread-safe. */
final class TcpRelay implements AutoCloseable {

  /** Copies one direction of a connection until it ends. */
  interface StreamCopier {
    void copy(InputStream from, OutputStream to) throws IOException;
  }

  private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(1);

  private final ServerSocket port;
  private final List<InetSocketAddress> servers;
  private final StreamCopier requests;
  private final StreamCopier answers;
  private final AtomicInteger next = new AtomicInteger();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  /** Starts to accept connections. */
  TcpRelay(
      ServerSocket port,
      List<InetSocketAddress> servers,
      StreamCopier requests,
      StreamCopier answers) {
    this.requests = requests;
    this.port = port;
    this.servers = List.copyOf(servers);
    this.answers = answers;
    Thread.ofVirtual().name("relay").start(this::accept);
  }

  private void accept() {
    while (!port.isClosed()) {
      try {
        Socket client = port.accept();
        clients.add(client);
        Thread.startVirtualThread(() -> serve(client));
      } catch (IOException closed) {
        // Either the port was closed, or a client gave up before it was served.
      }
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket upstream = dial()) {
      client.setTcpNoDelay(true);
      upstream.setSoTimeout(0);
      Thread.startVirtualThread(() -> pass(client, upstream));
      answers.copy(upstream.getInputStream(), client.getOutputStream());
    } catch (IOException over) {
      // The client sees its connection end, as it would without the relay.
    } finally {
      clients.remove(client);
    }
  }

  private Socket dial() throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        int server = Math.floorMod(next.getAndIncrement(), servers.size());
        return WireConnection.dial(servers.get(server), DIAL_TIMEOUT);
      } catch (IOException e) {
        if (attempt == servers.size()) {
          throw e;
        }
      }
    }
  }

  private void pass(Socket from, Socket to) {
    try (from;
        to) {
      requests.copy(from.getInputStream(), to.getOutputStream());
    } catch (IOException over) {
      // Closing both ends the other direction too.
    }
  }

  /** Closes the port and all its connections. */
  @Override
  public void close() {
    IOUtils.closeQuietly(port);
    disconnect();
  }

  /** Closes the present connections. */
  void disconnect() {
    clients.forEach(IOUtils::closeQuietly);
  }
}
