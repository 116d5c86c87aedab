package org.ordeal.suite.ledger;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.ledger.TryLedger.LedgerContent;
import tools.jackson.databind.JsonNode;

/**
 * A symptom of a stored search that keeps the gate of its build closed. Immutable.
 *
 * @param build the digest of the build
 * @param worse true if the build is worse than its baseline; false for a loss that is undecided
 * @param witness the directory of a run that shows the symptom
 */
public record SearchFailure(String build, boolean worse, Occurrence shown, Path witness) {

  /**
   * Returns those of all searches at or below some directories. It reads only the fields that it
   * needs, since another release may have drawn the trials.
   *
   * @throws UsageException if a search cannot be read
   */
  public static List<SearchFailure> below(List<Path> directories) {
    return ResultScan.of(directories).searches().stream()
        .flatMap(search -> in(search).stream())
        .toList();
  }

  private static List<SearchFailure> in(Path search) {
    TryLedger ledger = new TryLedger(search);
    LedgerContent content = ledger.read();
    Path file = search.resolve(ResultScan.SEARCH);
    JsonNode rows = Documents.read(file, JsonNode.class).path("rows");
    if (!content.corruptLines().isEmpty() || (content.entries().isEmpty() && !rows.isEmpty())) {
      throw new UsageException(
          "%s is damaged, so a failure of that search may be missing. Restore it, or use another --store."
              .formatted(ledger.file()));
    }
    // A search begins with a try of its build, never of its baseline.
    String build = content.entries().isEmpty() ? "" : content.entries().getFirst().build();
    List<SearchFailure> all = new ArrayList<>();
    Set<Path> witnesses = new HashSet<>();
    for (JsonNode row : rows) {
      Path witness = search.resolve(row.at("/witness/directory").asString(""));
      witnesses.add(witness);
      if (row.at("/key/attribution").isString()) {
        var answer =
            Documents.strict(file.toString(), row.at("/key/attribution"), Attribution.class);
        var symptom = Documents.strict(file.toString(), row.at("/key/symptom"), Symptom.class);
        if (answer.isWorse() || (answer == Attribution.NEEDS_TRIALS && symptom.isLoss())) {
          Occurrence shown = new Occurrence(symptom, 1, row.at("/witness/example").asString(""));
          all.add(new SearchFailure(build, answer.isWorse(), shown, witness));
        }
      }
    }
    // A search deletes each run that is no witness, unless its comparison is unfinished.
    for (TryResult made : triesOf(build, content)) {
      Path run = search.resolve(made.id().directory());
      if (!witnesses.contains(run) && Files.exists(run)) {
        made.occurrences().stream()
            .filter(
                shown -> shown.symptom().isLoss() && shown.symptom().harm() != Harm.PERMITTED_LOSS)
            .forEach(shown -> all.add(new SearchFailure(build, false, shown, run)));
      }
    }
    return all;
  }

  private static List<TryResult> triesOf(String build, LedgerContent content) {
    return content.entries().stream()
        .filter(entry -> entry.build().equals(build))
        .flatMap(entry -> Stream.ofNullable(entry.end()))
        .map(TryEntry.TryEnd::result)
        .toList();
  }
}
