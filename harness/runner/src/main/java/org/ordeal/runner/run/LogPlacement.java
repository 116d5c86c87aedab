package org.ordeal.runner.run;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.history.NodeKind;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.workloads.control.Request;

/**
 * Looks for each broker's commit log on the broker's fault disk. A broker that keeps its log
 * elsewhere, because of a setting or of a path that it misreads, is hit by no disk fault, and such
 * a run would pass.
 */
final class LogPlacement {

  private static final long PAUSE_MILLIS = 250;

  private LogPlacement() {}

  /**
   * Returns the brokers whose disks hold no message, after each group has acknowledged one.
   *
   * @param nodes of the cluster
   * @param bound time for the message to reach every replica
   */
  static List<String> brokersWithout(List<ClusterNode> nodes, Duration bound)
      throws InterruptedException {
    long deadline = System.nanoTime() + bound.toNanos();
    while (true) {
      List<String> without =
          nodes.stream()
              .filter(node -> node.member().kind() == NodeKind.BROKER)
              .filter(node -> !StoreSearch.holdsEarly(node.store(), Request.Probe.VALUE))
              .map(ClusterNode::name)
              .toList();
      if (without.isEmpty() || System.nanoTime() > deadline) {
        return without;
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }
}
