package org.ordeal.broker.consume;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ordeal.broker.node.OffsetLocks;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Replica;

/**
 * The messages of one queue that the last ordered pop returned and that are not acknowledged yet.
 * While one of them is invisible, the group gets nothing from the queue. Immutable.
 *
 * <p>The group's offset stays at the first of them, and this is its metadata: both change in one
 * entry of the log, so the next leader goes on with them, and a reset of the offset ends the batch.
 *
 * <pre>
 *   popMillis  offset:visibleMillis:repeats,...  attemptId
 * </pre>
 *
 * @param attemptId names the pop; one that repeats it has lost the answer, and gets the messages
 *     again at once. Empty for none
 * @param messages by offset; acknowledged ones stay until all before them are acknowledged
 */
record OrderedBatch(long popMillis, String attemptId, Map<Long, Delivery> messages) {
  /** The {@code reviveQid} by which a receipt tells that its pop was ordered. */
  static final int REVIVE_QUEUE = 999;

  private static final OrderedBatch NONE = new OrderedBatch(0, "", Map.of());
  private static final long ACKNOWLEDGED = 0;

  /** State of one message: when it may be given out again, and how often it has been. */
  record Delivery(long visibleMillis, int repeats) {}

  /** Reads the batch of a queue, which has no messages where there is none. */
  static OrderedBatch of(Replica replica, OffsetLocks.GroupQueue queue) {
    var metadata = replica.consumerMetadata(queue.group(), queue.topic(), queue.queueId());
    if (metadata.isEmpty()) {
      return NONE;
    }
    var parts = metadata.split(" ", 3);
    var messages = new TreeMap<Long, Delivery>();
    for (var each : parts[1].split(",")) {
      var numbers = Arrays.stream(each.split(":")).mapToLong(Long::parseLong).toArray();
      messages.put(numbers[0], new Delivery(numbers[1], (int) numbers[2]));
    }
    return new OrderedBatch(Long.parseLong(parts[0]), parts[2], messages);
  }

  /** Returns the offset to commit for a batch with messages: past it once all are acknowledged. */
  ConsumerOffset offset(OffsetLocks.GroupQueue queue) {
    var left = new TreeMap<>(messages);
    long end = left.lastKey() + 1;
    while (!left.isEmpty() && left.firstEntry().getValue().visibleMillis == ACKNOWLEDGED) {
      left.pollFirstEntry();
    }
    if (left.isEmpty()) {
      return new ConsumerOffset(queue.group(), queue.topic(), queue.queueId(), end);
    }
    var metadata =
        left.entrySet().stream()
            .map(e -> e.getKey() + ":" + e.getValue().visibleMillis + ":" + e.getValue().repeats)
            .collect(Collectors.joining(",", popMillis + " ", " " + attemptId));
    return new ConsumerOffset(
        queue.group(), queue.topic(), queue.queueId(), left.firstKey(), metadata);
  }

  /** Returns whether a pop with this attempt id must pass the queue by. */
  boolean blocks(String attempt, long nowMillis) {
    return !isRepeatedBy(attempt)
        && messages.values().stream().anyMatch(each -> nowMillis < each.visibleMillis);
  }

  private boolean isRepeatedBy(String attempt) {
    return !attempt.isEmpty() && attempt.equals(attemptId);
  }

  /** Returns the batch of the next pop: messages of this batch count one delivery more. */
  OrderedBatch next(List<Long> offsets, String attempt, long nowMillis, long invisibleMillis) {
    var next = new TreeMap<Long, Delivery>();
    for (long offset : offsets) {
      var before = messages.get(offset);
      int repeats = before == null ? 0 : before.repeats + (isRepeatedBy(attempt) ? 0 : 1);
      next.put(offset, new Delivery(nowMillis + invisibleMillis, repeats));
    }
    return new OrderedBatch(nowMillis, attempt, next);
  }

  OrderedBatch acknowledged(long offset) {
    return hidden(offset, ACKNOWLEDGED);
  }

  /** Returns this batch with another time for one message, unless that is acknowledged. */
  OrderedBatch hidden(long offset, long visibleMillis) {
    var next = new TreeMap<>(messages);
    next.computeIfPresent(
        offset,
        (_, old) ->
            old.visibleMillis == ACKNOWLEDGED ? old : new Delivery(visibleMillis, old.repeats));
    return new OrderedBatch(popMillis, attemptId, next);
  }

  /** Returns {@code orderCountInfo}: the repeats of each message, then the least of them. */
  String counts(int queueId) {
    var text = new StringBuilder();
    messages.forEach(
        (offset, each) -> {
          if (each.repeats > 0) {
            text.append("0 qo" + queueId + "%" + offset + " " + each.repeats + ";");
          }
        });
    int min = messages.values().stream().mapToInt(Delivery::repeats).min().orElse(0);
    return text + "0 " + queueId + " " + min;
  }
}
