package org.ordeal.runner.run;

import java.time.Duration;
import java.util.List;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.history.NodeKind;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.workloads.control.Request;

/**
 * Looks for each broker's commit log on the broker's fault disk. A broker that keeps its log
 * elsewhere, because of a setting or of a path that it misreads, is hit by no disk fault, and such
 * a run would pass.
 */
final class LogPlacement {

  private LogPlacement() {}

  /**
   * Returns the brokers whose disks hold no message, after each group has acknowledged one.
   *
   * @param nodes of the cluster
   * @param bound time for the message to reach every replica
   */
  static List<String> brokersWithout(List<ClusterNode> nodes, RunClock clock, Duration bound)
      throws InterruptedException {
    return clock.poll(
        bound,
        () ->
            nodes.stream()
                .filter(node -> node.member().kind() == NodeKind.BROKER)
                .filter(node -> !StoreSearch.holdsEarly(node.store(), Request.Probe.VALUE))
                .map(ClusterNode::name)
                .toList(),
        List::isEmpty);
  }
}
