package org.ordeal.suite;

import java.util.Collection;
import java.util.Collections;
import org.ordeal.cluster.simulation.worker.WorkerPool;

/**
 * The jobs that a machine runs at once.
 *
 * <p>A real cluster spends much of its time waiting for timeouts. So at least one simulated run
 * goes on beside it on two processors, and the cluster still has a processor of its own.
 *
 * @param processors at least 1
 */
public record MachineCapacity(int processors, long freeMebibytes) {

  /** One job at a time. */
  static final MachineCapacity SERIAL = new MachineCapacity(1, 0);

  private static final int CLUSTER_PROCESSORS = 3;
  private static final long CLUSTER_MEBIBYTES = 4_096;
  private static final int MAX_CLUSTERS = 4;

  /** Returns the number of jobs of one size that run side by side, if no others run. */
  public int atOnce(Footprint footprint) {
    return switch (footprint) {
      case PROCESSOR -> Math.max(1, simulatedBeside(0));
      case CLUSTER ->
          Math.clamp(
              Math.min(processors / CLUSTER_PROCESSORS, freeMebibytes / CLUSTER_MEBIBYTES),
              1,
              MAX_CLUSTERS);
      case MACHINE -> 1;
    };
  }

  /** Returns the number of simulated runs for which some real clusters leave room. */
  public int simulatedBeside(int clusters) {
    int taken = clusters * Math.clamp(processors - 1, 1, CLUSTER_PROCESSORS);
    long memory = (freeMebibytes - clusters * CLUSTER_MEBIBYTES) / WorkerPool.MEBIBYTES;
    return Math.clamp(memory, 0, Math.max(0, processors - taken));
  }

  /** Returns whether some jobs may run together. A single job always may. */
  boolean holds(Collection<Footprint> jobs) {
    int clusters = Collections.frequency(jobs, Footprint.CLUSTER);
    return jobs.size() <= 1
        || (!jobs.contains(Footprint.MACHINE)
            && clusters <= atOnce(Footprint.CLUSTER)
            && jobs.size() - clusters <= simulatedBeside(clusters));
  }
}
