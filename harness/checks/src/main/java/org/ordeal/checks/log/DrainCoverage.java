package org.ordeal.checks.log;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells which queues were read to their end from every replica. A queue that was read from some
 * nodes of a group only is neither complete nor decided: the others may have more, or less.
 */
final class DrainCoverage {

  /** By queue: nodes that other queues of its group were read from, and this one was not. */
  private final Map<QueueLog, Set<String>> leftOut = new HashMap<>();

  DrainCoverage(List<QueueLog> queues) {
    for (QueueLog queue : queues) {
      Set<String> asked = queue.drains.keySet();
      Set<String> missing = new TreeSet<>();
      for (QueueLog other : queues) {
        if (!Collections.disjoint(other.drains.keySet(), asked)) {
          missing.addAll(other.drains.keySet());
        }
      }
      missing.removeAll(asked);
      leftOut.put(queue, missing);
    }
  }

  private Set<String> leftOut(QueueLog queue) {
    return leftOut.getOrDefault(queue, Set.of());
  }

  /** Returns whether every replica of the queue was read to its end. */
  boolean complete(QueueLog queue) {
    return queue.drained() && leftOut(queue).isEmpty();
  }

  /**
   * Returns whether it is known of every message of the queue if any replica serves it. A replica
   * that ends before the others is known to serve no more.
   */
  boolean decided(QueueLog queue) {
    return queue.answered() && leftOut(queue).isEmpty();
  }

  /** Returns why a queue is not covered: queue, node and reason. */
  String reason(QueueLog queue) {
    if (queue.drains.isEmpty()) {
      return queue.key + ": no final read";
    }
    return queue.drains.values().stream()
        .filter(drain -> !drain.complete)
        .min(Comparator.comparing(drain -> drain.endsShort))
        .map(drain -> "%s on %s: %s".formatted(queue.key, drain.node, drain.failure))
        .orElseGet(
            () ->
                "%s on %s: no final read".formatted(queue.key, String.join(", ", leftOut(queue))));
  }
}
