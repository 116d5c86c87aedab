package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.Anomaly;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** Judges written runs of a group of two that elects its leader, at 25 sends a second. */
class ProofsTest {

  private static final long MILLI = 1_000_000;
  private static final String QUEUE = "t-g0-0";
  private static final FaultTraits KILL =
      FaultTraits.of(Trait.ENDS_PROCESS).worded("{nodes} {was} killed {at}.");
  private static final FaultTraits CUT = KILL.withIf(true, Trait.DROPS_UNSYNCED);

  @TempDir private Path directory;

  private final List<Operation> history = new ArrayList<>();
  private final List<FaultRecord> faults = new ArrayList<>();
  private final List<List<Object>> stored = new ArrayList<>();
  private List<String> unrecovered = List.of();
  private List<String> checks = List.of("durability");
  private int processes;

  @Test
  void shouldSayWhoWasHitWhoTookOverAndWhatHeld() throws IOException {
    fault(KILL, 5_000, 6_000);
    role(5_500, "n1", BrokerRole.LEADER);
    Results results = sends(_ -> true).readToEnd().judge();

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.reason())
        .startsWith("n0 (the master) was killed at 5.0 s. n1 took over.")
        .contains("up to 1 s before, 50 messages are on all 2 replicas.");
    assertThat(results.proven().getFirst().failedOver()).isTrue();
    assertThat(results.proven().getFirst().groupSize()).isEqualTo(2);
    assertThat(results.obligations().lines()).containsExactly("500 messages: 500 satisfied");
  }

  @ParameterizedTest
  @CsvSource({
    "true, PASS, Precondition met: a master with messages",
    "false, UNKNOWN, which was not seen"
  })
  void shouldCountAFaultOnlyIfItMetItsPrecondition(boolean seen, Verdict verdict, String words)
      throws IOException {
    fault(FaultTraits.of(Trait.CUTS_NETWORK, Trait.SILENCES), 4_000, 6_000);
    role(4_500, "n0", BrokerRole.FOLLOWER);
    fault(KILL, 5_000, 6_000);
    FaultRecord kill = faults.removeLast();
    faults.add(
        new FaultRecord(
            kill.fault(),
            KILL,
            kill.target(),
            kill.nodes(),
            Map.of(),
            kill.startNanos(),
            kill.endNanos(),
            true,
            kill.evidence(),
            Map.of(Schedule.Precondition.LEADER_AHEAD, seen)));
    role(5_500, "n1", BrokerRole.LEADER);

    Results results = sends(_ -> true).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(verdict);
    assertThat(results.reason()).contains(words);
    assertThat(results.proven().getLast().hadStake()).isEqualTo(seen);
    assertThat(results.proven().getLast().failedOver()).isEqualTo(seen);
  }

  @Test
  void shouldSeeAFailOverThoughTheMasterMissedAPollBeforeIt() throws IOException {
    role(4_800, "n0", BrokerRole.NO_ANSWER);
    fault(KILL, 5_000, 6_000);
    role(5_500, "n1", BrokerRole.LEADER);

    assertThat(sends(_ -> true).readToEnd().judge().proven().getFirst().failedOver()).isTrue();
  }

  @Test
  void shouldLeaveATakeOverToTheFaultThatFollowsAtOnce() throws IOException {
    role(1_000, "n0", BrokerRole.FOLLOWER);
    role(1_000, "n1", BrokerRole.LEADER);
    fault(KILL, 3_000, 5_000);
    fault(KILL, 5_000, 7_000);
    role(8_000, "n0", BrokerRole.LEADER);

    assertThat(sends(_ -> true).readToEnd().judge().proven())
        .map(proof -> proof.message().contains("n0 took over"))
        .containsExactly(false, true);
  }

  @Test
  void shouldGiveAHandOverItsSuccessorThoughItIsSeenUnderTheNextFault() throws IOException {
    fault(FaultTraits.of(Trait.DEPOSES_LEADER), "n1", 5_000, 5_100);
    fault(KILL, "c0", 5_200, 7_000);
    role(5_500, "n1", BrokerRole.LEADER);

    assertThat(sends(_ -> true).readToEnd().judge().proven())
        .map(FaultProof::leaderChanged)
        .containsExactly(true, false);
  }

  @Test
  void shouldCountATakeOverOnceAndGiveANameServerNone() throws IOException {
    fault(KILL, 3_000, 6_000);
    fault(KILL, 3_100, 6_000);
    fault(KILL, "ns0", 3_200, 6_000);
    role(5_500, "n1", BrokerRole.LEADER);
    role(6_000, "n0", BrokerRole.FOLLOWER);
    fault(KILL, "ns0", 10_000, 12_000);
    role(11_000, "n0", BrokerRole.LEADER);
    Results results = sends(_ -> true).readToEnd().judge();

    assertThat(results.proven())
        .map(FaultProof::leaderChanged)
        .containsExactly(true, true, false, false);
    assertThat(results.reason()).contains("1 change of master");
  }

  @Test
  void shouldPassAKillAfterWhichTheLeaderStayedAndCallItNoFailOver() throws IOException {
    fault(KILL, 5_000, 6_000);
    Results results = sends(_ -> true).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(Verdict.PASS);
    assertThat(results.proven().getFirst().failedOver()).isFalse();
    assertThat(results.reason()).contains("no test of a fail-over");
  }

  @Test
  void shouldDoubtAFaultThatCanOnlyReplaceTheLeaderAndDoesNot() throws IOException {
    fault(FaultTraits.of(Trait.DEPOSES_LEADER), 5_000, 6_000);
    assertThat(sends(_ -> true).readToEnd().judge().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldDoubtAFaultWithNothingExposedAndLeaveTheOtherItsPass() throws IOException {
    fault(KILL, 3_000, 4_000);
    fault(KILL, 10_000, 11_000);
    Results results = sends(millis -> millis < 8_000 || millis > 12_000).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdicts(results)).containsExactly(Verdict.PASS, Verdict.UNKNOWN);
  }

  @Test
  void shouldNotDoubtTheRunOverAFaultInTheOutageOfAnother() throws IOException {
    fault(KILL, 3_000, 8_000);
    fault(KILL, 6_000, 9_000);
    Results results = sends(millis -> millis < 3_000 || millis > 12_000).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(Verdict.PASS);
    assertThat(verdicts(results)).containsExactly(Verdict.PASS, Verdict.UNKNOWN);
  }

  @Test
  void shouldDoubtARunWhoseOnlyPowerLossHadNothingUnsynced() throws IOException {
    fault(KILL, 3_000, 8_000);
    fault(CUT, 6_000, 9_000);
    Results results = sends(millis -> millis < 3_000 || millis > 7_000).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("No data was unsynced");
  }

  @Test
  void shouldFailTheFaultThatTookAMessage() throws IOException {
    fault(KILL, 3_000, 4_000);
    fault(CUT, 20_000, 20_100);
    sends(_ -> true).stored.removeLast();
    Results results = readToEnd().judge();

    assertThat(results.obligations().count(ObligationState.VIOLATED))
        .isEqualTo(results.messages().lost())
        .isOne();
    assertThat(verdicts(results).getFirst()).isNotEqualTo(Verdict.FAIL);
    assertThat(verdicts(results).getLast()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotPassAWorkloadWhoseChecksEndNoObligation() throws IOException {
    checks = List.of("availability");
    Results results = sends(_ -> true).readToEnd().judge();

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.messages().undecided()).isEqualTo(500);
  }

  @Test
  void shouldNameAReplicaThatIsUpAndLacksMessages() throws IOException {
    unrecovered = List.of("n1");
    sends(_ -> true).finalRead("n0", 500, null);
    finalRead("n1", 490, LogOperations.ENDS_SHORT + "n1 ends the queue at offset 490.");
    Results results = judge();

    assertThat(results.violations()).containsExactly("divergence");
    assertThat(results.reason()).contains("n1 is up, and serves other messages");
    assertThat(results.checks().values())
        .flatMap(check -> check.anomalies())
        .map(Anomaly::details)
        .contains(AnomalyDetails.NONE.node("n1").observed(ObservedState.SHORT_QUEUE));
    assertThat(results.messages().partlyServed()).isEqualTo(10);
  }

  @Test
  void shouldFailABrokerThatEndedByItself() throws IOException {
    history.add(new NodeStarted("n0", null).at(0, 25_000 * MILLI));
    Results results = sends(_ -> true).readToEnd().judge();
    assertThat(results.violations()).containsExactly("not-serving");
    assertThat(results.checks().values())
        .flatMap(check -> check.anomalies())
        .map(Anomaly::details)
        .contains(AnomalyDetails.NONE.node("n0").observed(ObservedState.PROCESS_ENDED).since(0));
  }

  @Test
  void shouldNotLetAChangeOfLeaderWaiveAnExit() throws IOException {
    fault(FaultTraits.of(Trait.DEPOSES_LEADER), 5_000, 6_000);
    history.add(new NodeStarted("n0", null).at(0, 25_000 * MILLI));
    assertThat(sends(_ -> true).readToEnd().judge().violations()).containsExactly("not-serving");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FAILS_SYNCS", "FAILS_READS"})
  void shouldLetABrokerStopWhoseDiskFails(Trait failing) throws IOException {
    fault(FaultTraits.of(failing), 5_000, 6_000);
    history.add(new NodeStarted("n0", null).at(0, 25_000 * MILLI));
    assertThat(sends(_ -> true).readToEnd().judge().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotLetAFailingDiskWaiveAnEarlierExit() throws IOException {
    history.add(new NodeStarted("n0", null).at(0, 3_000 * MILLI));
    fault(FaultTraits.of(Trait.FAILS_SYNCS), 5_000, 6_000);
    assertThat(sends(_ -> true).readToEnd().judge().violations()).containsExactly("not-serving");
  }

  @Test
  void shouldNotLetAFullDiskWaiveAnExitAfterTheRecovery() throws IOException {
    fault(FaultTraits.of(Trait.FILLS_DISK), 5_000, 6_000);
    history.add(new RecoveryEnded(true, List.of(), null).at(0, 7_000 * MILLI));
    history.add(new NodeStarted("n0", null).at(0, 25_000 * MILLI));
    assertThat(sends(_ -> true).readToEnd().judge().violations()).containsExactly("not-serving");
  }

  @ParameterizedTest
  @CsvSource({"9000, PASS", "17000, UNKNOWN"})
  void shouldLetClientsLearnOfARecoveryUntilTheClusterHasCaughtUp(int learned, Verdict verdict)
      throws IOException {
    history.add(new CaughtUp().at(0, 10_000 * MILLI));
    fault(KILL, 5_000, 6_000);
    history.add(new RecoveryEnded(true, List.of(), null).at(0, 6_100 * MILLI));
    for (int millis = 6_201; millis < 9_000; millis += 4) {
      done(millis, "send", "n0", "r" + millis, "r" + millis, "no route");
    }

    assertThat(sends(at -> at < 5_000 || at > learned).readToEnd().judge().verdict())
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"beside the master: refused, PASS", "refused, UNKNOWN"})
  void shouldOweNoServiceToAReaderOfFollowers(String error, Verdict verdict) throws IOException {
    for (int millis = 1; millis < 20_000; millis += 500) {
      done(millis, "poll", "n1", 0L, 0L, error);
    }

    assertThat(sends(_ -> true).readToEnd().judge().verdict()).isEqualTo(verdict);
  }

  private static List<Verdict> verdicts(Results results) {
    return results.proven().stream().map(FaultProof::verdict).toList();
  }

  private void role(long millis, String node, BrokerRole role) {
    history.add(new RoleChanged(node, "g0", role, OptionalLong.empty()).at(0, millis * MILLI));
  }

  private void fault(FaultTraits traits, long from, long to) {
    fault(traits, "n0", from, to);
  }

  private void fault(FaultTraits traits, String node, long from, long to) {
    List<String> nodes = List.of(node);
    var fault =
        new FaultInfo("f", faults.size(), traits, FaultTarget.LEADER, nodes, Map.of(), null);
    history.add(new FaultChanged(fault, Stage.BEGINNING, null).at(0, from * MILLI));
    history.add(new FaultChanged(fault, Stage.HEALED, null).at(0, to * MILLI));
    faults.add(
        new FaultRecord(
            "f",
            traits,
            FaultTarget.LEADER,
            nodes,
            Map.of(),
            from * MILLI,
            to * MILLI,
            true,
            List.of(),
            Map.of()));
  }

  /** Sends for 20 s, at the milliseconds that are accepted. */
  private ProofsTest sends(IntPredicate at) {
    for (int millis = 20; millis < 20_000; millis += 40) {
      if (at.test(millis)) {
        stored.add(List.of((long) stored.size(), "m" + millis));
        done(millis, "send", "n0", "m" + millis, stored.getLast(), null);
      }
    }
    return this;
  }

  private ProofsTest readToEnd() {
    finalRead("n0", stored.size(), null);
    finalRead("n1", stored.size(), null);
    return this;
  }

  private void finalRead(String node, int end, @Nullable String error) {
    done(30_000, "drain", node, 0L, stored.subList(0, end), null);
    done(30_010, "drain-end", node, null, List.of(0L, (long) end), error);
  }

  private void done(
      long millis,
      String f,
      String node,
      @Nullable Object asked,
      Object answer,
      @Nullable String error) {
    int process = processes++;
    OperationType end = error == null ? OperationType.OK : OperationType.FAIL;
    history.add(
        new Operation(
            0, millis * MILLI, process, OperationType.INVOKE, f, asked, QUEUE, node, null));
    history.add(new Operation(0, millis * MILLI + 1, process, end, f, answer, QUEUE, node, error));
  }

  private Results judge() throws IOException {
    role(0, "n0", BrokerRole.LEADER);
    role(0, "n1", BrokerRole.FOLLOWER);
    history.sort(Comparator.comparingLong(Operation::time));
    Path file = directory.resolve("history.jsonl");
    try (HistoryWriter writer = HistoryWriter.create(file)) {
      long index = 0;
      for (Operation o : history) {
        // Indexes may have gaps.
        writer.write(
            new Operation(
                index += 2,
                o.time(),
                o.process(),
                o.type(),
                o.f(),
                o.value(),
                o.key(),
                o.node(),
                o.error()));
      }
    }
    RunInfo info = new RunDirectory(Path.of("src/test/runs/log")).info();
    RunEvidence.Nodes nodes =
        new RunEvidence.Nodes(unrecovered, List.of(), List.of(), Map.of(), Map.of());
    return new Judge(
            info,
            new RunEvidence(
                faults, nodes, 0, List.of(), List.of(), List.of(), List.of(), List.of()),
            HistorySource.of(file),
            new WorkloadChecks(checks, HistoryChecks.byName()),
            null)
        .judge(CheckBudget.standard());
  }
}
