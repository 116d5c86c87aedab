package org.ordeal.gate;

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
