package org.ordeal.suite.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.gate.Occurrence;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;

/** Reads the labels of known defects from a stored result. They advise, and decide nothing. */
public final class DefectLabels {

  private DefectLabels() {}

  /** Returns a sentence for each known defect among the failures behind an occurrence. */
  public static List<String> of(Path result, Occurrence shown) {
    try {
      Stream<DefectMatch> labels =
          Files.exists(result.resolve(ExplorationResults.FILE))
              ? ExplorationResults.read(result).groups().stream()
                  .filter(group -> group.anomaly().kind().id().equals(shown.symptom().anomaly()))
                  .flatMap(group -> Stream.ofNullable(group.known()))
              : failures(new RunDirectory(result).readResults(), shown).stream()
                  .flatMap(failure -> failure.defects().stream());
      return labels.map(DefectMatch::message).distinct().toList();
    } catch (UsageException noResults) {
      return List.of();
    }
  }

  /** Two faults of a run may cause one anomaly by two defects, so the example tells them apart. */
  private static List<Failure> failures(Results results, Occurrence shown) {
    String anomaly = shown.symptom().anomaly();
    List<Failure> alike =
        results.failures().stream()
            .filter(one -> one.kind().map(AnomalyKind::id).orElse("unrecovered").equals(anomaly))
            .toList();
    return alike.size() == 1
        ? alike
        : alike.stream().filter(one -> one.message().equals(shown.example())).toList();
  }
}
