package org.ordeal.runner.pool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.plan.RunPlan;

/**
 * Keeps clusters running from one run to the next, as long as they show no anomaly. Messages of
 * earlier runs are not read again. Never holds more clusters than runs were under way at once.
 * Thread-safe.
 */
public final class ClusterPool implements AutoCloseable {

  /** Workloads whose whole state is in their topics, which are new for each run. */
  private static final Set<String> WORKLOADS = Set.of("durability", "log");

  /** Requirements of faults that change no setting of a node, and not its group's members. */
  private static final Set<FaultRequirement> PLAIN =
      Set.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK, FaultRequirement.DISK);

  private final @Nullable Path directory;
  private final Queue<PooledCluster> idle = new ConcurrentLinkedQueue<>();
  private final Queue<PooledCluster> all = new ConcurrentLinkedQueue<>();

  private ClusterPool(@Nullable Path directory) {
    this.directory = directory;
  }

  /** Returns a pool that keeps nothing: every run starts a cluster of its own. */
  public static ClusterPool none() {
    return new ClusterPool(null);
  }

  /** Returns a pool whose clusters live in a directory, on the file system of the runs. */
  public static ClusterPool in(Path directory) {
    return new ClusterPool(directory.toAbsolutePath().normalize());
  }

  /** Returns whether a run may have a cluster in common with others. */
  static boolean mayShare(RunPlan plan) {
    return plan.request().cluster().runtime().equals("process")
        && WORKLOADS.contains(plan.workload().name())
        && PLAIN.containsAll(plan.needs().requirements().keySet())
        && plan.schedule().faults().stream().noneMatch(entry -> leavesDamage(entry.traits()))
        && (plan.needs().disks() == null || StoreDisks.PLAIN.equals(plan.needs().disks()));
  }

  /**
   * Returns whether a fault may leave hidden damage, or threaten more than recent messages. A
   * flipped bit, for example, would mostly hit a message of an earlier run, which nobody reads
   * again.
   */
  private static boolean leavesDamage(FaultTraits traits) {
    return traits.takes(LossCause.DAMAGED)
        || traits.has(Trait.FAILS_SYNCS, Trait.REBOOTS_WHEN_HEALED, Trait.FILLS_DISK);
  }

  /** Returns whether a run has shown nothing wrong with its cluster, not even a permitted loss. */
  static boolean leavesSound(Results results) {
    return results.verdict() == Verdict.PASS
        && results.messages().lost() + results.messages().unreadable() == 0
        && results.checks().values().stream().allMatch(check -> check.anomalies().isEmpty())
        && results.notes().stream().noneMatch(note -> note.kind() == Note.Kind.NODE_ENDED);
  }

  /** Returns a cluster that runs already if it fits, else a new one. */
  public ClusterLease lease(RunPlan plan, ClusterRuntime runtime, Launch launch)
      throws ClusterException, IOException, InterruptedException {
    PooledCluster running = idle.poll();
    if (running != null) {
      if (mayShare(plan) && running.fits(plan.request().faults().requests(), launch)) {
        try {
          running.renew(launch);
          return running;
        } catch (FaultException | IOException failed) {
          launch
              .progress()
              .accept("The running cluster cannot be used again: " + failed.getMessage());
        }
      }
      running.end();
    }
    if (directory == null || !mayShare(plan)) {
      return new ClusterLease.Exclusive(runtime.launch(launch));
    }
    Path home = directory.resolve(String.valueOf(launch.directory().getFileName()));
    Files.createDirectories(home.resolve("nodes"));
    try {
      PooledCluster started =
          new PooledCluster(
              plan.request().faults().requests(),
              launch.in(home),
              runtime.launch(launch.in(home)),
              launch.directory(),
              idle::add);
      all.add(started);
      return started;
    } catch (ClusterException failed) {
      PooledCluster.handOver(launch.in(home), launch.directory());
      throw new ClusterException(
          String.valueOf(failed.getMessage())
              .replace(home.toString(), launch.directory().toString()),
          failed);
    } catch (InterruptedException | RuntimeException failed) {
      PooledCluster.handOver(launch.in(home), launch.directory());
      throw failed;
    }
  }

  /**
   * Stops all clusters. No run may be under way.
   *
   * @throws EnvironmentException where their files cannot be moved to their last runs
   */
  @Override
  public void close() {
    all.forEach(pooled -> pooled.cluster().close());
    try {
      for (PooledCluster pooled : all) {
        pooled.end();
      }
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The files of a cluster in %s could not be moved to its last run: %s."
              .formatted(directory, unwritable),
          unwritable);
    }
  }
}
