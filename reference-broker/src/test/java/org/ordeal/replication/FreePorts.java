package org.ordeal.replication;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for servers that a test starts and stops. They lie below those that the system gives to
 * outgoing connections: a port from there, free a moment ago, is taken by any client on a busy
 * machine before the server comes to listen on it.
 */
public final class FreePorts {
  private static final int LOWEST = 10_240;
  private static final int EPHEMERAL = 32_768;
  private static final Path RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");

  /** Tests that run side by side never get the same port, also while its server is stopped. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(EPHEMERAL));

  private FreePorts() {}

  /** Ports that were free a moment ago, all different. */
  public static List<Integer> take(int count) throws IOException {
    int end = Math.max(LOWEST + 1_000, firstEphemeral());
    Set<Integer> found = new LinkedHashSet<>();
    while (found.size() < count) {
      // A broker also listens two ports below its own.
      int port = LOWEST + NEXT.getAndIncrement() % ((end - LOWEST) / 3) * 3 + 2;
      if (!found.contains(port) && isFree(port) && isFree(port - 2)) {
        found.add(port);
      }
    }
    return new ArrayList<>(found);
  }

  private static int firstEphemeral() throws IOException {
    return Files.isReadable(RANGE)
        ? Integer.parseInt(Files.readAllLines(RANGE).getFirst().strip().split("\\s+", 2)[0])
        : EPHEMERAL;
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
