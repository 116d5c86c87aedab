package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.MessageType;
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

  /**
   * The previous message of its queue, of any sender, also if a loss took it; both were there once.
   */
  @Nullable QueuedMessage previous;

  /** Its queue; its topic if that is not known. */
  String queue;

  long offset = -1;
  long visibleNanos = Long.MAX_VALUE;

  /** Places at which it was seen: a broker may deliver a held message to its queue twice. */
  final List<QueueOffset> copies = new ArrayList<>(1);

  /** Whether its queue has it in the end. Other checks judge a message that is gone. */
  boolean offered;

  /**
   * A message that stood at its offset or behind it, and is gone from there: a group may be ahead.
   */
  @Nullable QueueOccupant former;

  /** The highest offset from which it is gone; -1 for none. */
  long vacated = -1;

  /** The messages that were seen at its offset, or behind it before it was sent. */
  private final List<QueueOccupant> rivals = new ArrayList<>(0);

  private int placedAt;

  /** A message at an offset, and the first operation that showed it there. */
  record QueueOccupant(QueuedMessage message, long offset, Op shown) {
    boolean isInFinalRead(History history) {
      QueueOffset place = new QueueOffset(message.queue, offset);
      return history.finalPlaces(message.send.message()).contains(place);
    }
  }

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
        message.place(new QueueOffset(send.key(), send.offset()), op, queues);
      }
      boolean consumed =
          op instanceof ConsumeOp
              && op.outcome() != OperationType.INVOKE
              && op.completedAt() < settledAt;
      for (Sighting seen : op.sightings()) {
        QueuedMessage message = all.get(seen.message());
        if (message != null && (consumed || seen.isDirect())) {
          message.place(seen.place(), op, queues);
        }
      }
    }
    boolean read = history.finalReads().anyMatch(Op::ok);
    Predicate<QueueOccupant> stays =
        one ->
            read
                ? one.isInFinalRead(history)
                : one.equals(
                    queues.getOrDefault(one.message.queue, new TreeMap<>()).get(one.offset));
    for (QueuedMessage one : all.values()) {
      one.close(read ? history.survived(one.send.message()) : one.isLastIn(queues), stays);
    }
    Map<String, QueuedMessage> ends = new HashMap<>();
    all.values().stream()
        .filter(QueuedMessage::isOfferedOnce)
        .sorted(Comparator.comparingLong(one -> one.offset))
        .forEachOrdered(one -> one.previous = ends.put(one.queue, one));
    linkLost(all.values());
    return all;
  }

  /**
   * Links each lost message to the message that its broker had stored just before it. An offset may
   * have had several messages; the last one that was sent before the acknowledgement counts.
   */
  private static void linkLost(Collection<QueuedMessage> all) {
    List<QueuedMessage> lost =
        all.stream().filter(one -> !one.offered && one.isAcknowledgedOnce()).toList();
    if (lost.isEmpty()) {
      return;
    }
    Map<QueueOffset, List<QueuedMessage>> occupants = new HashMap<>();
    for (QueuedMessage one : all) {
      one.copies.forEach(
          place -> occupants.computeIfAbsent(place, any -> new ArrayList<>()).add(one));
    }
    for (QueuedMessage message : lost) {
      message.previous =
          occupants
              .getOrDefault(new QueueOffset(message.queue, message.offset - 1), List.of())
              .stream()
              .filter(one -> one.send.invokedAt() < message.send.completedAt())
              .max(Comparator.comparingInt(one -> one.send.invokedAt()))
              .filter(
                  one -> one.isAcknowledgedOnce() && one.send.node().equals(message.send.node()))
              .orElse(null);
    }
  }

  private boolean isAcknowledgedOnce() {
    return send.ok() && copies.size() == 1;
  }

  boolean isOfferedOnce() {
    return offered && copies.size() == 1;
  }

  private boolean isLastIn(Map<String, NavigableMap<Long, QueueOccupant>> queues) {
    QueueOccupant there = queues.getOrDefault(queue, new TreeMap<>()).get(offset);
    return there != null && there.message.equals(this);
  }

  private void close(boolean stored, Predicate<QueueOccupant> stays) {
    // If replicas differ at an offset, which fails the run, a group gets only one message.
    offered = stored && rivals.stream().filter(stays).noneMatch(one -> one.offset == offset);
    former = rivals.stream().filter(stays.negate()).findFirst().orElse(null);
    vacated =
        copies.stream()
            .mapToLong(QueueOffset::offset)
            .filter(at -> !stays.test(new QueueOccupant(this, at, send)))
            .max()
            .orElse(-1);
  }

  /** Returns the disappearance of a message whose offset this message has reused. */
  Disappearance displacing(QueueOccupant gone) {
    SendOp lost = gone.message.send;
    // A log has a held message twice, and a reading of the log does not tell which copy is left.
    boolean held = lost.held() || MessageType.of(queue).isHeld();
    int at = (lost.ok() && !held ? lost : gone.shown).completedAt();
    return new Disappearance(
        held ? at : lost.invokedAt(),
        at,
        at,
        Math.max(at, placedAt),
        held ? null : gone.message.value);
  }

  private void place(
      QueueOffset at, Op shown, Map<String, NavigableMap<Long, QueueOccupant>> queues) {
    if (at.offset() < 0) {
      return;
    }
    queue = at.queue();
    offset = at.offset();
    visibleNanos = Math.min(visibleNanos, shown.endNanos());
    if (!copies.contains(at)) {
      copies.add(at);
      var occupants = queues.computeIfAbsent(queue, any -> new TreeMap<>());
      var next = occupants.ceilingEntry(offset);
      QueueOccupant own = new QueueOccupant(this, offset, shown);
      if (next != null && next.getKey() == offset) {
        rivals.add(next.getValue());
        next.getValue().message.rivals.add(own);
      } else if (next != null && next.getValue().shown.completedAt() < send.invokedAt()) {
        rivals.add(next.getValue());
      }
      occupants.put(offset, own);
      placedAt = shown.completedAt();
    }
  }

  /** Returns the acknowledgement, or else the invocation of the send. */
  Operation witness() {
    return acknowledgement == null ? send.invocation() : acknowledgement;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  /** In a simulation all identity hashes are equal. */
  @Override
  public int hashCode() {
    return value.hashCode();
  }
}
