package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;

/** Judges runs of 30 messages. Message i is sent at i ms, and acknowledged 0.5 ms later. */
class ExposureTest {
  private static final int MESSAGES = 30;
  private static final String KEY = "ordeal0-g0-0";
  private static final String IN_TIME = "stored 9400000 1 900 1000 m9";
  @TempDir private Path directory;

  static void write(Path file, List<String> lines) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Stores a run in which each disk has all messages in time, but says something else of m9. */
  private RunDirectory run(Topology topology, Flush flush, String... disks) throws IOException {
    RunDirectory run = new RunDirectory(directory);
    RunSpec spec =
        RunSpec.of("durability")
            .withCluster(
                new Servers(
                    topology,
                    flush,
                    disks.length,
                    1,
                    1,
                    0,
                    "process",
                    Map.of(),
                    Map.of(),
                    false,
                    0));
    run.write(SampleRuns.info(spec, new Guarantee(true, "It keeps."), "durability"));
    run.write(RunEvidence.of(List.of(), List.of()));
    List<Operation> lines = new ArrayList<>();
    List<Object> queue = new ArrayList<>();
    for (long i = 0; i < MESSAGES; i++) {
      queue.add(List.of(i, "m" + i));
      call(lines, "send", "m" + i, queue.getLast(), "n0");
    }
    for (int node = 0; node < disks.length; node++) {
      List<Long> ends = List.of(0L, (long) MESSAGES);
      call(lines, "drain", 0L, queue, "n" + node);
      call(lines, "drain-end", ends, ends, "n" + node);
      List<String> log = new ArrayList<>(List.of("linked 0 1"));
      for (int i = 0; i < MESSAGES; i++) {
        log.add(
            i == 9
                ? disks[node].replace("; ", "\n")
                : "stored %d 1 %d %d m%d".formatted(i * 1_000_000, i * 100, i * 100 + 100, i));
      }
      log.add("end");
      write(run.durabilityLog("n" + node), log);
    }
    try (HistoryWriter writer = HistoryWriter.create(run.history())) {
      for (Operation line : lines) {
        writer.write(line);
      }
    }
    return run;
  }

  private static void call(
      List<Operation> lines, String f, Object asked, Object answer, String node) {
    for (OperationType type : List.of(OperationType.INVOKE, OperationType.OK)) {
      lines.add(
          new Operation(
              lines.size(),
              lines.size() * 500_000L,
              0,
              type,
              f,
              type == OperationType.OK ? answer : asked,
              KEY,
              node,
              null));
    }
  }

  private static Results judge(RunDirectory run, Verdict expected) {
    Results results = Judge.of(run).judge(CheckBudget.standard());
    assertThat(results.verdict()).as(results.reason()).isEqualTo(expected);
    return results;
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, stored 9499999 1 900 1000 m9",
    "FAIL, stored 9500001 1 900 1000 m9",
    "PASS, stored 9100000 2 0 100 m9; linked 9400000 2",
    "FAIL, stored 9100000 2 0 100 m9; linked 9600000 2",
    "FAIL, stored 9100000 1 900 1000 m9; erased 9200000 1 999 5000; stored 9600000 1 900 1000 m9",
    "PASS, stored 9100000 1 900 1000 m9; erased 9200000 1 1000 5000",
    "PASS, stored 9100000 1 900 1000 m9; erased 9600000 1 900 5000; stored 9700000 1 900 1000 m9",
    "FAIL, linked 0 2; stored 9100000 2 0 100 m9; unlinked 9200000 2; stored 9600000 1 900 1000 m9",
    "UNKNOWN, stored soon"
  })
  void shouldRequireACompleteNamedCopyAtTheAcknowledgement(Verdict verdict, String log)
      throws IOException {
    Results results = judge(run(Topology.SINGLE, Flush.SYNC, log), verdict);
    assertThat(results.obligations().count(ObligationState.VIOLATED))
        .isEqualTo(verdict == Verdict.FAIL ? 1 : 0);
    assertThat(results.failedOnlyByExposure()).isEqualTo(verdict == Verdict.FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "DLEDGER, SYNC, 2, PASS",
    "DLEDGER, SYNC, 1, FAIL",
    "DLEDGER, ASYNC, 0, PASS",
    "SYNC_MASTER, SYNC, 1, PASS",
    "SYNC_MASTER, SYNC, 0, FAIL"
  })
  void shouldMeasureEveryModeAndRequireWhatItGuarantees(
      Topology topology, Flush flush, int inTime, Verdict verdict) throws IOException {
    String[] disks = new String[3];
    Arrays.setAll(disks, node -> node < inTime ? IN_TIME : "stored 9501000 1 900 1000 m9");
    MessageExposure exposure = judge(run(topology, flush, disks), verdict).exposure();
    assertThat(exposure.oneCopy().orElseThrow().exposed()).isEqualTo(inTime < 1 ? 1 : 0);
    assertThat(exposure.quorum().orElseThrow().histogram().getMaxValue())
        .isEqualTo(inTime < 2 ? 1000 : 0);
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "15, 15", "30, 20"})
  void shouldCountExposureOnlyUntilTheClosingRestart(long restartSecond, long seconds)
      throws IOException {
    RunDirectory run = run(Topology.SINGLE, Flush.ASYNC, "stored 20000000000 1 900 1000 m9");
    Files.writeString(
        run.history(),
        """
        {"index":64,"time":%d,"process":"nemesis","type":"invoke","f":"restart-brokers"}
        """
            .formatted(restartSecond * 1_000_000_000),
        StandardOpenOption.APPEND);

    MessageExposure exposure = Judge.of(run).judge(CheckBudget.standard()).exposure();

    assertThat(Math.round(exposure.oneCopy().orElseThrow().histogram().getMaxValue() / 1e9))
        .isEqualTo(seconds);
  }

  @Test
  void shouldNotMeasureWhatItCannotFind() throws IOException {
    RunDirectory run = run(Topology.SINGLE, Flush.SYNC, "linked 0 1");
    assertThat(judge(run, Verdict.PASS).exposure().notMeasured()).startsWith("1 of 30");

    write(run.durabilityLog("n0"), List.of("end"));
    Results blind = judge(run, Verdict.PASS);
    assertThat(blind.exposure().oneCopy()).isEmpty();
    assertThat(blind.checks()).doesNotContainKey("exposure");
  }

  @Test
  void shouldNotPassWithALogThatIsCutShortOrMissing() throws IOException {
    RunDirectory run = run(Topology.DLEDGER, Flush.SYNC, IN_TIME, IN_TIME, IN_TIME);
    write(run.durabilityLog("n1"), List.of("linked 0 1"));
    judge(run, Verdict.UNKNOWN);
    Files.delete(run.durabilityLog("n1"));
    judge(run, Verdict.UNKNOWN);
  }

  @Test
  void shouldNotPassOnceAllLogsAreDeleted() throws IOException {
    RunDirectory run = run(Topology.DLEDGER, Flush.SYNC, IN_TIME, IN_TIME, IN_TIME);
    Files.writeString(run.results(), Documents.text(judge(run, Verdict.PASS)));
    for (Path log : run.durabilityLogs().values()) {
      Files.delete(log);
    }
    judge(run, Verdict.UNKNOWN);
  }

  /** A real run of Apache RocketMQ 5.5.1 with slow syncs, which lost nothing. */
  @Test
  void shouldFailDledgerWithoutACrashAndHideNoOtherFailure() {
    Results results =
        judge(
            new RunDirectory(Path.of("src/test/findings/dledger-unsynced.no-crash")), Verdict.FAIL);
    assertThat(results.violations()).containsExactly("gone-after-restart", "not-durable");
    assertThat(results.exposure().times())
        .extracting(TimeToDurable::exposed)
        .containsExactly(235L, 627L);
    assertThat(results.failedOnlyByExposure()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SYNC_MASTER, FAIL", "CONTROLLER, FAIL", "DLEDGER, PASS"})
  void shouldLetOnlyARaftMajorityStandInForTheMastersDisk(Topology topology, Verdict verdict)
      throws IOException {
    judge(run(topology, Flush.SYNC, "stored 9501000 1 900 1000 m9", IN_TIME, IN_TIME), verdict);
  }
}
