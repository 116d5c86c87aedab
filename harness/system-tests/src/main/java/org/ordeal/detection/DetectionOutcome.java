package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonValue;
import org.ordeal.history.Verdict;

/** Outcome of one run or of several, the best first. */
public enum DetectionOutcome {
  /** An anomaly that names the bug failed the run. */
  CAUGHT("caught"),
  /** The run failed, with anomalies that name something else. */
  CAUGHT_BY_ANOTHER("caught by another"),
  /** The wrong code ran and the run passed: a check is blind, or the fault came at another time. */
  SURVIVED("survived"),
  /** The run passed, and the wrong code never ran: the workload is weak. */
  NOT_REACHED("not reached"),
  /** The run proved nothing. */
  VOID("void"),
  /** A control passed. */
  QUIET("quiet"),
  /** A run failed in which no wrong code ran. */
  FALSE_ALARM("false alarm");

  private final String text;

  DetectionOutcome(String text) {
    this.text = text;
  }

  /** Returns the outcome in words, such as {@code caught by another}. */
  @JsonValue
  public String describe() {
    return text;
  }

  /**
   * Judges one run.
   *
   * @param named whether what failed it names the bug
   * @param reached how often wrong code ran
   */
  static DetectionOutcome of(Subject subject, Verdict verdict, boolean named, long reached) {
    if (verdict == Verdict.UNKNOWN) {
      return VOID;
    }
    boolean failed = verdict == Verdict.FAIL;
    if (subject.control()) {
      return failed ? FALSE_ALARM : QUIET;
    }
    if (reached == 0) {
      return failed ? FALSE_ALARM : NOT_REACHED;
    }
    if (!failed) {
      return SURVIVED;
    }
    return named ? CAUGHT : CAUGHT_BY_ANOTHER;
  }
}
