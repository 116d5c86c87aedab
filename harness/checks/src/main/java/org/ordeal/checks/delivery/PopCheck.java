package org.ordeal.checks.delivery;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;

/**
 * {@code pops}: a message that a consumer popped is hidden from its group for the time that was
 * asked for; then it comes again, unless it was acknowledged.
 *
 * <p>Reads {@code send}, {@link DeliveryOperations#POP}, {@link DeliveryOperations#ACKNOWLEDGE},
 * {@link DeliveryOperations#SETTLE} and {@code drain}.
 *
 * <ul>
 *   <li>{@code redelivered}: a pop returned a message that was still hidden, or that had been
 *       acknowledged before the pop began and before its time was over;
 *   <li>{@code unexpected}: a pop returned a message that nobody sent;
 *   <li>{@code never-delivered}: the group has settled, and a message that is in its queue was
 *       popped by nobody, or was popped last by one who did not acknowledge it.
 * </ul>
 *
 * <p>A pop that got no answer may have taken messages and died before it moved the group's offset:
 * these come twice, and RocketMQ promises at least once. So two deliveries count only if no such
 * pop was under way between the message's send and the first of the two, or its acknowledgement. A
 * pop of another queue can take only a message that has come again before. Nor do they if the clock
 * of a node was wrong between them. Before the first fault nothing dies, and no pop excuses any.
 */
public final class PopCheck extends DescribedCheck {

  /** By how much a message may seem to come early: brokers count in milliseconds. */
  private static final Duration EARLY_TOLERANCE = Duration.ofMillis(50);

  /** Time for which a broker may still work on a pop after its client gave up. */
  public static final Duration AFTERMATH = Duration.ofSeconds(5);

  public PopCheck() {
    super(
        "pops",
        "A popped message is hidden until its time is over, and comes again unless it was"
            + " acknowledged.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    Pass pass = new Pass();
    return pass.result(name(), DeliveryHistory.read(history, budget, pass.sightings, pass::take));
  }

  /** An event and its position in the history. */
  private record At(Operation operation, long position) {

    long nanos() {
      return operation.time();
    }
  }

  /** A pop or an acknowledgement, from invocation to ok. */
  private record Done(At invoked, At completed) {

    /** Returns its disappearance: a fault may undo what is not on disk, or not copied. */
    Disappearance goneAt(long position) {
      return new Disappearance(invoked.position, completed.position, completed.position, position);
    }

    /** Returns the earliest moment at which a message that was popped may come again. */
    long hiddenUntilNanos() {
      return invoked.operation.value() instanceof Number millis
          ? invoked.nanos() + millis.longValue() * 1_000_000
          : invoked.nanos();
    }
  }

  /** A time in which messages may have been taken by somebody who got no answer. */
  private record Unsure(@Nullable String queue, long fromNanos, long toNanos) {}

  private static final class Message {
    final long sentNanos;
    final @Nullable String queue;
    @Nullable Operation stored;
    final List<Done> pops = new ArrayList<>(1);
    @Nullable Done acknowledged;

    /** By process: position of its last try to acknowledge it, whatever came of that. */
    final Map<Integer, Long> tried = new HashMap<>(2);

    Message(Operation send) {
      this.sentNanos = send.time();
      this.queue = send.key();
    }

    /**
     * Returns whether somebody tried to acknowledge the last pop. One who had popped the message
     * before it has a receipt that counts no more; a process that nobody knows may be the successor
     * of the one that popped it.
     */
    boolean mayBeAcknowledgedSince(Done last) {
      int holder = last.invoked.operation.process();
      return tried.entrySet().stream()
          .filter(by -> by.getValue() > last.completed.position)
          .anyMatch(
              by ->
                  by.getKey() == holder
                      || pops.stream()
                          .noneMatch(pop -> pop.invoked.operation.process() == by.getKey()));
    }
  }

  private static final class Pass {
    private final DeliveryAnomalies sightings = new DeliveryAnomalies();
    private final Map<String, Message> messages = new LinkedHashMap<>();
    private final Map<Integer, At> open = new HashMap<>();
    private final List<Unsure> unsure = new ArrayList<>();
    private final Set<String> served = new HashSet<>();
    private final WrongClocks clocks = new WrongClocks();
    private long position = -1;
    private long firstFaultNanos = Long.MAX_VALUE;
    private long deliveries;
    private long acknowledgements;

    /** Messages that may come yet, since a clock was wrong while somebody had them. */
    private long hiddenByClocks;

    /** Deliveries that are second ones because a pop got no answer, or a clock was wrong. */
    private long permitted;

    /** Set as soon as a second delivery of some message would have counted. */
    private boolean judged;

    private boolean settled;
    private boolean gaveUp;

    void take(Operation operation) {
      position++;
      if (operation.byNemesis()) {
        clocks.take(operation);
        if (ClusterEvent.of(operation) instanceof ClusterEvent.FaultChanged) {
          firstFaultNanos = Math.min(firstFaultNanos, operation.time());
        }
        return;
      }
      At now = new At(operation, position);
      switch (operation.f()) {
        case DeliveryOperations.POP -> pop(now);
        case DeliveryOperations.ACKNOWLEDGE -> acknowledge(now);
        case DeliveryOperations.SETTLE -> {
          settled |= operation.type() == OperationType.OK;
          gaveUp |= operation.type() == OperationType.FAIL;
        }
        case LogOperations.DRAIN -> {
          if (operation.type() == OperationType.OK) {
            served.addAll(values(operation));
          }
        }
        default -> {
          if (LogOperations.appends(operation.f())) {
            send(operation);
          }
        }
      }
    }

    private static List<String> values(Operation operation) {
      return operation.value() instanceof List<?> pairs
          ? pairs.stream()
              .filter(pair -> pair instanceof List<?> list && list.size() == 2)
              .map(pair -> String.valueOf(((List<?>) pair).get(1)))
              .toList()
          : List.of();
    }

    private void send(Operation operation) {
      if (operation.type() == OperationType.INVOKE) {
        messages.put(String.valueOf(operation.value()), new Message(operation));
      } else if (operation.type() == OperationType.OK
          && operation.value() instanceof List<?> pair
          && pair.size() == 2) {
        Message message = messages.get(String.valueOf(pair.get(1)));
        if (message != null) {
          message.stored = operation;
        }
      }
    }

    private void pop(At now) {
      int process = now.operation.process();
      if (now.operation.type() == OperationType.INVOKE) {
        open.put(process, now);
        return;
      }
      At invoked = open.remove(process);
      if (invoked == null) {
        return;
      }
      if (now.operation.type() != OperationType.OK) {
        unsure.add(
            new Unsure(
                invoked.operation.key(), invoked.nanos(), now.nanos() + AFTERMATH.toNanos()));
        return;
      }
      Done done = new Done(invoked, now);
      for (String value : values(now.operation)) {
        deliveries++;
        Message message = messages.get(value);
        if (message != null) {
          message.pops.add(done);
        } else {
          sightings.add(
              AnomalyKind.UNEXPECTED,
              now.operation.key(),
              "Message %s was popped, but nobody sent it.".formatted(value),
              Map.of("value", value),
              only(done, value));
        }
      }
    }

    private void acknowledge(At now) {
      int process = now.operation.process();
      if (now.operation.type() == OperationType.INVOKE) {
        open.put(process, now);
        Message message = messages.get(String.valueOf(now.operation.value()));
        if (message != null) {
          message.tried.put(process, position);
        }
        return;
      }
      At invoked = open.remove(process);
      Message message = messages.get(String.valueOf(now.operation.value()));
      if (invoked == null || message == null || now.operation.type() != OperationType.OK) {
        return;
      }
      acknowledgements++;
      // One that comes too late changes nothing: the message is on its way to somebody else.
      Done popped = null;
      for (Done pop : message.pops) {
        popped = pop.invoked.operation.process() == process ? pop : popped;
      }
      if (popped != null
          && now.nanos() < popped.hiddenUntilNanos()
          && message.acknowledged == null) {
        message.acknowledged = new Done(invoked, now);
      } else {
        sightings.end(now.operation, Ending.of(State.EXPIRED, "it came too late, or again"));
      }
    }

    /** Looks for a second delivery that nothing permits. */
    private void judge(String value, Message message, DeliveryHistory history) {
      judged |= !message.pops.isEmpty() && !mayComeTwice(message, message.pops.get(0), false);
      for (int i = 1; i < message.pops.size(); i++) {
        Done again = message.pops.get(i);
        Done before = message.pops.get(i - 1);
        Done undone = undone(message.acknowledged, before, again);
        if (undone == null) {
          continue;
        }
        if (mayComeTwice(
                message,
                undone,
                i > 1 || clocks.between(before.invoked.nanos(), again.completed.nanos()))
            || clocks.between(undone.invoked.nanos(), again.completed.nanos())) {
          permitted++;
          sightings.end(
              undone.completed.operation,
              Ending.of(State.WAIVED, "a pop got no answer, or a clock was wrong"));
          continue;
        }
        boolean hidden = undone.equals(before);
        history.undone(
            AnomalyKind.REDELIVERED,
            again.completed.operation.key(),
            "Message %s was popped again although it %s."
                .formatted(
                    value, hidden ? "was still hidden by another pop" : "had been acknowledged"),
            value,
            undone.goneAt(again.completed.position),
            undone.completed.operation,
            only(before, value),
            hidden ? null : undone.completed.operation,
            only(again, value));
        return;
      }
    }

    /** Returns what a second delivery undoes: the acknowledgement, or the pop before; else null. */
    private static @Nullable Done undone(@Nullable Done acknowledged, Done before, Done again) {
      if (acknowledged != null && acknowledged.completed.nanos() < again.invoked.nanos()) {
        return acknowledged;
      }
      boolean hidden =
          again.completed.nanos() < before.hiddenUntilNanos() - EARLY_TOLERANCE.toNanos();
      return hidden ? before : null;
    }

    private static Operation only(Done pop, String value) {
      Operation completed = pop.completed.operation;
      return DeliveryAnomalies.only(
          completed,
          completed.value() instanceof List<?> pairs
              ? pairs.stream()
                  .filter(pair -> pair instanceof List<?> list && list.contains(value))
                  .toList()
              : value);
    }

    /**
     * Returns whether a pop without an answer may have taken the message.
     *
     * @param retried whether it may have been in the retry queue, from which every pop takes
     */
    private boolean mayComeTwice(Message message, Done delivered, boolean retried) {
      return unsure.stream()
          .filter(pop -> pop.toNanos > firstFaultNanos)
          .filter(pop -> retried || pop.queue == null || pop.queue.equals(message.queue))
          .anyMatch(
              pop ->
                  pop.fromNanos < delivered.completed.nanos() && pop.toNanos > message.sentNanos);
    }

    private void missing(String value, Message message, DeliveryHistory history) {
      Operation stored = message.stored;
      if (stored == null || !served.contains(value)) {
        return; // One that is in no queue is lost, which the check of durability says.
      }
      Done last = message.pops.isEmpty() ? null : message.pops.get(message.pops.size() - 1);
      if (last != null && message.mayBeAcknowledgedSince(last)) {
        return;
      }
      if (last != null && clocks.between(last.invoked.nanos(), Long.MAX_VALUE)) {
        hiddenByClocks++;
        return;
      }
      history.missing(
          AnomalyKind.NEVER_DELIVERED,
          stored.key(),
          last == null
              ? "Message %s is in its queue and was never popped.".formatted(value)
              : "Message %s was popped, not acknowledged, and never came again.".formatted(value),
          value,
          stored,
          last == null ? null : only(last, value));
    }

    CheckResult result(String check, DeliveryHistory history) throws IOException {
      open.values().stream()
          .filter(begun -> begun.operation.f().equals(DeliveryOperations.POP))
          .forEach(
              begun ->
                  unsure.add(new Unsure(begun.operation.key(), begun.nanos(), Long.MAX_VALUE)));
      boolean complete = history.whole() && settled && !gaveUp;
      messages.forEach(
          (value, message) -> {
            judge(value, message, history);
            if (complete && message.acknowledged != null) {
              sightings.end(message.acknowledged.completed.operation, Ending.MET);
            }
            if (complete) {
              missing(value, message, history);
            }
          });
      String doubt = null;
      if (deliveries == 0 || acknowledgements == 0) {
        doubt = "No message was popped and acknowledged, so nothing was tested.";
      } else if (!judged) {
        doubt =
            "A pop without an answer was under way whenever a message was sent or popped, so that a"
                + " second delivery would prove nothing.";
      } else if (!settled || gaveUp) {
        doubt = "The consumers did not come to the end of the queues: the rest may come yet.";
      } else if (history.undrained().isPresent()) {
        doubt = history.undrained().get();
      } else if (hiddenByClocks > 0) {
        doubt =
            "%d messages never came again, and a clock was wrong while they were hidden."
                .formatted(hiddenByClocks);
      }
      return history.result(
          check,
          doubt,
          "%d messages were popped and %d acknowledged; none came again too early or after its acknowledgement, except %d after a pop without an answer or under a wrong clock."
              .formatted(deliveries, acknowledgements, permitted),
          deliveries,
          Map.of(
              "deliveries",
              deliveries,
              "acknowledgements",
              acknowledgements,
              "repeated-after-unanswered-pop",
              permitted));
    }
  }
}
