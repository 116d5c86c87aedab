package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Topology;

/**
 * A schedule file that is written as rounds of steps. Each round begins when the cluster has
 * recovered from the round before. Immutable.
 *
 * @param description what the rounds test; for readers only
 * @param minBrokers the smallest group that can take the rounds; null for any
 * @param exceptTopologies topologies that cannot take them
 * @param rounds at least one, each with at least one step
 */
@JsonInclude(NON_EMPTY)
public record FaultScript(
    @Nullable String description,
    @Nullable Integer minBrokers,
    List<Topology> exceptTopologies,
    List<List<ScriptStep>> rounds) {

  /** Throws {@link IllegalArgumentException} if there is no round, or a round has no step. */
  public FaultScript {
    exceptTopologies = List.copyOf(Objects.requireNonNullElse(exceptTopologies, List.of()));
    if (rounds == null || rounds.isEmpty() || rounds.stream().anyMatch(List::isEmpty)) {
      throw new IllegalArgumentException("There must be a round, and a step in every round.");
    }
    rounds = rounds.stream().map(List::copyOf).toList();
  }

  /** Returns whether groups of this size and topology can take the rounds. */
  public boolean fits(int brokers, Topology topology) {
    return (minBrokers == null || brokers >= minBrokers) && !exceptTopologies.contains(topology);
  }
}
