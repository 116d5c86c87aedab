package org.ordeal.runner.nemesis;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Progress of one fault, for people who watch. Immutable.
 *
 * @param number unique among the faults of a cluster, from 0
 * @param fault its name
 * @param target whom it was aimed at
 * @param nodes the nodes that it hits, as far as they are known
 * @param stage how far it is
 * @param beginNanos when it was in force, or was to be, in nanoseconds since the start of the run
 * @param endNanos when it was healed or refused; null before that
 * @param trouble why it could not be injected or healed; null where nothing went wrong
 */
public record FaultStatus(
    int number,
    String fault,
    String target,
    List<String> nodes,
    Stage stage,
    long beginNanos,
    @Nullable Long endNanos,
    @Nullable String trouble) {

  public FaultStatus {
    nodes = List.copyOf(nodes);
  }

  /** Stages of a fault. */
  public enum Stage {
    /** Ordered, and its effect not seen yet. */
    BEGINNING,
    IN_FORCE,
    /** Ended, and the nodes are not seen to have come back yet. */
    HEALING,
    HEALED,
    /** Could not be injected. */
    REFUSED
  }

  /** Returns whether it has an effect now, or soon. */
  public boolean active() {
    return stage != Stage.HEALED && stage != Stage.REFUSED;
  }
}
