package org.ordeal.checks.knossos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

class KnossosTest {

  /** Class path of Knossos, for those who have it; else the test's own. */
  private static final @Nullable String CLASSPATH = System.getenv("ORDEAL_KNOSSOS_CLASSPATH");

  private static final CheckBudget BUDGET = CheckBudget.ofTime(Duration.ofSeconds(60));

  private final List<Operation> history = new ArrayList<>();

  /** Loaded once, since that takes seconds. */
  private static final class Loaded {
    private static final @Nullable Knossos KNOSSOS = orNull();

    private static @Nullable Knossos orNull() {
      try {
        return Knossos.load(CLASSPATH);
      } catch (KnossosMissingException e) {
        return null;
      }
    }
  }

  private static Knossos knossos() {
    Knossos knossos = Loaded.KNOSSOS;
    return knossos != null
        ? knossos
        : abort(
            "Knossos is missing: build with -Pknossos, or name its class path in"
                + " ORDEAL_KNOSSOS_CLASSPATH");
  }

  private void add(int process, OperationType type, String f, @Nullable Object value) {
    history.add(
        new Operation(history.size(), history.size(), process, type, f, value, null, null, null));
  }

  @Test
  void shouldTellNullFromTheResultThatAReadLacks() {
    add(0, OperationType.INVOKE, "cas", Arrays.asList(null, "a\"b"));
    add(0, OperationType.OK, "cas", null);
    add(0, OperationType.INVOKE, "read", null);
    add(0, OperationType.OK, "read", null);

    assertThat(Knossos.edn(history, "cas-register"))
        .isEqualTo(
            """
        [{:index 0, :time 0, :process 0, :type :invoke, :f :cas, :value [null "a\\"b"]}
        {:index 1, :time 1, :process 0, :type :ok, :f :cas, :value [null "a\\"b"]}
        {:index 2, :time 2, :process 0, :type :invoke, :f :read, :value nil}
        {:index 3, :time 3, :process 0, :type :ok, :f :read, :value null}]""");
  }

  private Verdict verdict(String model) throws IOException {
    return knossos().check(HistorySource.of("test", history), model, null, BUDGET).verdict();
  }

  @Test
  void shouldSayHowToGetKnossosWhereItIsAbsent(@TempDir Path empty) {
    assertThatThrownBy(() -> Knossos.load(empty.toString()))
        .isInstanceOf(KnossosMissingException.class)
        .hasMessageContaining(empty.toString())
        .hasMessageContaining("ORDEAL_KNOSSOS_CLASSPATH");
  }

  @Test
  void shouldPassNoHistoryThatWasCutOff(@TempDir Path directory) throws IOException {
    String written =
        """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1}
        """;
    Path whole = Files.writeString(directory.resolve("whole.jsonl"), written);
    Path cut = Files.writeString(directory.resolve("cut.jsonl"), written + "{\"process\":1,\"ty");
    assertThat(knossos().check(HistorySource.of(whole), "register", null, BUDGET).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(knossos().check(HistorySource.of(cut), "register", null, BUDGET).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldFindTheFirstReadOfAnUnwrittenRegister() throws IOException {
    add(0, OperationType.INVOKE, "read", null);
    add(0, OperationType.OK, "read", null);
    add(0, OperationType.INVOKE, "write", 1L);
    add(0, OperationType.OK, "write", 1L);
    assertThat(verdict("register")).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotTakeAReadOfNullForAReadOfAnything() throws IOException {
    add(0, OperationType.INVOKE, "write", 1L);
    add(0, OperationType.OK, "write", 1L);
    add(0, OperationType.INVOKE, "read", null);
    add(0, OperationType.OK, "read", null);
    assertThat(verdict("register")).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldKnowThatACrashedCasMayHaveTakenEffect() throws IOException {
    add(0, OperationType.INVOKE, "cas", Arrays.asList(null, 2L));
    add(0, OperationType.INFO, "cas", null);
    add(1, OperationType.INVOKE, "read", null);
    add(1, OperationType.OK, "read", 2L);
    assertThat(verdict("cas-register")).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldLeaveOutTheFinalReadOfARun() throws IOException {
    add(0, OperationType.INVOKE, "write", 1L);
    add(0, OperationType.OK, "write", 1L);
    add(0, OperationType.INVOKE, "drain-end", null);
    add(0, OperationType.OK, "drain-end", List.of(0L, 0L));
    assertThat(verdict("register")).isEqualTo(Verdict.PASS);
    assertThatThrownBy(() -> verdict("log")).hasMessageContaining("has no operation write");
  }

  @ParameterizedTest
  @CsvSource({"1, a, 2, PASS", "2, a, 2, FAIL", "1, b, 2, FAIL", "1, , 2, FAIL", "1, a, 1, FAIL"})
  void shouldCheckALog(long offset, @Nullable String first, long end, Verdict expected)
      throws IOException {
    add(0, OperationType.INVOKE, "send", "a");
    add(0, OperationType.INFO, "send", null);
    add(1, OperationType.INVOKE, "send", "b");
    add(1, OperationType.OK, "send", List.of(offset, "b"));
    add(1, OperationType.INVOKE, "read", Arrays.asList(0L, null));
    add(1, OperationType.OK, "read", Arrays.asList(0L, first));
    add(1, OperationType.INVOKE, "max-offset", null);
    add(1, OperationType.OK, "max-offset", end);
    assertThat(verdict("log")).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void shouldRefuteThePartThatOrdealsEngineBlames(BlamedPartTest.Defect defect) throws IOException {
    HistorySource part = BlamedPart.of(new BlamedPartTest().history(defect), BUDGET);

    assertThat(knossos().check(part, "log", null, BUDGET).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldFindAQueueOutOfOrder() throws IOException {
    for (long value = 1; value <= 2; value++) {
      add(0, OperationType.INVOKE, "enqueue", "m" + value);
      add(0, OperationType.OK, "enqueue", "m" + value);
    }
    add(0, OperationType.INVOKE, "dequeue", null);
    add(0, OperationType.OK, "dequeue", "m2");
    assertThat(verdict("fifo-queue")).isEqualTo(Verdict.FAIL);
    assertThat(verdict("unordered-queue")).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldSayWhatKnossosCannotExpress() throws IOException {
    add(0, OperationType.INVOKE, "dequeue", null);
    add(0, OperationType.OK, "dequeue", null);
    assertThat(
            knossos().check(HistorySource.of("test", history), "fifo-queue", null, BUDGET).reason())
        .contains("no dequeue that finds them empty");
  }
}
