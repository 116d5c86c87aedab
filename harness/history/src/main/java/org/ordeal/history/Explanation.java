package org.ordeal.history;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Occurrences of one anomaly that the same faults explain, as a check found it in the history. They
 * are waived where the configuration does not guarantee to survive one of the faults by the cause
 * that is named with it, and the copies that it relies on were lacking.
 *
 * @param anomaly the anomaly that is explained
 * @param count occurrences; each is counted in one explanation at most
 * @param faults the faults that explain them, at least one; any one of them suffices
 * @param alsoNeeded further lists, where one fault of each is needed too; usually empty
 */
public record Explanation(
    AnomalyKind anomaly,
    long count,
    List<Suspect> faults,
    @JsonInclude(NON_EMPTY) List<List<Suspect>> alsoNeeded) {

  public Explanation {
    faults = List.copyOf(faults);
    alsoNeeded = alsoNeeded == null ? List.of() : alsoNeeded.stream().map(List::copyOf).toList();
    if (count < 1 || faults.isEmpty()) {
      throw new IllegalArgumentException("An explanation needs an occurrence and a fault.");
    }
  }

  /**
   * The members of a group by whether their logs had what is gone, when a node began to lead. Of
   * the other members it is not known.
   *
   * @param leader that node; null if it is not known who led
   * @param assumed whether times and targets stand in for readings of the logs: in an audit, and
   *     for what is no message
   */
  public record Copies(
      @Nullable String leader, List<String> lacking, List<String> holding, boolean assumed) {

    /** Orders copies by how well they account for a loss. */
    public static final Comparator<Copies> BY_LOSS =
        Comparator.comparing(Copies::leaderLacks)
            .thenComparing(copies -> !copies.leaderHolds())
            .thenComparingInt(copies -> copies.lacking.size())
            .thenComparingInt(copies -> -copies.holding.size());

    public Copies {
      lacking = List.copyOf(lacking);
      holding = List.copyOf(holding);
    }

    public boolean leaderLacks() {
      return leader != null && lacking.contains(leader);
    }

    public boolean leaderHolds() {
      return leader != null && holding.contains(leader);
    }
  }

  /**
   * A fault that can have taken the messages.
   *
   * @param cause the way in which it took them
   * @param fault name of the fault, such as {@code power-loss}
   * @param number the fault's position in the schedule, from 0
   * @param copies what the replicas had after it
   */
  public record Suspect(LossCause cause, String fault, int number, Copies copies) {

    /**
     * Finds the record of this fault.
     *
     * @param faults of the run, in order of the schedule
     * @return the one at this position, else the first of this name; empty where the run had none
     */
    public Optional<FaultRecord> among(List<FaultRecord> faults) {
      return FaultRecord.find(faults, fault, number);
    }
  }
}
