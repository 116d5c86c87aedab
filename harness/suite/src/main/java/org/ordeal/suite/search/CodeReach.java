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
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.model.run.RunSpec;

/**
 * The branches of changed methods that the trials of a search have passed, and the trials from
 * which it can go on. A state that needs three rare things at once is hardly ever drawn, but it can
 * be reached in three steps, each from a trial that passed a rare branch (Lemieux and Sen,
 * "FairFuzz", 2018). Immutable.
 *
 * @param places by the text of their {@link CodePlace}
 * @param parents the trials that some place names, by number
 */
public record CodeReach(Map<String, PlaceReach> places, Map<Integer, Parent> parents) {
  static final CodeReach NONE = new CodeReach(Map.of(), Map.of());

  /** A place is rare if at most one of so many trials has passed it. */
  private static final int RARE_ONE_IN = 4;

  /**
   * The trials that have passed one place.
   *
   * @param parent the number of the last that had no symptom, or else of the last
   */
  public record PlaceReach(int trials, int parent) {}

  /**
   * A trial that can be varied.
   *
   * @param failed whether it had a symptom, which the baseline has too
   * @param variations those that were begun
   */
  public record Parent(RunSpec spec, boolean failed, int variations) {}

  /** A trial to vary, and the rare place for which it was chosen. */
  record Choice(int trial, RunSpec spec, CodePlace place) {}

  public CodeReach {
    places = Collections.unmodifiableMap(new TreeMap<>(places));
    parents = Collections.unmodifiableMap(new TreeMap<>(parents));
  }

  /**
   * Counts the places of a trial, and makes it their parent, unless it failed and theirs did not.
   */
  CodeReach after(Set<CodePlace> passed, int trial, Parent made) {
    Map<String, PlaceReach> all = new HashMap<>(places);
    for (CodePlace place : passed) {
      all.merge(
          place.toString(),
          new PlaceReach(1, trial),
          (old, _) ->
              new PlaceReach(
                  old.trials + 1, made.failed && !parent(old).failed ? old.parent : trial));
    }
    Map<Integer, Parent> needed = new HashMap<>(parents);
    needed.put(trial, made);
    needed
        .keySet()
        .retainAll(all.values().stream().map(PlaceReach::parent).collect(Collectors.toSet()));
    return new CodeReach(all, needed);
  }

  private Parent parent(PlaceReach place) {
    return Objects.requireNonNull(parents.get(place.parent));
  }

  /**
   * Returns the parent of the rarest place; empty if no place is rare.
   *
   * @param trials the number of all trials so far
   */
  Optional<Choice> rarest(int trials) {
    return places.entrySet().stream()
        .min(Comparator.comparingInt(place -> uses(place.getValue())))
        .filter(place -> uses(place.getValue()) * RARE_ONE_IN <= trials)
        .map(
            place ->
                new Choice(
                    place.getValue().parent,
                    parent(place.getValue()).spec,
                    CodePlace.parse(place.getKey())));
  }

  /**
   * Each variation counts as a pass, so a place that no variation reaches again does not take all
   * of them. A parent that has failed comes later: its variations may need the baseline too.
   */
  private int uses(PlaceReach place) {
    return place.trials + parent(place).variations + (parent(place).failed ? 1 : 0);
  }

  /** Counts a variation of a parent. */
  CodeReach varied(int trial) {
    Map<Integer, Parent> all = new HashMap<>(parents);
    all.computeIfPresent(
        trial, (_, parent) -> new Parent(parent.spec, parent.failed, parent.variations + 1));
    return new CodeReach(places, all);
  }
}
