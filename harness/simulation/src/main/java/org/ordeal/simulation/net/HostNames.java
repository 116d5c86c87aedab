package org.ordeal.simulation.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * The resolver of one process. As a JVM does, it reads the file that {@code jdk.net.hosts.file}
 * names, and remembers an answer for {@code sun.net.inetaddr.ttl} seconds. It asks no server.
 */
public final class HostNames {

  private record CachedAddress(InetAddress address, long untilNanos) {}

  private final Map<String, CachedAddress> cache = new HashMap<>();

  private HostNames() {}

  public static HostNames ofCaller() {
    return SimulatedProcess.current().service(HostNames.class, HostNames::new);
  }

  public InetAddress address(String name) throws UnknownHostException {
    long now = SimulatedThread.caller().kernel().nanos();
    CachedAddress cached = cache.get(name);
    if (cached == null || cached.untilNanos() <= now) {
      String literal = hosts().get(name);
      if (literal == null) {
        throw new UnknownHostException("Unable to resolve host " + name);
      }
      cached =
          new CachedAddress(
              InetAddress.getByAddress(name, InetAddress.ofLiteral(literal).getAddress()),
              now + Long.getLong("sun.net.inetaddr.ttl", 30) * 1_000_000_000);
      cache.put(name, cached);
    }
    return cached.address();
  }

  /** Returns the first name of an address, or else its numbers. */
  public String name(InetAddress address) {
    String literal = address.getHostAddress();
    return hosts().entrySet().stream()
        .filter(host -> host.getValue().equals(literal))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(literal);
  }

  private static Map<String, String> hosts() {
    Map<String, String> hosts = new LinkedHashMap<>(Map.of("localhost", "127.0.0.1"));
    String file = System.getProperty("jdk.net.hosts.file");
    try {
      if (file != null && Files.exists(Path.of(file))) {
        for (String line : Files.readAllLines(Path.of(file))) {
          String[] words = line.split(" ");
          for (int i = 1; i < words.length; i++) {
            hosts.putIfAbsent(words[i], words[0]);
          }
        }
      }
      return hosts;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
