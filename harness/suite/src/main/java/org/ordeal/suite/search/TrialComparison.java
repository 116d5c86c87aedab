package org.ordeal.suite.search;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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

  /**
   * The symptoms that every trial of one cluster has inherited, as each trial of Apache's DLedger
   * with SYNC_FLUSH acknowledges too early. Comparing them would double the cost of each trial.
   */
  private record Constants(int trials, Set<Symptom> symptoms) {
    Constants and(Constants later) {
      return new Constants(
          trials + later.trials, Set.copyOf(Sets.intersection(symptoms, later.symptoms)));
    }

    boolean has(Symptom symptom) {
      return trials >= TRIALS_FOR_A_CONSTANT && symptoms.contains(symptom);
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
        constantsByCluster.getOrDefault(scenario.cluster(), new Constants(0, Set.of()));
    var tries = new TrialTries(scenario, first);
    Map<Symptom, Attribution> answers = new HashMap<>();
    for (Symptom symptom : symptoms) {
      boolean worse = answers.values().stream().anyMatch(Attribution::isWorse);
      BuildComparison comparison =
          ofTrial.knowing(symptom, scenario.cluster(), List.copyOf(precedents.values()));
      Attribution answer =
          constants.has(symptom) ? Attribution.INHERITED : tries.attribute(comparison, symptom);
      while (answer == Attribution.NEEDS_TRIALS && !worse && budget.hasTime()) {
        tries.add(comparison, symptom);
        answer = tries.attribute(comparison, symptom);
      }
      if (!worse || answer != Attribution.NEEDS_TRIALS) {
        answers.put(symptom, answer);
      }
    }
    constantsByCluster.merge(
        scenario.cluster(), new Constants(1, inherited(answers)), Constants::and);
    return answers;
  }

  /** The loss of a plain message is always compared, since it may have grown. */
  private static Set<Symptom> inherited(Map<Symptom, Attribution> answers) {
    return answers.keySet().stream()
        .filter(one -> answers.get(one) == Attribution.INHERITED && one.harm() != Harm.PLAIN_LOSS)
        .collect(Collectors.toUnmodifiableSet());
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
