package org.ordeal.runner.pool;

import java.io.IOException;
import java.util.List;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.Results;

/** Use of a cluster by one run. For one thread. */
public interface ClusterLease extends AutoCloseable {

  RunningCluster cluster();

  /** Returns the names of the runs that the cluster has served before. */
  default List<String> earlierRuns() {
    return List.of();
  }

  /** Returns the prefix of the run's topics, which no earlier run has used. */
  default String topicPrefix() {
    return earlierRuns().isEmpty() ? "ordeal" : "ordeal-r%d-".formatted(earlierRuns().size());
  }

  /** Ends the use; the logs of all nodes are in the run's directory afterwards. */
  @Override
  void close() throws IOException;

  /** Takes the results of the run, after {@link #close}. */
  default void judged(Results results) throws IOException {}

  /** A cluster that ends with its run. */
  record Exclusive(RunningCluster cluster) implements ClusterLease {
    @Override
    public void close() {
      cluster.close();
    }
  }
}
