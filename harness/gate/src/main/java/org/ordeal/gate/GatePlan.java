package org.ordeal.gate;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The question that a gate is asked about one build. Immutable.
 *
 * @param kinds by id; it has the kind of every try of the candidate that is not damaged
 * @param demands in the order in which to meet them
 * @param newLosses those for which an earlier decision has closed the gate against this baseline
 * @param today the day on which the gate decides
 */
public record GatePlan(
    Map<String, TrialKind> kinds,
    List<Demand> demands,
    List<Acceptance> acceptances,
    LocalDate today,
    BaselineSource baseline,
    Set<KindSymptom> newLosses) {

  /** Makes the question of a gate that has not closed before. */
  public GatePlan(
      Map<String, TrialKind> kinds,
      List<Demand> demands,
      List<Acceptance> acceptances,
      LocalDate today,
      BaselineSource baseline) {
    this(kinds, demands, acceptances, today, baseline, Set.of());
  }

  /** The tries that the gate can get of the baseline. */
  public enum BaselineSource {
    NONE,
    /** Only those that are stored. */
    STORED,
    /** Any. */
    RUNNABLE
  }

  public GatePlan {
    kinds = Map.copyOf(kinds);
    demands = List.copyOf(demands);
    acceptances = List.copyOf(acceptances);
    newLosses = Set.copyOf(newLosses);
  }

  public GatePlan withNewLosses(Set<KindSymptom> losses) {
    return new GatePlan(kinds, demands, acceptances, today, baseline, losses);
  }

  /** Returns whether an entry of the policy accepts a symptom of a rule today. */
  public boolean accepts(String rule, Symptom symptom) {
    return acceptances.stream()
        .anyMatch(
            entry ->
                entry.isAbout(rule, symptom)
                    && entry.covers(symptom)
                    && !today.isAfter(entry.until()));
  }

  TrialKind kind(String id) {
    return Objects.requireNonNull(kinds.get(id), id);
  }
}
