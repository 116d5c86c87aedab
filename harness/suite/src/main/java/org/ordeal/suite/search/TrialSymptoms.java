package org.ordeal.suite.search;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkOutcome.WalkFailed;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.release.DefectLabels;
import org.ordeal.suite.search.SymptomRow.SymptomKey;
import org.ordeal.suite.search.SymptomRow.SymptomWitness;
import org.ordeal.suite.trial.Scenario;

/**
 * Reads the symptoms of one trial's tries as rows of a search.
 *
 * @param search its directory, which must still have the runs of these tries
 */
record TrialSymptoms(Path search, int number, DrawnTrial drawn) {
  private static final Set<Harm> REPORTED = EnumSet.of(Harm.PLAIN_LOSS, Harm.VIOLATION, Harm.GAP);

  /** Returns what a search tells of a try: nothing that its settings permit. */
  static List<Occurrence> reported(TryResult result) {
    return result.occurrences().stream()
        .filter(one -> REPORTED.contains(one.symptom().harm()))
        .toList();
  }

  /** Returns the symptoms of a try. Its witness has the seed of that try. */
  Map<SymptomKey, SymptomWitness> of(
      TryResult result, Function<Symptom, @Nullable Attribution> answer) {
    Map<SymptomKey, SymptomWitness> symptoms = new LinkedHashMap<>();
    String run = result.id().directory();
    DrawnTrial made =
        drawn instanceof DrawnRun(RunSpec spec)
            ? new DrawnRun(spec.withSeed(result.id().seed()))
            : drawn;
    for (Occurrence one : reported(result)) {
      List<String> known = DefectLabels.of(search.resolve(run), one);
      symptoms.put(
          new SymptomKey(subject(result), one.symptom(), answer.apply(one.symptom()), known),
          new SymptomWitness(number, made, run, one.example()));
    }
    return symptoms;
  }

  /** Cuts a walk at its failure, which a later failure of the baseline must not hide. */
  Scenario upToFailure(TryResult result) {
    return drawn instanceof DrawnWalk(StoreWalk walk)
            && walked(result).outcome() instanceof WalkFailed failed
        ? new DrawnWalk(walk.with(walk.steps().subList(0, failed.step()))).scenario()
        : drawn.scenario();
  }

  /** All failures of a walk are one symptom to the comparison, but not to the reader. */
  private String subject(TryResult result) {
    return switch (drawn) {
      case DrawnRun(RunSpec spec) -> spec.cluster().topology().label();
      case DrawnWalk _ ->
          walked(result).outcome() instanceof WalkFailed failed
              ? "one store (%s after %s)".formatted(failed.anomaly().id(), failed.action().label())
              : "one store";
    };
  }

  private WalkResult walked(TryResult result) {
    return WalkResult.read(search.resolve(result.id().directory()));
  }
}
