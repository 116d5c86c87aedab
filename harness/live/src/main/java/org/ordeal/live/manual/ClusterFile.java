package org.ordeal.live.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.FileTree;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import tools.jackson.core.JacksonException;

/**
 * {@code cluster.json}: what {@code ordeal cluster up} leaves for {@code status} and {@code down}.
 * It appears when the cluster is ready and disappears when it is stopped.
 *
 * @param system what runs
 * @param topology how
 * @param keeper process that keeps the cluster
 * @param keeperStartMillis when that started, in milliseconds since 1970: with the pid it
 *     identifies the process
 * @param nameServer where clients on this machine find the cluster, as {@code NAMESRV_ADDR} wants
 *     it
 * @param endpoints addresses of the proxies for gRPC clients, separated by semicolons
 * @param page address of the live page, with the secret that lets people break the cluster
 * @param nodes every node
 * @param account made for this cluster; null without access control
 */
public record ClusterFile(
    String system,
    Topology topology,
    long keeper,
    long keeperStartMillis,
    String nameServer,
    String endpoints,
    String page,
    List<NodeEntry> nodes,
    @Nullable Credentials account) {

  private static final String NAME = "cluster.json";

  public ClusterFile {
    nodes = List.copyOf(nodes);
  }

  /**
   * One node.
   *
   * @param name host name
   * @param kind what it does
   * @param address where it listens, empty for nodes that do not
   * @param pid its process when the cluster became ready
   * @param directory configuration and logs
   */
  public record NodeEntry(
      String name, String kind, String group, String address, long pid, String directory) {}

  /** Writes the file atomically, readable by its owner only. */
  public void write(Path directory) throws IOException {
    byte[] json =
        StableJson.mapper().build().writerWithDefaultPrettyPrinter().writeValueAsBytes(this);
    FileTree.replace(directory.resolve(NAME), json);
  }

  /** Reads the file; empty if it does not exist. */
  public static Optional<ClusterFile> read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    try {
      return Files.exists(file)
          ? Optional.of(StableJson.mapper().build().readValue(file.toFile(), ClusterFile.class))
          : Optional.empty();
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  public static void remove(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(NAME));
  }
}
