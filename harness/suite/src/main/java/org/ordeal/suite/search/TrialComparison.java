package org.ordeal.suite.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.BuildComparison;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Samples;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.Scenario;

/**
 * Compares the symptoms of a search's trials with the baseline, by the gate's comparison. It
 * remembers what the baseline has shown during one call of the search. Thread-safe.
 */
final class TrialComparison {

  private static final int MIN_BREAKDOWNS = 3;

  /** Tries of the baseline without a symptom, after which the build shows whether it recurs. */
  private static final int TRIES_BEFORE_A_REPETITION = 2;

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
   * Begins the comparison of a trial, without making a try.
   *
   * @param number of the trial; it shares the budget of false alarms with all trials before it
   */
  TrialTries begin(int number, Scenario scenario, TryResult first) {
    var tries = new TrialTries(number, scenario);
    tries.take(first);
    tries.recall();
    tries.decide();
    return tries;
  }

  /** The repetitions of one trial with other seeds, on both builds. For one thread at a time. */
  final class TrialTries {
    private final int number;
    private final Scenario scenario;
    private final List<TryResult> own = new ArrayList<>();
    private final List<TryResult> earlier = new ArrayList<>();
    private final List<TryResult> witnesses = new ArrayList<>();
    private final Map<Symptom, BuildComparison> shown = new LinkedHashMap<>();
    private final Map<Symptom, Attribution> answers = new LinkedHashMap<>();

    /** The symptoms that get further tries. */
    private final List<Symptom> open = new ArrayList<>();

    private TrialTries(int number, Scenario scenario) {
      this.number = number;
      this.scenario = scenario;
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
      return Map.copyOf(answers);
    }

    boolean isFinished() {
      return open.isEmpty();
    }

    /** Returns whether the build shows some symptom in each try, and the baseline in none. */
    boolean isUrgent() {
      return open.stream().anyMatch(this::isLikelyRegression);
    }

    /** Makes one try. It serves all symptoms. */
    void advance() throws InterruptedException {
      Symptom symptom =
          open.stream().filter(this::isLikelyRegression).findFirst().orElseGet(open::getFirst);
      BuildComparison comparison = Objects.requireNonNull(shown.get(symptom));
      if ((own.size() == 1 && earlier.size() >= TRIES_BEFORE_A_REPETITION)
          || comparison.nextTurn(ofBuild(symptom), ofBaseline(symptom)) == BuildRole.CANDIDATE) {
        take(store.make(build, scenario, own.size()));
      } else {
        TryResult made = store.make(baseline, scenario, earlier.size());
        store.discard(made.id().directory());
        takeOfBaseline(made);
      }
      decide();
    }

    /** Takes a try of the build. A symptom that no try before it had is compared too. */
    private void take(TryResult result) {
      List<Symptom> news = newIn(result);
      own.add(result);
      int symptoms = shown.size() + news.size();
      var comparison = new BuildComparison((number + 1) * symptoms, scenario.repetition());
      List<TryResult> known = List.copyOf(precedents.values());
      news.forEach(one -> shown.put(one, comparison.knowing(one, scenario.cluster(), known)));
      if (news.isEmpty()) {
        store.discard(result.id().directory());
      } else {
        witnesses.add(result);
      }
    }

    private List<Symptom> newIn(TryResult result) {
      return TrialSymptoms.reported(result).stream()
          .map(Occurrence::symptom)
          .filter(symptom -> !shown.containsKey(symptom))
          .distinct()
          .toList();
    }

    private void takeOfBaseline(TryResult result) {
      earlier.add(result);
      result
          .occurrences()
          .forEach(
              one -> precedents.putIfAbsent(List.of(scenario.cluster(), one.symptom()), result));
    }

    /** Takes all tries of earlier calls: a part of them could settle what the whole leaves open. */
    private void recall() {
      for (TryResult known : store.recallFrom(build, scenario, own.size())) {
        if (!newIn(known).isEmpty() && !store.hasRun(known)) {
          break;
        }
        take(known);
      }
      store.recallFrom(baseline, scenario, 0).forEach(this::takeOfBaseline);
    }

    /** A try for one symptom can change the answer for any other. */
    private void decide() {
      shown.forEach(
          (symptom, comparison) ->
              answers.put(symptom, comparison.attribute(ofBuild(symptom), ofBaseline(symptom))));
      if (answers.values().stream().anyMatch(Attribution::isWorse)) {
        answers.values().removeIf(answer -> answer == Attribution.NEEDS_TRIALS);
      }
      open.clear();
      shown.keySet().stream()
          .filter(symptom -> answers.get(symptom) == Attribution.NEEDS_TRIALS)
          .filter(symptom -> !isHopeless(symptom))
          .forEach(open::add);
    }

    private boolean isLikelyRegression(Symptom symptom) {
      return ofBaseline(symptom).hits() == 0 && ofBuild(symptom).hits() == own.size();
    }

    /** The baseline keeps breaking down, or the symptom has had all the tries that one gets. */
    private boolean isHopeless(Symptom symptom) {
      int useless = earlier.size() - ofBaseline(symptom).size();
      return (useless >= MIN_BREAKDOWNS && 2 * useless > earlier.size())
          || BuildComparison.isSpent(ofBuild(symptom), ofBaseline(symptom));
    }

    private Samples ofBuild(Symptom symptom) {
      return Samples.of(own, symptom);
    }

    private Samples ofBaseline(Symptom symptom) {
      return Samples.ofBaseline(earlier, own, symptom);
    }
  }
}
