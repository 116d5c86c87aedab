package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.InconclusiveReason.Kind.DAMAGED_EVIDENCE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;

/** Damages stored runs that have no seal. */
class RunIntegrityTest {
  private static final Path CORPUS = Path.of("src/test");

  @TempDir Path directory;

  @Test
  void shouldNotPassAFailedRunWhoseClosingRestartWasCutOff() throws IOException {
    List<String> lines = copy("findings/short-queues");
    Files.delete(directory.resolve("results.json"));

    Results results = judge(lines.subList(0, lines.size() - 116));

    assertDamaged(results);
    assertThat(results.reason()).contains("ends before the end of the stage closing-restart");
  }

  @ParameterizedTest
  @ValueSource(strings = {"findings/short-queues", "findings/dledger-unsynced.no-crash"})
  void shouldNeverLetACutHideAFailure(String run) throws IOException {
    List<String> lines = copy(run);
    Random random = new Random(run.hashCode());
    for (int cut = 0; cut < 8; cut++) {
      int kept = lines.size() - 1 - random.nextInt(cut % 2 == 0 ? 200 : lines.size());

      Results results = judge(lines.subList(0, kept));

      if (results.verdict() != Verdict.FAIL) {
        assertDamaged(results);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 8192})
  void shouldNotLetAnybodyRepeatARunWhosePackedHistoryWasCut(int bytes) throws IOException {
    FileTree.copy(CORPUS.resolve("runs/log"), directory);
    Path packed = directory.resolve("history.jsonl.gz");
    Files.write(packed, Arrays.copyOf(Files.readAllBytes(packed), bytes));

    assertDamaged(judge());
  }

  @Test
  void shouldNotLetAnybodyRepeatARunWhoseHistoryIsGone() throws IOException {
    copy("runs/log");

    assertDamaged(judge());
  }

  @Test
  void shouldPassAWholeRunThatIsOlderThanSeals() throws IOException {
    assertThat(judge(copy("runs/log")).verdict()).isEqualTo(Verdict.PASS);
  }

  private static void assertDamaged(Results results) {
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.inconclusive()).map(InconclusiveReason::kind).contains(DAMAGED_EVIDENCE);
    assertThat(InconclusiveReason.spoiled(results.inconclusive())).isFalse();
  }

  /** Copies a run without its history, and returns the lines of that. */
  private List<String> copy(String run) throws IOException {
    FileTree.copy(CORPUS.resolve(run), directory);
    Path packed = directory.resolve("history.jsonl.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } finally {
      Files.delete(packed);
    }
  }

  private Results judge(List<String> history) throws IOException {
    Files.write(directory.resolve("history.jsonl"), history);
    return judge();
  }

  private Results judge() {
    return Judge.of(new RunDirectory(directory)).judge(CheckBudget.standard());
  }
}
