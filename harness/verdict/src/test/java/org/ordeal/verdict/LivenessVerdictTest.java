package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.availability.LivenessCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.model.store.RunDirectory;

/** Deadlines after a recovery and on busy machines, on edited histories of real runs. */
class LivenessVerdictTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Path RUNS = Path.of("src/test/resources/org/ordeal/verdict/runs");
  private static final Map<String, ProcessorTime> STATES =
      Map.of(
          "idle",
          new ProcessorTime(5, 10, 2),
          "wakes-many",
          new ProcessorTime(200, 3_000, 200),
          "starved",
          new ProcessorTime(200, 5_000, 800),
          "spins",
          new ProcessorTime(900, 100, 100),
          "shares",
          new ProcessorTime(500, 500, 500),
          "spins-beside-another",
          new ProcessorTime(620, 1_500, 550),
          "takes-all",
          new ProcessorTime(1_800, 9_000, 900));

  private static final FaultRecord KILL =
      new FaultRecord(
          "kill",
          FaultTraits.UNKNOWN,
          FaultTarget.LEADER,
          List.of(),
          Map.of(),
          SECOND,
          2 * SECOND,
          true,
          List.of(),
          Map.of());

  private final List<Operation> lines = new ArrayList<>();
  private final Map<String, List<String>> traces = new HashMap<>();

  private RunDirectory load(String name) throws IOException {
    RunDirectory run = RunDirectory.existing(RUNS.resolve(name));
    try (OperationStream stored = HistorySource.of(run.history()).open()) {
      stored.forEachRemaining(lines::add);
    }
    return run;
  }

  /** Adds a sample for each second; a broker without a state has no process. */
  private void sample(int from, int to, String broker, String client) {
    Map<String, ProcessorTime> times = new HashMap<>();
    times.compute("n0", (_, _) -> STATES.get(broker));
    times.compute("c0", (_, _) -> STATES.get(client));
    for (int second = from; second < to; second++) {
      lines.add(new ProcessorsUsed(1_000, 2, times).at(0, second * SECOND));
    }
  }

  private Results judge(RunDirectory run) {
    return judge(run, run.evidence().orElseThrow());
  }

  private Results judge(RunDirectory run, RunEvidence evidence) {
    lines.sort(Comparator.comparingLong(Operation::time));
    var checks = new WorkloadChecks(run.info().criteria().checks(), HistoryChecks.byName());
    return new Judge(run.info(), evidence, History.of(lines.iterator()), checks, null)
        .judge(CheckBudget.standard());
  }

  @ParameterizedTest
  @CsvSource({
    "feature-dies-after-fault, UNKNOWN, but no timers",
    "slow-reader-called-late, UNKNOWN, proves nothing"
  })
  void shouldJudgeStoredRunsWithoutSamples(String name, Verdict verdict, String why)
      throws IOException {
    Results results = judge(load(name));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.reason()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "refuses-after-20, starved, idle, UNKNOWN",
    "refuses-after-20, takes-all, starved, FAIL",
    "refuses-after-20, idle, starved, UNKNOWN",
    "refuses-after-20, idle, wakes-many, FAIL",
    "refuses-after-20, spins, idle, FAIL",
    "refuses-after-20, shares, idle, UNKNOWN",
    "refuses-after-20, spins-beside-another, idle, UNKNOWN",
    "power-losses-apart, starved, starved, FAIL"
  })
  void shouldLetStarvationExplainOnlyADeadline(
      String name, String broker, String client, Verdict verdict) throws IOException {
    RunDirectory run = load(name);
    sample(0, 200, broker, client);
    Results results = judge(run);
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.reason().startsWith("The run proves nothing: The machine was too busy"))
        .isEqualTo(verdict == Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 2, 5, 2, false",
    "4000, 2, 5, 2, true",
    "2000, 1, 1500, 1200, true",
    "2000, 2, 3000, 1200, false"
  })
  void shouldSeeAMachineThatStandsStillOrHasOneProcessor(
      long millis, int processors, long ran, long waited, boolean starved) {
    var used =
        new ProcessorsUsed(
            millis, processors, Map.of("n0", new ProcessorTime(ran, waited, waited)));
    assertThat(used.starved().contains("n0")).isEqualTo(starved);
  }

  /** The queue has a, b and c; the group has consumed b alone. */
  @ParameterizedTest
  @CsvSource({"c, 0, UNKNOWN", "c, 80, FAIL", "a, 0, FAIL", "lost, 0, FAIL"})
  void shouldLetStarvationExplainOnlyTheTailOfAQueue(String message, int since, Verdict verdict) {
    add(0, "send", "q", "lost", List.of(3L, "lost"));
    add(0, "consume", "g@q", List.of(1L, "b"), List.of(1L, "b"));
    sample(since, 90, "idle", "starved");
    add(90, "settle", "q", "g", "g");
    add(90, "drain", "q", 0L, List.of(List.of(0L, "a"), List.of(1L, "b"), List.of(2L, "c")));
    var details =
        AnomalyDetails.of(message).group("g").stage(AnomalyDetails.DeliveryStage.FIRST_DELIVERY);
    var anomaly =
        new Anomaly(
            message.equals("a") ? AnomalyKind.SKIPPED : AnomalyKind.NEVER_DELIVERED,
            "q",
            "",
            List.of(),
            details);

    assertThat(afterStarvation(anomaly)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"ordeal:a:, FAIL", "ordeal:ab:, UNKNOWN"})
  void shouldNotBlameStarvationForALoggedDrop(String trace, Verdict verdict) {
    traces.put("n0", List.of("revive error, msg is " + trace));
    shouldCountOnlyTheStarvationOfThoseWithAPart("n0", DeliveryStage.RETRY, verdict);
  }

  /** The message was last seen at 10 s. Only a second recovery proves that newer work was done. */
  @ParameterizedTest
  @CsvSource({
    "NEVER_DELIVERED, 20, 30, FAIL",
    "NEVER_ASKED, 20, 30, FAIL",
    "COMMITTED_MISSING, 20, 30, FAIL",
    "NEVER_DELIVERED, 5, 30, UNKNOWN",
    "COMMITTED_MISSING, 3, 5, UNKNOWN"
  })
  void shouldNotBlameStarvationForWorkThatNewerWorkHasOvertaken(
      AnomalyKind kind, int first, int second, Verdict verdict) {
    add(10, "send", "q", "a", List.of(0L, "a"));
    Operation witness = lines.getLast();
    lines.add(new CaughtUp().at(0, first * SECOND));
    lines.add(new CaughtUp().at(0, second * SECOND));
    sample(0, 90, "starved", "starved");
    add(90, "settle", "q", "g", "g");
    add(90, "drain", "q", 0L, List.of(List.of(0L, "a")));
    lines.sort(Comparator.comparingLong(Operation::time));
    var missing = new Anomaly(kind, "q", "", List.of(witness), AnomalyDetails.of("a"));

    assertThat(afterStarvation(missing)).isEqualTo(verdict);
  }

  /** The master n0 is compared with a follower, or with itself after the closing restart. */
  @ParameterizedTest
  @CsvSource({
    "GROUP_OFFSET_REGRESSION, n1, n1, UNKNOWN",
    "GROUP_OFFSET_REGRESSION, n1, n0, UNKNOWN",
    "GROUP_OFFSET_REGRESSION, n0, n0, UNKNOWN",
    "GROUP_OFFSET_REGRESSION, n0, n1, FAIL",
    "VANISHED, n1, n1, UNKNOWN",
    "VANISHED, n1, n2, FAIL",
    "VANISHED, n0, n0, FAIL",
    "RESURRECTED, n0, n0, FAIL"
  })
  void shouldLetOnlyTheComparedBrokersBeLateInTheIdleWait(
      AnomalyKind kind, String other, String starved, Verdict verdict) {
    add(1, "settle", "q", "g", "g");
    lines.add(
        new ProcessorsUsed(2_000, 2, Map.of(starved, new ProcessorTime(0, 1_900, 1_900)))
            .at(0, 3 * SECOND));
    List<Operation> answers =
        List.of(
            new Operation(0, 4 * SECOND, 1, OperationType.OK, "idle-state", 1L, "", "n0", null),
            new Operation(0, 4 * SECOND, 1, OperationType.OK, "idle-state", 0L, "", other, null));
    var details = AnomalyDetails.NONE.observed(AnomalyDetails.ObservedState.IDLE_PROGRESS);

    assertThat(afterStarvation(new Anomaly(kind, null, "", answers, details))).isEqualTo(verdict);
  }

  private Verdict afterStarvation(Anomaly anomaly) {
    return starvation().explains(anomaly) ? Verdict.UNKNOWN : Verdict.FAIL;
  }

  private Starvation starvation() {
    RunInfo info =
        SampleRuns.info(
            RunSpec.of("log").withSystem("5.5.1").withRecovery(Duration.ofSeconds(60)),
            new Guarantee(true, ""));
    var nodes = new RunEvidence.Nodes(List.of(), List.of(), List.of(), traces, Map.of());
    var evidence =
        new RunEvidence(
            List.of(), nodes, 0L, List.of(), List.of(), List.of(), List.of(), List.of());
    return new Starvation(info, evidence, History.of(lines.iterator()));
  }

  /** The group g0 has n0 as its master and n1 as its slave; n3 is of another group. */
  @ParameterizedTest
  @CsvSource({
    "n0, FIRST_DELIVERY, UNKNOWN",
    "c0, FIRST_DELIVERY, UNKNOWN",
    "n1, FIRST_DELIVERY, FAIL",
    "n1, RETRY, UNKNOWN",
    "n3, RETRY, FAIL",
    "ns0, RETRY, FAIL",
    "harness, RETRY, FAIL"
  })
  void shouldCountOnlyTheStarvationOfThoseWithAPart(
      String process, DeliveryStage stage, Verdict verdict) {
    lines.add(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()).at(0, 0));
    lines.add(new RoleChanged("n1", "g0", BrokerRole.FOLLOWER, OptionalLong.empty()).at(0, 0));
    lines.add(new RoleChanged("n3", "g1", BrokerRole.LEADER, OptionalLong.empty()).at(0, 0));
    add(1, "send", "t-g0-0", "a", List.of(0L, "a"));
    lines.add(
        new ProcessorsUsed(2_000, 2, Map.of(process, new ProcessorTime(0, 1_900, 1_900)))
            .at(0, 3 * SECOND));
    add(4, "settle", "q", "g", "g");
    add(4, "drain", "t-g0-0", 0L, List.of(List.of(0L, "a")));
    assertThat(
            afterStarvation(
                new Anomaly(
                    AnomalyKind.NEVER_DELIVERED,
                    "t-g0-0",
                    "",
                    List.of(),
                    AnomalyDetails.of("a").stage(stage))))
        .isEqualTo(verdict);
  }

  private void add(int second, String f, String key, Object asked, Object answer) {
    lines.add(
        new Operation(0, second * SECOND, 1, OperationType.INVOKE, f, asked, key, "n0", null));
    lines.add(new Operation(0, second * SECOND, 1, OperationType.OK, f, answer, key, "n0", null));
  }

  /** The slaves of Apache RocketMQ 5.3.3 spin, and then rest before the deadline. */
  @ParameterizedTest
  @CsvSource({"spins-beside-another, false", "starved, true"})
  void shouldJudgeABrokerByTheTimeInWhichItWaited(String broker, boolean explained) {
    sample(1, 30, broker, "idle");
    sample(30, 61, "idle", "idle");
    lines.add(new RecoveryEnded(false, List.of("n0"), "silent").at(0, 60 * SECOND));
    assertThat(starvation().explainsUnrecovered(List.of("n0"), false)).isEqualTo(explained);
  }

  @Test
  void shouldLetStarvationAtAnotherTimeExplainNothing() throws IOException {
    RunDirectory run = load("refuses-after-20");
    sample(0, 150, "idle", "idle");
    sample(150, 200, "starved", "starved");
    assertThat(judge(run).violations()).contains("not-serving");
  }

  @ParameterizedTest
  @CsvSource({
    "idle, idle, false, FAIL",
    "idle, idle, true, UNKNOWN",
    "starved, idle, false, UNKNOWN",
    "spins-beside-another, idle, false, FAIL",
    "ended, starved, true, FAIL"
  })
  void shouldFailAMissingRecoveryUnlessTheMachineExplainsIt(
      String broker, String client, boolean saturated, Verdict verdict) throws IOException {
    RunDirectory run = load("vacuous-consumption");
    sample(0, 1, "idle", "idle");
    sample(1, 100, broker, client);
    lines.add(new RecoveryEnded(false, List.of("n0"), "silent").at(0, 100 * SECOND));
    var nodes = new RunEvidence.Nodes(List.of("n0"), List.of(), List.of(), Map.of(), Map.of());
    List<Note> notes = saturated ? List.of(new Note(NoteKind.SATURATED, "")) : List.of();
    Results results =
        judge(
            run,
            new RunEvidence(
                List.of(), nodes, 0, List.of(), List.of(), notes, List.of(), List.of()));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.starved()).as("blames the machine").isEqualTo(broker.equals("starved"));
  }

  @ParameterizedTest
  @CsvSource({
    "t-g0-0, 1#1-0of2, true, batches",
    "t-g0-1, a, true, sends of t-g0-1",
    "t__delay-g0-0, 1000ms-a, false, delay-levels",
    "t-g0-0, a, true,"
  })
  void shouldLetNoFeatureOrQueueVouchForAnother(
      String key, String value, boolean refused, String missing) throws IOException {
    Script script = new Script();
    for (int i = 0; i < 20; i++) {
      script.on("t-g0-0").sent("m" + i, i).on(key).done("send", value + i, value + i);
    }
    script.at(3_000);
    for (int i = 20; i < 60; i++) {
      script.on("t-g0-0").sent("m" + i, i);
    }
    if (refused) {
      script.on(key).invoke(900, "send", value).end(900, OperationType.FAIL, value, "no");
    }
    var why = new LivenessCheck(History.of(script.source()), List.of(KILL)).withoutFreshSends();
    assertThat(why.map(one -> one.message().replaceAll(".* but no |\\.$", "")))
        .isEqualTo(Optional.ofNullable(missing));
  }

  /** Timers are accepted after the healing at 2 s and refused at 5 s. */
  @ParameterizedTest
  @CsvSource({"3, false", "6, true"})
  void shouldLetNoSendFromBeforeTheRecoveryVouchForAFeature(int recovered, boolean missing)
      throws IOException {
    Script script = new Script();
    script.at(1_000).nemesis(OperationType.INVOKE, "kill", Map.of("stage", "inject"));
    script.at(2_000).nemesis(OperationType.INFO, "kill", Map.of("stage", "healed"));
    script.event(new RecoveryEnded(true, List.of(), null));
    for (int second = 3; second < 7; second++) {
      if (second == recovered) {
        script.at(second * 1_000L).event(new CaughtUp());
      }
      script.at(second * 1_000L + 1).on("t-g0-0").sent("m" + second, second).on("t__delay-g0-0");
      if (second == 4) {
        script.done("send", "1500ms-a", "1500ms-a");
      }
    }
    script.invoke(900, "send", "1500ms-b").end(900, OperationType.FAIL, "1500ms-b", "no");

    var check = new LivenessCheck(History.of(script.source()), List.of(KILL));

    assertThat(check.withoutFreshSends().isPresent()).isEqualTo(missing);
  }

  /** The master last acknowledges at 10 s, and its successor is seen at 40 s. */
  @ParameterizedTest
  @CsvSource({"9, UNKNOWN", "2, FAIL"})
  void shouldGiveTheOutageOfAnElectionToTheStarvationBeforeIt(int starvedAt, Verdict verdict) {
    lines.add(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()).at(0, 0));
    add(10, "send", "q", "a", List.of(0L, "a"));
    sample(starvedAt, starvedAt + 3, "starved", "idle");
    var refused =
        new Operation(0, 15 * SECOND, 2, OperationType.INVOKE, "send", "b", "q", "n0", null);
    lines.add(refused);
    lines.add(
        new RoleChanged("n1", "g0", BrokerRole.LEADER, OptionalLong.empty()).at(0, 40 * SECOND));
    lines.sort(Comparator.comparingLong(Operation::time));

    var outage =
        new Anomaly(AnomalyKind.NOT_SERVING, "q", "", List.of(refused), AnomalyDetails.NONE);

    assertThat(afterStarvation(outage)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"TOO_SHORT, starved, true", "TOO_SHORT, idle, false", "NOT_HEALED, starved, false"})
  void shouldBlameTheMachineOnlyForWhatAnotherTryMaySettle(
      InconclusiveReason.Kind kind, String broker, boolean blamed) throws IOException {
    RunDirectory run = load("sound-apache");
    sample(0, 200, broker, "idle");

    Results results =
        judge(run, run.evidence().orElseThrow().with(new InconclusiveReason(kind, "")));

    assertThat(results.starved()).as(results.reason()).isEqualTo(blamed);
  }

  /** The run gives up on a replica at 100 s. */
  @ParameterizedTest
  @CsvSource({"90, true, true", "70, true, false", "70, false, true"})
  void shouldExplainAShortQueueOnlyByStarvationWhileItStoodStill(
      int since, boolean behind, boolean explained) {
    sample(since, since + 19, "starved", "idle");
    lines.add(new RecoveryEnded(false, List.of("n0"), "short").at(0, 100 * SECOND));
    lines.sort(Comparator.comparingLong(Operation::time));

    assertThat(starvation().explainsUnrecovered(List.of("n0"), behind)).isEqualTo(explained);
  }
}
