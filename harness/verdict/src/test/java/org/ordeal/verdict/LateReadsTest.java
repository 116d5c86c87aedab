package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;

/**
 * Apache's broker may miss a message until it was read and a later send was acknowledged. The
 * reference broker may not.
 */
class LateReadsTest {

  private static final String QUEUE = "t0-g0-0";

  private final List<Operation> operations = new ArrayList<>();
  private long nowMillis;

  private void event(int process, OperationType type, String f, @Nullable Object value) {
    operations.add(
        new Operation(
            operations.size(),
            nowMillis++ * 1_000_000,
            process,
            type,
            f,
            value,
            QUEUE,
            "n0",
            null));
  }

  private void done(int process, String f, @Nullable Object asked, @Nullable Object answer) {
    event(process, OperationType.INVOKE, f, asked);
    event(process, OperationType.OK, f, answer);
  }

  /** Two messages, and some time later questions which the queue answers as if it had one. */
  private HistorySource missedAfter(long millis) {
    done(0, LogOperations.SEND, "0.0", List.of(0L, "0.0"));
    done(1, LogOperations.SEND, "1.0", List.of(1L, "1.0"));
    nowMillis += millis;
    done(2, LogOperations.MAX_OFFSET, null, 1L);
    done(2, LogOperations.READ, Arrays.asList(1L, null), Arrays.asList(1L, null));
    nowMillis += 5_000;
    done(2, LogOperations.MAX_OFFSET, null, 2L);
    done(3, LogOperations.FINAL_READ, 0L, List.of(List.of(0L, "0.0"), List.of(1L, "1.0")));
    done(3, LogOperations.FINAL_READ_END, List.of(0L, 2L), List.of(0L, 2L));
    return HistorySource.of("test", operations);
  }

  private static Results judge(HistorySource history, String system, Requirement require) {
    RunSpec spec = RunSpec.of("log").withSystem(system).withRequirement(require);
    RunInfo info =
        SampleRuns.info(spec, new Guarantee(true, "It keeps all."), "log", "linearizable-log");
    if (system.startsWith("exec:")) {
      info =
          new RunInfo(
              info.origin(),
              spec,
              "",
              SystemTraits.undeclared(system),
              info.setup(),
              info.criteria(),
              null);
    }
    WorkloadChecks checks = new WorkloadChecks(info.criteria().checks(), HistoryChecks.byName());
    return new Judge(info, RunEvidence.of(List.of(), List.of()), history, checks, null)
        .judge(CheckBudget.standard());
  }

  @Test
  void shouldPermitApacheToMissWhatItAcknowledgedAMomentAgo() {
    Results judgement = judge(missedAfter(300), "rocketmq:5.5.0", Requirement.DOCUMENTED);

    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.PASS);
    assertThat(judgement.staleReads()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"reference, DOCUMENTED", "rocketmq:5.5.0, KEEPS"})
  void shouldFailWhoGuaranteesMore(String system, Requirement require) {
    assertThat(judge(missedAfter(300), system, require).verdict()).isEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"300, DOCUMENTED, UNKNOWN", "300, KEEPS, FAIL", "3000, DOCUMENTED, UNKNOWN"})
  void shouldNotGuessWhetherAnUndeclaredSystemGuaranteesMoreThanApache(
      long millis, Requirement require, Verdict verdict) {
    assertThat(judge(missedAfter(millis), "exec:./broker", require).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"read, after, FAIL", "poll, after, FAIL", "read, before, PASS", "read, during, PASS"})
  void shouldFailApacheForMissingWhatWasReadBeforeALaterSend(
      String served, String send, Verdict verdict) {
    done(0, LogOperations.SEND, "0.0", List.of(0L, "0.0"));
    Runnable read =
        () ->
            done(
                1,
                served,
                served.equals("read") ? Arrays.asList(0L, null) : (Object) 0L,
                served.equals("read") ? List.of(0L, "0.0") : List.of(List.of(0L, "0.0")));
    List<Runnable> steps =
        new ArrayList<>(
            List.of(
                () -> event(0, OperationType.INVOKE, LogOperations.SEND, "0.1"),
                () -> event(0, OperationType.OK, LogOperations.SEND, List.of(1L, "0.1"))));
    steps.add(List.of("after", "during", "before").indexOf(send), read);
    steps.forEach(Runnable::run);
    done(2, LogOperations.MAX_OFFSET, null, 0L);
    done(2, LogOperations.READ, Arrays.asList(0L, null), Arrays.asList(0L, null));
    done(3, LogOperations.FINAL_READ, 0L, List.of(List.of(0L, "0.0"), List.of(1L, "0.1")));
    done(3, LogOperations.FINAL_READ_END, List.of(0L, 2L), List.of(0L, 2L));
    assertThat(
            judge(HistorySource.of("test", operations), "rocketmq:5.5.0", Requirement.DOCUMENTED)
                .checks()
                .values())
        .allMatch(check -> check.verdict() == verdict);
  }

  /** Late answers are no failure, also where a queue was not read to its end. */
  @Test
  void shouldDoubtApacheWhereTheRestIsUndecided() {
    missedAfter(300);
    event(4, OperationType.INVOKE, LogOperations.FINAL_READ_END, List.of(0L, 2L));
    event(4, OperationType.FAIL, LogOperations.FINAL_READ_END, List.of(0L, 2L));
    HistorySource history = HistorySource.of("test", operations);

    assertThat(judge(history, "rocketmq:5.5.0", Requirement.DOCUMENTED).verdict())
        .isEqualTo(Verdict.UNKNOWN);
    assertThat(judge(history, "reference", Requirement.DOCUMENTED).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldLetStaleReadsHideNoAnswerFromTheFuture() {
    done(2, LogOperations.MAX_OFFSET, null, 1L);
    assertThat(judge(missedAfter(1_500), "rocketmq:5.5.0", Requirement.DOCUMENTED).violations())
        .containsExactly("not-linearizable");
  }

  @ParameterizedTest
  @CsvSource({"0, FAIL", "1, PASS", "2, PASS"})
  void shouldFailAnEmptyPollOnlyOfWhatWasReadBeforeALaterSend(long from, Verdict verdict) {
    done(0, LogOperations.SEND, "0.0", List.of(0L, "0.0"));
    done(1, LogOperations.POLL, 0L, List.of(List.of(0L, "0.0")));
    done(0, LogOperations.SEND, "1.0", List.of(1L, "1.0"));
    done(2, LogOperations.POLL, from, List.of());
    done(2, LogOperations.MAX_OFFSET, null, 2L);
    done(3, LogOperations.FINAL_READ, 0L, List.of(List.of(0L, "0.0"), List.of(1L, "1.0")));
    done(3, LogOperations.FINAL_READ_END, List.of(0L, 2L), List.of(0L, 2L));

    Results results =
        judge(HistorySource.of("test", operations), "rocketmq:5.5.1", Requirement.DOCUMENTED);

    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
  }
}
