package org.ordeal.verdict;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.run.RunEvidence;

/**
 * Cuts the history of a series into histories that look like those of runs of their own. Each has
 * the round's sends, polls and faults, the roles at its beginning, and its review as the drain.
 * Sends of earlier rounds are added where the review has read their offsets again, unless they were
 * missing before. So a loss shows in one round, beside no fault of another. For one use, by one
 * thread.
 */
final class RoundHistories implements AutoCloseable {

  private final HistorySource history;
  private final OperationStream operations;
  private @Nullable Operation ahead;

  /** The last report of each broker's role before the next round. */
  private final Map<String, Operation> roles = new HashMap<>();

  /** The readings of logs and the expiries before the next round, which hold for it too. */
  private final List<Operation> readings = new ArrayList<>();

  /** By queue and offset: the values that the reviews so far have returned. */
  private final Map<String, NavigableMap<Long, Object>> served = new HashMap<>();

  /** Values that the last drain or the search in files has found; null until they are needed. */
  private @Nullable Set<Object> foundAtTheEnd;

  RoundHistories(HistorySource history) throws IOException {
    this.history = history;
    this.operations = history.open();
  }

  /** Returns a history without the reviews that its rounds are judged by. */
  static HistorySource withoutReviews(HistorySource history, List<RunEvidence.Round> rounds) {
    long last =
        rounds.stream()
            .map(RunEvidence.Round::reviewedNanos)
            .filter(Objects::nonNull)
            .reduce(-1L, Math::max);
    return history.only(event -> event.time() > last || !LogOperations.reviews(event.f()));
  }

  /** Returns the history of the next round. */
  HistorySource next(RunEvidence.Round round) throws IOException {
    List<Operation> own = read(round);
    Set<Object> older = new HashSet<>();
    dropWhatWasJudged(own, older);
    List<Operation> all = new ArrayList<>(roles.values());
    all.addAll(readings);
    Set<Object> sent = new HashSet<>();
    Set<Object> missing = new HashSet<>();
    for (Operation operation : own) {
      all.add(renumbered(operation, round.firstFault()));
      if (operation.byNemesis()) {
        if (ClusterEvent.of(operation) instanceof ClusterEvent.RoleChanged change) {
          roles.put(change.node(), operation);
        } else if (ClusterEvent.of(operation) instanceof ClusterEvent.LogRead
            || ClusterEvent.of(operation) instanceof ClusterEvent.MessagesExpired) {
          readings.add(operation);
        }
      } else if (sends(operation, OperationType.INVOKE)) {
        sent.add(operation.value());
      } else if (sends(operation, OperationType.OK) && operation.value() instanceof List<?> pair) {
        missing.add(pair.getLast());
      }
      pairs(operation).forEach(pair -> older.add(pair.getLast()));
    }
    missing.addAll(older);
    for (Operation read : own.stream().filter(o -> o.f().equals(LogOperations.DRAIN)).toList()) {
      for (List<?> pair : pairs(read)) {
        queue(read).put(((Number) pair.getFirst()).longValue(), pair.getLast());
        missing.remove(pair.getLast());
      }
    }
    older.removeAll(sent);
    all.addAll(sendsOf(older));
    all.sort(Comparator.comparingLong(Operation::index));
    if (round.reviewedNanos() != null && !missing.isEmpty()) {
      confirm(missing, all);
    }
    return HistorySource.of(history.name(), all);
  }

  /** Reads the operations of a round that a check of logs needs. */
  private List<Operation> read(RunEvidence.Round round) {
    Long end = round.reviewedNanos();
    List<Operation> own = new ArrayList<>();
    Set<Integer> open = new HashSet<>();
    boolean reviewing = false;
    boolean restarted = false;
    while (ahead != null || operations.hasNext()) {
      Operation next = ahead == null ? operations.next() : ahead;
      ahead = end != null && next.time() > end ? next : null;
      if (ahead != null) {
        break;
      }
      boolean review = end != null && LogOperations.reviews(next.f());
      reviewing |= review;
      boolean wanted =
          switch (next.f()) {
            // What is acknowledged after its queue was read cannot be missed there.
            case LogOperations.SEND, LogOperations.APPEND, LogOperations.POLL -> !reviewing;
            case LogOperations.DRAIN, LogOperations.DRAIN_END, LogOperations.FOUND_IN_FILES -> true;
            default -> review || (restarted && LogOperations.reviews(next.f()));
          };
      boolean invoke = next.type() == OperationType.INVOKE;
      if (next.byNemesis()) {
        restarted |= ClusterEvent.of(next) instanceof ClusterEvent.BrokersRestarted;
        own.add(next);
      } else if (wanted && (invoke ? open.add(next.process()) : open.remove(next.process()))) {
        own.add(review ? asDrain(next) : next);
      }
    }
    return own;
  }

  /**
   * Takes the messages of earlier rounds out of the polls; but if a queue was read again, names its
   * messages as those that must still be there.
   */
  private void dropWhatWasJudged(List<Operation> own, Set<Object> mustStay) {
    for (Operation operation : own) {
      if (operation.f().equals(LogOperations.DRAIN_END)
          && operation.value() instanceof List<?> ends
          && ((Number) ends.getFirst()).longValue() != end(operation)) {
        mustStay.addAll(queue(operation).values());
        queue(operation).clear();
      }
    }
    own.replaceAll(
        operation ->
            operation.f().equals(LogOperations.POLL) && !pairs(operation).isEmpty()
                ? operation.withValue(
                    pairs(operation).stream()
                        .filter(pair -> ((Number) pair.getFirst()).longValue() >= end(operation))
                        .toList())
                : operation);
  }

  private NavigableMap<Long, Object> queue(Operation operation) {
    return served.computeIfAbsent(String.valueOf(operation.key()), _ -> new TreeMap<>());
  }

  private long end(Operation operation) {
    return queue(operation).isEmpty() ? 0 : queue(operation).lastKey() + 1;
  }

  /** Finds the invocations and completions of the sends of some values. */
  private List<Operation> sendsOf(Set<Object> values) throws IOException {
    List<Operation> found = new ArrayList<>();
    Set<Integer> open = new HashSet<>();
    try (OperationStream all = history.open()) {
      while (!(values.isEmpty() && open.isEmpty()) && all.hasNext()) {
        Operation next = all.next();
        if (sends(next, OperationType.INVOKE)
            ? values.remove(next.value()) && open.add(next.process())
            : open.remove(next.process())) {
          found.add(next);
        }
      }
    }
    return found;
  }

  /** Adds which of a round's missing messages turned up at the end: unreadable, but not lost. */
  private void confirm(Set<Object> missing, List<Operation> round) throws IOException {
    Set<Object> found = foundAtTheEnd;
    if (found == null) {
      found = new HashSet<>();
      try (OperationStream all = history.open()) {
        while (all.hasNext()) {
          Operation next = all.next();
          if (next.f().equals(LogOperations.DRAIN)) {
            found.addAll(pairs(next).stream().map(List::getLast).toList());
          } else if (next.f().equals(LogOperations.FOUND_IN_FILES)
              && next.value() instanceof List<?> values) {
            found.addAll(values);
          }
        }
      }
      foundAtTheEnd = found;
    }
    missing.retainAll(found);
    Operation last = round.getLast();
    String key = served.keySet().stream().findFirst().orElse("");
    long index = last.index();
    for (OperationType type : List.of(OperationType.INVOKE, OperationType.OK)) {
      Object value = type == OperationType.OK ? List.copyOf(missing) : null;
      String f = LogOperations.FOUND_IN_FILES;
      round.add(
          new Operation(++index, last.time(), Integer.MAX_VALUE, type, f, value, key, null, null));
    }
  }

  private static boolean sends(Operation operation, OperationType type) {
    return operation.type() == type && LogOperations.appends(operation.f());
  }

  /** Returns the {@code [offset, value]} of the messages that a read has returned. */
  private static List<List<?>> pairs(Operation read) {
    List<List<?>> pairs = new ArrayList<>();
    if ((read.f().equals(LogOperations.POLL) || read.f().equals(LogOperations.DRAIN))
        && read.type() == OperationType.OK
        && read.value() instanceof List<?> messages) {
      for (Object message : messages) {
        if (message instanceof List<?> pair && pair.size() == 2 && pair.getLast() != null) {
          pairs.add(pair);
        }
      }
    }
    return pairs;
  }

  private static Operation asDrain(Operation o) {
    String f = o.f().equals(LogOperations.REVIEW) ? LogOperations.DRAIN : LogOperations.DRAIN_END;
    return new Operation(
        o.index(), o.time(), o.process(), o.type(), f, o.value(), o.key(), o.node(), o.error());
  }

  /** Numbers the faults of a round from 0. */
  private static Operation renumbered(Operation operation, int first) {
    if (operation.byNemesis()
        && ClusterEvent.of(operation) instanceof ClusterEvent.FaultChanged change) {
      ClusterEvent.Fault f = change.fault();
      ClusterEvent.Fault fault =
          new ClusterEvent.Fault(
              f.name(),
              f.number() - first,
              f.traits(),
              f.target(),
              f.nodes(),
              f.attributes(),
              f.flushInterval());
      return new ClusterEvent.FaultChanged(fault, change.stage(), change.error())
          .at(operation.index(), operation.time());
    }
    return operation;
  }

  @Override
  public void close() throws IOException {
    operations.close();
  }
}
