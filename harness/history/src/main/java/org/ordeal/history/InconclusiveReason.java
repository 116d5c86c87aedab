package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.ordeal.history.text.Labeled;

/**
 * A reason why a run proves nothing.
 *
 * @param message what was seen, for people
 */
public record InconclusiveReason(Kind kind, @JsonProperty("sentence") String message) {

  /**
   * Returns whether the harness or its machine caused all reasons of a run; false for none. Only
   * such a run may be repeated: another try settles nothing that the broker may have caused.
   */
  public static boolean spoiled(List<InconclusiveReason> reasons) {
    List<Kind> kinds = reasons.stream().map(InconclusiveReason::kind).toList();

    if (kinds.contains(Kind.DAMAGED_EVIDENCE)) {
      return false; // The run may have failed, and a repetition must not hide that.
    }
    boolean spoiled = !kinds.isEmpty();
    for (Kind kind : kinds) {
      spoiled &=
          switch (kind) {
            case NOT_SERVING,
                NO_FAIL_OVER,
                NOT_HEALED,
                NOTHING_AT_STAKE,
                DAMAGED_EVIDENCE,
                UNTESTED ->
                false;
            case UNDECIDED_CHECK -> kinds.contains(Kind.INCOMPLETE_HISTORY);
            case FAULT_WITHOUT_EVIDENCE,
                MISTIMED_FAULT,
                TOO_SHORT,
                SATURATED,
                STARVED,
                INCOMPLETE_READ,
                INCOMPLETE_HISTORY,
                NOT_IMITATED,
                HARNESS ->
                true;
          };
    }
    return spoiled || byMachine(reasons);
  }

  /**
   * Returns whether the harness or its machine was seen to fail, which can cause every other
   * reason.
   */
  public static boolean byMachine(List<InconclusiveReason> reasons) {
    return reasons.stream().anyMatch(why -> why.kind == Kind.HARNESS || why.kind == Kind.STARVED);
  }

  public enum Kind implements Labeled {
    /** A planned fault left no evidence that it was active. */
    FAULT_WITHOUT_EVIDENCE,
    /** A fault came at a moment at which it tested nothing. */
    MISTIMED_FAULT,
    /** The run or exploration ended before it had tried all that it was to test. */
    TOO_SHORT,
    /** A check ran out of its budget or could not judge. */
    UNDECIDED_CHECK,
    /** Too little was acknowledged, consumed or committed for a guarantee to be at stake. */
    NOTHING_AT_STAKE,
    /**
     * The system was saturated by the load before its first fault, or where a check needed it not
     * to be.
     */
    SATURATED,
    /** A deadline was missed while nodes or clients lacked processor time. */
    STARVED,
    /** Most sends failed, or work of one kind stood still, with no fault active. */
    NOT_SERVING,
    /** A master was out for longer than its replacement may take, and no broker took over. */
    NO_FAIL_OVER,
    /** A fault could not be lifted. */
    NOT_HEALED,
    /** The queues were not read to their end, for a reason of the harness. */
    INCOMPLETE_READ,
    /** The history lacks operations that the clients had counted. */
    INCOMPLETE_HISTORY,
    /** A file of the run was cut, changed or deleted after the run had written it. */
    DAMAGED_EVIDENCE,
    /** A guarantee was asked for, and this run or machine could not test it. */
    UNTESTED,
    /** The fault disk cannot imitate what a real disk does here. */
    NOT_IMITATED,
    /** The harness or its machine failed. */
    HARNESS;

    /** Returns the spelling in stored runs. */
    @Override
    public String label() {
      return this == INCOMPLETE_READ ? "not-drained" : Labeled.super.label();
    }
  }
}
