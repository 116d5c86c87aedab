package org.ordeal.runner.pool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.NodeState;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Results;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.store.FileTree;
import org.ordeal.runner.load.ClientLaunch;
import org.ordeal.workloads.client.ClientConfig;

/**
 * A cluster of a {@link ClusterPool}. It has a directory of its own: each run gets a copy of the
 * logs, and the last one the directories of the nodes, with their stores. For one thread at a time.
 */
final class PooledCluster implements ClusterLease {

  /** Bounds the length of the brokers' logs, and so the time of a restart. */
  private static final int MOST_RUNS = 12;

  private static final Set<String> DATA = Set.of("store", "disk", "tmp");
  private static final Set<String> CLIENT_SETUP = Set.of(ClientLaunch.FILE, "hosts", "tmp");

  private final List<FaultRequest> faults;
  private final Launch launch;
  private final RunningCluster cluster;
  private final Consumer<PooledCluster> giveBack;
  private final List<String> earlierRuns = new ArrayList<>();
  private Path run;
  private boolean copied;

  /** Creates a cluster that serves the run in the directory {@code run}. */
  PooledCluster(
      List<FaultRequest> faults,
      Launch launch,
      RunningCluster cluster,
      Path run,
      Consumer<PooledCluster> giveBack) {
    this.faults = faults;
    this.launch = launch;
    this.cluster = cluster;
    this.run = run;
    this.giveBack = giveBack;
  }

  @Override
  public RunningCluster cluster() {
    return cluster;
  }

  @Override
  public List<String> earlierRuns() {
    return List.copyOf(earlierRuns);
  }

  /**
   * Returns whether it is the cluster that a launch would start, with all servers running, and has
   * had no other faults. So each fault also hits a new store once, and findings can be attributed
   * to that fault.
   */
  boolean fits(List<FaultRequest> next, Launch wanted) {
    return faults.equals(next)
        && launch.system().digest().equals(wanted.system().digest())
        && launch.spec().equals(wanted.spec())
        && Objects.equals(launch.provisions().disks(), wanted.provisions().disks())
        && cluster.nodes().stream()
            .allMatch(node -> isClient(node) || node.state() == NodeState.RUNNING);
  }

  /** Starts new clients for the next run. */
  void renew(Launch next) throws IOException, FaultException, InterruptedException {
    cluster.restartClock(next.originNanos());
    for (ClusterNode client : cluster.nodes().stream().filter(PooledCluster::isClient).toList()) {
      client.kill();
      for (Path file : children(client.directory())) {
        if (!CLIENT_SETUP.contains(name(file))) {
          FileTree.delete(file);
        }
      }
      Path file = client.directory().resolve(ClientLaunch.FILE);
      ClientConfig.read(file).forNextRun(next.spec().clients(), next.originNanos()).write(file);
      client.start();
    }
    earlierRuns.add(name(run));
    run = next.directory();
    copied = false;
  }

  @Override
  public void close() throws IOException {
    for (ClusterNode node : cluster.nodes()) {
      if (isClient(node)) {
        endClient(node);
      }
      copyLogs(node.directory(), run.resolve("nodes").resolve(node.name()));
    }
    copied = true;
  }

  /** Kills a client, whose shutdown would remove its spare segment while the log is read. */
  private static void endClient(ClusterNode client) throws IOException {
    try {
      client.kill();
    } catch (FaultException stuck) {
      throw new IOException(stuck.getMessage(), stuck);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void judged(Results results) throws IOException {
    if (ClusterPool.leavesSound(results) && earlierRuns.size() + 1 < MOST_RUNS) {
      giveBack.accept(this);
    } else {
      end();
    }
  }

  /** Stops the cluster and hands its files to its last run. Harmless when called again. */
  void end() throws IOException {
    cluster.close();
    for (ClusterNode node : cluster.nodes()) {
      // The run has its copy; these may be the files of a renewal that failed.
      if (isClient(node) && copied) {
        FileTree.delete(node.directory());
      }
    }
    handOver(launch, run);
  }

  /** Moves the nodes of a cluster that has ended into the directory of a run, without secrets. */
  static void handOver(Launch ended, Path run) throws IOException {
    Path home = ended.directory();
    Secrets.of(ended.spec().brokerProperties()).erase(home);
    Secrets.of(ended.spec().nameServerProperties()).erase(home);
    for (Path node : children(home.resolve("nodes"))) {
      Path target = run.resolve("nodes").resolve(name(node));
      FileTree.delete(target);
      Files.move(node, target);
    }
    FileTree.delete(home);
  }

  private static void copyLogs(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path file : children(from)) {
      if (DATA.contains(name(file)) || name(file).startsWith(".")) {
        continue;
      }
      try {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
          copyLogs(file, to.resolve(name(file)));
        } else {
          Files.copy(file, to.resolve(name(file)), LinkOption.NOFOLLOW_LINKS);
        }
      } catch (NoSuchFileException gone) {
        // The node still runs, and has rotated or removed the file.
      }
    }
  }

  private static boolean isClient(ClusterNode node) {
    return node.member().kind() == NodeKind.CLIENT;
  }

  private static List<Path> children(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(directory)) {
      return children.toList();
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
