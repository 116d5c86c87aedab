package org.ordeal.suite.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.RepeatedFailures;
import org.ordeal.explore.results.RepeatedFailures.Turns;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.SameInput;
import org.ordeal.gate.Samples;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;

class ImageScenarioTest {
  /** One failure, in 3 of 65 images. */
  private static final Path EXPLORED =
      Path.of(
          "src/test/resources/org/ordeal/suite/gate/explore-drops-broken-feature/runs/explored");

  @TempDir private Path directory;

  /** Returns the symptoms of the stored exploration, after some replacements in its file. */
  private List<Occurrence> read(Map<String, String> replacements) throws IOException {
    String text = Files.readString(EXPLORED.resolve(ExplorationResults.FILE));
    for (var one : replacements.entrySet()) {
      assertThat(text).contains(one.getKey());
      text = text.replace(one.getKey(), one.getValue());
    }
    Files.writeString(directory.resolve(ExplorationResults.FILE), text);
    var scenario = new ImageScenario(new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of()), 50);
    var id = new TryId(scenario.id(), scenario.cluster(), 0, 1, "", directory.toString());
    return scenario.read(id, new JudgedRuns(JudgedRun::of)).occurrences();
  }

  /** Three of the images met a real broker. */
  @ParameterizedTest
  @CsvSource({
    "unexpected, 3, 65, 5",
    "unexpected, 30, 650, 5",
    "unexpected, 30, 65, 86",
    "unexpected, 65, 65, 6500",
    "vanished, 3, 650, 300"
  })
  void shouldMeasureAFailureByItsOddsAmongTheImagesThatTestedIt(
      String anomaly, int failing, int all, long odds) throws IOException {
    assertThat(
            read(
                Map.of(
                    "\"symptom\": \"unexpected\"", "\"symptom\": \"%s\"".formatted(anomaly),
                    "\"images\": 3, \"shrunk\"", "\"images\": %d, \"shrunk\"".formatted(failing),
                    "\"effort\": {\"images\": 65", "\"effort\": {\"images\": " + all)))
        .filteredOn(one -> one.symptom().anomaly().equals(anomaly))
        .map(Occurrence::amount)
        .containsExactly(odds);
  }

  @Test
  void shouldGiveAFailureItsRepetitionsAlsoInTheLedger() throws IOException {
    Turns turns = new Turns(List.of(true, true), List.of(false, true), true);
    Documents.write(
        directory.resolve(RepeatedFailures.FILE), new RepeatedFailures("old", Map.of(0, turns)));

    Occurrence first = read(Map.of()).getFirst();

    assertThat(first.sameInput())
        .isEqualTo(
            new SameInput("old", new Samples(List.of(1L, 1L)), new Samples(List.of(0L, 1L)), true));
    assertThat(Documents.strict("It", Documents.text(first), Occurrence.class)).isEqualTo(first);
  }

  @Test
  void shouldExcuseNothingByRepetitionsOfAnEarlierRelease() {
    String turns = "{\"own\": [], \"baseline\": [true]}";
    String input =
        "{\"baselineDigest\": \"old\", \"candidate\": {\"amounts\": []}, \"baseline\": {\"amounts\": [1]}}";

    assertThat(Documents.strict("It", turns, Turns.class).alike()).isFalse();
    assertThat(Documents.strict("It", input, SameInput.class).alike()).isFalse();
  }

  @Test
  void shouldKeepALossThatWasNotShrunkBesideOneThatWas() throws IOException {
    assertThat(read(Map.of("\"permitted\": true", "\"permitted\": false")))
        .filteredOn(one -> one.symptom().anomaly().equals("lost"))
        .map(one -> one.symptom().detail())
        .containsExactly("a page of the commit log", "cause unknown");
  }
}
