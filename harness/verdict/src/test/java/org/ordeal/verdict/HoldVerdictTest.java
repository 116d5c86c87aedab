package org.ordeal.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;

/** Judges recorded runs of Apache RocketMQ, as they were and with other answers of the broker. */
class HoldVerdictTest {
  private static final Path RUNS =
      Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/holds");

  @TempDir private Path run;

  /** Judges a run after an edit of each line of its files. */
  private Results judge(String name, UnaryOperator<String> edit) throws IOException {
    Path stored = RUNS.resolve(name);
    for (String file : List.of("run.json", "evidence.json")) {
      Files.write(
          run.resolve(file), Files.readString(stored.resolve(file)).lines().map(edit).toList());
    }
    try (var in = new GZIPInputStream(Files.newInputStream(stored.resolve("history.jsonl.gz")))) {
      Files.write(
          run.resolve("history.jsonl"),
          new String(in.readAllBytes(), UTF_8).lines().map(edit).toList());
    }
    return Judge.of(new RunDirectory(run)).judge(CheckBudget.standard());
  }

  private static UnaryOperator<String> answering(String request, String error, String outcome) {
    return line ->
        line.contains('"' + request + '"') && line.contains(error)
            ? line.replace("\"info\"", '"' + outcome + '"')
            : line;
  }

  @Test
  void shouldPassAHardenedMasterWithEveryCellTested() throws IOException {
    Results results = judge("sync-master", line -> line);

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.acknowledgements().cells())
        .hasSize(36)
        .noneMatch(cell -> cell.waits() == Waits.NOT_TESTED)
        .filteredOn(AckCell::required)
        .hasSize(12);
    Documents.write(run.resolve("results.json"), results);
    assertThat(new RunDirectory(run).readResults().acknowledgements())
        .isEqualTo(results.acknowledgements());
  }

  @ParameterizedTest
  @CsvSource({
    "BATCH, FLUSH_SLAVE_TIMEOUT, REPLICA_MEMORY",
    "HALF_MESSAGE, FLUSH_DISK_TIMEOUT, OWN_DISK",
    "SEND, FLUSH_DISK_TIMEOUT, OWN_DISK"
  })
  void shouldFailIfOneKindTakesATimeoutForSuccess(RequestKind kind, String error, Awaited copy)
      throws IOException {
    Results results = judge("sync-master", answering(kind.label(), error, "ok"));

    assertThat(results.violations()).containsExactly("acknowledged-under-hold");
    assertThat(results.proven()).anyMatch(proof -> proof.verdict() == Verdict.FAIL);
    assertThat(results.acknowledgements().cells())
        .filteredOn(AckCell::violated)
        .singleElement()
        .matches(cell -> cell.request() == kind && cell.awaited() == copy);
  }

  @Test
  void shouldKnowThatDledgerWaitsForAReplicaAndForNoDisk() throws IOException {
    Results results = judge("dledger", line -> line);

    assertThat(results.failures()).singleElement().matches(Failure::isEarlyAcknowledgement);
    assertThat(results.acknowledgements().cells())
        .filteredOn(AckCell::required)
        .hasSize(18)
        .allMatch(cell -> cell.violated() == (cell.awaited() != Awaited.REPLICA_MEMORY));
  }

  @Test
  void shouldProveNothingIfAKindOfSendIsMissing() throws IOException {
    Results results = judge("sync-master", line -> line.replace("\"batch\"", "\"send\""));

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("no batch succeeded without a hold");
    assertThat(InconclusiveReason.spoiled(results.inconclusive())).isFalse();
  }

  @Test
  void shouldTellTheKindsOfRequestApartForABaseline() throws IOException {
    var batch =
        judge("sync-master", answering("batch", "SLAVE_TIMEOUT", "ok")).failures().getFirst();
    var half =
        judge("sync-master", answering("half-message", "SLAVE_TIMEOUT", "ok"))
            .failures()
            .getFirst();

    assertThat(half.evidence().incidents().getFirst().anomaly().details().request())
        .isNotEqualTo(batch.evidence().incidents().getFirst().anomaly().details().request());
  }
}
