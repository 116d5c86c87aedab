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
import org.ordeal.history.Operation;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.AckOp;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Sighting;

/**
 * The work that clients have given the brokers since some moment, and of whose kind none was done.
 * The next restart would cure a broker that takes sends but whose timers stand still, so the next
 * fault waits. A stall that lasts makes the run unknown, unless a check fails it. For one thread.
 */
public final class Stalls {
  /** Requests that clients repeat until they are served. */
  private static final Set<Class<?>> REPEATED =
      Set.of(SendOp.class, CommitOp.class, PopOp.class, AckOp.class);

  private static final String CHECK_BACKS = "transaction check-backs";
  private static final String REVIVALS = "retries of popped messages";

  private final Set<String> asked = new TreeSet<>();
  private final Set<String> done = new HashSet<>();

  /** By message: the kind of work that brings a held message into its queue. */
  private final Map<IndexedMessage, String> held = new HashMap<>();

  private final Set<IndexedMessage> unacknowledged = new HashSet<>();

  private Stalls() {}

  /** Returns the kinds of work that have stood still since a time of the run, in words. */
  public static Set<String> since(long nanos, Iterator<Operation> history) {
    Stalls stalls = new Stalls();
    History.of(history).all(Op.class).filter(op -> op.endNanos() >= nanos).forEach(stalls::take);
    if (!stalls.unacknowledged.isEmpty()) {
      stalls.asked.add(REVIVALS);
    }
    stalls.asked.removeAll(stalls.done);
    return stalls.asked;
  }

  private void take(Op op) {
    if (REPEATED.contains(op.getClass())
        || (op instanceof NameChangeOp change && change.creates())) {
      (op.ok() ? done : asked).add("'%s' of %s".formatted(op.invocation().f(), op.key()));
    }
    if (op instanceof AckOp ack) {
      unacknowledged.remove(ack.message()); // also without an answer, it may have counted
    } else if (op.ok()) {
      served(op);
    }
  }

  private void served(Op op) {
    List<IndexedMessage> got = op.sightings().stream().map(Sighting::message).toList();
    switch (op) {
      // Only the delays of levels are whole seconds.
      case SendOp send when MessageType.of(op.key()) == MessageType.DELAY ->
          hold(
              send.message(),
              send.message().value().contains("000ms-") ? "delay levels" : "timers");
      case DecisionOp told when told.asked() -> done.add(CHECK_BACKS);
      case DecisionOp told when told.decision() == TransactionDecision.COMMIT ->
          hold(told.message(), "commits of transactions");
      case DecisionOp told when told.decision() == TransactionDecision.UNKNOWN ->
          asked.add(CHECK_BACKS);
      case PollOp _ -> got.stream().map(held::get).filter(Objects::nonNull).forEach(done::add);
      case PopOp _ -> {
        if (!Collections.disjoint(unacknowledged, got)) {
          done.add(REVIVALS);
        }
        unacknowledged.addAll(got);
      }
      default -> {}
    }
  }

  private void hold(IndexedMessage message, String kind) {
    held.put(message, kind);
    asked.add(kind);
  }
}
