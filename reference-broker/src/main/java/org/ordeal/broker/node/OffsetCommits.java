package org.ordeal.broker.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Replica;

/**
 * Commits consumer offsets, several in one entry of the log: while one entry is on its way, what
 * comes meanwhile is gathered for the next. A later offset for the same queue replaces one that
 * still waits. Thread-safe.
 */
public final class OffsetCommits {
  private record Key(String group, String topic, int queueId) {}

  private static final int MAX_OFFSETS = 1000;
  private static final int MAX_WAITING = 20_000;

  private final Replica replica;
  private final Map<Key, ConsumerOffset> waiting = new LinkedHashMap<>();
  private CompletableFuture<AppendOutcome> next = new CompletableFuture<>();
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
  private Set<Key> underWay = Set.of();
  private boolean running;

  /** Commits to the log of this replica. */
  public OffsetCommits(Replica replica) {
    this.replica = replica;
  }

  /** Commits an offset; the future tells what became of the entry that carries it. */
  public CompletableFuture<AppendOutcome> commit(ConsumerOffset offset) {
    CompletableFuture<AppendOutcome> mine;
    synchronized (this) {
      var key = new Key(offset.group(), offset.topic(), offset.queueId());
      if (waiting.remove(key) == null && waiting.size() >= MAX_WAITING) {
        return CompletableFuture.completedFuture(
            new AppendOutcome.NotStored(Cause.BUSY, "Too many offsets wait."));
      }
      waiting.put(key, offset);
      mine = next;
      last = mine;
      if (running) {
        return mine;
      }
      running = true;
    }
    flush();
    return mine;
  }

  /**
   * Completes when all offsets given so far have an outcome. A pull is answered before its commit
   * has one, so a later request that sets or deletes an offset must not overtake it.
   */
  public synchronized CompletableFuture<?> earlier() {
    return last;
  }

  /** Returns whether a commit for the same group and queue may still have no outcome. */
  public synchronized boolean isPending(ConsumerOffset other) {
    var same = new Key(other.group(), other.topic(), other.queueId());
    return waiting.containsKey(same) || underWay.contains(same);
  }

  private void flush() {
    List<ConsumerOffset> batch;
    CompletableFuture<AppendOutcome> told;
    synchronized (this) {
      underWay = Set.copyOf(waiting.keySet());
      if (waiting.isEmpty()) {
        running = false;
        return;
      }
      batch = List.copyOf(waiting.values());
      waiting.clear();
      told = next;
      next = new CompletableFuture<>();
    }
    var entries = batch.stream().gather(Gatherers.windowFixed(MAX_OFFSETS)).toList();
    var _ =
        AppendOutcome.inTurn(entries, replica::commitOffsets)
            .whenCompleteAsync(
                (outcome, failure) -> {
                  told.complete(
                      failure == null ? outcome : new AppendOutcome.Unknown(failure.toString()));
                  flush();
                });
  }
}
