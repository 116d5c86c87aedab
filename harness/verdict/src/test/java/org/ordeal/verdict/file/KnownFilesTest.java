package org.ordeal.verdict.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.verdict.file.CheckRequest.CheckEngine;

/** History files of other tools that were once refused, or judged wrongly. */
class KnownFilesTest {

  private static FileCheck check(
      Path file, String model, @Nullable Object initial, boolean unrecordedReads)
      throws IOException {
    List<FileCheck> answers = new ArrayList<>();
    new CheckRequest(
            List.of(file),
            model,
            initial,
            CheckEngine.NATIVE,
            unrecordedReads ? HistorySource::withUnrecordedReads : history -> history,
            CheckBudget.standard(),
            null)
        .run(
            answers::add,
            failure -> {
              throw (RuntimeException) failure;
            });
    return answers.getFirst();
  }

  @Test
  void shouldShowAStaleReadAtAGlance(@TempDir Path directory) throws IOException {
    String operation =
        """
        {"process":%1$d,"type":"invoke","f":"%2$s","value":%3$s}
        {"process":%1$d,"type":"ok","f":"%2$s","value":%4$d}
        """;
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < 30; i++) {
      lines
          .append(operation.formatted(0, "write", i, i))
          .append(operation.formatted(1, "read", "null", i));
    }
    lines.append(operation.formatted(1, "read", "null", 28));
    FileCheck shown =
        check(Files.writeString(directory.resolve("h.jsonl"), lines), "register", null, false);
    assertThat(shown.results().getFirst().anomalies().getFirst().operations())
        .hasSizeLessThanOrEqualTo(10);
    assertThat(shown.text())
        .contains(
            "read -> 28", "<-- no order of the operations explains this", "the register holds 29");
    assertThat(shown.json()).contains("\"verdict\":\"fail\"", "\"witness\":[");
  }

  @ParameterizedTest
  @CsvSource({
    "jepsen-times.edn, register, , PASS",
    "nil-reads.edn, cas-register, 0, UNKNOWN",
    "nil-reads.edn, cas-register, , FAIL",
    "drain-ok.edn, unordered-queue, , PASS",
    "drain-ok.edn, fifo-queue, , PASS",
    "hex-queue.edn, fifo-queue, , PASS",
    "radix.edn, register, , PASS",
    "fifo-60-ops-unknown.jsonl, fifo-queue, , PASS",
    "cas-2000-100-crashed-unknown.jsonl.gz, cas-register, , PASS"
  })
  void shouldJudge(String name, String model, @Nullable Long initial, Verdict verdict)
      throws IOException, URISyntaxException {
    Path file = Path.of(Objects.requireNonNull(getClass().getResource(name), name).toURI());

    assertThat(check(file, model, initial, false).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldIgnoreReadsOfNilOnRequest() throws IOException, URISyntaxException {
    Path file = Path.of(Objects.requireNonNull(getClass().getResource("nil-reads.edn")).toURI());

    assertThat(check(file, "cas-register", 0L, true).verdict()).isEqualTo(Verdict.PASS);
    assertThat(check(file, "cas-register", 0L, false).text()).contains("--unrecorded-reads");
  }

  @Test
  void shouldAdviseToNameTheFirstValue(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("first.edn"),
            """
            {:process 0 :type :invoke :f :read :value nil}
            {:process 0 :type :ok :f :read :value 7}
            """);

    assertThat(check(file, "register", null, false).text()).contains("say --initial 7.");
    assertThat(check(file, "register", 7L, false).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "txn | Elle checks transactions",
        "jump | jump belongs to no model",
        "enqueue | enqueue belongs to fifo-queue"
      })
  void shouldNameTheModelThatIsMissing(String f, String advice, @TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("other.edn"), "{:process 0 :type :invoke :f :" + f + "}\n");

    assertThatThrownBy(() -> check(file, "register", null, false))
        .isInstanceOf(ModelMismatchException.class)
        .hasMessageContaining(advice);
  }

  /**
   * Enqueues 1 and 2 one after the other; a final read then ends with the given lines before it.
   */
  private static Path readToEnd(Path directory, String during, String completion)
      throws IOException {
    return Files.writeString(
        directory.resolve("drained.edn"),
        """
        {:process 0 :type :invoke :f :enqueue :value 1}
        {:process 0 :type :ok :f :enqueue :value 1}
        {:process 0 :type :invoke :f :enqueue :value 2}
        {:process 0 :type :ok :f :enqueue :value 2}
        {:process 0 :type :invoke :f :drain :value nil}
        """
            + during
            + completion);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[1 2] | PASS | PASS",
        "[2 1] | FAIL | PASS",
        "[1]   | FAIL | FAIL",
        "[1 2 3] | FAIL | FAIL"
      })
  void shouldTakeADrainForDequeuesUntilTheQueueIsEmpty(
      String values, Verdict fifo, Verdict unordered, @TempDir Path directory) throws IOException {
    Path file =
        readToEnd(directory, "", "{:process 0 :type :ok :f :drain :value " + values + "}\n");

    assertThat(check(file, "fifo-queue", null, false).verdict()).isEqualTo(fifo);
    assertThat(check(file, "unordered-queue", null, false).verdict()).isEqualTo(unordered);
  }

  @Test
  void shouldAllowADequeueDuringADrain(@TempDir Path directory) throws IOException {
    String during =
        """
        {:process 1 :type :invoke :f :dequeue :value nil}
        {:process 1 :type :ok :f :dequeue :value 1}
        """;
    String end = "{:process 0 :type :ok :f :drain :value [2]}\n";

    assertThat(check(readToEnd(directory, during, end), "fifo-queue", null, false).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(check(readToEnd(directory, "", end), "fifo-queue", null, false).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldRefuseADrainThatNeverCompleted(@TempDir Path directory) throws IOException {
    Path file = readToEnd(directory, "", "{:process 0 :type :info :f :drain :value nil}\n");

    assertThatThrownBy(() -> check(file, "fifo-queue", null, false))
        .isInstanceOf(ModelMismatchException.class)
        .hasMessageContaining("never completed");
  }
}
