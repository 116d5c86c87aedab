package org.ordeal.runner.nemesis;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.Stage;

/**
 * Progress of one fault, as the live page gets it in JSON. Times are in milliseconds since the
 * start of the run.
 *
 * @param number unique among the faults of a cluster, from 0
 * @param nodes the nodes that it hits, as far as they are known
 * @param from when it became active; until then, when it was ordered
 * @param to when it was healed or refused; null before that
 * @param trouble why it could not be injected or healed; null if nothing went wrong
 */
public record FaultStatus(
    int number,
    String fault,
    List<String> nodes,
    Stage stage,
    long from,
    @Nullable Long to,
    @Nullable String trouble) {

  public FaultStatus {
    nodes = List.copyOf(nodes);
  }
}
