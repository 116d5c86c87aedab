package org.ordeal.suite.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  TrialTries begin(int number, Scenario scenario, TryResult first, Collection<Symptom> symptoms) {
    var ofTrial = new BuildComparison((number + 1) * symptoms.size(), scenario.repetition());
    var tries = new TrialTries(scenario, first);
    List<TryResult> known = List.copyOf(precedents.values());
    for (Symptom symptom : symptoms) {
      tries.open.put(symptom, ofTrial.knowing(symptom, scenario.cluster(), known));
    }
    tries.decide();
    return tries;
  }

  /** The repetitions of one trial with other seeds, on both builds. For one thread at a time. */
  final class TrialTries {
    private final Scenario scenario;
    private final List<TryResult> own = new ArrayList<>();
    private final List<TryResult> earlier = new ArrayList<>();
    private final Map<Symptom, Attribution> answers = new LinkedHashMap<>();

    /** The symptoms that get further tries. */
    private final Map<Symptom, BuildComparison> open = new LinkedHashMap<>();

    private TrialTries(Scenario scenario, TryResult first) {
      this.scenario = scenario;
      own.add(first);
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
      return open.keySet().stream().anyMatch(this::isLikelyRegression);
    }

    /** Makes one try. It serves all symptoms. */
    void advance() throws InterruptedException {
      Symptom symptom =
          open.keySet().stream()
              .filter(this::isLikelyRegression)
              .findFirst()
              .orElseGet(() -> open.keySet().iterator().next());
      BuildComparison comparison = Objects.requireNonNull(open.get(symptom));
      if ((own.size() == 1 && earlier.size() >= TRIES_BEFORE_A_REPETITION)
          || comparison.nextTurn(ofBuild(symptom), ofBaseline(symptom)) == BuildRole.CANDIDATE) {
        own.add(sample(build, own.size()));
      } else {
        TryResult made = sample(baseline, earlier.size());
        earlier.add(made);
        made.occurrences()
            .forEach(
                one -> precedents.putIfAbsent(List.of(scenario.cluster(), one.symptom()), made));
      }
      decide();
    }

    private void decide() {
      open.forEach(
          (symptom, comparison) ->
              answers.put(symptom, comparison.attribute(ofBuild(symptom), ofBaseline(symptom))));
      open.keySet().removeIf(symptom -> answers.get(symptom) != Attribution.NEEDS_TRIALS);
      if (answers.values().stream().anyMatch(Attribution::isWorse)) {
        answers.values().removeIf(answer -> answer == Attribution.NEEDS_TRIALS);
        open.clear();
      }
      open.keySet().removeIf(this::isHopeless);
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
