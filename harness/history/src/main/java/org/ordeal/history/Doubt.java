package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A reason why a run proves nothing.
 *
 * @param kind the kind of doubt
 * @param sentence what was seen, for people
 */
public record Doubt(Kind kind, String sentence) {

  /** The kinds of doubt. */
  public enum Kind {
    /** A planned fault left no evidence that it was in force. */
    @JsonProperty("fault-without-evidence")
    FAULT_WITHOUT_EVIDENCE(true),
    /** A check ran out of its budget or could not judge. */
    @JsonProperty("undecided-check")
    UNDECIDED_CHECK(true),
    /** Too little was acknowledged, consumed or committed for a promise to be at stake. */
    @JsonProperty("nothing-at-stake")
    NOTHING_AT_STAKE(false),
    /** The system was saturated by the load before its first fault. */
    @JsonProperty("saturated")
    SATURATED(false),
    /** Most sends failed with no fault in force. */
    @JsonProperty("not-serving")
    NOT_SERVING(true),
    /** A fault could not be lifted. */
    @JsonProperty("not-healed")
    NOT_HEALED(false),
    /** The queues were not read to their end, for a reason of the harness. */
    @JsonProperty("not-drained")
    NOT_DRAINED(false),
    /** The history lacks operations that the clients had counted. */
    @JsonProperty("incomplete-history")
    INCOMPLETE_HISTORY(false),
    /** The fault disk cannot imitate what a real disk does here. */
    @JsonProperty("not-imitated")
    NOT_IMITATED(false),
    /** The harness or its machine failed. */
    @JsonProperty("harness")
    HARNESS(false);

    private final boolean derived;

    Kind(boolean derived) {
      this.derived = derived;
    }

    /**
     * Returns whether each judgement of the run finds doubts of this kind anew, in the results of
     * the checks and the evidence of the faults. They are not carried over from an earlier one.
     */
    public boolean derived() {
      return derived;
    }
  }
}
