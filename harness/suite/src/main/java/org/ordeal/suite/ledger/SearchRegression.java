package org.ordeal.suite.ledger;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.Symptom;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.JsonNode;

/**
 * A symptom by which a stored search has shown that a build is worse than its baseline. Immutable.
 *
 * @param build the digest of the build
 * @param witness the directory of a run that shows the symptom
 */
public record SearchRegression(String build, Symptom symptom, String example, Path witness) {

  /**
   * Returns the regressions of all searches at or below some directories. It reads only the fields
   * that it needs, since another release may have drawn the trials.
   *
   * @throws UsageException if a search cannot be read
   */
  public static List<SearchRegression> below(List<Path> directories) {
    List<SearchRegression> all = new ArrayList<>();
    for (Path search : ResultScan.of(directories).searches()) {
      Path file = search.resolve(ResultScan.SEARCH);
      for (JsonNode row : Documents.read(file, JsonNode.class).path("rows")) {
        JsonNode answer = row.at("/key/attribution");
        if (answer.isString()
            && Documents.strict(file.toString(), answer, Attribution.class).isWorse()) {
          all.add(
              new SearchRegression(
                  buildOf(search),
                  Documents.strict(file.toString(), row.at("/key/symptom"), Symptom.class),
                  row.at("/witness/example").asString("").lines().findFirst().orElse(""),
                  search.resolve(row.at("/witness/directory").asString(""))));
        }
      }
    }
    return all;
  }

  /** A search begins with a try of its build, never of its baseline. */
  private static String buildOf(Path search) {
    TryLedger ledger = new TryLedger(search);
    TryLedger.LedgerContent content = ledger.read();
    if (content.entries().isEmpty() || content.corruptLines().contains(1)) {
      throw new UsageException(
          "%s is damaged, so the build of a regression is not known. Restore it, or use another --store."
              .formatted(ledger.file()));
    }
    return content.entries().getFirst().build();
  }
}
