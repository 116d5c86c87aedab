package org.ordeal.checks.log;

import static org.ordeal.history.Obligations.ObligationState.EXPIRED;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;

/**
 * Accounts for every message that was sent: counts the outcomes of the sends and puts each
 * acknowledged message into one {@link MessageClass}.
 *
 * <p>Also finds messages that were read and are gone although nobody acknowledged them. Not
 * thread-safe.
 */
final class MessageAccounts {

  private final LogPass pass;
  private final ValueRecords values;
  private final AnomalyCollector anomalies;
  private final ReadCoverage coverage;
  private final Map<MessageClass, Long> sizes = new EnumMap<>(MessageClass.class);
  private final @Nullable MessageClass[] classes;
  private final Map<String, Long> undecided = new TreeMap<>();
  private long acknowledged;

  MessageAccounts(LogPass pass, ReadCoverage coverage) {
    this.pass = pass;
    this.values = pass.values;
    this.anomalies = pass.anomalies;
    this.coverage = coverage;
    this.classes = new MessageClass[values.size()];
  }

  /** Puts every message into its class and marks those that are gone. */
  void classify() {
    for (int value = 0; value < classes.length; value++) {
      if (!values.has(value, ValueRecords.SENT) || values.has(value, ValueRecords.SENT_TWICE)) {
        continue;
      }
      boolean counts = values.has(value, ValueRecords.ACKNOWLEDGED);
      count(value, counts);
      QueueLog queue = pass.queueList.get(values.queue[value]);
      if (counts) {
        MessageClass found = classOf(queue, value, values.ackOffset[value]);
        classes[value] = found;
        account(found, queue, values.endedAt[value]);
        if (found == MessageClass.PARTLY_SERVED && leaderLacks(queue, value)) {
          anomalies.count(MessageCounts.FOLLOWER_ONLY, 1);
        }
      } else if (values.seen(value)
          && values.seenQueue[value] == queue.number
          && !hasExpired(queue, value, values.seenOffset[value])) {
        MessageClass found = classOf(queue, value, serving(queue, value, values.seenOffset[value]));
        // That bytes of it are somewhere is no comfort: nothing guarantees that it is kept.
        classes[value] = found == MessageClass.UNREADABLE ? MessageClass.LOST : found;
      }
      boolean served = values.has(value, ValueRecords.IN_FINAL_READ);
      if (classes[value] == MessageClass.LOST || (gone(classes[value]) && !served)) {
        values.set(value, ValueRecords.GONE);
      }
    }
  }

  /** Returns whether the leader was read to its end, and returned a message in no final read. */
  private boolean leaderLacks(QueueLog queue, int value) {
    long offset = values.ackOffset[value];
    return queue.finalReads.values().stream()
        .anyMatch(
            finalRead ->
                (finalRead.complete || finalRead.endsShort)
                    && pass.faults.leads(finalRead.node)
                    && finalRead.earlier.value(offset) != value
                    && !serves(queue, finalRead, value, offset));
  }

  /** Returns whether every replica serves a message in the end. */
  boolean served(int value) {
    return classes[value] == MessageClass.SERVED;
  }

  private static boolean gone(@Nullable MessageClass found) {
    return found == MessageClass.LOST || found == MessageClass.UNREADABLE;
  }

  private void count(int value, boolean counts) {
    anomalies.count("attempted", 1);
    if (counts) {
      return;
    }
    if (values.has(value, ValueRecords.WEAKER)) {
      anomalies.count("weaker", 1);
    } else if (values.has(value, ValueRecords.FAILED)) {
      anomalies.count("failed", 1);
    } else {
      anomalies.count("indeterminate", 1);
      if (values.seen(value)) {
        anomalies.count("unseen-recovered", 1);
      }
    }
  }

  private void account(MessageClass found, QueueLog queue, int acknowledgedAt) {
    anomalies
        .statuses()
        .end(
            pass.index(acknowledgedAt),
            switch (found) {
              case SERVED -> ObligationStatus.SATISFIED;
              case PARTLY_SERVED ->
                  coverage.decided(queue)
                      ? ObligationStatus.violated(AnomalyKind.DIVERGENCE, found.count())
                      : ObligationStatus.untested(found.count());
              case EXPIRED -> ObligationStatus.of(EXPIRED, "older than the retention time");
              case UNREADABLE -> ObligationStatus.violated(AnomalyKind.UNREADABLE);
              case LOST -> ObligationStatus.violated(AnomalyKind.LOST);
              case UNDECIDED -> ObligationStatus.untested(coverage.reason(queue));
            });
    acknowledged++;
    sizes.merge(found, 1L, Long::sum);
    if (found == MessageClass.UNDECIDED) {
      undecided.merge(coverage.reason(queue), 1L, Long::sum);
    }
  }

  private MessageClass classOf(QueueLog queue, int value, long offset) {
    if (hasExpired(queue, value, offset)) {
      return MessageClass.EXPIRED;
    }
    int serving = serving(queue, value, offset);
    return serving > 0 && values.round[value] > 0
        ? MessageClass.UNREADABLE
        : classOf(queue, value, serving);
  }

  private boolean hasExpired(QueueLog queue, int value, long offset) {
    return pass.expiry.everywhere(queue, offset, value, values.sentAt[value]);
  }

  /**
   * Returns how many replicas served a message in their last final read, or, if one did, let it
   * expire.
   */
  private int serving(QueueLog queue, int value, long offset) {
    int serving = 0;
    int expired = 0;
    for (ReplicaRead finalRead : queue.finalReads.values()) {
      if (serves(queue, finalRead, value, offset)) {
        serving++;
      } else if (pass.expiry.on(finalRead, offset, values.sentAt[value])) {
        expired++;
      }
    }
    return serving == 0 ? 0 : serving + expired;
  }

  private MessageClass classOf(QueueLog queue, int value, int serving) {
    boolean decided = coverage.decided(queue);
    if (serving > 0) {
      return decided && serving == queue.finalReads.size()
          ? MessageClass.SERVED
          : MessageClass.PARTLY_SERVED;
    }
    if (!decided) {
      return MessageClass.UNDECIDED;
    }
    return values.has(value, ValueRecords.IN_FILES) ? MessageClass.UNREADABLE : MessageClass.LOST;
  }

  /** Returns whether a node served the message in its last final read, at whatever offset. */
  private boolean serves(QueueLog queue, ReplicaRead finalRead, int value, long offset) {
    if (finalRead.values.value(offset) == value) {
      return true;
    }
    boolean moved = values.seen(value) && values.seenOffset[value] != offset;
    return (moved || values.has(value, ValueRecords.DUPLICATE))
        && pass.places(value).stream()
            .anyMatch(
                place ->
                    place.queue().equals(queue.key)
                        && finalRead.values.value(place.offset()) == value);
  }

  /** Adds what is lost, unreadable or was read and is gone. */
  void report() {
    for (int value = 0; value < classes.length; value++) {
      MessageClass found = classes[value];
      if (found == null) {
        continue;
      }
      boolean counts = values.has(value, ValueRecords.ACKNOWLEDGED);
      if (counts && gone(found)) {
        missing(value, found);
      }
      if (found == MessageClass.LOST && values.seen(value)) {
        if (counts) {
          pass.consequences.count(AnomalyKind.CONSUMED_THEN_LOST);
        } else {
          consumedThenLost(value);
        }
      }
    }
    pass.resent.forEach(value -> copies(value, pass.sends(value)));
    for (MessageClass found : MessageClass.values()) {
      if (!gone(found) && (found != MessageClass.EXPIRED || sizes.containsKey(found))) {
        anomalies.count(found.count(), sizes.getOrDefault(found, 0L));
      }
    }
    anomalies.count("acknowledged", acknowledged);
  }

  private void missing(int value, MessageClass found) {
    long offset = values.ackOffset[value];
    String why =
        found == MessageClass.LOST
            ? "no replica returned it at the end"
            : values.has(value, ValueRecords.IN_FINAL_READ)
                ? "no replica returned it in the first final read, only in a later one"
                : "it is in the log of a replica, but none returns it";
    anomalies.add(
        found == MessageClass.LOST ? AnomalyKind.LOST : AnomalyKind.UNREADABLE,
        pass.queueList.get(values.queue[value]).key,
        AnomalyDetails.of(values.value(value))
            .offset(offset)
            .with("consumed", values.has(value, ValueRecords.CONSUMED)),
        () ->
            "%s was acknowledged at offset %d, but %s.".formatted(values.value(value), offset, why),
        values.sentAt[value],
        values.endedAt[value],
        values.seenAt[value]);
    if (found == MessageClass.LOST) {
      anomalies.explainAt(
          AnomalyKind.LOST,
          pass.explainGone(AnomalyKind.LOST, value),
          pass.index(values.endedAt[value]));
    }
  }

  private void consumedThenLost(int value) {
    anomalies.add(
        AnomalyKind.CONSUMED_THEN_LOST,
        pass.queueList.get(values.queue[value]).key,
        AnomalyDetails.of(values.value(value)).offset(values.seenOffset[value]),
        () ->
            "%s was read at offset %d, but no replica returned it at the end."
                .formatted(values.value(value), values.seenOffset[value]),
        values.sentAt[value],
        values.seenAt[value]);
    anomalies.explainAt(
        AnomalyKind.CONSUMED_THEN_LOST, pass.explainGone(AnomalyKind.CONSUMED_THEN_LOST, value));
  }

  /** Accounts for the sends of a value that was sent more than once: each is a message. */
  private void copies(int value, List<SendOp> sends) {
    Set<QueueOffset> taken = new HashSet<>();
    for (SendOp send : sends) {
      anomalies.count("attempted", 1);
      switch (send.outcome()) {
        case OK -> {
          QueueLog queue = pass.queue(send);
          boolean first = taken.add(new QueueOffset(send.key(), send.offset()));
          long serving =
              queue.finalReads.values().stream()
                  .filter(finalRead -> finalRead.values.value(send.offset()) == value)
                  .count();
          MessageClass found = classOf(queue, value, first ? (int) serving : 0);
          account(found, queue, send.completedAt());
          if (gone(found)) {
            copyMissing(value, queue, send, found);
          }
        }
        case FAIL -> anomalies.count("failed", 1);
        default -> anomalies.count("indeterminate", 1);
      }
    }
    if (sends.stream().noneMatch(send -> send.ok()) && values.seen(value)) {
      anomalies.count("unseen-recovered", 1);
    }
  }

  private void copyMissing(int value, QueueLog queue, SendOp send, MessageClass found) {
    AnomalyKind kind = found == MessageClass.LOST ? AnomalyKind.LOST : AnomalyKind.UNREADABLE;
    anomalies.add(
        kind,
        queue.key,
        AnomalyDetails.of(values.value(value)).offset(send.offset()),
        () ->
            "%s was sent more than once; the copy that was acknowledged at offset %d is not there at the end."
                .formatted(values.value(value), send.offset()),
        send.invokedAt(),
        send.completedAt());
    anomalies.explainAt(
        kind,
        pass.faults.explain(
            kind,
            queue.key,
            new Disappearance(
                    send.invokedAt(), send.completedAt(), send.completedAt(), Long.MAX_VALUE)
                .of(values.value(value))),
        pass.index(send.completedAt()));
  }

  /** Returns how many acknowledged messages are undecided, by reason. */
  Map<String, Long> undecided() {
    return undecided;
  }
}
