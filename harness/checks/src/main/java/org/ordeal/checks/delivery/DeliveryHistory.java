package org.ordeal.checks.delivery;

import static org.ordeal.history.AnomalyKind.UNEXPECTED;
import static org.ordeal.history.LogOperations.groupOf;
import static org.ordeal.history.Obligations.ObligationState.EXPIRED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.log.ReplicaFinalReads;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.LogOperations;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;

/**
 * One reading of a history by a check of deliveries.
 *
 * <p>Knows how far the history can be trusted: what is missing in one that was cut short, or in a
 * queue that was not read to its end from every replica, may be there. Not thread-safe.
 */
final class DeliveryHistory {

  private final History history;
  private final FaultTimeline faults;

  private final ReplicaFinalReads replicas;
  private final AnomalyCollector anomalies;

  private final Receipts receipts;
  private final Map<String, Sighting> received;

  /** By queue or topic: why it is not known what it has. */
  private final Map<String, Optional<String>> unread = new HashMap<>();

  /** The messages that expired before they were delivered, by their values. */
  private final Set<String> expiredUndelivered = new HashSet<>();

  /** True if a broker may be about to deliver what only its log holds. */
  private boolean pending;

  private final @Nullable String cut;

  /** Reads a history; missing messages are added to {@code anomalies} later. */
  DeliveryHistory(History history, AnomalyCollector anomalies) {
    this.history = history;
    this.anomalies = anomalies;
    faults = FaultTimeline.of(history);
    receipts = history.shared(Receipts.class, Receipts::new);
    replicas = receipts.replicas;
    received = receipts.received;
    cut = DescribedCheck.truncation(history).orElse(null);
  }

  /** The part of the reading that is the same for all checks of a history. */
  private static final class Receipts {
    final ReplicaFinalReads replicas;

    /** By {@link #identity}: the last receipt of a message that the final read did not return. */
    final Map<String, Sighting> received = new LinkedHashMap<>();

    /** The queues that anybody has read, or tried to. */
    final Set<String> keys = new HashSet<>();

    /** Receipts of two different messages at one offset, the earlier first. */
    final List<Map.Entry<Sighting, Sighting>> conflicts = new ArrayList<>();

    final long secondCopies;

    Receipts(History history) {
      replicas = new ReplicaFinalReads(history);
      Stream.concat(history.all(PollOp.class), history.finalReads())
          .forEach(read -> keys.add(read.key()));
      Map<String, Integer> readAt = new HashMap<>();
      history.finalReads().forEach(read -> readAt.put(read.key(), read.completedAt()));
      Set<String> stored = new HashSet<>();
      Map<QueueOffset, Sighting> last = new HashMap<>();
      history
          .sightings()
          .filter(seen -> seen.ok() && isReceipt(seen))
          .forEach(
              seen -> {
                String value = identity(seen.message());
                if (seen.isFinal()) {
                  stored.add(value);
                  received.remove(value);
                } else if (!stored.contains(value)
                    || seen.completedAt() < readAt.getOrDefault(seen.key(), 0)) {
                  received.put(value, seen); // Only a later final read can miss it.
                }
                if (seen.path() != ReadPath.POP && seen.offset() >= 0) {
                  // Final reads are compared with each other as replicas.
                  Sighting first =
                      seen.isFinal() ? last.remove(seen.place()) : last.put(seen.place(), seen);
                  if (first != null
                      && !AnomalyDetails.isSameMessage(
                          first.message().value(), seen.message().value())) {
                    conflicts.add(Map.entry(first, seen));
                  }
                }
              });
      secondCopies =
          history.messages().stream()
              .filter(
                  message -> history.survived(message) && history.finalPlaces(message).size() > 1)
              .count();
    }
  }

  /** Returns whether a consumer or the final read got the message. */
  private static boolean isReceipt(Sighting seen) {
    return seen.path() != ReadPath.READ && seen.path() != ReadPath.ROUND_READ;
  }

  /** Clients see different parts of a message, so they describe one damaged message differently. */
  private static String identity(IndexedMessage message) {
    int end = message.value().indexOf(LogOperations.DIFFERS_IN);
    return end < 0 ? message.value() : message.value().substring(0, end);
  }

  /**
   * Reports each message that a broker held back and then delivered to a wrong place.
   *
   * @param fits tests the key of a send and the key of a read
   */
  void addMisdelivered(BiPredicate<String, String> fits) {
    for (SendOp send : history.all(SendOp.class).filter(one -> !one.key().isEmpty()).toList()) {
      IndexedMessage message = send.message();
      Predicate<Sighting> astray = seen -> seen.isDirect() && !fits.test(send.key(), seen.key());
      for (Sighting seen : history.sightings(message).filter(astray).limit(1).toList()) {
        String summary =
            "Message %s was sent to %s and delivered to %s."
                .formatted(message, send.key(), seen.key());
        var details = AnomalyDetails.of(message.value());
        anomalies.add(UNEXPECTED, seen.key(), summary, details, send.invocation(), seen.witness());
      }
    }
  }

  /** Adds what consumers received and no replica has in the end. */
  private void addGone() {
    received.forEach(
        (value, read) -> {
          if (unread(read.key()).isEmpty()) {
            undelivered(
                AnomalyKind.CONSUMED_THEN_LOST,
                read.key(),
                "Message %s was received by a consumer and is in no queue.".formatted(value),
                AnomalyDetails.of(value),
                read.witness());
          }
        });
  }

  /** Adds messages that anybody has read although the broker had refused them. */
  private void addRefused() {
    for (SendOp send : history.all(SendOp.class).filter(op -> !op.ok()).toList()) {
      IndexedMessage message = send.message();
      if (history.refused(message) && history.sightings(message).findAny().isPresent()) {
        String summary =
            "Message %s was read although its send certainly failed.".formatted(message);
        var details = AnomalyDetails.of(message.value());
        anomalies.add(AnomalyKind.ABORTED_READ, send.key(), summary, details, send.completion());
      }
    }
  }

  /**
   * Adds offsets at which a consumer received one message and a later read another, unless the
   * first is reported as gone. A consumer that has passed such an offset never gets the second
   * message. Pops are left out: a message that comes again has an offset of another queue.
   */
  private void addConflicts() {
    for (var conflict : receipts.conflicts) {
      Sighting first = conflict.getKey();
      Sighting second = conflict.getValue();
      if (unread(first.key()).isPresent() || !received.containsKey(first.message().value())) {
        AnomalyKind kind = AnomalyKind.INCONSISTENT_OFFSET;
        anomalies.add(
            kind,
            first.key(),
            "A consumer received %s at offset %d, where %s was read later."
                .formatted(first.message(), first.offset(), second.message()),
            AnomalyDetails.of(first.message().value()).otherMessage(second.message().value()),
            first.witness(),
            second.witness());
        anomalies.explain(kind, faults.explain(kind, first.key(), replaced(first, second)));
      }
    }
  }

  /** Returns the disappearance of a message at whose offset another was read. */
  static Disappearance replaced(Sighting first, Sighting second) {
    // A log has a held message twice, and a reading of the log does not tell which copy is left.
    String sought = MessageType.of(first.key()).isHeld() ? null : first.message().value();
    int seen = first.completedAt();
    return new Disappearance(seen, seen, seen, second.completedAt(), sought);
  }

  /** Returns the disappearance of a message that is not there in the end. */
  private Disappearance gone(IndexedMessage message) {
    int sentAt = history.sends(message).mapToInt(Op::invokedAt).min().orElse(0);
    int storedAt =
        history.sends(message).filter(Op::ok).mapToInt(Op::completedAt).min().orElse(sentAt);
    int seenAt =
        history
            .sightings(message)
            .filter(seen -> isReceipt(seen) && history.send(message) != null)
            // A consumer that cannot give a lost message back sends it anew as a retry.
            .filter(seen -> seen.path() != ReadPath.CONSUME || seen.offset() >= 0)
            .mapToInt(Sighting::completedAt)
            .max()
            .orElse(-1);
    return new Disappearance(sentAt, storedAt, seenAt, Long.MAX_VALUE, message.value());
  }

  /**
   * Returns the disappearance of the retry that a delivery from a queue has left. A fault takes the
   * end of a log. So if the message that was acknowledged just before is lost, the retry went with
   * it, and the facts of that message count. Otherwise nothing was measured.
   */
  Disappearance retryOf(Op delivery, String queue) {
    Set<String> groups = Set.copyOf(faults.roles().groups().values());
    for (int at = delivery.invokedAt(); at >= 0; at--) {
      Op op = history.op(at);
      if (op instanceof NemesisOp nemesis && nemesis.event() instanceof RoleChanged) {
        break;
      }
      boolean plain = op instanceof SendOp send && op.ok() && !send.held() && at > op.invokedAt();
      if (plain && groupOf(op.key(), groups).equals(groupOf(queue, groups))) {
        IndexedMessage last = ((SendOp) op).message();
        return history.survived(last) ? Disappearance.of(delivery, Long.MAX_VALUE) : gone(last);
      }
    }
    return Disappearance.of(delivery, Long.MAX_VALUE);
  }

  /** Returns whether the history was read to its end. */
  boolean isComplete() {
    return cut == null;
  }

  /**
   * Returns why what no final read returned of a queue may be there; of a topic, any queue counts.
   */
  Optional<String> unread(@Nullable String key) {
    return unread.computeIfAbsent(
        String.valueOf(key),
        name ->
            isComplete()
                ? replicas
                    .undecided(receipts.keys.contains(name) ? name::equals : queue -> true)
                    .map("a queue was not read to its end (%s)"::formatted)
                : Optional.of("the history was not read to its end"));
  }

  /** Ends the obligation of a message, if it was acknowledged. */
  void end(IndexedMessage message, ObligationStatus status) {
    anomalies.end(history.acknowledgement(message), status);
  }

  /**
   * Ends the obligations of messages that the broker held back, as far as the queues decide them.
   *
   * @param absent takes the send of each acknowledged message that nobody has seen
   * @return why the history proves nothing of these messages
   */
  Optional<String> endHeldMessages(Consumer<SendOp> absent) {

    for (SendOp send : history.ok(SendOp.class).toList()) {
      IndexedMessage message = send.message();
      List<QueueOffset> places = history.finalPlaces(message);
      if (places.isEmpty()) {
        Sighting read = received.get(message.value());
        Optional<String> why = unread(read == null ? send.key() : read.key());
        if (why.isPresent()) {
          end(message, ObligationStatus.untested(why.get()));
        } else if (read == null) {
          absent.accept(send);
        }
      } else if (places.stream().anyMatch(at -> unread(at.queue()).isPresent())) {
        end(message, ObligationStatus.untested(MessageCounts.PARTLY_SERVED));
      } else if (places.stream()
          .anyMatch(at -> replicas.onEveryReplica(at.queue(), at.offset(), message))) {
        end(message, ObligationStatus.SATISFIED);
      } else {
        end(
            message,
            ObligationStatus.violated(AnomalyKind.DIVERGENCE, MessageCounts.PARTLY_SERVED));
      }
    }
    return anomalies.untested().or(this::notReadToEnd);
  }

  /** Adds a message that is in no queue. No fault explains one that a live log still holds. */
  void undelivered(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      AnomalyDetails details,
      @Nullable Operation... witnesses) {
    IndexedMessage message = history.message(Objects.requireNonNull(details.message()));
    Disappearance gone = gone(message);
    boolean old =
        !history.survived(message)
            && replicas.mayHaveExpired(gone.sentAt())
            && history
                .sightings(message)
                .filter(seen -> seen.isDirect() && seen.offset() >= 0)
                .allMatch(seen -> replicas.beginsBehind(seen.place()));
    // A log may still have an expired message: as the copy of a retry, or on a slower replica.
    if (message.inFiles() && !pending && !old) {
      end(message, ObligationStatus.violated(kind, AnomalyKind.UNREADABLE.id()));
      AnomalyDetails inLog = details.observed(ObservedState.ONLY_IN_LOG);
      anomalies.add(kind, key, summary + " It is still in a broker's log.", inLog, witnesses);
    } else if (old) {
      end(message, ObligationStatus.of(EXPIRED, "older than the retention time"));
      if (!received.containsKey(identity(message))) {
        expiredUndelivered.add(message.value());
      }
    } else {
      if (!history.survived(message) && unread(key).isEmpty()) {
        end(message, ObligationStatus.violated(kind, AnomalyKind.LOST.id()));
      }
      anomalies.add(kind, key, summary, details, witnesses);
      anomalies.explain(kind, faults.explain(kind, key, gone), history.acknowledgement(message));
    }
  }

  /**
   * Compares the replicas and makes the result.
   *
   * @param inconclusive why the history proves nothing, or null
   * @param passed the reason of a pass
   * @param extra further counts, of things that are no anomalies
   */
  CheckResult result(
      String check,
      @Nullable String inconclusive,
      String passed,
      long operations,
      Map<String, Long> extra) {
    pending = inconclusive != null;
    addGone();
    addRefused();
    addConflicts();
    String undecided = cut != null ? cut : inconclusive;
    replicas.compare(anomalies);

    long twice = receipts.secondCopies;
    anomalies.count(MessageCounts.SECOND_COPIES, twice);
    String repeats = twice == 0 ? "" : " Messages that are stored more than once: " + twice + ".";
    long expired = expiredUndelivered();
    anomalies.count(DamageKind.EXPIRED_MESSAGE.label(), expired);
    String expiry =
        expired == 0 ? "" : " Messages that expired before they were delivered: " + expired + ".";
    return anomalies.result(check, undecided, passed + repeats + expiry, operations, extra);
  }

  /** Counts the messages so far that nobody got, and whose log files may have been deleted. */
  long expiredUndelivered() {
    return expiredUndelivered.size();
  }

  /** Returns why not every replica was read to its end, as a sentence. */
  Optional<String> notReadToEnd() {
    return replicas
        .incomplete()
        .map(reason -> "The queues were not read to their end (%s).".formatted(reason));
  }
}
