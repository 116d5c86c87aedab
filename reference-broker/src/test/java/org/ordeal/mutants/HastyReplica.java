package org.ordeal.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;

/**
 * Acknowledges what the leader has taken when the other members do not answer in time: with the
 * offset that the message will have if nothing goes wrong. What was acknowledged so is gone when
 * the leader goes.
 */
public final class HastyReplica extends ForwardingReplica {
  private final long timeoutMillis;
  private final OffsetCounter offsets;
  private long term = -1;

  /**
   * Makes a replica that waits for the others so long.
   *
   * @param timeoutMillis milliseconds; 0 to wait for nobody
   */
  public HastyReplica(Replica real, long timeoutMillis) {
    super(real);
    this.timeoutMillis = timeoutMillis;
    this.offsets = new OffsetCounter(real);
  }

  @Override
  public synchronized CompletableFuture<AppendOutcome> append(List<MessageDraft> messages) {
    var now = real.role();
    if (now.term() != term) {
      term = now.term();
      offsets.clear();
    }
    offsets.look(messages);
    var stored = real.append(messages);
    if (stored.isDone() || !now.leads()) {
      return stored;
    }
    var acknowledged = new AppendOutcome.Appended(positions(messages), System.currentTimeMillis());
    if (timeoutMillis == 0) {
      Reached.mark();
      return CompletableFuture.completedFuture(acknowledged);
    }
    var answer = stored.copy();
    CompletableFuture.delayedExecutor(timeoutMillis, TimeUnit.MILLISECONDS)
        .execute(
            () -> {
              if (answer.complete(acknowledged)) {
                Reached.mark();
              }
            });
    return answer;
  }

  private List<AppendOutcome.Position> positions(List<MessageDraft> messages) {
    var acknowledged = new ArrayList<AppendOutcome.Position>();
    for (var message : messages) {
      acknowledged.add(
          new AppendOutcome.Position(
              message.queueId(),
              offsets.next(message),
              real.status().maxCommitLogOffset(),
              message.body().length));
    }
    return acknowledged;
  }
}
