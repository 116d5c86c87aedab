package org.ordeal.gate;

import java.util.Set;

/**
 * The facts by which two failures of one {@link TrialKind} are the same. Times, nodes, queues and
 * amounts are chance, and are no part of it.
 *
 * @param fault as the policy names it; {@link #NO_FAULT} if no fault explains the symptom
 * @param anomaly the name of an anomaly, such as {@code lost}
 * @param detail the feature or part that it hit; may be empty
 */
public record Symptom(String fault, String anomaly, String detail, LossPlace place, Harm harm) {

  public static final String NO_FAULT = "none";

  /** The fault of the symptoms of a run whose faults are no rows, such as a drawn trial. */
  public static final String ANY_FAULT = "any-fault";

  /** The fault of the symptoms of an exploration. */
  public static final String CRASH_IMAGES = "crash-images";

  /** The anomaly of a node that did not come back. */
  public static final String UNRECOVERED = "unrecovered";

  /** The anomaly of a drawn trial that the harness could not finish. */
  public static final String BROKE_OFF = "harness";

  /** The anomaly of a walk whose store could not be built. */
  public static final String IMPOSSIBLE_WALK = "impossible-walk";

  /** The detail of an outage of a cluster that has never served. */
  public static final String AT_START = "at the start";

  /** Returns whether it has ended a drawn trial early, which then may hide any other symptom. */
  boolean isBreakdown() {
    return fault.equals(ANY_FAULT)
        && (Set.of(UNRECOVERED, BROKE_OFF, IMPOSSIBLE_WALK).contains(anomaly)
            || detail.equals(AT_START));
  }

  /** Returns whether an exploration has shown it, and not a cluster under load. */
  public boolean ofImages() {
    return fault.equals(CRASH_IMAGES);
  }

  /**
   * Returns whether its trial tells what the trial of another symptom can lose. Crash images reach
   * states that runs hardly meet, and a drawn trial has settings and faults that no rule has.
   */
  boolean standsFor(Symptom other) {
    return ofImages() == other.ofImages()
        && (!fault.equals(ANY_FAULT) || other.fault.equals(ANY_FAULT));
  }

  Symptom under(String other) {
    return new Symptom(other, anomaly, detail, place, harm);
  }
}
