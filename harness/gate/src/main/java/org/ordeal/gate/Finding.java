package org.ordeal.gate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.TryResult.TryId;

/**
 * A symptom of the candidate, and what it means for the gate. Immutable.
 *
 * @param witness the first try that shows it
 * @param attribution null without a baseline, and for an accepted symptom
 * @param acceptance the entry of the policy that is about it, expired or not; else null
 */
public record Finding(
    Occurrence first,
    TryId witness,
    Samples candidate,
    Samples baseline,
    @Nullable Attribution attribution,
    @JsonIgnore @Nullable Acceptance acceptance,
    Standing standing) {

  public Symptom symptom() {
    return first.symptom();
  }
}
