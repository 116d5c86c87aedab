package org.ordeal.suite.search;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.BuildComparison;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.SymptomComparison;
import org.ordeal.gate.TrialKind;
import org.ordeal.gate.TryRequest;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.Scenario;

/**
 * Makes the tries that {@link BuildComparison} asks for to attribute the symptoms of one drawn
 * trial. For one thread at a time.
 */
final class TrialComparison {

  /** The two builds of a search, and the store of their tries. */
  record SearchedBuilds(BuildName build, BuildName baseline, SearchStore store) {}

  private final SearchedBuilds builds;
  private final int number;
  private final Scenario scenario;
  private final List<TryResult> own = new ArrayList<>();
  private final List<TryResult> earlier = new ArrayList<>();
  private final List<TryResult> witnesses = new ArrayList<>();
  private final Map<Symptom, SymptomComparison> comparisons = new LinkedHashMap<>();

  /**
   * Begins with the first try of a trial and those of earlier calls, and makes no try.
   *
   * @param number of the trial in its search
   */
  TrialComparison(SearchedBuilds builds, int number, Scenario scenario, TryResult first) {
    this.builds = builds;
    this.number = number;
    this.scenario = scenario;
    // A walk is compared only up to its failure, which is another scenario with the same result.
    var id = first.id();
    take(
        first.with(
            new TryResult.TryId(
                scenario.id(), id.cluster(), 0, id.seed(), id.startedAt(), id.directory())));
    for (TryResult known : builds.store.recallAll(builds.build, scenario)) {
      if (known.id().number() > 0 && (!showsNews(known) || builds.store.hasRun(known))) {
        take(known);
      }
    }
    earlier.addAll(builds.store.recallAll(builds.baseline, scenario));
    decide();
  }

  /** Returns the tries of the build that were the first to show some symptom. Their runs stay. */
  List<TryResult> witnesses() {
    return List.copyOf(witnesses);
  }

  boolean lacksBaseline() {
    return earlier.isEmpty();
  }

  /** Returns the answers so far. After a regression it lacks the symptoms that had none. */
  Map<Symptom, Attribution> answers() {
    return Map.copyOf(Maps.transformValues(comparisons, SymptomComparison::attribution));
  }

  boolean isFinished() {
    return open().findAny().isEmpty();
  }

  /** Returns whether the build shows some symptom in each try, and the baseline in none. */
  boolean isUrgent() {
    return open().anyMatch(this::isLikelyRegression);
  }

  /** Makes one try. It serves all symptoms. A number has the same seed on both builds. */
  void advance() throws InterruptedException {
    TryRequest next =
        open()
            .min(Comparator.comparing(comparison -> !isLikelyRegression(comparison)))
            .orElseThrow()
            .next()
            .getFirst();
    if (next.build() == BuildRole.CANDIDATE) {
      take(builds.store.make(builds.build, scenario, next.number()));
    } else {
      TryResult made = builds.store.make(builds.baseline, scenario, next.number());
      builds.store.discard(made.id().directory());
      earlier.add(made);
    }
    decide();
  }

  private Stream<SymptomComparison> open() {
    return comparisons.values().stream().filter(comparison -> !comparison.next().isEmpty());
  }

  private boolean isLikelyRegression(SymptomComparison comparison) {
    return comparison.baseline().hits() == 0 && comparison.candidate().hits() == own.size();
  }

  private void take(TryResult result) {
    if (showsNews(result)) {
      witnesses.add(result);
    } else {
      builds.store.discard(result.id().directory());
    }
    own.add(result);
  }

  private boolean showsNews(TryResult result) {
    return symptoms(List.of(result))
        .anyMatch(symptom -> own.stream().allMatch(made -> made.amount(symptom) == 0));
  }

  private static Stream<Symptom> symptoms(List<TryResult> tries) {
    return tries.stream()
        .flatMap(made -> TrialSymptoms.reported(made).stream())
        .map(Occurrence::symptom)
        .distinct();
  }

  /** A try for one symptom can change the answer for any other. */
  private void decide() {
    TrialKind kind = new TrialKind(scenario.id(), scenario.repetition(), Map.of());
    symptoms(own)
        .forEach(
            symptom ->
                comparisons.put(
                    symptom, BuildComparison.inSearch(kind, symptom, own, earlier, number)));
    if (comparisons.values().stream()
        .anyMatch(
            decided ->
                decided.attribution().isWorse() && decided.attribution() != Attribution.NEW_LOSS)) {
      comparisons.values().removeIf(open -> open.attribution() == Attribution.NEEDS_TRIALS);
    }
  }
}
