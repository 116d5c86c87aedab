package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/** A message of the index as consumer groups meet it: where, and since when, a queue offers it. */
final class QueuedMessage {
  final String value;
  final SendOp send;
  final @Nullable Operation acknowledgement;

  /** The last message that its sender had got acknowledged for the same queue. */
  @Nullable QueuedMessage before;

  /** Its queue; its topic if that is not known. */
  String queue;

  long offset = -1;
  long visibleNanos = Long.MAX_VALUE;

  /** Places at which it was seen: a broker may deliver a held message to its queue twice. */
  final List<QueueOffset> copies = new ArrayList<>(1);

  /**
   * Whether its queue offers it to every group. Other checks judge the loss of a message that is
   * gone, or of those whose offsets it has taken.
   */
  boolean offered;

  /** An earlier message at its offset or behind it: if that is gone, a group may be ahead. */
  private @Nullable QueueOccupant former;

  private record QueueOccupant(IndexedMessage message, long offset, long nanos) {}

  private QueuedMessage(History history, SendOp send) {
    this.value = send.message().value();
    this.send = send;
    this.acknowledgement = history.acknowledgement(send.message());
    this.queue = send.key();
  }

  /** Places every message that was sent. Listeners count until the groups have settled. */
  static Map<IndexedMessage, QueuedMessage> of(History history) {
    Map<IndexedMessage, QueuedMessage> all = new LinkedHashMap<>();
    history.messages().stream()
        .map(history::send)
        .filter(Objects::nonNull)
        .forEach(send -> all.put(send.message(), new QueuedMessage(history, send)));
    int settledAt =
        history.ok(SettleOp.class).mapToInt(Op::completedAt).min().orElse(Integer.MAX_VALUE);
    Map<String, NavigableMap<Long, QueueOccupant>> queues = new HashMap<>();
    Map<String, QueuedMessage> lastAcknowledged = new HashMap<>();
    for (Op op : history.all(Op.class).toList()) {
      if (op instanceof SendOp send) {
        QueuedMessage message = Objects.requireNonNull(all.get(send.message()));
        String sender = send.invocation().process() + " " + send.key();
        QueuedMessage last =
            send.ok() ? lastAcknowledged.put(sender, message) : lastAcknowledged.get(sender);
        message.before = send.equals(message.send) ? last : message.before;
        message.place(new QueueOffset(send.key(), send.offset()), send.endNanos(), queues);
      }
      boolean consumed =
          op instanceof ConsumeOp
              && op.outcome() != OperationType.INVOKE
              && op.completedAt() < settledAt;
      for (Sighting seen : op.sightings()) {
        QueuedMessage message = all.get(seen.message());
        if (message != null && (consumed || seen.isDirect())) {
          message.place(seen.place(), consumed ? op.startNanos() : op.endNanos(), queues);
        }
      }
    }
    boolean read = history.finalReads().anyMatch(Op::ok);
    all.forEach(
        (indexed, message) -> {
          var queue = queues.getOrDefault(message.queue, new TreeMap<>());
          QueueOccupant there = queue.get(message.offset);
          QueueOccupant former = message.former;
          boolean last = there != null && there.message.equals(indexed);
          // If replicas differ at an offset, which fails the run, a group gets only one message.
          boolean replaced = there != null && !last && history.survived(there.message);
          message.offered =
              (read ? history.survived(indexed) && !replaced : last)
                  && (former == null
                      || (former.equals(queue.get(former.offset))
                          && history.survived(former.message) == read));
        });
    return all;
  }

  private void place(
      QueueOffset at, long nanos, Map<String, NavigableMap<Long, QueueOccupant>> queues) {
    if (at.offset() < 0) {
      return;
    }
    queue = at.queue();
    offset = at.offset();
    visibleNanos = Math.min(visibleNanos, nanos);
    if (!copies.contains(at)) {
      copies.add(at);
      var occupants = queues.computeIfAbsent(queue, any -> new TreeMap<>());
      var next = occupants.ceilingEntry(offset);
      if (next != null && (next.getKey() == offset || next.getValue().nanos < send.startNanos())) {
        former = next.getValue();
      }
      occupants.put(offset, new QueueOccupant(send.message(), offset, nanos));
    }
  }

  /** Returns the acknowledgement, or else the invocation of the send. */
  Operation witness() {
    return acknowledgement == null ? send.invocation() : acknowledgement;
  }
}
