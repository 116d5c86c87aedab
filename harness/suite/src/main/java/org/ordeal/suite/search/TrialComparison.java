package org.ordeal.suite.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.BuildComparison;
import org.ordeal.gate.Samples;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.SearchScenario;

/**
 * Compares the symptoms of a search's trials with the baseline, by the gate's comparison. It
 * remembers what the baseline has shown during one call of the search. Thread-safe.
 */
final class TrialComparison {

  private static final int MIN_BREAKDOWNS = 3;

  private final BuildName build;
  private final BuildName baseline;
  private final SearchStore store;

  /** The first try of the baseline for each cluster and symptom. */
  private final Map<List<Object>, TryResult> precedents = new ConcurrentHashMap<>();

  TrialComparison(BuildName build, BuildName baseline, SearchStore store) {
    this.build = build;
    this.baseline = baseline;
    this.store = store;
  }

  /**
   * Repeats a trial with other seeds on both builds, until each symptom has its answer or the time
   * is up, or the baseline keeps breaking down. After a regression it makes no further try, and
   * leaves out the symptoms that would need one.
   *
   * @param number of the trial; it shares the budget of false alarms with all trials before it
   */
  Map<Symptom, Attribution> compare(
      int number,
      Scenario scenario,
      TryResult first,
      Collection<Symptom> symptoms,
      SearchBudget budget)
      throws InterruptedException {
    var ofTrial = new BuildComparison((number + 1) * symptoms.size(), scenario.repetition());
    var tries = new TrialTries(scenario, first);
    Map<Symptom, Attribution> answers = new LinkedHashMap<>();
    Map<Symptom, BuildComparison> open = new LinkedHashMap<>();
    for (Symptom symptom : symptoms) {
      open.put(
          symptom, ofTrial.knowing(symptom, scenario.cluster(), List.copyOf(precedents.values())));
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
      if (open.isEmpty() || !budget.hasTime() || tries.isHopeless()) {
        break;
      }
      Map.Entry<Symptom, BuildComparison> next = open.entrySet().iterator().next();
      tries.add(next.getValue(), next.getKey());
    }
    return answers;
  }

  /** The tries of one trial on both builds. */
  private final class TrialTries {
    private final Scenario scenario;
    private final List<TryResult> own = new ArrayList<>();
    private final List<TryResult> earlier = new ArrayList<>();

    TrialTries(Scenario scenario, TryResult first) {
      this.scenario = scenario;
      own.add(first);
    }

    Attribution attribute(BuildComparison comparison, Symptom symptom) {
      return comparison.attribute(Samples.of(own, symptom), ofBaseline(symptom));
    }

    /** A baseline that breaks down where the build does not cannot show that it lacks a symptom. */
    private Samples ofBaseline(Symptom symptom) {
      return Samples.of(
          earlier.stream().filter(one -> one.amount(symptom) > 0 || !hides(one)).toList(), symptom);
    }

    private boolean hides(TryResult ofBaseline) {
      return SearchScenario.brokeDown(ofBaseline) && !SearchScenario.brokeDown(own.getFirst());
    }

    boolean isHopeless() {
      long hiding = earlier.stream().filter(this::hides).count();
      return hiding >= MIN_BREAKDOWNS && 2 * hiding > earlier.size();
    }

    /** Makes the try that the comparison wants next. */
    void add(BuildComparison comparison, Symptom symptom) throws InterruptedException {
      if (comparison.nextTurn(Samples.of(own, symptom), ofBaseline(symptom))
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
