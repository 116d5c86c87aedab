package org.ordeal.runner.load;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.MetadataOperations;

/**
 * The work that clients have given the brokers since some moment, and of whose kind none was done.
 * The next restart would cure a broker that takes sends but whose timers stand still, so the next
 * fault waits. A stall that lasts makes the run unknown, unless a check fails it. For one thread.
 */
public final class Stalls {
  /** Requests that clients repeat until they are served. */
  private static final Set<String> REPEATED =
      Set.of(
          LogOperations.SEND,
          LogOperations.COMMIT,
          DeliveryOperations.POP,
          DeliveryOperations.ACKNOWLEDGE,
          MetadataOperations.CREATE);

  private static final String CHECK_BACKS = "questions about open transactions";
  private static final String REVIVALS = "retries of popped messages";

  private final Set<String> asked = new TreeSet<>();
  private final Set<String> done = new HashSet<>();

  /** By value: the kind of work that brings a held message into its queue. */
  private final Map<Object, String> held = new HashMap<>();

  private final Set<Object> unacknowledged = new HashSet<>();

  private Stalls() {}

  /** Returns the kinds of work that have stood still since a time of the run, in words. */
  public static Set<String> since(long nanos, Iterator<Operation> history) {
    Stalls stalls = new Stalls();
    history.forEachRemaining(
        event -> {
          if (event.time() >= nanos) {
            stalls.take(event);
          }
        });
    if (!stalls.unacknowledged.isEmpty()) {
      stalls.asked.add(REVIVALS);
    }
    stalls.asked.removeAll(stalls.done);
    return stalls.asked;
  }

  private void take(Operation event) {
    boolean ok = event.type() == OperationType.OK;
    if (REPEATED.contains(event.f())) {
      (ok ? done : asked).add("'%s' of %s".formatted(event.f(), event.key()));
    }
    List<?> list = event.value() instanceof List<?> values ? values : List.of();
    if (event.f().equals(DeliveryOperations.ACKNOWLEDGE)) {
      unacknowledged.remove(event.value()); // also without an answer, it may have counted
    } else if (ok) {
      served(event, list);
    }
  }

  private void served(Operation event, List<?> list) {
    switch (event.f()) {
      case LogOperations.SEND -> {
        if (MessageType.of(event.key()) == MessageType.DELAY) {
          // Only the delays of levels are whole seconds.
          String value = String.valueOf(event.value());
          hold(value, value.contains("000ms-") ? "delay levels" : "timers");
        }
      }
      case DeliveryOperations.END -> {
        if (list.contains(DeliveryOperations.COMMIT)) {
          hold(list.getFirst(), "commits of transactions");
        } else if (list.contains(DeliveryOperations.LATER)) {
          asked.add(CHECK_BACKS);
        }
      }
      case DeliveryOperations.ANSWER -> done.add(CHECK_BACKS);
      case LogOperations.POLL ->
          values(list).stream().map(held::get).filter(Objects::nonNull).forEach(done::add);
      case DeliveryOperations.POP -> {
        List<?> popped = values(list);
        if (!Collections.disjoint(unacknowledged, popped)) {
          done.add(REVIVALS);
        }
        unacknowledged.addAll(popped);
      }
      default -> {}
    }
  }

  private void hold(Object value, String kind) {
    held.put(value, kind);
    asked.add(kind);
  }

  private static List<?> values(List<?> pairs) {
    return pairs.stream().map(pair -> ((List<?>) pair).getLast()).toList();
  }
}
