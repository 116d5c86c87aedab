package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.DeliveryAnomalies;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LogOperations.Lookup;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;

/**
 * The check of the closing inspection, which belongs to every workload: NameServers have every
 * route, a message that a broker serves is found by every other path too, and it is still served
 * after all brokers were killed and started again. A broker has the idle state that it had before
 * the first fault, and a follower moves no consumer back. For one thread.
 *
 * <p>That kill excuses nothing. It comes when all replicas agree and nothing is sent, and it takes
 * nothing from the page cache.
 */
public final class Inspection {

  private static final long NO_EXPIRY = Long.MIN_VALUE;

  /** The precision of an expiry, as in the checks of logs. */
  private static final long SECOND = 1_000_000_000;

  private static final String IDLE_VALUES = "idle-values";

  private record Replica(String node, String queue) {}

  /** A hash of each message that one reading of a replica has returned; 0 for none. */
  private static final class Served {
    long first = -1;
    int[] hashes = new int[0];
    boolean ended;

    void add(long offset, @Nullable Object value) {
      first = first < 0 ? offset : first;
      // A history whose offsets go back or leap is judged by the checks of the workload.
      long at = offset - first;
      if (at >= 0 && at < hashes.length + (1 << 24)) {
        hashes = at < hashes.length ? hashes : Arrays.copyOf(hashes, (int) at * 2 + 16);
        hashes[(int) at] = hash(value);
      }
    }

    int at(long offset) {
      return offset < first || offset - first >= hashes.length ? 0 : hashes[(int) (offset - first)];
    }
  }

  private final long startNanos = System.nanoTime();
  private final DeliveryAnomalies anomalies = new DeliveryAnomalies();
  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, String> unrouted = new TreeMap<>();

  /** The drains that no reading after a restart has been compared with yet. */
  private final Map<Replica, Served> drained = new HashMap<>();

  private final Map<Replica, Served> readAgain = new HashMap<>();
  private @Nullable String doubt;
  private boolean restarted;
  private boolean wrongClocks;

  /** The time until which sent messages may have expired, by the events so far. */
  private long expiredUntilNanos;

  /** Hashes of the messages that were sent later, and so must stay. */
  private final Set<Integer> young = new HashSet<>();

  /** A Bloom filter of the messages that were sent, of at most 8 MiB. */
  private final BitSet sent = new BitSet();

  private final Set<Object> rolledBack = new HashSet<>();

  /** By node: its idle state before the first fault, less what has been reported. */
  private final Map<String, Map<?, ?>> idle = new HashMap<>();

  /** Nodes whose idle state was compared with that. */
  private final Set<String> compared = new HashSet<>();

  private final boolean keeps;
  private boolean disturbed;

  private Inspection(long expiredUntilNanos, boolean keeps) {
    this.keeps = keeps;
    this.expiredUntilNanos = expiredUntilNanos;
  }

  /**
   * Reads a history once; twice if messages have expired, since that is told after their sends.
   *
   * @param keeps whether the cluster promises to lose nothing to the faults of the run
   * @throws IOException if the history cannot be read
   */
  public static Inspection of(HistorySource history, boolean keeps) throws IOException {
    Inspection first = new Inspection(NO_EXPIRY, keeps).read(history);
    return first.expiredUntilNanos == NO_EXPIRY
        ? first
        : new Inspection(first.expiredUntilNanos, keeps).read(history);
  }

  private Inspection read(HistorySource history) throws IOException {
    try (OperationStream operations = history.open()) {
      operations.forEachRemaining(this::take);
    }
    return this;
  }

  private static int hash(@Nullable Object value) {
    return String.valueOf(value).hashCode() << 1 | 1;
  }

  private void take(Operation operation) {
    if (operation.byNemesis()) {
      ClusterEvent event = ClusterEvent.of(operation);
      restarted |= event instanceof ClusterEvent.BrokersRestarted;
      if (event instanceof ClusterEvent.MessagesExpired old) {
        expiredUntilNanos = Math.max(expiredUntilNanos, old.beforeNanos() + SECOND);
      }
      if (event instanceof ClusterEvent.FaultChanged change) {
        hit(change.fault());
      }
      return;
    }
    if (operation.type() == OperationType.INVOKE) {
      if (LogOperations.appends(operation.f())) {
        sent.set(bit(operation.value()));
      } else if (operation.value() instanceof List<?> told
          && told.size() == 2
          && DeliveryOperations.ROLLBACK.equals(told.getLast())) {
        rolledBack.add(told.getFirst());
      }
      if (expiredUntilNanos != NO_EXPIRY
          && operation.time() > expiredUntilNanos
          && LogOperations.appends(operation.f())) {
        young.add(hash(operation.value()));
      }
      return;
    }
    switch (operation.f()) {
      case LogOperations.ROUTES, LogOperations.LOOKUP -> answered(operation);
      case LogOperations.IDLE_STATE -> idleState(operation);
      case LogOperations.PULL_AHEAD -> pulledAhead(operation);
      case LogOperations.READ_BEHIND -> readBehind(operation);
      case LogOperations.DRAIN, LogOperations.DRAIN_END -> {
        if (restarted) {
          drained.clear(); // a second drain, which the checks of the workload judge
        } else {
          read(operation, drained);
        }
      }
      case LogOperations.REVIEW, LogOperations.REVIEW_END -> {
        if (restarted && operation.value() instanceof List<?> messages) {
          messages.forEach(message -> judgeIfNew(operation, message));
        }
        if (restarted && read(operation, readAgain).ended) {
          compare(operation);
        }
      }
      default -> {}
    }
  }

  private void hit(ClusterEvent.Fault fault) {
    disturbed = true;
    wrongClocks |= fault.traits().has(Trait.SHIFTS_CLOCK, Trait.UNKNOWN);
    if (fault
        .traits()
        .has(Trait.LOSES_DISK, Trait.DAMAGES_FILES, Trait.ROLLS_BACK_FILES, Trait.UNKNOWN)) {
      // A replica that is made anew from the log cannot know a queue whose messages have expired.
      fault.nodes().stream()
          .map(idle::get)
          .filter(Objects::nonNull)
          .forEach(
              state ->
                  state
                      .keySet()
                      .removeIf(
                          what -> MetadataKind.of(what.toString()) == MetadataKind.QUEUE_END));
    }
  }

  private void idleState(Operation answer) {
    String node = String.valueOf(answer.node());
    Map<?, ?> before = idle.get(node);
    if (before == null) {
      if (keeps && !disturbed && answer.value() instanceof Map<?, ?> first) {
        idle.put(node, new TreeMap<>(first));
      } else if (keeps && !disturbed) {
        answered(answer);
      }
      return;
    }
    answered(answer);
    if (answer.value() instanceof Map<?, ?> now) {
      compared.add(node);
      counts.merge(IDLE_VALUES, (long) before.size(), Long::sum);
      for (Object what : List.copyOf(before.keySet())) {
        Object found = now.get(what);
        if (!Objects.equals(before.get(what), found)) {
          anomalies.add(
              AnomalyKind.FORGOTTEN,
              null,
              "On %s, %s was %s and is %s, though nobody changed it."
                  .formatted(node, what, before.remove(what), found == null ? "gone" : found),
              AnomalyDetails.NONE
                  .node(node)
                  .metadata(MetadataKind.of(what.toString()))
                  .observed(found == null ? ObservedState.ABSENT : ObservedState.DIFFERENT),
              answer);
        }
      }
    }
  }

  private void pulledAhead(Operation pull) {
    if (pull.value() instanceof List<?> offsets && !offsets.getFirst().equals(offsets.getLast())) {
      anomalies.add(
          AnomalyKind.GROUP_OFFSET_REGRESSION,
          pull.key(),
          "The follower %s moves a consumer that is ahead of it from offset %s to %s."
              .formatted(pull.node(), offsets.getFirst(), offsets.getLast()),
          AnomalyDetails.NONE.node(pull.node()),
          pull);
    }
  }

  private void readBehind(Operation read) {
    counts.merge(read.f(), 1L, Long::sum);
    if (read.value() instanceof List<?> got && !got.get(1).equals(got.getLast())) {
      anomalies.add(
          AnomalyKind.NEVER_DELIVERED,
          null,
          "After old messages have expired, a queue of %s begins at offset %s. A %s from before that gets %s."
              .formatted(
                  read.node(),
                  got.get(1),
                  got.getFirst(),
                  got.getLast().equals(-1L) ? "nothing" : "offset " + got.getLast()),
          AnomalyDetails.NONE.node(read.node()),
          read);
    }
  }

  private void answered(Operation answer) {
    String error = String.valueOf(answer.error());
    if (answer.type() == OperationType.OK) {
      counts.merge(answer.f(), 1L, Long::sum);
      if (answer.value() instanceof List<?> lookup && lookup.getLast() instanceof List<?> found) {
        judge(answer, Lookup.valueOf(String.valueOf(lookup.getFirst())), lookup.get(1), found);
      }
    } else if (error.startsWith(LogOperations.UNANSWERED) || answer.node() == null) {
      doubt = "%s could not be inspected (%s).".formatted(answer.node(), error);
    } else {
      unrouted.put(answer.node(), "For a new client, %s %s.".formatted(answer.node(), error));
    }
  }

  private void judge(Operation lookup, Lookup path, Object wanted, List<?> found) {
    if (path == Lookup.TIME ? wrongClocks || borders(found, wanted) : found.contains(wanted)) {
      return;
    }
    String message = path == Lookup.TIME ? "a message of the time " : "the message ";
    anomalies.add(
        path.usesKeyIndex() ? AnomalyKind.NOT_FOUND_BY_KEY : AnomalyKind.NOT_FOUND,
        lookup.key(),
        "%s serves %s%s of %s, but does not find it by its %s."
            .formatted(lookup.node(), message, wanted, lookup.key(), path.words()),
        AnomalyDetails.NONE.node(lookup.node()).with("found", found),
        lookup);
  }

  /**
   * Returns whether a search by time has ended between an older message and one that is not older.
   * Any bisection does, even where times are out of order. Of messages with the very time that was
   * asked for, older releases of Apache RocketMQ return any.
   */
  private static boolean borders(List<?> found, Object wanted) {
    if (found.size() != 2) {
      return false;
    }
    long time = ((Number) wanted).longValue();
    long before = ((Number) found.getFirst()).longValue();
    long at = ((Number) found.getLast()).longValue();
    return at < 0
        ? before >= 0 && before < time
        : before < time ? at >= time : before == time && at == time;
  }

  private static Replica replica(Operation read) {
    return new Replica(String.valueOf(read.node()), String.valueOf(read.key()));
  }

  private static Served read(Operation read, Map<Replica, Served> into) {
    Served served = into.computeIfAbsent(replica(read), _ -> new Served());
    if (read.f().equals(LogOperations.DRAIN_END) || read.f().equals(LogOperations.REVIEW_END)) {
      served.ended =
          read.type() == OperationType.OK
              || String.valueOf(read.error()).startsWith(LogOperations.ENDS_SHORT);
    } else if (read.value() instanceof List<?> messages) {
      for (Object message : messages) {
        if (message instanceof List<?> pair
            && pair.size() == 2
            && pair.getFirst() instanceof Number offset) {
          served.add(offset.longValue(), pair.getLast());
        }
      }
    }
    return served;
  }

  /** A restart may bring a message that was held back, but none that must never be seen. */
  private void judgeIfNew(Operation read, @Nullable Object message) {
    Served before = drained.get(replica(read));
    if (before != null
        && message instanceof List<?> pair
        && pair.size() == 2
        && pair.getFirst() instanceof Number offset
        && before.at(offset.longValue()) == 0) {
      boolean undone = rolledBack.contains(pair.getLast());
      if (undone || !sent.get(bit(pair.getLast()))) {
        anomalies.add(
            undone ? AnomalyKind.ROLLED_BACK_VISIBLE : AnomalyKind.UNEXPECTED,
            read.key(),
            "Since all brokers were restarted, %s serves %s, which %s."
                .formatted(read.node(), pair.getLast(), undone ? "was rolled back" : "nobody sent"),
            AnomalyDetails.NONE.offset(offset.longValue()).otherMessage(pair.getLast()),
            read.withValue(List.of(pair)));
      }
    }
  }

  private static int bit(@Nullable Object value) {
    return String.valueOf(value).hashCode() & ((1 << 26) - 1);
  }

  private void compare(Operation end) {
    Served before = drained.remove(replica(end));
    Served after = readAgain.remove(replica(end));
    if (before == null || after == null) {
      return;
    }
    long kept =
        expiredUntilNanos != NO_EXPIRY
                && end.value() instanceof List<?> ends
                && ends.getFirst() instanceof Number first
            ? first.longValue()
            : 0;
    for (long at = before.first; at < before.first + before.hashes.length; at++) {
      if (before.at(at) != 0 && before.at(at) == after.at(at)) {
        counts.merge("read-again", 1L, Long::sum);
      } else if (before.at(at) != 0 && (at >= kept || young.contains(before.at(at)))) {
        anomalies.add(
            AnomalyKind.GONE_AFTER_RESTART,
            end.key(),
            "%s served a message at offset %d of %s, and serves %s there since all brokers were restarted."
                .formatted(end.node(), at, end.key(), after.at(at) == 0 ? "none" : "another"),
            AnomalyDetails.NONE
                .node(end.node())
                .offset(at)
                .observed(after.at(at) == 0 ? ObservedState.ABSENT : ObservedState.DIFFERENT),
            end);
      }
    }
  }

  /** Returns the NameServers that lacked a route for longer than a recovery, a sentence each. */
  public Map<String, String> unrouted() {
    return unrouted;
  }

  /** Returns the result; empty for a history without an inspection. */
  public Optional<CheckResult> result() {
    String open = doubt != null || !restarted ? doubt : notRepeated();
    long operations = counts.values().stream().mapToLong(Long::longValue).sum();
    String passed =
        "%d answers of NameServers had every route, %d lookups found their message, and %d copies of messages were read again after a restart of all brokers. %s"
            .formatted(
                count(LogOperations.ROUTES),
                count(LogOperations.LOOKUP),
                count("read-again"),
                idleSentence());
    return Optional.of(anomalies.result("inspection", open, passed, operations, startNanos, counts))
        .filter(_ -> operations > 0 || open != null || !anomalies.none());
  }

  private @Nullable String notRepeated() {
    if (!drained.isEmpty()) {
      return "Not every queue was read again after the restart of all brokers.";
    }
    return count(LogOperations.ROUTES) == 0 || compared.containsAll(idle.keySet())
        ? null
        : "Not every broker was asked for its topics, groups and offsets after the faults.";
  }

  private String idleSentence() {
    return count(IDLE_VALUES) > 0
        ? "Unused settings and offsets were unchanged in %d comparisons."
            .formatted(count(IDLE_VALUES))
        : "Unused settings and offsets were not compared: "
            + (keeps
                ? "none were recorded before the first fault."
                : "these faults may take them.");
  }

  private long count(String name) {
    return counts.getOrDefault(name, 0L);
  }
}
