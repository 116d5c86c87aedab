package org.ordeal.checks.log;

import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.Operation;

/**
 * Tells messages that a node may have deleted by its own rule: they were sent before the time of a
 * {@link MessagesExpired}, to the second, and the node begins their queue behind them. A message
 * that is missing behind the beginning is lost, however old. Not thread-safe.
 */
final class Expiry {

  private static final long SECOND = 1_000_000_000;

  /** By second of the run: the position of its first event. */
  private final TreeMap<Long, Integer> seconds = new TreeMap<>();

  private long second = Long.MIN_VALUE;
  private int horizon = ValueRecords.NONE;

  /** Takes the next event. */
  void take(Operation event, int position) {
    if (event.time() / SECOND > second) {
      second = event.time() / SECOND;
      seconds.put(second, position);
    }
    if (event.byNemesis() && ClusterEvent.of(event) instanceof MessagesExpired old) {
      Map.Entry<Long, Integer> next = seconds.higherEntry(old.beforeNanos() / SECOND);
      horizon = Math.max(horizon, next == null ? position : next.getValue());
    }
  }

  /** Returns whether what was sent at a position of the history may have expired. */
  boolean isOld(long sentAt) {
    return sentAt < horizon;
  }

  /** Returns whether a node has let the message at an offset expire. */
  boolean on(QueueLog.NodeDrain drain, long offset, long sentAt) {
    return offset < drain.min && isOld(sentAt);
  }

  /** Returns whether every node has, and no other message has taken its offset. */
  boolean everywhere(QueueLog queue, long offset, int value, long sentAt) {
    int latest = queue.latestValue(offset);
    return (latest == value || latest == OffsetTable.NOTHING)
        && !queue.drains.isEmpty()
        && queue.drains.values().stream().allMatch(drain -> on(drain, offset, sentAt));
  }
}
