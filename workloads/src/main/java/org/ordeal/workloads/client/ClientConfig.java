package org.ordeal.workloads.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/**
 * Configuration of a client node: the JSON file that {@code -c} names.
 *
 * @param name name of the node, such as {@code c0}
 * @param nameServers {@code host:port} of each NameServer, as this node is to dial them
 * @param directory where it keeps its operation log, its own log and its control address
 * @param firstProcess first process number that it may use
 * @param endProcess one past the last process number that it may use
 * @param originNanos {@link System#nanoTime()} of the harness at the start of the run; the clock is
 *     one for all processes of a machine
 * @param controlAddress {@code host:port} to listen on for the harness; port 0 picks a free one
 * @param proxies {@code host:port} of the proxies that its load goes through, the preferred one
 *     first
 */
public record ClientConfig(
    String name,
    List<String> nameServers,
    String directory,
    int firstProcess,
    int endProcess,
    long originNanos,
    String controlAddress,
    List<String> proxies) {

  public ClientConfig {
    proxies = List.copyOf(proxies);
    nameServers = List.copyOf(nameServers);
    if (firstProcess < 0 || endProcess <= firstProcess) {
      throw new IllegalArgumentException(
          "Client node %s was given the process numbers from %d to %d, which is not a range."
              .formatted(name, firstProcess, endProcess));
    }
  }

  /** Returns whether the load uses the gRPC client. */
  public boolean speaksGrpc() {
    return !proxies.isEmpty();
  }

  /** First process number of warm-ups, whose values must not be taken for those of the load. */
  int firstWarmUpProcess() {
    return endProcess - (endProcess - firstProcess) / 8;
  }

  /** Number of process numbers that each client node of a run gets. */
  public static final int PROCESSES_PER_NODE = 4_000_000;

  /**
   * The configuration of the n-th client node of a run, with a range of process numbers of its own.
   *
   * @param number its number, from 0
   */
  public static ClientConfig ofNode(
      int number,
      String name,
      List<String> nameServers,
      Path directory,
      long originNanos,
      String controlAddress,
      List<String> proxies) {
    return new ClientConfig(
        name,
        nameServers,
        directory.toString(),
        Math.multiplyExact(number, PROCESSES_PER_NODE),
        Math.multiplyExact(number + 1, PROCESSES_PER_NODE),
        originNanos,
        controlAddress,
        proxies);
  }

  /**
   * Reads a configuration.
   *
   * @throws IOException if the file cannot be read or is no configuration; the message says why
   */
  public static ClientConfig read(Path file) throws IOException {
    try {
      return StableJson.mapper()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build()
          .readValue(file.toFile(), ClientConfig.class);
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }
}
