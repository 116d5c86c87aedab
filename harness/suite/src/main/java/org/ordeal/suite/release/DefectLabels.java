package org.ordeal.suite.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.gate.Symptom;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;

/** Reads the labels of known defects from a stored result. They advise, and decide nothing. */
public final class DefectLabels {

  private DefectLabels() {}

  /** Returns a sentence for each known defect among the failures with the anomaly of a symptom. */
  public static List<String> of(Path result, Symptom symptom) {
    try {
      Stream<DefectMatch> labels =
          Files.exists(result.resolve(ExplorationResults.FILE))
              ? ExplorationResults.read(result).groups().stream()
                  .filter(group -> group.anomaly().kind().id().equals(symptom.anomaly()))
                  .flatMap(group -> Stream.ofNullable(group.known()))
              : new RunDirectory(result)
                  .readResults().failures().stream()
                      .filter(
                          failure ->
                              failure
                                  .kind()
                                  .map(AnomalyKind::id)
                                  .orElse("unrecovered")
                                  .equals(symptom.anomaly()))
                      .flatMap(failure -> Stream.ofNullable(failure.known()));
      return labels.map(DefectMatch::message).distinct().toList();
    } catch (UsageException noResults) {
      return List.of();
    }
  }
}
