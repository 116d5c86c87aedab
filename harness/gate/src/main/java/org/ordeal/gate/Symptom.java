package org.ordeal.gate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.history.AnomalyKind;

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

  /** The anomaly of any failure of a walk. Most are messages that the store no longer serves. */
  public static final String FAILED_WALK = "failed-walk";

  /** The detail of an outage of a cluster that has never served. */
  public static final String AT_START = "at the start";

  /** The detail of an anomaly whose messages have other bytes than were sent. */
  public static final String CHANGED = "changed";

  /** The anomalies by which an acknowledged message, of any kind, reaches no consumer. */
  private static final Set<String> LOSSES =
      Stream.of(
              AnomalyKind.DOES_NOT_START,
              AnomalyKind.HANGS,
              AnomalyKind.LOST,
              AnomalyKind.UNREADABLE,
              AnomalyKind.GONE_AFTER_RESTART,
              AnomalyKind.TORN_BATCH,
              AnomalyKind.COMMITTED_MISSING,
              AnomalyKind.NEVER_ASKED,
              AnomalyKind.NEVER_DELIVERED,
              AnomalyKind.SKIPPED,
              AnomalyKind.SKIPPED_BY_TAG)
          .map(AnomalyKind::id)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * Returns whether an acknowledged message of any kind was lost or changed, or a node stayed down.
   */
  @JsonIgnore
  public boolean isLoss() {
    return switch (harm) {
      case PLAIN_LOSS -> true;
      case VIOLATION, PERMITTED_LOSS ->
          LOSSES.contains(anomaly)
              || Set.of(FAILED_WALK, UNRECOVERED).contains(anomaly)
              || List.of(detail.split(", ", -1)).contains(CHANGED);
      case RISK, GAP, BEHAVIOUR -> false;
    };
  }

  /**
   * Returns whether it is a loss in the place of another, whatever the fault. Without a measured
   * place, anomaly and feature must agree. The detail of a crash image is a cause, and may differ.
   */
  boolean losesLike(Symptom loss) {
    return isLoss()
        && place == loss.place
        && (harm == Harm.PERMITTED_LOSS) == (loss.harm == Harm.PERMITTED_LOSS)
        && (place != LossPlace.NONE
            || (anomaly.equals(loss.anomaly) && (ofImages() || detail.equals(loss.detail))));
  }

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

  Symptom withoutPlace() {
    return new Symptom(fault, anomaly, detail, LossPlace.NONE, harm);
  }
}
