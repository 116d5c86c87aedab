package org.ordeal.broker.node;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Mutual exclusion for requests that read a group's offset and commit the next one: pops, ordered
 * acknowledgements and resets. A lock is held until the commit has an outcome, so it belongs to no
 * thread. Thread-safe.
 */
public final class OffsetLocks {
  /** One queue as one group consumes it. */
  public record GroupQueue(String group, String topic, int queueId) {}

  private final Map<GroupQueue, Queue<CompletableFuture<Void>>> waiting = new HashMap<>();

  /** Takes a lock that is free, and returns whether it was. */
  public synchronized boolean tryLock(GroupQueue key) {
    return waiting.putIfAbsent(key, new ArrayDeque<>(1)) == null;
  }

  /** Takes a lock in order of the calls; completes when the caller has it. */
  public synchronized CompletableFuture<Void> lock(GroupQueue key) {
    var turn = new CompletableFuture<Void>();
    var queue = waiting.putIfAbsent(key, new ArrayDeque<>(1));
    if (queue == null) {
      turn.complete(null);
    } else {
      queue.add(turn);
    }
    return turn;
  }

  public synchronized boolean isLocked(GroupQueue key) {
    return waiting.containsKey(key);
  }

  /** Hands a lock to the next caller that waits, on another thread, or frees it. */
  public synchronized void unlock(GroupQueue key) {
    var queue = waiting.get(key);
    var next = queue == null ? null : queue.poll();
    if (next == null) {
      waiting.remove(key);
    } else {
      var _ = next.completeAsync(() -> null); // Else a line of refusals would fill the stack.
    }
  }
}
