package org.ordeal.checks.delivery;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.delivery.ReceivedOffsets.Place;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.log.ReplicaDrains;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.LogOperations;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;

/**
 * One reading of a history by a check of deliveries, within its budget of time.
 *
 * <p>Knows how far the history can be trusted: what is missing in one that was cut short, or in a
 * queue that was not read to its end from every replica, may be there. Not thread-safe.
 */
final class DeliveryHistory {

  private static final int BUDGET_EVERY = 1 << 12;

  private final HistorySource source;
  private final CheckBudget budget;
  private final long startNanos = System.nanoTime();
  private final ReplicaDrains replicas = new ReplicaDrains();
  private final MessageTimes times = new MessageTimes();
  private final ReceivedOffsets offsets = new ReceivedOffsets();
  private final SecondCopies copies = new SecondCopies();
  private final DeliveryAnomalies anomalies;

  /** By value: the last operation that gave a consumer a message which no drain has returned. */
  private final Map<String, Operation> received = new LinkedHashMap<>();

  /** By value: the acknowledgement of its send. */
  private final Map<String, Operation> acknowledged = new LinkedHashMap<>();

  /** By value: the answer to its sends, if each of them certainly failed. */
  private final Map<String, Optional<Operation>> refused = new HashMap<>();

  /** By value: the queues and offsets at which drains returned it. */
  private final Map<String, Set<Place>> stored = new HashMap<>();

  /** The queues that anybody has read, or tried to. */
  private final Set<String> keys = new HashSet<>();

  /** By queue or topic: why it is not known what it has. */
  private final Map<String, Optional<String>> unread = new HashMap<>();

  /** Values of missing messages that the live log of a node holds. */
  private final Set<String> inLogs = new HashSet<>();

  /** Counts of missing messages by where they still are. */
  private final Map<String, Long> whereabouts = new HashMap<>();

  private @Nullable String cut;

  private DeliveryHistory(HistorySource source, CheckBudget budget, DeliveryAnomalies anomalies) {
    this.source = source;
    this.budget = budget;
    this.anomalies = anomalies;
  }

  /**
   * Reads a history.
   *
   * @param anomalies where missing messages are added later
   * @param each takes every event in order
   */
  static DeliveryHistory read(
      HistorySource source,
      CheckBudget budget,
      DeliveryAnomalies anomalies,
      Consumer<Operation> each)
      throws IOException {
    DeliveryHistory history = new DeliveryHistory(source, budget, anomalies);
    history.read(each);
    return history;
  }

  private void read(Consumer<Operation> each) throws IOException {
    try (OperationStream operations = source.open()) {
      for (long position = 0; operations.hasNext(); position++) {
        Operation operation = operations.next();
        replicas.take(operation);
        times.take(operation, position);
        offsets.take(operation, position);
        copies.take(operation);
        follow(operation);
        each.accept(operation);
        if (position % BUDGET_EVERY == BUDGET_EVERY - 1 && left().isNegative()) {
          cut =
              "After %d events the time of %s was used up.".formatted(position + 1, budget.time());
          return;
        }
      }
      cut =
          operations
              .truncated()
              .map(told -> "The history was cut short, so that the rest may be missing: " + told)
              .orElse(null);
    }
  }

  private void follow(Operation operation) {
    if (operation.f().equals(LogOperations.POLL) || operation.f().startsWith(LogOperations.DRAIN)) {
      keys.add(String.valueOf(operation.key()));
    }
    if (operation.type() == OperationType.OK && LogOperations.appends(operation.f())) {
      Object sent = operation.value();
      acknowledged.put(
          sent instanceof String alone ? alone : String.valueOf(valueOf(sent)), operation);
    }
    if (LogOperations.appends(operation.f()) && operation.value() instanceof String value) {
      if (operation.type() == OperationType.FAIL) {
        refused.putIfAbsent(value, Optional.of(operation));
      } else if (operation.type() != OperationType.INVOKE) {
        refused.put(value, Optional.empty());
      }
    }
    if (operation.type() != OperationType.OK || !(operation.value() instanceof List<?> messages)) {
      return;
    }
    switch (operation.f()) {
      case LogOperations.POLL, DeliveryOperations.POP ->
          messages.forEach(message -> received(operation, message));
      case DeliveryOperations.CONSUME -> received(operation, messages);
      case LogOperations.DRAIN -> messages.forEach(message -> returned(operation, message));
      case LogOperations.FOUND_IN_FILES ->
          messages.forEach(value -> inLogs.add(String.valueOf(value)));
      default -> {}
    }
  }

  private void received(Operation read, Object message) {
    String value = identity(message);
    // Groups go on consuming during the drain.
    if (value != null
        && (Subscription.groupOf(read.key()).isEmpty() || !stored.containsKey(value))) {
      received.put(value, read.withValue(List.of(message)));
    }
  }

  private void returned(Operation drain, Object message) {
    String value = identity(message);
    if (value != null && ((List<?>) message).get(0) instanceof Number offset) {
      stored
          .computeIfAbsent(value, any -> new HashSet<>(2))
          .add(new Place(String.valueOf(drain.key()), offset.longValue()));
      received.remove(value);
    }
  }

  /** Clients see different parts of a message, so they describe one damaged message differently. */
  private static @Nullable String identity(Object message) {
    String value = valueOf(message);
    return value == null || !value.contains(LogOperations.DIFFERS_IN)
        ? value
        : value.substring(0, value.indexOf(LogOperations.DIFFERS_IN));
  }

  static @Nullable String valueOf(@Nullable Object message) {
    return message instanceof List<?> pair && pair.size() == 2 && pair.get(1) != null
        ? String.valueOf(pair.get(1))
        : null;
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
                read);
          }
        });
  }

  /** Adds messages that are in a queue although the broker had refused them. */
  private void addRefused() {
    refused.forEach(
        (value, refusal) -> {
          if (refusal.isPresent()
              && stored.containsKey(value)
              && !acknowledged.containsKey(value)) {
            anomalies.add(
                AnomalyKind.ABORTED_READ,
                refusal.get().key(),
                "Message %s is in a queue although its send certainly failed.".formatted(value),
                AnomalyDetails.of(value),
                refusal.get());
          }
        });
  }

  /** Adds offsets with two messages, unless the first is reported as gone. */
  private void addConflicts() {
    for (ReceivedOffsets.Conflict conflict : offsets.conflicts()) {
      String first = conflict.first().value();
      if (unread(conflict.first().read().key()).isPresent() || !received.containsKey(first)) {
        undone(
            AnomalyKind.INCONSISTENT_OFFSET,
            conflict.first().read().key(),
            "A consumer received %s at offset %d, where %s was read later."
                .formatted(first, conflict.offset(), conflict.second().value()),
            AnomalyDetails.of(first).otherMessage(conflict.second().value()),
            conflict.disappearance(),
            null,
            conflict.first().read(),
            conflict.second().read());
      }
    }
  }

  private Duration left() {
    return budget.time().minusNanos(System.nanoTime() - startNanos);
  }

  /** Returns whether the history was read to its end. */
  boolean whole() {
    return cut == null;
  }

  /** Returns why what no drain returned of a queue may be there; of a topic, any queue counts. */
  Optional<String> unread(@Nullable String key) {
    return unread.computeIfAbsent(
        String.valueOf(key),
        name ->
            whole()
                ? replicas
                    .undecided(queue -> queue.equals(name) || !keys.contains(name))
                    .map("a queue was not read to its end (%s)"::formatted)
                : Optional.of("the history was not read to its end"));
  }

  /** Ends the obligation of a message, if it was acknowledged. */
  void end(String value, Ending ending) {
    anomalies.end(acknowledged.get(value), ending);
  }

  /**
   * Ends the obligations of messages that the broker held back, as far as the queues decide them.
   *
   * @param absent takes the value and the acknowledgement of each that nobody has seen
   * @return why the history proves nothing of these messages
   */
  Optional<String> endHeldMessages(BiConsumer<String, Operation> absent) {
    copies.report(stored, anomalies);
    acknowledged.forEach(
        (value, send) -> {
          Set<Place> places = stored.getOrDefault(value, Set.of());
          if (places.isEmpty()) {
            Operation read = received.get(value);
            Optional<String> why = unread(read == null ? send.key() : read.key());
            if (why.isPresent()) {
              end(value, Ending.untested(why.get()));
            } else if (read == null) {
              absent.accept(value, send);
            }
          } else if (places.stream().anyMatch(at -> unread(at.queue()).isPresent())) {
            end(value, Ending.untested(MessageCounts.PARTLY_SERVED));
          } else if (places.stream()
              .anyMatch(at -> replicas.onEveryReplica(at.queue(), at.offset(), value))) {
            end(value, Ending.MET);
          } else {
            end(value, Ending.broken(AnomalyKind.DIVERGENCE, MessageCounts.PARTLY_SERVED));
          }
        });
    return anomalies.untested().or(this::undrained);
  }

  /** Adds a missing message, with the faults that explain it. */
  void missing(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      AnomalyDetails details,
      @Nullable Operation... witnesses) {
    String value = Objects.requireNonNull(details.message());
    Disappearance gone = times.of(value);
    if (!stored.containsKey(value) && replicas.mayHaveExpired(gone.sentAt())) {
      end(value, Ending.of(State.EXPIRED, "older than the retention time"));
      return;
    }
    anomalies.add(kind, key, summary, details, witnesses);
    if (!stored.containsKey(value) && unread(key).isEmpty()) {
      end(value, Ending.broken(kind, AnomalyKind.LOST.id()));
    }
    anomalies.explain(kind, replicas.faults().explain(kind, key, gone), acknowledged.get(value));
    if (gone.presentAt() >= 0 && !received.containsKey(value)) {
      whereabouts.merge(kind.inQueue(), 1L, Long::sum);
    }
  }

  /** Adds a message that is in no queue. No fault explains one that a live log still holds. */
  void undelivered(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      AnomalyDetails details,
      @Nullable Operation... witnesses) {
    String value = Objects.requireNonNull(details.message());
    if (inLogs.contains(value)) {
      whereabouts.merge(kind.inLog(), 1L, Long::sum);
      end(value, Ending.broken(kind, AnomalyKind.UNREADABLE.id()));
      anomalies.add(
          kind,
          key,
          summary + " It is still in a broker's log.",
          details.observed(ObservedState.ONLY_IN_LOG),
          witnesses);
    } else {
      missing(kind, key, summary, details, witnesses);
    }
  }

  /** Adds an operation of a consumer that was undone, with the faults that explain it. */
  void undone(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      AnomalyDetails details,
      Disappearance gone,
      @Nullable Operation broken,
      @Nullable Operation... witnesses) {
    anomalies.add(kind, key, summary, details, witnesses);
    anomalies.explain(kind, replicas.faults().explain(kind, key, gone), broken);
    if (kind == AnomalyKind.NEVER_DELIVERED && stored.containsKey(details.message())) {
      whereabouts.merge(kind.inQueue(), 1L, Long::sum);
    }
  }

  /**
   * Compares the replicas and makes the result.
   *
   * @param doubt why the history proves nothing, or null
   * @param passed the reason of a pass
   * @param extra further counts, of things that are no anomalies
   */
  CheckResult result(
      String check, @Nullable String doubt, String passed, long operations, Map<String, Long> extra)
      throws IOException {
    if (doubt != null) {
      inLogs.clear(); // The broker may be about to deliver them again.
    }
    addGone();
    addRefused();
    addConflicts();
    String undecided = cut != null ? cut : doubt;
    if (!replicas.compare(left()) && undecided == null) {
      undecided = "The time of %s was used up.".formatted(budget.time());
    }
    anomalies.addAll(replicas.differences(), replicas.anomalies(source));
    Map<String, Long> counts = new HashMap<>(extra);
    counts.putAll(whereabouts);
    stored.values().stream()
        .filter(places -> places.size() > 1)
        .forEach(places -> counts.merge(MessageCounts.SECOND_COPIES, 1L, Long::sum));
    Long twice = counts.get(MessageCounts.SECOND_COPIES);
    String repeats =
        twice == null ? "" : " Messages that are stored more than once: " + twice + ".";
    return anomalies.result(
        check, undecided, passed + repeats, operations, startNanos, counts, replicas.faults());
  }

  /** Returns why not every replica was read to its end, as a sentence. */
  Optional<String> undrained() {
    return replicas
        .incomplete()
        .map(reason -> "The queues were not read to their end (%s).".formatted(reason));
  }
}
