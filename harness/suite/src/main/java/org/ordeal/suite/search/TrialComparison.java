package org.ordeal.suite.search;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.BuildComparison;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Samples;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.SearchScenario;

/**
 * Compares the symptoms of a search's trials with the baseline, by the gate's comparison. It
 * remembers what the baseline has shown during one call of the search. Thread-safe.
 */
final class TrialComparison {

  /** Trials of a cluster that must all have an inherited symptom, before it is taken as a given. */
  private static final int TRIALS_FOR_A_CONSTANT = 3;

  /** One of so many trials is compared all the same: the baseline may lack the symptom at times. */
  private static final int COMPARED_ONE_IN = 4;

  /**
   * The symptoms that every trial of one cluster had, and every try of the baseline too, as
   * Apache's DLedger with SYNC_FLUSH always acknowledges too early. Comparing them would double the
   * cost of each trial.
   *
   * @param sizes the largest on the baseline, for each symptom
   */
  private record Constants(int trials, Map<Symptom, Double> sizes) {
    Constants and(Constants later) {
      Map<Symptom, Double> both = new HashMap<>(Maps.filterKeys(sizes, later.sizes::containsKey));
      both.replaceAll((symptom, size) -> Math.max(size, later.sizes.getOrDefault(symptom, 0.0)));
      return new Constants(trials + later.trials, both);
    }

    boolean explain(Symptom symptom, long size) {
      return trials >= TRIALS_FOR_A_CONSTANT
          && trials % COMPARED_ONE_IN != 0
          && size <= 2 * sizes.getOrDefault(symptom, 0.0);
    }
  }

  private final BuildName build;
  private final BuildName baseline;
  private final SearchStore store;

  /** The first try of the baseline for each cluster and symptom. */
  private final Map<List<Object>, TryResult> precedents = new ConcurrentHashMap<>();

  private final Map<String, Constants> constantsByCluster = new ConcurrentHashMap<>();

  TrialComparison(BuildName build, BuildName baseline, SearchStore store) {
    this.build = build;
    this.baseline = baseline;
    this.store = store;
  }

  /**
   * Repeats a trial with other seeds on both builds, until each symptom has its answer or the time
   * is up. After a regression it makes no further try, and leaves out the symptoms that would need
   * one. Must be called for each trial, also if it has no symptom.
   *
   * @param number of the trial; it shares the budget of false alarms with all trials before it
   */
  Map<Symptom, Attribution> compare(
      int number,
      SearchScenario scenario,
      TryResult first,
      Collection<Symptom> symptoms,
      SearchBudget budget)
      throws InterruptedException {
    var ofTrial = new BuildComparison((number + 1) * symptoms.size(), scenario.repetition());
    Constants constants =
        constantsByCluster.getOrDefault(scenario.cluster(), new Constants(0, Map.of()));
    var tries = new TrialTries(scenario, first);
    Map<Symptom, Attribution> answers = new LinkedHashMap<>();
    Map<Symptom, BuildComparison> open = new LinkedHashMap<>();
    for (Symptom symptom : symptoms) {
      if (constants.explain(symptom, first.amount(symptom))) {
        answers.put(symptom, Attribution.INHERITED);
      } else {
        open.put(
            symptom,
            ofTrial.knowing(symptom, scenario.cluster(), List.copyOf(precedents.values())));
      }
    }
    while (true) {
      // Each try serves all symptoms, and a later one may have its answer sooner.
      open.forEach(
          (symptom, comparison) -> answers.put(symptom, tries.attribute(comparison, symptom)));
      open.keySet().removeIf(symptom -> answers.get(symptom) != Attribution.NEEDS_TRIALS);
      if (answers.values().stream().anyMatch(Attribution::isWorse)) {
        answers.keySet().removeAll(open.keySet());
        break;
      }
      if (open.isEmpty() || !budget.hasTime()) {
        break;
      }
      Map.Entry<Symptom, BuildComparison> next = open.entrySet().iterator().next();
      tries.add(next.getValue(), next.getKey());
    }
    constantsByCluster.merge(scenario.cluster(), tries.constants(answers), Constants::and);
    return answers;
  }

  /** The tries of one trial on both builds. */
  private final class TrialTries {
    private final SearchScenario scenario;
    private final List<TryResult> own = new ArrayList<>();
    private final List<TryResult> earlier = new ArrayList<>();

    TrialTries(SearchScenario scenario, TryResult first) {
      this.scenario = scenario;
      own.add(first);
    }

    Attribution attribute(BuildComparison comparison, Symptom symptom) {
      return comparison.attribute(Samples.of(own, symptom), Samples.of(earlier, symptom));
    }

    /** The loss of a plain message is never taken as a given. */
    Constants constants(Map<Symptom, Attribution> answers) {
      Map<Symptom, Double> sizes = new HashMap<>();
      answers.forEach(
          (symptom, answer) -> {
            Samples old = Samples.of(earlier, symptom);
            if (answer == Attribution.INHERITED
                && old.hits() == old.size()
                && symptom.harm() != Harm.PLAIN_LOSS) {
              sizes.put(symptom, old.median());
            }
          });
      return new Constants(1, sizes);
    }

    /** Makes the try that the comparison wants next. */
    void add(BuildComparison comparison, Symptom symptom) throws InterruptedException {
      if (comparison.nextTurn(Samples.of(own, symptom), Samples.of(earlier, symptom))
          == BuildRole.CANDIDATE) {
        own.add(sample(build, own.size()));
        return;
      }
      TryResult made = sample(baseline, earlier.size());
      earlier.add(made);
      made.occurrences()
          .forEach(one -> precedents.putIfAbsent(List.of(scenario.cluster(), one.symptom()), made));
    }

    private TryResult sample(BuildName of, int number) throws InterruptedException {
      Optional<TryResult> known = store.recall(of, scenario, number);
      if (known.isPresent()) {
        return known.get();
      }
      TryResult result = store.make(of, scenario, number);
      store.discard(result.id().directory());
      return result;
    }
  }
}
