package org.ordeal.verdict.simulation;

import java.util.Collections;
import java.util.Set;
import org.ordeal.history.Results;
import org.ordeal.verdict.simulation.Scenario.Machine;

/** A broken guarantee, with the violations by which a verdict may name it. */
enum Breach {
  LOST("lost", "unreadable", "consumed-then-lost", "gone-after-restart"),
  NOT_DURABLE("not-durable"),
  UNREADABLE("unreadable", "offset-gap"),
  /** A message is altered or invented, or its send was refused. */
  NOT_SENT("unexpected", "aborted-read"),
  STORED_TWICE("duplicate"),
  EARLY("early-delivery"),
  UNCOMMITTED("uncommitted-visible", "rolled-back-visible"),
  OUT_OF_ORDER("order-violation"),
  TWO_OWNERS("double-ownership"),
  DEAD_WITHOUT_DELIVERY("unexpected"),
  /** A delayed or committed message never reached its queue. */
  NEVER_RELEASED("never-delivered", "committed-missing", "never-asked"),
  /** A group that pulls never got a message, although it got a later message of the queue. */
  SKIPPED("skipped", "never-delivered"),
  NEVER_DELIVERED("never-delivered", "skipped"),
  /** A message that a group got and did not finish never came again. */
  NEVER_RETRIED("never-delivered"),
  REPLICAS_DIFFER("divergence", "inconsistent-offset"),
  REPLICA_BEHIND("divergence", "unrecovered"),
  UNRECOVERED("unrecovered", "not-serving"),
  /** The run must not pass, but it need not fail. */
  NO_FAIL_OVER,
  STALE_READ("stale-read", "end-offset-regression", "not-linearizable"),
  PROGRESS_LOST("forgotten", "group-offset-regression", "duplicate");

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<String> violations;

  Breach(String... violations) {
    this.violations = Set.of(violations);
  }

  boolean isNamedIn(Results results) {
    return !Collections.disjoint(violations, results.violations());
  }

  /**
   * Returns whether {@code unknown} is right too. A starved process may only have been late, and no
   * client sees whether a permitted loss took a retry or moved a group past a reused offset. A pass
   * is never right.
   */
  boolean mayBeUnknownIn(Scenario scenario) {
    Machine machine = scenario.machine();
    return switch (this) {
      case NO_FAIL_OVER -> true;
      case OUT_OF_ORDER -> scenario.mayLose();
      case NEVER_RETRIED -> machine.isSlow() || scenario.mayLose();
      case NEVER_RELEASED, NEVER_DELIVERED, UNRECOVERED -> machine.isSlow();
      case REPLICA_BEHIND, PROGRESS_LOST -> machine == Machine.SLOW_BROKERS;
      default -> false;
    };
  }
}
