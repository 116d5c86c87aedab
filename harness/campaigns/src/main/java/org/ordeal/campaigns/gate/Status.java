package org.ordeal.campaigns.gate;

/** The outcome of a {@link Gate.RuleResult}. */
public enum Status {
  /** The results show what is asked for. */
  OK,
  /** A failure that the policy accepts by its id. */
  KNOWN,
  /** A failure that the baseline has too, and no less. */
  OLD,
  /** The results do not show what is asked for. */
  UNMET,
  /** A failure that closes the gate. */
  FAIL
}
