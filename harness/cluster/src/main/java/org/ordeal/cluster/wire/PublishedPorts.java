package org.ordeal.cluster.wire;

import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.commons.lang3.function.Failable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.control.HostPort;

/**
 * Makes addresses on the loopback of the harness's container reachable through the ports that the
 * container publishes. No other route leads into an engine in a virtual machine. Thread-safe.
 *
 * <pre>
 *   8137       reports
 *   8138       live page
 *   8139-8160  NameServer, proxies and brokers, in the order of their first use
 * </pre>
 */
public final class PublishedPorts implements AutoCloseable {

  /** Environment variable that the harness's image sets to {@code true}. */
  public static final String VARIABLE = "ORDEAL_PUBLISHED_PORTS";

  /** Port of the live page in a container. */
  public static final int LIVE_PAGE = 8138;

  private static final int FIRST = 8139;
  private static final int LAST = 8160;
  private static final int MAX_LOOKS = 600;

  private final List<TcpRelay> servers = new ArrayList<>();
  private final Map<String, String> published = new HashMap<>();
  private final List<String> outside;

  private PublishedPorts(List<String> outside) {
    this.outside = outside;
  }

  /** Returns whether this process runs in the harness's image. */
  public static boolean inUse() {
    return Boolean.parseBoolean(System.getenv(VARIABLE));
  }

  /**
   * Returns the ports of this container. They have the same numbers outside, unless {@code
   * ORDEAL_PORTS_FILE} names a file with a line {@code host:port} for each. The engine chooses such
   * ports when it starts the container, so this waits up to a minute for the file.
   */
  public static PublishedPorts open() throws IOException, InterruptedException {
    String told = System.getenv("ORDEAL_PORTS_FILE");
    if (told == null) {
      return new PublishedPorts(
          IntStream.rangeClosed(FIRST, LAST).mapToObj(port -> "127.0.0.1:" + port).toList());
    }
    for (int look = 0; look < MAX_LOOKS; look++) {
      String text = Files.exists(Path.of(told)) ? Files.readString(Path.of(told)) : "";
      if (text.endsWith("\n") && text.lines().count() > LAST - FIRST) {
        return new PublishedPorts(text.lines().toList());
      }
      Thread.sleep(100);
    }
    throw new EnvironmentException(told + " does not name the container's published ports.");
  }

  /**
   * Returns the {@code host:port} at which clients outside reach an address; the same address where
   * the harness is in no container.
   *
   * @throws EnvironmentException if no port is left
   */
  public synchronized String publish(String address) {
    return inUse() ? published.computeIfAbsent(address, this::forward) : address;
  }

  private String forward(String address) {
    if (FIRST + servers.size() > LAST) {
      throw new EnvironmentException(
          "A cluster in a container can have %d brokers and proxies at most."
              .formatted(LAST - FIRST));
    }
    ServerSocket server = Failable.get(() -> new ServerSocket(FIRST + servers.size()));
    servers.add(
        new TcpRelay(
            server,
            List.of(HostPort.parse(address)),
            InputStream::transferTo,
            InputStream::transferTo));
    return outside.get(servers.size() - 1);
  }

  @Override
  public synchronized void close() throws IOException {
    servers.forEach(TcpRelay::close);
  }
}
