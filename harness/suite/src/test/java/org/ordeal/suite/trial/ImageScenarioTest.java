package org.ordeal.suite.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

class ImageScenarioTest {
  /** One failure, in 3 of 65 images. */
  private static final Path EXPLORED =
      Path.of(
          "src/test/resources/org/ordeal/suite/gate/explore-drops-broken-feature/runs/explored");

  @ParameterizedTest
  @CsvSource({"3, 65, 5", "30, 650, 5", "30, 65, 47"})
  void shouldMeasureAFailureByItsShareOfTheImages(
      int failing, int all, long percent, @TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve(ExplorationResults.FILE),
        Files.readString(EXPLORED.resolve(ExplorationResults.FILE))
            .replace("\"images\": 3, \"shrunk\"", "\"images\": %d, \"shrunk\"".formatted(failing))
            .replace("\"effort\": {\"images\": 65", "\"effort\": {\"images\": " + all));
    var scenario = new ImageScenario(new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of()), 50);
    var id = new TryId(scenario.id(), scenario.cluster(), 0, 1, "", directory.toString());

    assertThat(scenario.read(id, new JudgedRuns(JudgedRun::of)).occurrences())
        .filteredOn(one -> one.symptom().anomaly().equals("unexpected"))
        .map(Occurrence::amount)
        .containsExactly(percent);
  }
}
