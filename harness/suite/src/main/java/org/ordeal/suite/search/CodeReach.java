package org.ordeal.suite.search;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.model.run.RunSpec;

/**
 * The branches of changed methods that the trials of a search have passed, and the trials from
 * which it can go on. A state that needs three rare things at once is hardly ever drawn, but it can
 * be reached in three steps, each from a trial that passed a rare branch (Lemieux and Sen,
 * "FairFuzz", 2018). Immutable.
 *
 * @param places by the text of their {@link CodePlace}
 * @param leads the trials that some place names, by number
 */
public record CodeReach(Map<String, PlaceReach> places, Map<Integer, Lead> leads) {
  static final CodeReach NONE = new CodeReach(Map.of(), Map.of());

  /** A place is rare if at most one of so many trials has passed it. */
  private static final int RARE_ONE_IN = 4;

  /**
   * The trials that have passed one place.
   *
   * @param lead the number of the last that had no symptom; null if each had one
   */
  public record PlaceReach(int trials, @Nullable Integer lead) {}

  /**
   * A trial that can be varied.
   *
   * @param variations those that were begun
   */
  public record Lead(RunSpec spec, int variations) {}

  /** A trial to vary, and the rare place for which it was chosen. */
  record Choice(int trial, RunSpec spec, CodePlace place) {}

  public CodeReach {
    places = Collections.unmodifiableMap(new TreeMap<>(places));
    leads = Collections.unmodifiableMap(new TreeMap<>(leads));
  }

  /** Counts the places of a trial that had a symptom, which its variations would only repeat. */
  CodeReach afterFailure(Set<CodePlace> passed) {
    Map<String, PlaceReach> all = new HashMap<>(places);
    for (CodePlace place : passed) {
      all.merge(
          place.toString(),
          new PlaceReach(1, null),
          (old, _) -> new PlaceReach(old.trials + 1, old.lead));
    }
    return new CodeReach(all, leads);
  }

  /** Counts the places of a trial without a symptom, and makes it their lead. */
  CodeReach afterPass(Set<CodePlace> passed, int trial, RunSpec spec) {
    Map<String, PlaceReach> all = new HashMap<>(places);
    for (CodePlace place : passed) {
      all.merge(
          place.toString(),
          new PlaceReach(1, trial),
          (old, _) -> new PlaceReach(old.trials + 1, trial));
    }
    Map<Integer, Lead> needed = new HashMap<>(leads);
    needed.put(trial, new Lead(spec, 0));
    needed
        .keySet()
        .retainAll(all.values().stream().map(PlaceReach::lead).collect(Collectors.toSet()));
    return new CodeReach(all, needed);
  }

  /**
   * Returns the lead of the rarest place; empty if no place with a lead is rare. Each variation
   * counts as a pass, so a place that no variation reaches again does not take all of them.
   *
   * @param trials the number of all trials so far
   */
  Optional<Choice> rarest(int trials) {
    record Candidate(String place, int trial, Lead lead, int uses) {}
    return places.entrySet().stream()
        .filter(place -> place.getValue().lead != null)
        .map(
            place -> {
              int trial = Objects.requireNonNull(place.getValue().lead);
              Lead lead = Objects.requireNonNull(leads.get(trial));
              return new Candidate(
                  place.getKey(), trial, lead, place.getValue().trials + lead.variations);
            })
        .filter(one -> one.uses * RARE_ONE_IN <= trials)
        .min(Comparator.comparingInt(Candidate::uses))
        .map(one -> new Choice(one.trial, one.lead.spec, CodePlace.parse(one.place)));
  }

  /** Counts a variation of a lead. */
  CodeReach varied(int trial) {
    Map<Integer, Lead> all = new HashMap<>(leads);
    all.computeIfPresent(trial, (_, lead) -> new Lead(lead.spec, lead.variations + 1));
    return new CodeReach(places, all);
  }
}
