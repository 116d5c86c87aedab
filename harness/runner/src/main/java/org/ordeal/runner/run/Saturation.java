package org.ordeal.runner.run;

import static org.ordeal.history.InconclusiveReason.Kind.SATURATED;

import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.model.run.RunEvidence;

/**
 * Reaction of a cluster to the load before the first fault. In a saturated cluster, messages wait
 * for seconds in the clients: neither the moment of a fault nor the length of an outage means much
 * then.
 *
 * @param medianMillis median latency of the sends that were due before the first fault, from when
 *     they were due; a healthy cluster needs some milliseconds
 */
record Saturation(long medianMillis) {

  /** Median latency from which the verdict has a note. */
  private static final long NOTED_MILLIS = 1_000;

  /** Median latency from which half of the sends time out, so that the run proves nothing. */
  private static final long INCONCLUSIVE_MILLIS = 3_000;

  boolean noted() {
    return medianMillis >= NOTED_MILLIS;
  }

  boolean inconclusive() {
    return medianMillis >= INCONCLUSIVE_MILLIS;
  }

  /**
   * Returns the evidence with an inconclusive reason or a note, where the load was more than the
   * cluster carried.
   */
  RunEvidence addTo(RunEvidence evidence) {
    if (inconclusive()) {
      return evidence.with(new InconclusiveReason(SATURATED, message()));
    }
    return noted() ? evidence.with(new Note(NoteKind.SATURATED, message())) : evidence;
  }

  String message() {
    return "The load saturated the cluster before the first fault: half of the sends took %.1f s or more. Give a lower --rate."
        .formatted(medianMillis / 1e3);
  }
}
