package org.ordeal.cluster.simulation.worker;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import org.ordeal.cluster.systems.ExecutedCode;

/**
 * One trial for a worker.
 *
 * @param rate operations a second of its load, from which the budget of steps follows
 * @param directory where the trial writes; inside, it is always {@link WorkerMain#ROOT}
 * @param builds each build that it starts
 * @param driver name of a {@code BiConsumer<String, BiConsumer<String, String>>} on the harness's
 *     class path, which is the trial's first process. It gets the request, and a receiver of events
 *     by kind and text
 */
public record TrialOrder(
    long seed,
    long rate,
    String directory,
    List<OrderedBuild> builds,
    String driver,
    String request)
    implements Serializable {

  /**
   * A build as a worker loads it.
   *
   * @param digest changes whenever a file of the build does
   * @param watched the internal names of the classes whose {@link ExecutedCode} the trial records
   */
  public record OrderedBuild(List<String> classPath, String digest, Set<String> watched)
      implements Serializable {}
}
