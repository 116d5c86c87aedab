package org.ordeal.mutants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;

/**
 * Offsets that a leader gives to messages when it receives them. It counts from the end that a
 * queue had when it was first asked about it. Not thread-safe, but for {@link #number}.
 */
public final class OffsetCounter {
  private record QueueKey(String topic, int queueId) {
    static QueueKey of(MessageDraft message) {
      return new QueueKey(message.topic(), message.queueId());
    }
  }

  private final Replica replica;
  private final Map<QueueKey, Long> next = new HashMap<>();

  public OffsetCounter(Replica replica) {
    this.replica = replica;
  }

  /** Looks up the ends of queues that are new; to be called before the messages are appended. */
  void look(List<MessageDraft> messages) {
    for (var message : messages) {
      next.computeIfAbsent(
          QueueKey.of(message), queue -> replica.maxOffset(queue.topic, queue.queueId));
    }
  }

  /** Gives a message the next offset of its queue. */
  long next(MessageDraft message) {
    return next.merge(QueueKey.of(message), 1L, Math::addExact) - 1;
  }

  /** Forgets all queues. */
  void clear() {
    next.clear();
  }

  /** Appends messages, and tells the offsets of this counter instead of those that they have. */
  public synchronized CompletableFuture<AppendOutcome> number(
      List<MessageDraft> messages,
      Function<List<MessageDraft>, CompletableFuture<AppendOutcome>> append) {
    look(messages);
    var offsets = messages.stream().map(this::next).toList();
    return append
        .apply(messages)
        .thenApply(
            outcome ->
                outcome instanceof AppendOutcome.Appended appended
                    ? told(appended, offsets)
                    : outcome);
  }

  private static AppendOutcome told(AppendOutcome.Appended appended, List<Long> offsets) {
    var told = new ArrayList<AppendOutcome.Position>();
    for (var position : appended.messages()) {
      long offset = offsets.get(told.size());
      if (offset != position.queueOffset()) {
        Reached.mark();
      }
      told.add(
          new AppendOutcome.Position(
              position.queueId(), offset, position.commitLogOffset(), position.encodedBytes()));
    }
    return new AppendOutcome.Appended(told, appended.storeTimestampMillis());
  }
}
