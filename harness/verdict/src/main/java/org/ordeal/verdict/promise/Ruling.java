package org.ordeal.verdict.promise;

import org.ordeal.history.Explanation;

/**
 * The decision on the occurrences of one {@link Explanation}.
 *
 * @param fact the reason, in a sentence; empty if the promise alone decides
 */
public record Ruling(State state, String fact) {

  /** The decisions, mildest first. */
  public enum State {
    WAIVED,
    /** A fact is missing on which a waiver would rest. */
    UNDECIDED,
    BROKEN
  }
}
