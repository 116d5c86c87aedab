package org.ordeal.stores.trial;

import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;

/**
 * Pulls all queues of a started store as a consumer does. The queue that is furthest back in the
 * log is pulled next, so that a log which exceeds the memory is read from the disk only once.
 */
final class TrialConsumer {
  private static final int BATCH = 128;

  private static final class Cursor {
    final String topic;
    final int queue;
    final long limit;
    final OffsetRanges served = new OffsetRanges();
    long next;
    long position;

    /** The end of the queue before the deliveries of the trial. */
    long end;

    Cursor(String topic, int queue, long first, long limit) {
      this.topic = topic;
      this.queue = queue;
      this.limit = limit;
      next = first;
      end = limit;
    }
  }

  private final Reflected store;
  private final Map<String, OffsetRanges> delivered = new HashMap<>();

  TrialConsumer(Reflected store) {
    this.store = store;
  }

  void readInto(Properties answer) throws ReflectiveOperationException {
    Queue<Cursor> cursors = new PriorityQueue<>(Comparator.comparingLong(queue -> queue.position));
    for (var topic : store.map("getConsumeQueueTable").entrySet()) {
      for (Object queue : List.copyOf(((Map<?, ?>) topic.getValue()).keySet())) {
        long first = store.number("getMinOffsetInQueue", topic.getKey(), queue);
        long limit = store.number("getMaxOffsetInQueue", topic.getKey(), queue);
        cursors.add(new Cursor((String) topic.getKey(), (Integer) queue, first, limit));
      }
    }
    for (Cursor cursor = cursors.poll(); cursor != null; cursor = cursors.poll()) {
      if (cursor.next < cursor.limit) {
        cursor.next = Math.max(cursor.next + 1, pull(cursor));
        cursors.add(cursor);
      } else {
        String name = cursor.topic + "/" + cursor.queue;
        answer.put(TrialAnswer.SERVED.key(name), cursor.served.toString());
        answer.put(TrialAnswer.END.key(name), String.valueOf(cursor.end));
      }
    }
    delivered.forEach(
        (queue, offsets) -> answer.put(TrialAnswer.DELIVERED.key(queue), offsets.toString()));
  }

  /** Returns the offset at which the broker says to go on. */
  private long pull(Cursor cursor) throws ReflectiveOperationException {
    Reflected result;
    try {
      result =
          store.get("getMessage", "trial", cursor.topic, cursor.queue, cursor.next, BATCH, null);
    } catch (InvocationTargetException failedPull) {
      if (failedPull.getCause() instanceof Error ofMachine) {
        throw ofMachine;
      }
      return cursor.next;
    }
    for (Object record : (List<?>) result.get("getMessageBufferList").target()) {
      ByteBuffer bytes = ((ByteBuffer) record).slice();
      MessageRecords.parse(bytes).ifPresent(message -> accept(cursor, message, bytes));
    }
    long next = result.number("getNextBeginOffset");
    result.call("release");
    return next;
  }

  private void accept(Cursor cursor, ParsedRecord message, ByteBuffer bytes) {
    if (message.queue() != cursor.queue
        || !message.topic().equals(cursor.topic)
        || message.offset() < cursor.next
        || message.offset() >= cursor.next + BATCH) {
      return;
    }
    cursor.position = bytes.getLong(28);
    int body = 88 + 12 * Integer.bitCount(bytes.getInt(36) & 0x30); // as in MessageRecords
    DeliveryStamp stamp =
        DeliveryStamp.read(bytes.slice(body, bytes.getInt(body - 4))).orElse(null);
    if (stamp == null) {
      cursor.served.add(message.offset());
      return;
    }
    cursor.end = Math.min(cursor.end, message.offset());
    if (!cursor.topic.equals(DeliveryStamp.TIMERS)) {
      delivered.computeIfAbsent(stamp.queueName(), _ -> new OffsetRanges()).add(stamp.offset());
    }
  }
}
