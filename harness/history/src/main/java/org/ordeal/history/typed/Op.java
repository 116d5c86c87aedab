package org.ordeal.history.typed;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LogOperations.Lookup;
import org.ordeal.history.OperationType;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;

/**
 * One operation of a history, from its invocation to its completion, with its arguments and its
 * result. A result has a meaning only if the operation is {@link #ok}; otherwise it is empty, false
 * or -1. {@code LogOperations}, {@code DeliveryOperations} and {@code MetadataOperations} give the
 * form in a file. Immutable.
 */
public sealed interface Op extends Recorded {

  /** Returns the messages that the client got, in the order of the answer. */
  default List<Sighting> sightings() {
    return List.of();
  }

  /** Returns whether it is a send, or a write of a register. */
  default boolean isWrite() {
    return this instanceof SendOp
        || (this instanceof GenericOp other && other.name().equals("write"));
  }

  /** Returns whether it is part of reading the replicas after the load. */
  default boolean isFinalRead() {
    return false;
  }

  /** Returns whether it is part of reading them after a round, or after the closing restart. */
  default boolean isRoundRead() {
    return (this instanceof ScanOp || this instanceof ScanEndOp) && !isFinalRead();
  }

  /**
   * A send of one message.
   *
   * @param held whether it was acknowledged without an offset, as delayed and half messages are
   * @param acknowledgedAs the message that the acknowledgement names; normally {@code message}
   */
  record SendOp(
      OpSpan span, IndexedMessage message, boolean held, long offset, IndexedMessage acknowledgedAs)
      implements Op {

    /** Returns the delay in a value {@code "<milliseconds>ms-<unique>"}; -1 if it has none. */
    public long delayMillis() {
      return DeliveryOperations.delayMillis(message.value());
    }

    /** Returns the earliest time at which a delayed message may be delivered. */
    public long dueNanos() {
      return startNanos() + delayMillis() * 1_000_000;
    }

    /** Returns whether a broker stored it, but less safely than was asked for. */
    public boolean weaklyAcknowledged() {
      return outcome() == OperationType.INFO && error().startsWith(LogOperations.WEAKER);
    }
  }

  /** A read of one offset from the leader, answered for {@code offset} with at most one message. */
  record ReadOp(OpSpan span, long asked, long offset, List<Sighting> sightings) implements Op {}

  /** A request for the end of a queue, which is one past its last offset. */
  record MaxOffsetOp(OpSpan span, long end) implements Op {}

  /** A consumer's read from an offset on. */
  record PollOp(OpSpan span, long from, List<Sighting> sightings) implements Op {}

  /** One step of reading a whole replica: in the final read, or else in a per-round read. */
  record ScanOp(OpSpan span, boolean isFinalRead, List<Sighting> sightings) implements Op {

    /** Returns the messages that the node served, but not to the consumers of their tags. */
    public Stream<Sighting> skippedByTag() {
      List<String> offsets = List.of(error().split(" "));
      return error().startsWith(LogOperations.SKIPPED_BY_TAG)
          ? sightings.stream().filter(one -> offsets.contains(String.valueOf(one.offset())))
          : Stream.empty();
    }
  }

  /** The offsets from {@code first} to before {@code end}. */
  record OffsetRange(long first, long end) {}

  /**
   * The end of reading one queue from one replica.
   *
   * @param named the offsets that the node says it has; null if that was not recorded
   * @param served the offsets that were read; null if the read broke off, or knows no offsets
   */
  record ScanEndOp(
      OpSpan span, boolean isFinalRead, @Nullable OffsetRange named, @Nullable OffsetRange served)
      implements Op {

    /** Returns whether the node was read to its end, which lies before that of another replica. */
    public boolean endsShort() {
      return !ok() && error().startsWith(LogOperations.ENDS_SHORT);
    }
  }

  /** A search for missing messages in the log files of a node. */
  record FileSearchOp(OpSpan span, List<IndexedMessage> found) implements Op {}

  /** A commit of a consumer group's offset. */
  record CommitOp(OpSpan span, long offset) implements Op {}

  /** A request for a consumer group's offset, which is 0 if the broker knows none. */
  record CommittedOp(OpSpan span, long offset) implements Op {}

  /** A listener has one message from invocation to completion; a failure asks for a retry. */
  record ConsumeOp(OpSpan span, List<Sighting> sightings) implements Op {}

  /** A pop, which hides its messages from the group. Without an answer it may have hidden some. */
  record PopOp(OpSpan span, long invisibleMillis, List<Sighting> sightings) implements Op {}

  /** An acknowledgement of a popped message. */
  record AckOp(OpSpan span, IndexedMessage message) implements Op {}

  /** A change of the invisible time of a popped message. */
  record HideOp(OpSpan span, IndexedMessage message, long invisibleMillis) implements Op {}

  /** A request for the lock of a queue, or its release. */
  record LockOp(OpSpan span, String group, String owner, boolean releases, boolean granted)
      implements Op {}

  /** A consumer joins the group that is the key. */
  record JoinOp(OpSpan span, Subscription subscription) implements Op {}

  /** A consumer leaves the group that is the key. */
  record LeaveOp(OpSpan span) implements Op {}

  /** A member of the group that is the key has gained or lost queues. */
  record RebalanceOp(OpSpan span) implements Op {}

  /** A reset of the offsets of the group that is the key, to a time of the run. */
  record ResetOp(OpSpan span, long targetNanos) implements Op {}

  /** A message was read from the dead-letter queue of the group that is the key. */
  record DeadLetterOp(OpSpan span, IndexedMessage message) implements Op {}

  /** The states of a local transaction. */
  enum TransactionDecision {
    COMMIT,
    ROLLBACK,
    UNKNOWN
  }

  /**
   * A producer tells the state of a transaction: by itself, or because the broker has asked. The
   * recall of a timer is a rollback.
   */
  record DecisionOp(
      OpSpan span, IndexedMessage message, TransactionDecision decision, boolean asked)
      implements Op {}

  /** The wait after the load until the broker has nothing left to deliver. */
  record SettleOp(OpSpan span) implements Op {}

  /** A creation or a deletion of a topic or a consumer group. */
  record NameChangeOp(OpSpan span, String name, boolean creates) implements Op {}

  /** A request for all topics and consumer groups that a leader knows. */
  record ListNamesOp(OpSpan span, List<String> names) implements Op {}

  /**
   * A request to a NameServer for the route of every topic.
   *
   * @param wrong the topics whose routes have other queues or permissions than their leader
   */
  record RoutesOp(OpSpan span, List<String> wrong) implements Op {}

  /** A lookup of a message by a key or an id. A lookup that failed has no path. */
  record LookupOp(OpSpan span, @Nullable Lookup path, String wanted, List<String> found)
      implements Op {}

  /** A successful lookup by store time, in milliseconds: see {@link Lookup#TIME}. */
  record TimeLookupOp(OpSpan span, long wanted, List<Long> found) implements Op {}

  /** A request for the state of a node that no client changes, by description. */
  record IdleStateOp(OpSpan span, Map<String, String> state) implements Op {}

  /** A pull from a follower beyond its end; the consumer is told to go on at {@code next}. */
  record PullAheadOp(OpSpan span, long asked, long next) implements Op {}

  /** A request from an expired offset; {@code first} is the offset that it got, -1 for none. */
  record ReadBehindOp(OpSpan span, String request, long oldest, long first) implements Op {}

  /** A request of a {@link HoldTrial}: during the hold, or as its control before it. */
  record TrialOp(OpSpan span, RequestKind kind) implements Op {}

  /** An event that no client wrote. It is a single line, and so has one position. */
  record NemesisOp(OpSpan span, ClusterEvent event) implements Op {}

  /** The record of an answer that could not be decoded from an offset on, which may be -1. */
  record GarbledAnswerOp(OpSpan span, long offset) implements Op {}

  /** Any other operation: of a register, a plug-in or another tool. Its lines have its values. */
  record GenericOp(OpSpan span, String name) implements Op {}
}
