package org.ordeal.verdict.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/** The clock, the random numbers, the trigger of the bug and the history of one simulation. */
final class World {
  static final int TICK_MILLIS = 100;

  final Scenario scenario;
  final SplittableRandom random;
  final List<Operation> history = new ArrayList<>();

  private long millis = 1_000;
  private long nanos;
  private int processes;
  private long bugDueMillis;
  private boolean faulted;

  World(Scenario scenario) {
    this.scenario = scenario;
    this.random = new SplittableRandom(scenario.seed()).split();
    this.bugDueMillis = random.nextInt(2_000, 8_000 + 10_000 * scenario.faults().size());
  }

  void tick() {
    millis += TICK_MILLIS;
  }

  long millis() {
    return millis;
  }

  /** Returns the time of an event; each call gives a later time. */
  long nanos() {
    nanos = Math.max(nanos + 1_000, millis * 1_000_000);
    return nanos;
  }

  /** Returns true in one tick of each interval. */
  boolean every(int intervalMillis) {
    return millis % intervalMillis < TICK_MILLIS;
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  boolean has(Bug bug) {
    return scenario.bug() == bug;
  }

  /** Returns whether the cluster has this bug, and the first fault has begun. */
  boolean hasSinceFault(Bug bug) {
    return faulted && has(bug);
  }

  /** Returns true at most once: at the bug's first chance after a random time. */
  boolean triggers(Bug bug) {
    boolean due = has(bug) && millis >= bugDueMillis;
    bugDueMillis = due ? Long.MAX_VALUE : bugDueMillis;
    return due;
  }

  void write(ClusterEvent event) {
    faulted |= event instanceof ClusterEvent.FaultChanged;
    history.add(event.at(history.size(), nanos()));
  }

  int newProcess() {
    return processes++;
  }

  Call invoke(
      int process, String f, @Nullable String key, @Nullable String node, @Nullable Object value) {
    var invocation =
        new Operation(
            history.size(), nanos(), process, OperationType.INVOKE, f, value, key, node, null);
    history.add(invocation);
    return new Call(invocation);
  }

  /** An operation that was invoked. */
  final class Call {
    private Operation invocation;

    private Call(Operation invocation) {
      this.invocation = invocation;
    }

    Call answeredBy(String node) {
      invocation = invocation.withNode(node);
      return this;
    }

    /** Completes the operation with the value of its invocation. */
    void ok() {
      ok(invocation.value());
    }

    void ok(@Nullable Object value) {
      complete(OperationType.OK, value, null);
    }

    void fail(String error) {
      complete(OperationType.FAIL, invocation.value(), error);
    }

    void info(String error) {
      complete(OperationType.INFO, invocation.value(), error);
    }

    private void complete(OperationType type, @Nullable Object value, @Nullable String error) {
      history.add(
          new Operation(
              history.size(),
              nanos(),
              invocation.process(),
              type,
              invocation.f(),
              value,
              invocation.key(),
              invocation.node(),
              error));
    }
  }
}
