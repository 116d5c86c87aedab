package org.ordeal.workloads.client;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Watches what the nodes of a group tell of the ends of their queues, until every end is an end:
 * the same on all nodes, and for {@value #STABLE_MILLIS} ms. What stays undecided is reported for
 * each queue of each node, since a node that lags in one queue still has the last word on the
 * others.
 *
 * <p>Not thread-safe while it looks.
 */
final class EndWatch {

  static final int STABLE_MILLIS = 1_000;

  /** A node that names more than it serves may still be making the rest readable. */
  static final int UNSERVED_STABLE_MILLIS = 5_000;

  /**
   * Ends of a queue on one node.
   *
   * @param min first offset, as the node names it
   * @param named one past the last offset, as the node names it
   * @param served one past the last message that the node returns. Lower than {@code named} where a
   *     log was truncated below an index that was not: such a node's word on the end is worth
   *     nothing.
   */
  record Ends(long min, long named, long served) {}

  /**
   * Reason not to take a node's end of a queue for the end of the queue.
   *
   * @param endsShort whether the node has said all that it has to say, and another replica has more
   */
  record UncertainEnd(String reason, boolean endsShort) {}

  private record StableEnds(Ends ends, long sinceNanos) {}

  private final Map<String, Map<String, StableEnds>> held = new HashMap<>();
  private final Map<String, String> silent = new HashMap<>();
  private long lookedNanos;
  private long leastLag = Long.MAX_VALUE;
  private boolean gained;

  /**
   * Takes in one look at all nodes.
   *
   * @param nanos when
   * @param told by node, by queue; without the nodes that told nothing
   * @param reasons by node that told nothing: why
   */
  void look(long nanos, Map<String, Map<String, Ends>> told, Map<String, String> reasons) {
    lookedNanos = nanos;
    silent.clear();
    silent.putAll(reasons);
    held.keySet().retainAll(told.keySet());
    told.forEach(
        (node, ends) -> {
          Map<String, StableEnds> before = held.computeIfAbsent(node, any -> new HashMap<>());
          before.keySet().retainAll(ends.keySet());
          ends.forEach(
              (queue, end) ->
                  before.merge(
                      queue,
                      new StableEnds(end, nanos),
                      (old, now) -> old.ends.equals(now.ends) ? old : now));
        });
    long lag =
        told.values().stream()
            .flatMap(ends -> ends.entrySet().stream())
            .mapToLong(end -> furthest(end.getKey()) - end.getValue().served)
            .sum();
    gained = reasons.isEmpty() && lag < leastLag && leastLag != Long.MAX_VALUE;
    leastLag = reasons.isEmpty() ? Math.min(lag, leastLag) : leastLag;
  }

  /** Returns whether the replicas were closer to each other in the last look than ever before. */
  boolean gained() {
    return gained;
  }

  /** Returns whether every node has answered for so long, and no end has moved. */
  boolean stillFor(long nanos) {
    return silent.isEmpty()
        && held.values().stream()
            .flatMap(ends -> ends.values().stream())
            .allMatch(end -> lookedNanos - end.sinceNanos >= nanos);
  }

  /** Returns whether every node has answered in the last look, and all serve the same ends. */
  boolean agrees() {
    return silent.isEmpty()
        && held.values().stream()
            .flatMap(ends -> ends.entrySet().stream())
            .allMatch(end -> end.getValue().ends.served == furthest(end.getKey()));
  }

  private long furthest(String queue) {
    return held.values().stream()
        .map(queues -> queues.get(queue))
        .mapToLong(other -> other == null ? 0 : other.ends.served)
        .max()
        .orElse(0);
  }

  /** Returns whether every queue of every node that was looked at has come to its end. */
  boolean settled() {
    return silent.isEmpty()
        && held.entrySet().stream()
            .allMatch(
                node ->
                    node.getValue().keySet().stream()
                        .allMatch(queue -> uncertainEnd(node.getKey(), queue) == null));
  }

  /** Returns the reason not to trust a node's end of a queue; null where it is trusted. */
  @Nullable UncertainEnd uncertainEnd(String node, String queue) {
    StableEnds own = held.getOrDefault(node, Map.of()).get(queue);
    if (own == null) {
      return new UncertainEnd(
          silent.getOrDefault(node, "%s did not report the end of %s.".formatted(node, queue)),
          false);
    }
    long furthest = furthest(queue);
    long stillNanos = lookedNanos - own.sinceNanos;
    if (own.ends.served < furthest) {
      return new UncertainEnd(
          "%s ends queue %s at offset %d, another node of its group at %d."
              .formatted(node, queue, own.ends.served, furthest),
          stillNanos >= UNSERVED_STABLE_MILLIS * 1_000_000L);
    }
    int stable = own.ends.served == own.ends.named ? STABLE_MILLIS : UNSERVED_STABLE_MILLIS;
    return stillNanos >= stable * 1_000_000L
        ? null
        : new UncertainEnd(
            "The end of queue %s on %s kept changing.".formatted(queue, node), false);
  }
}
