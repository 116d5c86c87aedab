package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.OperationType.INFO;
import static org.ordeal.history.OperationType.INVOKE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Results;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;

/** Tests the judge with faults that must waive nothing, and with too little memory. */
class JudgeLimitsTest {
  private static final String FAULT = "disk-full";

  private static Map<String, Object> stage(String stage) {
    return Map.of("stage", stage, "nodes", List.of("n0"));
  }

  private static Results judge(
      Script script, List<FaultRecord> faults, Map<String, HistoryCheck> known) {
    Path run = Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs/log");
    return new Judge(
            new RunDirectory(run).info(),
            RunEvidence.of(faults, List.of()),
            script.source(),
            new WorkloadChecks(List.of("log"), known),
            null)
        .judge(CheckBudget.standard());
  }

  @ParameterizedTest
  @CsvSource({"true, PASS", "false, UNKNOWN"})
  void shouldWaiveAnExitOnlyAfterAFaultThatTookEffect(boolean tookEffect, Verdict verdict) {
    Script script = new Script().sent("a", 0);
    script.nemesis(INVOKE, FAULT, stage("inject")).nemesis(INFO, FAULT, stage("healed"));
    script.nemesis(INFO, "start");
    FaultRecord fault =
        new FaultRecord(
            FAULT,
            SampleFaults.traits(FAULT, Map.of()),
            FaultTarget.ONE,
            List.of("n0"),
            Map.of(),
            2_000_000,
            3_000_000L,
            tookEffect,
            List.of(),
            Map.of());

    assertThat(judge(script, List.of(fault), Map.of()).checks())
        .hasEntrySatisfying("serving", check -> assertThat(check.verdict()).isEqualTo(verdict));
  }

  @Test
  void shouldEndTheWaiversOfAFaultThatBeganTwice() throws IOException {
    Script script = new Script();
    script.nemesis(INVOKE, FAULT, stage("inject")).nemesis(INVOKE, FAULT, stage("inject"));
    script.at(1_000).nemesis(INFO, FAULT, stage("healed")).sent("fresh", 0);
    var down = FaultTimeline.of(History.of(script.source())).during(Disruption.UNRECOVERED);
    assertThat(down.endOf(500_000_000)).isBetween(1_000_000_000L, 2_000_000_000L);
  }

  @Test
  void shouldBeUnknownWhenTheHeapRunsOutAfterDecoding() {
    Map<String, HistoryCheck> exhausted =
        new AbstractMap<>() {
          @Override
          public Set<Entry<String, HistoryCheck>> entrySet() {
            throw new OutOfMemoryError();
          }
        };

    Results results = judge(new Script().sent("a", 0), List.of(), exhausted);

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("-Xmx");
  }

  @ParameterizedTest
  @CsvSource({"application", "log", "queue"})
  void shouldPassASoundRunHoweverLongItsChecksTake(String workload) {
    Path run =
        Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs", workload);
    Results results =
        Judge.of(new RunDirectory(run)).judge(CheckBudget.ofTime(Duration.ofNanos(1)));

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldBeUnknownWhenTheHeapRunsOutInALinearCheck() {
    HistoryCheck hungry =
        new DescribedCheck("hungry", "") {
          @Override
          public CheckResult judge(History history, CheckBudget budget) {
            throw new OutOfMemoryError();
          }
        };
    Script script = new Script().sent("a", 0);
    var checks = new WorkloadChecks(List.of("hungry"), Map.of("hungry", hungry));

    assertThat(script.check(hungry).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(checks.judgeOrUnknown("hungry", script.source(), CheckBudget.standard()).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }
}
