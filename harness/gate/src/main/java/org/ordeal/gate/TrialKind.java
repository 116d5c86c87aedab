package org.ordeal.gate;

import java.util.Map;

/**
 * Tries that differ only in build and seed. The gate compares only tries of one kind. Immutable.
 *
 * @param shorter by fault: the id of a kind that has this fault alone
 */
public record TrialKind(String id, Repetition repetition, Map<String, String> shorter) {

  /** The way in which a further try can be made. */
  public enum Repetition {
    /** In the simulation: a seed gives the same history on any machine. */
    EXACT,
    /** On real processes: the outcome also depends on the load of the machine. */
    TIMED,
    /** Not at all: a stored result does not tell how it was made. */
    IMPOSSIBLE
  }

  public TrialKind {
    shorter = Map.copyOf(shorter);
  }
}
