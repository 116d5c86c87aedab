package org.ordeal.cli.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ordeal.cluster.Systems;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Option;

/** The option {@code --dir}: the directory of a cluster for manual tests. */
final class ClusterDirectory {

  /**
   * The kernel derives start times from the time of day: when that is adjusted, they move along.
   */
  private static final long CLOCK_STEP_MILLIS = 10_000;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "store/cluster",
      description =
          "Where the cluster keeps configuration, logs and data. Default: ${DEFAULT-VALUE}.")
  Path directory;

  Path path() {
    return directory.toAbsolutePath().normalize();
  }

  /** The cluster that runs there; empty where none does, or its keeper was killed. */
  Optional<ClusterFile> running() {
    try {
      return ClusterFile.read(path()).filter(ClusterDirectory::kept);
    } catch (IOException e) {
      throw new UsageException(
          "The cluster in %s cannot be read: %s.".formatted(directory, e.getMessage()), e);
    }
  }

  /**
   * Writes down whose data the directory holds. Another version of a system may go on with them.
   *
   * @param system such as {@code rocketmq:5.5.0}
   * @throws UsageException where it holds those of another topology, or of the other broker
   */
  void claim(String system, Topology topology) throws IOException {
    String kind =
        "%s cluster of %s"
            .formatted(
                topology.label(),
                Systems.traits(system).lineage() == SystemTraits.Lineage.REFERENCE
                    ? "the reference broker"
                    : "RocketMQ");
    Path file = Files.createDirectories(path()).resolve("cluster.kind");
    if (Files.exists(file) && Files.exists(path().resolve("nodes"))) {
      String former = Files.readString(file).strip();
      if (!former.equals(kind)) {
        throw new UsageException(
            "%s has the data of a %s, which a %s cannot use: delete it, or name another place with --dir."
                .formatted(directory, former, kind));
      }
    }
    Files.writeString(file, kind + "\n");
  }

  static boolean kept(ClusterFile file) {
    return ProcessHandle.of(file.keeper())
        .flatMap(process -> process.info().startInstant())
        .filter(
            start -> Math.abs(start.toEpochMilli() - file.keeperStartMillis()) < CLOCK_STEP_MILLIS)
        .isPresent();
  }
}
