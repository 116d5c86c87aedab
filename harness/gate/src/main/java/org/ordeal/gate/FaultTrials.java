package org.ordeal.gate;

import java.util.List;
import java.util.Optional;

/**
 * The trials of one fault in one try. A trial is an injection that met the state which it is to
 * test, and whose outcome is known.
 *
 * @param count 0 if the fault was injected, but in vain
 * @param acknowledged messages at stake in these trials
 * @param whyNoTrial a clause on an injection that is no trial; otherwise empty
 * @param pending the features that had work pending in these trials
 */
public record FaultTrials(
    String fault, long count, long acknowledged, String whyNoTrial, List<String> pending) {

  public FaultTrials {
    pending = pending.stream().distinct().sorted().toList();
  }

  /** Returns one trial, or none for a reason. */
  public static FaultTrials of(String fault, long acknowledged, Optional<String> whyNoTrial) {
    return whyNoTrial.isEmpty()
        ? new FaultTrials(fault, 1, acknowledged, "", List.of())
        : new FaultTrials(fault, 0, 0, whyNoTrial.get(), List.of());
  }
}
