package org.ordeal.verdict.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.availability.HistorySketch;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.log.DurabilityCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.typed.History;

/** Tests which faults a failure names, and to which fault a change of master belongs. */
class BlameTest {
  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path directory;

  static FaultRecord fault(String name, String node, long from, long to) {
    return new FaultRecord(
        name,
        SampleFaults.traits(name, Map.of()),
        FaultTarget.ONE,
        List.of(node),
        Map.of(),
        from * SECOND,
        to * SECOND,
        true,
        List.of(),
        Map.of());
  }

  private List<Failure> failures(HistorySketch sketch, FaultRecord... faults) throws IOException {
    History history = History.of(sketch.in(directory));
    CheckResult found = new DurabilityCheck().check(history, CheckBudget.standard());
    return CausesTest.causes(history, List.of(faults)).of(List.of(found));
  }

  @Test
  void shouldNameNoFaultAndTheFieldIfEveryBatchIsGarbled() throws IOException {
    HistorySketch sketch = new HistorySketch();
    List<Object> stored = new ArrayList<>();
    for (long offset = 0; offset < 23; offset++) {
      String value = BatchCheck.value("1#" + offset, 0, 1);
      stored.add(List.of(offset, "corrupt:" + value + " differs in TAGS"));
      sketch.add(2.0 * offset, "send", value, OperationType.OK, List.of(offset, value));
      sketch.add(2.0 * offset + 1, "poll", offset, OperationType.OK, List.of(stored.getLast()));
    }
    sketch
        .add(60, "drain", 0L, OperationType.OK, stored)
        .add(61, "drain-end", null, OperationType.OK, List.of(0L, 23L));

    assertThat(
            failures(
                sketch,
                fault("kill", "n0", 10, 20),
                fault("power-loss", "n0", 30, 35),
                fault("restart", "ns2", 40, 50)))
        .isNotEmpty()
        .allSatisfy(
            failure -> {
              assertThat(failure.count()).isEqualTo(23);
              assertThat(failure.evidence().faultNanos()).isEmpty();
              assertThat(failure.message())
                  .contains("ith no fault", "batch messages; queue q0; node n0; wrong TAGS");
            });
  }

  /** A message of the group g0 is sent at 20 s, and read at a second offset at 30 s. */
  @ParameterizedTest
  @CsvSource({
    "kill, n0, 25, true",
    "kill, n0, 5, true",
    "kill, n0, 35, false",
    "kill, n1, 25, false",
    "restart, ns0, 25, false",
    "latency, n0, 5, false",
    "pause, n0, 5, false",
    "pause, n0, 22, true",
    "latency, n0, 19, true"
  })
  void shouldNameOnlyAFaultThatCanHaveCausedIt(String name, String node, long start, boolean named)
      throws IOException {
    HistorySketch sketch =
        new HistorySketch()
            .member("n0", "g0")
            .member("n1", "g1")
            .on("t-g0-0")
            .sent(20, 0)
            .read(21, "poll", 0, 1)
            .add(30, "poll", 1L, OperationType.OK, List.of(List.of(1L, "m0")));

    Failure twice = failures(sketch, fault(name, node, start, start + 3)).getFirst();

    assertThat(twice.evidence().faultNanos()).hasSize(named ? 1 : 0);
    assertThat(twice.message().contains("with no fault")).isEqualTo(!named);
  }

  @ParameterizedTest
  @CsvSource({"restart, ns0, 124", "latency, n0, 124", "kill, n2, 124", "restart, ns0, 200"})
  void shouldGiveAChangeOfMasterToTheFaultThatDeposedTheFormer(
      String next, String node, long elected) {
    var roles =
        List.of(
            role(0, "n1", "leader"),
            role(1, "n0", "follower"),
            role(2, "n2", "follower"),
            role(89, "n1", "down"),
            role(elected, "n0", "leader"));
    var faults = List.of(fault("restart", "n1", 88, 122), fault(next, node, 123, 126));

    assertThat(
            new Proofs(faults, FaultTimeline.of(History.of(roles.iterator())), 1, true).unjudged())
        .extracting(FaultProof::leaderChanged)
        .containsExactly(true, false);
  }

  /** A message is sent at 5 s. A consumer gives it back, and never gets it again. */
  @ParameterizedTest
  @CsvSource({"9, 10", "11, 10", "39, 40"})
  void shouldBlameALostRetryOnTheFirstFaultAfterItsDelivery(long givenBack, long blamed)
      throws IOException {
    List<FaultRecord> faults =
        List.of(fault("restart", "n0", 10, 15), fault("power-loss", "n0", 40, 45));
    Script script = new Script().at(5_000).sent("m0", 0);
    for (FaultRecord one : faults) {
      script
          .at(one.startNanos() / 1_000_000)
          .nemesis(OperationType.INVOKE, one.fault(), Map.of("stage", "inject"));
      script
          .at(one.lastNanos() / 1_000_000)
          .nemesis(OperationType.INFO, one.fault(), Map.of("stage", "healed"));
      script.event(new CaughtUp());
    }
    History history = History.of(script.source());
    var proofs = new Proofs(faults, FaultTimeline.of(history), 1, true).unjudged();
    var delivery =
        new Operation(
            0, givenBack * SECOND, 1, OperationType.FAIL, "consume", "m0", "g@q0", "n0", null);
    var lost =
        new Anomaly(
            AnomalyKind.NEVER_DELIVERED,
            "q0",
            "",
            List.of(delivery),
            AnomalyDetails.of("m0").stage(DeliveryStage.RETRY));

    assertThat(new Blame(history, faults, proofs).incident("deliveries", lost).fault())
        .extracting(FaultRecord::startNanos)
        .isEqualTo(blamed * SECOND);
  }

  private static Operation role(long second, String node, String role) {
    return new Operation(
        second,
        second * SECOND,
        Operation.NEMESIS,
        OperationType.INFO,
        "role",
        Map.of("node", node, "group", "g0", "role", role),
        null,
        node,
        null);
  }

  @ParameterizedTest
  @CsvSource({"ENDED, 1", ", 0"})
  void shouldNameAKillThatMissedItsAimOnlyIfTheProcessEnded(FaultRecord.Fact fact, int named)
      throws IOException {
    HistorySketch sketch =
        new HistorySketch()
            .sent(20, 0)
            .read(21, "poll", 0, 1)
            .add(30, "poll", 1L, OperationType.OK, List.of(List.of(1L, "m0")));
    var seen = new FaultRecord.Evidence(25 * SECOND, "n0", "seen", fact);
    var missed =
        new FaultRecord(
            "kill",
            SampleFaults.traits("kill", Map.of()),
            FaultTarget.ONE,
            List.of("n0"),
            Map.of(),
            25 * SECOND,
            28 * SECOND,
            false,
            List.of(seen),
            Map.of());
    assertThat(failures(sketch, missed).getFirst().evidence().faultNanos()).hasSize(named);
  }

  @ParameterizedTest
  @CsvSource({"corrupt:m0 differs in KEYS, 1", "corrupt:m1 differs in KEYS, 2"})
  void shouldNotCallADamagedCopyAReusedOffset(String read, int failures) throws IOException {
    HistorySketch sketch =
        new HistorySketch()
            .sent(20, 0)
            .add(30, "poll", 0L, OperationType.OK, List.of(List.of(0L, read)));
    assertThat(failures(sketch)).hasSize(failures);
  }

  /** A read that is no final read follows the closing restart, before which all replicas agreed. */
  @ParameterizedTest
  @CsvSource({"drain-end, true", "review-end, false"})
  void shouldBlameNoFaultForAQueueThatTheClosingRestartCut(String read, boolean named)
      throws IOException {
    List<FaultRecord> faults = List.of(fault("restart", "n0", 10, 15));
    History history = History.of(new Script().source());
    var proofs = new Proofs(faults, FaultTimeline.of(history), 1, true).unjudged();
    var end = new Operation(0, 90 * SECOND, 1, OperationType.FAIL, read, null, "q0", "n0", null);
    var details = AnomalyDetails.NONE.node("n0").observed(AnomalyDetails.ObservedState.SHORT_QUEUE);
    var anomaly = new Anomaly(AnomalyKind.DIVERGENCE, "q0", "", List.of(end), details);

    assertThat(new Blame(history, faults, proofs).incident("serving", anomaly).fault() != null)
        .isEqualTo(named);
  }
}
