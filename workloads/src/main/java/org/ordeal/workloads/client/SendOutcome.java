package org.ordeal.workloads.client;

/**
 * Outcome of a send, as far as it is known after the client has returned.
 *
 * @param kind how much is known
 * @param reason the status, code or exception that says so, for the history
 */
public record SendOutcome(Certainty kind, String reason) {

  /** Degree of certainty. */
  public enum Certainty {
    /** {@code SEND_OK}: the guarantee of the topology and flush mode is given. */
    ACKNOWLEDGED,
    /** Stored, but the durability that was asked for is not confirmed. */
    WEAKER,
    /** Certainly not stored, and never will be. */
    FAILED,
    /** Stored, or to be stored later, or never: nobody knows. */
    INDETERMINATE
  }
}
