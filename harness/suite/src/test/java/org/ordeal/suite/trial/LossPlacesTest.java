package org.ordeal.suite.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.gate.LossPlace;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.verdict.evidence.MissingMessages;

/** Measures the missing messages of real runs, whose causes are known. */
class LossPlacesTest {
  private static final Path RUNS = Path.of("../verdict/src/test");
  private static final Set<AnomalyKind> MISSING =
      Set.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE, AnomalyKind.GONE_AFTER_RESTART);

  @ParameterizedTest
  @CsvSource({
    "formats/2/loss, ON_NO_DISK",
    "findings/dledger-unsynced, ON_NO_DISK ON_MINORITY",
    "findings/failed-sync, ON_NO_DISK",
    "signatures/cut-queues, STILL_IN_LOG",
    "findings/separated-master, NONE"
  })
  void shouldFindWhereMissingMessagesAre(String run, String places) {
    assertThat(places(RUNS.resolve(run))).map(LossPlace::name).containsOnly(places.split(" "));
  }

  @Test
  void shouldNotGuessAPlaceWithoutTheRecordOfTheDisks(@TempDir Path copy) throws IOException {
    FileTree.copy(RUNS.resolve("formats/2/loss"), copy);
    FileTree.delete(copy.resolve("durable"));

    assertThat(places(copy)).containsOnly(LossPlace.NONE);
  }

  /** The final read of this run has served the messages, and nobody has searched the logs. */
  @Test
  void shouldNeedASearchOfTheLogsForWhatIsGoneAfterTheClosingRestart(@TempDir Path copy)
      throws IOException {
    FileTree.copy(RUNS.resolve("findings/short-queues"), copy);
    assertThat(places(copy)).containsOnly(LossPlace.NONE);

    Path file = copy.resolve("history.jsonl.gz");
    Set<String> gone = MissingMessages.afterRestart(History.of(HistorySource.of(file))).values();
    String search =
        """
        {"index":4682,"time":68000000000,"process":2000000000,"type":"invoke","f":"found-in-files","value":null,"key":"ordeal0-g0-0","node":"n0"}
        {"index":4683,"time":68000000001,"process":2000000000,"type":"ok","f":"found-in-files","value":%s,"key":"ordeal0-g0-0","node":"n0"}
        """
            .formatted(Documents.tree(gone));
    try (var packed =
        new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.APPEND))) {
      packed.write(search.getBytes(StandardCharsets.UTF_8));
    }

    assertThat(places(copy)).containsOnly(LossPlace.STILL_IN_LOG);
  }

  private static List<LossPlace> places(Path directory) {
    JudgedRun run = JudgedRun.of(directory);
    return run.results().failures().stream()
        .flatMap(failure -> failure.evidence().incidents().stream())
        .filter(one -> MISSING.contains(one.kind()))
        .map(new LossPlaces(run)::of)
        .distinct()
        .toList();
  }
}
