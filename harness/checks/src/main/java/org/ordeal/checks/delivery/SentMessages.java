package org.ordeal.checks.delivery;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.Subscription;

/** The messages of a history: who sent each, and where and since when a queue has it. */
final class SentMessages {

  /** One message. */
  static final class Message {
    final String value;
    final Operation send;

    /** The last message that its sender had got acknowledged for the same queue. */
    final @Nullable Message before;

    @Nullable Operation acknowledgement;

    /** Its queue; its topic as long as that is not known. */
    String queue;

    long offset = -1;
    long visibleNanos = Long.MAX_VALUE;

    /** Offsets at which it was seen: a broker may deliver a held message to its queue twice. */
    final Set<String> copies = new HashSet<>(2);

    /** An earlier message at its offset or behind it: if that is gone, a group may be ahead. */
    private @Nullable Sighting former;

    boolean drained;

    Message(String value, Operation send, @Nullable Message before) {
      this.value = value;
      this.send = send;
      this.before = before;
      this.queue = String.valueOf(send.key());
    }

    /** Returns the acknowledgement, or else the send. */
    Operation witness() {
      return acknowledgement == null ? send : acknowledgement;
    }
  }

  private record Sighting(Message message, long offset, long nanos) {}

  private final Map<String, Message> messages = new LinkedHashMap<>();
  private final Map<String, TreeMap<Long, Sighting>> queues = new HashMap<>();

  /** By process and queue. */
  private final Map<String, Message> lastAcknowledged = new HashMap<>();

  private boolean drained;

  /** Takes the next event of a client. */
  void take(Operation event) {
    boolean ok = event.type() == OperationType.OK;
    if (LogOperations.appends(event.f())) {
      String sender = event.process() + " " + event.key();
      if (event.type() == OperationType.INVOKE && event.value() instanceof String value) {
        messages.putIfAbsent(value, new Message(value, event, lastAcknowledged.get(sender)));
      } else if (ok) {
        Message message =
            event.value() instanceof String value ? get(value) : seen(event, event.value());
        if (message != null) {
          message.acknowledgement = event;
          lastAcknowledged.put(sender, message);
        }
      }
    } else if (ok && event.value() instanceof List<?> pairs) {
      boolean drain = event.f().equals(LogOperations.DRAIN);
      drained |= drain || event.f().equals(LogOperations.DRAIN_END);
      for (Object pair : drain || event.f().equals(LogOperations.POLL) ? pairs : List.of()) {
        Message message = seen(event, pair);
        if (message != null) {
          message.drained |= drain;
        }
      }
    }
  }

  /** Notes an {@code [offset, value]} of the queue of an event; null if nobody has sent it. */
  @Nullable Message seen(Operation event, @Nullable Object pair) {
    Message message = get(DeliveryHistory.valueOf(pair));
    if (message == null
        || !(pair instanceof List<?> parts && parts.get(0) instanceof Long offset)
        || offset < 0) {
      return message;
    }
    message.queue = Subscription.placeOf(event.key());
    message.offset = offset;
    message.visibleNanos = Math.min(message.visibleNanos, event.time());
    if (message.copies.add(message.queue + " " + offset)) {
      TreeMap<Long, Sighting> queue = queues.computeIfAbsent(message.queue, any -> new TreeMap<>());
      Map.Entry<Long, Sighting> next = queue.ceilingEntry(offset);
      if (next != null
          && (next.getKey().equals(offset) || next.getValue().nanos < message.send.time())) {
        message.former = next.getValue();
      }
      queue.put(offset, new Sighting(message, offset, event.time()));
    }
    return message;
  }

  @Nullable Message get(@Nullable String value) {
    return messages.get(value);
  }

  Collection<Message> all() {
    return messages.values();
  }

  /**
   * Returns whether a queue offers a message to every group that reads it. Other checks judge the
   * loss of one that is gone, or of those whose offsets it has taken.
   */
  boolean offers(Message message) {
    Sighting former = message.former;
    return (drained ? message.drained : isAt(message, message.queue, message.offset))
        && (former == null
            || (isAt(former.message, message.queue, former.offset)
                && former.message.drained == drained));
  }

  private boolean isAt(Message message, String queue, long offset) {
    Sighting there = queues.getOrDefault(queue, new TreeMap<>()).get(offset);
    return there != null && there.message == message;
  }
}
