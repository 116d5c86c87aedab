package org.ordeal.gate;

import java.util.OptionalLong;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.history.text.Labeled;

/**
 * A try that the gate asks for. The same tries give the same requests on every machine.
 *
 * @param kind the id of its {@link TrialKind}
 * @param number see {@link TryId#number}
 * @param seed empty for the seed that follows from build, kind and number
 */
public record TryRequest(
    BuildRole build, String kind, int number, OptionalLong seed, Purpose purpose) {

  /** The two builds of a comparison. */
  public enum BuildRole implements Labeled {
    CANDIDATE,
    BASELINE
  }

  /** The reason for a request. */
  public enum Purpose implements Labeled {
    /** The policy asks for the trials. */
    POLICY,
    /** A symptom must be attributed. */
    COMPARISON,
    /** A seed of the simulation must give the same history again. */
    REPLAY,
    /** The plan is met, and the user has given more time. */
    SPARE_TIME
  }
}
