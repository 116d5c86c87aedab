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
    EXACT(4),
    /** On real processes: the outcome also depends on the load of the machine. */
    TIMED(4),
    /** On real processes, where a try counts a failure only after it has repeated that itself. */
    RETRIED(2),
    /** Not at all: a stored result does not tell how it was made. */
    IMPOSSIBLE(4);

    /** The tries of each build that show a regression where there are no pairs. */
    final int turns;

    Repetition(int turns) {
      this.turns = turns;
    }
  }

  public TrialKind {
    shorter = Map.copyOf(shorter);
  }
}
