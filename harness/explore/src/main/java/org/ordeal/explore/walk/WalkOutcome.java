package org.ordeal.explore.walk;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Verdict;

/** The end of a walk. Immutable. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "end")
@JsonSubTypes({
  @JsonSubTypes.Type(value = WalkOutcome.WalkPassed.class, name = "passed"),
  @JsonSubTypes.Type(value = WalkOutcome.WalkFailed.class, name = "failed"),
  @JsonSubTypes.Type(value = WalkOutcome.WalkImpossible.class, name = "impossible")
})
public sealed interface WalkOutcome {

  /** The store was right after each step. */
  record WalkPassed(long acknowledged) implements WalkOutcome {}

  /**
   * The store was wrong after a step.
   *
   * @param step counted from 1
   * @param reason a sentence
   */
  record WalkFailed(
      long acknowledged, int step, WalkAction action, AnomalyKind anomaly, String reason)
      implements WalkOutcome {}

  /**
   * The walk shows nothing: an empty store does not start, the build lacks a method that a step
   * calls, or the JVM ended.
   *
   * @param reason a sentence
   */
  record WalkImpossible(String reason) implements WalkOutcome {}

  default Verdict verdict() {
    return Verdict.of(this instanceof WalkFailed, this instanceof WalkImpossible);
  }

  /** Returns the outcome in one or two sentences. */
  default String describe() {
    return switch (this) {
      case WalkPassed(long acknowledged) ->
          "The store served its messages after each step (%d acknowledged)."
              .formatted(acknowledged);
      case WalkFailed failed ->
          "After step %d (%s): %s".formatted(failed.step, failed.action.label(), failed.reason);
      case WalkImpossible(String reason) -> "The store cannot be tested alone. " + reason;
    };
  }
}
