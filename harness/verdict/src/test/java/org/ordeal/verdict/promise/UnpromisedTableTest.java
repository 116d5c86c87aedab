package org.ordeal.verdict.promise;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Occurrences;
import org.ordeal.model.configuration.Unpromised;

/** Compares the table in the documentation with the one that verdicts follow. */
class UnpromisedTableTest {

  @Test
  void shouldStandInTheDocumentationAsItIsInTheCode() throws Exception {
    String table =
        "| checks | anomalies | when | why |\n|---|---|---|---|\n"
            + Arrays.stream(Unpromised.values())
                .map(UnpromisedTableTest::row)
                .collect(Collectors.joining());
    assertThat(Files.readString(Path.of("../../docs/developers/judge.md")))
        .as("docs/developers/judge.md must hold this table:%n%s", table)
        .contains(table);
  }

  private static String row(Unpromised entry) {
    return "| %s | %s | %s | %s |\n"
        .formatted(
            code(entry.checks()),
            code(entry.anomalies().stream().map(AnomalyKind::id).toList()),
            (switch (entry.when()) {
                  case ALWAYS -> "always";
                  case AFTER_FAULTS ->
                      entry.window().toDays() > 0
                          ? "after a fault"
                          : "during a fault and for %d s after it";
                  case AFTER_ACKNOWLEDGEMENT ->
                      "for %d s after the acknowledgement of what the read misses";
                })
                .formatted(entry.window().toSeconds()),
            entry.reason());
  }

  private static String code(Collection<String> names) {
    return names.stream().sorted().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
  }

  @Test
  void shouldKnowTheTimeOfWhatIsExcusedOnlyAfterFaults() {
    assertThat(Unpromised.values())
        .filteredOn(entry -> entry.when() == Unpromised.When.AFTER_FAULTS)
        .flatExtracting(Unpromised::anomalies)
        .allMatch(Occurrences::timed);
  }
}
