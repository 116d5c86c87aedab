package org.ordeal.checks.metadata;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.DelayCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LogOperations.Lookup;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.IdleStateOp;
import org.ordeal.history.typed.Op.LookupOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.PullAheadOp;
import org.ordeal.history.typed.Op.ReadBehindOp;
import org.ordeal.history.typed.Op.RoutesOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TimeLookupOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Sighting;

/**
 * Checks the state of a cluster at the end of every workload: NameServers have every route, a
 * message that a broker serves is found by every lookup too, and it is still served after all
 * brokers were killed and started again. A broker has the idle state that it had before the first
 * fault, {@link IdleProgress} is stored, and a follower moves no consumer back. For one thread.
 *
 * <p>That kill waives nothing. It comes when all replicas agree and nothing is sent, and it takes
 * nothing from the page cache.
 */
public final class FinalStateCheck {
  private static final long NO_EXPIRY = Long.MIN_VALUE;

  /** The precision of an expiry, as in the checks of logs. */
  private static final long SECOND = 1_000_000_000;

  private static final String IDLE_VALUES = "idle-values";

  private record QueueReplica(String node, String queue) {}

  private final History history;

  private final AnomalyCollector anomalies;
  private final IdleProgress progress;
  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, String> unrouted = new TreeMap<>();

  /** Messages by offset, of the final reads that have not been repeated after the restart yet. */
  private final Map<QueueReplica, Map<Long, IndexedMessage>> finalReads = new HashMap<>();

  private final Map<QueueReplica, Map<Long, IndexedMessage>> readAgain = new HashMap<>();

  /** By node: its idle state before the first fault, less what has been reported. */
  private final Map<String, Map<String, String>> idle = new HashMap<>();

  /** Nodes whose idle state was compared with that. */
  private final Set<String> compared = new HashSet<>();

  /** By node: the end and the start of the send of each message that it found by a key. */
  private final Map<String, TreeMap<Long, Long>> indexed = new HashMap<>();

  /** The time until which sent messages may have expired. */
  private long expiredUntilNanos = NO_EXPIRY;

  private @Nullable String reason;
  private boolean restarted;

  /** Checks a history. */
  public FinalStateCheck(History history) {
    this.history = history;
    this.anomalies = new AnomalyCollector(history);
    progress = new IdleProgress(history, anomalies);
    for (MessagesExpired old : history.events(MessagesExpired.class).toList()) {
      expiredUntilNanos = Math.max(expiredUntilNanos, old.beforeNanos() + SECOND);
    }
    history.ok(LookupOp.class).filter(FinalStateCheck::isByKey).forEach(this::takeKey);
    history.all(Op.class).forEach(this::take);
    progress.compareReplicas();
  }

  private static boolean isByKey(LookupOp lookup) {
    return Objects.requireNonNull(lookup.path()).usesKeyIndex();
  }

  private void takeKey(LookupOp lookup) {
    TreeMap<Long, Long> found = indexed.computeIfAbsent(lookup.node(), any -> new TreeMap<>());
    history
        .sends(history.message(lookup.wanted()))
        .filter(send -> lookup.found().contains(lookup.wanted()))
        .forEach(send -> found.put(indexedNanos(send), send.startNanos()));
  }

  /** A message that is held back enters the index at any later time. */
  private static long indexedNanos(SendOp send) {
    return send.ok() && !send.held() ? send.endNanos() : Long.MAX_VALUE;
  }

  private void take(Op op) {
    if (op instanceof NemesisOp nemesis) {
      restarted |= nemesis.event() instanceof BrokersRestarted;
    } else if (op.outcome() == OperationType.INVOKE) {
      return;
    } else if (op instanceof RoutesOp routes) {
      answered(op);
      routes.wrong().forEach(topic -> wrongRoute(routes, topic));
    } else if (op instanceof LookupOp lookup && answered(op)) {
      lookedUp(lookup);
    } else if (op instanceof TimeLookupOp lookup && answered(op)) {
      lookedUp(lookup);
    } else if (op instanceof IdleStateOp state) {
      idleState(state);
    } else if (op instanceof PullAheadOp pull && pull.asked() != pull.next()) {
      String summary =
          "The follower %s moves a consumer that is ahead of it from offset %d to %d."
              .formatted(op.node(), pull.asked(), pull.next());
      report(AnomalyKind.GROUP_OFFSET_REGRESSION, op, summary, AnomalyDetails.NONE);
    } else if (op instanceof ReadBehindOp read) {
      readBehind(read);
    } else if (op.isFinalRead() || op.isRoundRead()) {
      scanned(op, op.isFinalRead());
    }
  }

  private void report(AnomalyKind kind, Op op, String summary, AnomalyDetails details) {
    anomalies.add(kind, op.completion().key(), summary, details.node(op.node()), op.completion());
  }

  /**
   * Reports a wrong route. It was intact when the topic was last changed, or when it was last seen
   * right. If neither is known, no earlier fault explains it.
   */
  private void wrongRoute(RoutesOp op, String topic) {
    var changes = history.ok(NameChangeOp.class).filter(one -> one.name().endsWith("/" + topic));
    var answers = history.ok(RoutesOp.class).filter(one -> one.node().equals(op.node()));
    var seen = Stream.<Op>concat(changes, answers.filter(one -> !one.wrong().contains(topic)));
    var intact = seen.mapToLong(Op::endNanos).filter(at -> at < op.endNanos()).max();
    String summary = "%s has a wrong route for the topic %s.".formatted(op.node(), topic);
    var details = AnomalyDetails.of(topic).with("intactNanos", intact.orElse(op.endNanos()));
    report(AnomalyKind.WRONG_ROUTE, op, summary, details);
  }

  /** Since its last entry, an index may have waited for a truncated log to reach its former end. */
  private void lookedUp(LookupOp lookup) {
    if (!lookup.found().contains(lookup.wanted())) {
      long sent =
          history.sends(history.message(lookup.wanted())).mapToLong(Op::startNanos).min().orElse(0);
      var older = indexed.getOrDefault(lookup.node(), new TreeMap<>()).lowerEntry(sent);
      AnomalyDetails details =
          AnomalyDetails.of(lookup.wanted())
              .with("found", lookup.found())
              .since(older == null ? 0 : older.getValue())
              .until(sent);
      notFound(
          lookup, Objects.requireNonNull(lookup.path()), "the message " + lookup.wanted(), details);
    }
  }

  private void lookedUp(TimeLookupOp lookup) {
    if (!borders(lookup.found(), lookup.wanted())) {
      String wanted = "a message of the time " + lookup.wanted();
      notFound(lookup, Lookup.TIME, wanted, AnomalyDetails.NONE.with("found", lookup.found()));
    }
  }

  private void idleState(IdleStateOp answer) {
    if (answer.key().equals(LogOperations.PROGRESS)) {
      if (answered(answer)) {
        progress.take(answer, restarted);
      }
      return;
    }
    Map<String, String> before = idle.get(answer.node());
    boolean initial =
        before == null && answer.endNanos() <= FaultTimeline.of(history).firstFaultNanos();
    if (initial && answer.ok()) {
      idle.put(answer.node(), new TreeMap<>(answer.state()));
    } else if (initial || before != null) {
      answered(answer);
    }
    if (before == null || !answer.ok()) {
      return;
    }
    compared.add(answer.node());
    for (String what : List.copyOf(before.keySet())) {
      counts.merge(IDLE_VALUES, 1L, Long::sum);
      if (!Objects.equals(before.get(what), answer.state().get(what))) {
        forgotten(answer, what, String.valueOf(before.remove(what)));
      }
    }
  }

  private void forgotten(IdleStateOp answer, String what, String was) {
    MetadataKind kind = MetadataKind.of(what);
    String now = answer.state().get(what);
    ObservedState state = now == null ? ObservedState.ABSENT : ObservedState.DIFFERENT;
    String summary =
        "On %s, %s was %s and is %s, though nobody changed it."
            .formatted(answer.node(), what, was, now == null ? "gone" : now);
    long since = history.ok(IdleStateOp.class).mapToLong(Op::endNanos).min().orElse(0);
    var details = AnomalyDetails.NONE.metadata(kind).observed(state).since(since);
    report(AnomalyKind.FORGOTTEN, answer, summary, details);
  }

  private void readBehind(ReadBehindOp read) {
    counts.merge(LogOperations.READ_BEHIND, 1L, Long::sum);
    if (read.oldest() != read.first()) {
      String got = read.first() < 0 ? "nothing" : "offset " + read.first();
      String summary =
          "After old messages have expired, a queue of %s begins at offset %d. A %s from before that gets %s."
              .formatted(read.node(), read.oldest(), read.request(), got);
      report(AnomalyKind.NEVER_DELIVERED, read, summary, AnomalyDetails.NONE);
    }
  }

  /** Counts a request and returns true if it succeeded; otherwise notes why it did not. */
  private boolean answered(Op op) {
    if (op.ok()) {
      counts.merge(op.invocation().f(), 1L, Long::sum);
    } else if (op.error().startsWith(LogOperations.UNANSWERED) || op.node().isEmpty()) {
      reason = "%s could not be inspected (%s).".formatted(op.node(), op.error());
    } else {
      unrouted.put(op.node(), "For a new client, %s %s.".formatted(op.node(), op.error()));
    }
    return op.ok();
  }

  private void notFound(Op lookup, Lookup path, String wanted, AnomalyDetails details) {
    AnomalyKind kind = path.usesKeyIndex() ? AnomalyKind.NOT_FOUND_BY_KEY : AnomalyKind.NOT_FOUND;
    String summary =
        "%s serves %s of %s, but does not find it by its %s."
            .formatted(lookup.node(), wanted, lookup.key(), path.describe());
    report(kind, lookup, summary, details);
  }

  /**
   * Returns whether a search by time has ended between an older message and one that is not older.
   * Any bisection does, even where times are out of order. Of messages with the very time that was
   * asked for, any is right, whatever time the message before it has.
   */
  private static boolean borders(List<Long> found, long time) {
    if (found.size() != 2) {
      return false;
    }
    long before = found.get(0);
    long at = found.get(1);
    return at == time || (before < time && (at < 0 ? before >= 0 : at > time));
  }

  private void scanned(Op op, boolean isFinal) {
    QueueReplica replica = new QueueReplica(op.node(), op.key());
    if (isFinal && restarted) {
      finalReads.clear(); // The checks of the workload compare two final reads.
      restarted = false; // The closing restart is yet to come.
    }
    if (isFinal || restarted) {
      Map<Long, IndexedMessage> served =
          (isFinal ? finalReads : readAgain).computeIfAbsent(replica, any -> new TreeMap<>());
      op.sightings().forEach(seen -> served.put(seen.offset(), seen.message()));
      Map<Long, IndexedMessage> before = finalReads.get(replica);
      if (restarted && before != null) {
        op.sightings().stream()
            .filter(seen -> !before.containsKey(seen.offset()))
            .forEach(this::appeared);
        if (op instanceof ScanEndOp end && (end.ok() || end.endsShort())) {
          compare(end, before, served);
          finalReads.remove(replica);
        }
      }
    }
  }

  /** A restart may bring a message that was held back, or whose send had no clear answer. */
  private void appeared(Sighting seen) {
    IndexedMessage message = seen.message();
    SendOp send = history.send(message);
    if (send == null) {
      appeared(seen, AnomalyKind.UNEXPECTED, "nobody sent");
    } else if (DelayCheck.wasRecalled(send, 0)) {
      appeared(seen, AnomalyKind.RECALLED_VISIBLE, "was recalled");
    } else if (send.delayMillis() < 0
        && message.decided(TransactionDecision.ROLLBACK).findAny().isPresent()) {
      appeared(seen, AnomalyKind.ROLLED_BACK_VISIBLE, "was rolled back");
    } else if (MessageType.of(send.key()) == MessageType.TRANSACTION
        && message.decided(TransactionDecision.COMMIT).findAny().isEmpty()) {
      appeared(seen, AnomalyKind.UNCOMMITTED_VISIBLE, "nobody committed");
    } else if (history.refused(message)) {
      appeared(seen, AnomalyKind.ABORTED_READ, "was refused");
    } else if (hadAllCopies(send) && !history.finalPlaces(message).contains(seen.place())) {
      appeared(seen, AnomalyKind.DUPLICATE, "has another offset too");
    } else if (send.ok() && !send.held() && !history.survived(message)) {
      appeared(seen, AnomalyKind.UNREADABLE, "no broker had served in the final read");
    } else if (send.delayMillis() >= 0) {
      progress.appeared(seen, send.dueNanos());
    }
  }

  /** Each commit may make a copy. {@link IdleProgress} judges the copies of delayed messages. */
  private boolean hadAllCopies(SendOp send) {
    long copies = Math.max(1, send.message().decided(TransactionDecision.COMMIT).count());
    return MessageType.of(send.key()) != MessageType.DELAY
        && history.finalPlaces(send.message()).size() >= copies;
  }

  private void appeared(Sighting seen, AnomalyKind kind, String why) {
    anomalies.add(
        kind,
        seen.key(),
        "Since all brokers were restarted, %s serves %s, which %s."
            .formatted(seen.node(), seen.message(), why),
        kind == AnomalyKind.RECALLED_VISIBLE
            ? AnomalyDetails.of(seen.message().value())
            : AnomalyDetails.NONE.offset(seen.offset()).otherMessage(seen.message().value()),
        seen.witness());
  }

  private void compare(
      ScanEndOp end, Map<Long, IndexedMessage> before, Map<Long, IndexedMessage> after) {
    OffsetRange served = end.served();
    long retainedFrom = expiredUntilNanos == NO_EXPIRY || served == null ? 0 : served.first();
    before.forEach(
        (offset, message) -> {
          IndexedMessage now = after.get(offset);
          if (message.equals(now)) {
            counts.merge("read-again", 1L, Long::sum);
          } else if (offset >= retainedFrom
              || history.sends(message).anyMatch(send -> send.startNanos() > expiredUntilNanos)) {
            String summary =
                "%s served a message at offset %d of %s, and serves %s there since all brokers were restarted."
                    .formatted(end.node(), offset, end.key(), now == null ? "none" : "another");
            ObservedState state = now == null ? ObservedState.ABSENT : ObservedState.DIFFERENT;
            report(
                AnomalyKind.GONE_AFTER_RESTART,
                end,
                summary,
                AnomalyDetails.of(message.value()).offset(offset).observed(state));
            anomalies.end(
                history.acknowledgement(message),
                ObligationStatus.violated(AnomalyKind.GONE_AFTER_RESTART));
          }
        });
  }

  /** Returns the NameServers that lacked a route for longer than a recovery, a sentence each. */
  public Map<String, String> unrouted() {
    return unrouted;
  }

  /** Returns the result; empty for a history without an inspection. */
  public Optional<CheckResult> result() {
    if (!indexed.isEmpty() && indexed.values().stream().allMatch(Map::isEmpty)) {
      reason = "No broker found any message by its key, so the index of keys was not seen to work.";
    }
    String open = reason != null || !restarted ? reason : notRepeated();
    long operations = counts.values().stream().mapToLong(Long::longValue).sum();
    String passed =
        "%d answers of NameServers had every route, %d lookups were answered, and %d copies of messages were read again after a restart of all brokers. %s"
            .formatted(
                count(LogOperations.ROUTES),
                count(LogOperations.LOOKUP),
                count("read-again"),
                idleMessage());
    return Optional.of(anomalies.result("inspection", open, passed, operations, counts))
        .filter(any -> operations > 0 || open != null || !anomalies.none());
  }

  private @Nullable String notRepeated() {
    if (!finalReads.isEmpty()) {
      return "Not every queue was read again after the restart of all brokers.";
    }
    return progress.wasCompared()
            && (count(LogOperations.ROUTES) == 0 || compared.containsAll(idle.keySet()))
        ? null
        : "Not every broker reported its topics, groups and offsets after the faults.";
  }

  private String idleMessage() {
    return count(IDLE_VALUES) > 0
        ? "Unused settings and offsets were unchanged in %d comparisons."
            .formatted(count(IDLE_VALUES))
        : "Unused settings and offsets were not compared: none were recorded before the first fault.";
  }

  private long count(String name) {
    return counts.getOrDefault(name, 0L);
  }
}
