package org.ordeal.verdict.guarantee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.AnomalyKind.STALE_READ;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.OccurrenceTimes;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;

/** Tests what no guarantee covers, by anomaly and by system. */
class LimitationsTest {

  private static final Guarantee KEEPS = new Guarantee(true, "It keeps them.");
  private static final long SECOND = 1_000_000_000L;

  private static final FaultRecord KILL =
      new FaultRecord(
          "kill",
          SampleFaults.traits("kill", Map.of()),
          FaultTarget.ONE,
          List.of("n0"),
          Map.of(),
          10 * SECOND,
          12 * SECOND,
          true,
          List.of());

  private Servers cluster = Servers.of(Topology.DLEDGER, Flush.SYNC);
  private Map<String, String> groups = Map.of();

  @Test
  void shouldWaiveOffsetsOfApacheOnlyAfterAFault() {
    assertThat(waived("rocketmq:5.1.0", false, "linearizable-register", found(1))).isFalse();
    assertThat(waived("rocketmq:5.1.0", false, "linearizable-register", found(11))).isTrue();
    assertThat(waived("reference", false, "linearizable-register", found(11))).isFalse();
    assertThat(waived("rocketmq:5.1.0", true, "linearizable-register", found(11))).isFalse();
    assertThat(waived("rocketmq:5.1.0", false, "linearizable-cas-register", found(11))).isFalse();
  }

  @Test
  void shouldNotWaiveApacheInQuietTimesAfterAFault() {
    for (AnomalyKind kind : List.of(AnomalyKind.STALE_READ, AnomalyKind.END_OFFSET_REGRESSION)) {
      assertThat(waived("rocketmq:5.5.0", false, "log", List.of(anomaly(kind, 20)))).isTrue();
      assertThat(waived("rocketmq:5.5.0", false, "log", List.of(anomaly(kind, 60)))).isFalse();
      assertThat(waived("rocketmq:5.5.0", false, "log", List.of(anomaly(kind, 9)))).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"CLIENT, c0", "PROXY, p0"})
  void shouldNotWaiveAStaleReadOfApacheByAFaultOfAClientOrAProxy(FaultTarget target, String node) {
    FaultRecord client =
        new FaultRecord(
            "partition",
            SampleFaults.traits("partition", Map.of()),
            target,
            List.of(node),
            Map.of(),
            10 * SECOND,
            null,
            true,
            List.of());
    List<Anomaly> read = List.of(anomaly(STALE_READ, 11));
    assertThat(waived("rocketmq:5.5.0", false, "log", read, client)).isFalse();
    assertThat(waived("rocketmq:5.5.0", false, "log", read)).isTrue();
  }

  /** A fault of one group is no reason for another to read worse. */
  @Test
  void shouldWaiveAStaleReadByAFaultOfItsOwnGroupOnly() {
    Operation shown =
        new Operation(0, 11 * SECOND, 1, OperationType.OK, "read", 1L, "t0-g1-0", "n3", null);
    List<Anomaly> read =
        List.of(
            new Anomaly(
                STALE_READ, "t0-g1-0", "It is wrong.", List.of(shown), AnomalyDetails.NONE));
    assertThat(waived("rocketmq:5.5.0", false, "log", read)).isTrue();
    groups = Map.of("n0", "g0", "n3", "g1");
    assertThat(waived("rocketmq:5.5.0", false, "log", read)).isFalse();
    groups = Map.of("n0", "g1");
    assertThat(waived("rocketmq:5.5.0", false, "log", read)).isTrue();
  }

  /** Without a controller in it, a name server that is down replaces no master. */
  @ParameterizedTest
  @CsvSource({"nameserver, ns0", "controller-leader, ns1", "one, ns0"})
  void shouldWaiveAStaleReadByAFaultOfANameServerOnlyWhereThatElects(String target, String node) {
    FaultRecord down =
        new FaultRecord(
            "kill",
            SampleFaults.traits("kill", Map.of()),
            FaultTarget.named(target).orElseThrow(),
            List.of(node),
            Map.of(),
            10 * SECOND,
            null,
            true,
            List.of());
    List<Anomaly> read = List.of(anomaly(STALE_READ, 11));
    assertThat(waived("rocketmq:5.5.0", false, "log", read, down)).isFalse();
    cluster = Servers.of(Topology.CONTROLLER, Flush.SYNC);
    assertThat(waived("rocketmq:5.5.0", false, "log", read, down)).isTrue();
  }

  @Test
  void shouldNotWaiveAQueueOfApacheThatEndsTooEarlyInTheEnd() {
    Operation readToEnd =
        new Operation(0, 20 * SECOND, 1, OperationType.OK, "drain-end", null, "q", "n0", null);
    Anomaly early =
        new Anomaly(
            AnomalyKind.END_OFFSET_REGRESSION,
            "q",
            "It is wrong.",
            List.of(readToEnd),
            AnomalyDetails.NONE);
    assertThat(waived("rocketmq:5.5.0", false, "log", List.of(early))).isFalse();
  }

  private static List<Anomaly> found(long second) {
    return List.of(anomaly(AnomalyKind.NOT_LINEARIZABLE, second));
  }

  private static Anomaly anomaly(AnomalyKind kind, long second) {
    Operation shown =
        new Operation(0, second * SECOND, 1, OperationType.OK, "read", 1L, "q", "n0", null);
    return new Anomaly(kind, "q", "It is wrong.", List.of(shown), AnomalyDetails.NONE);
  }

  private boolean waived(String system, boolean everything, String check, List<Anomaly> anomalies) {
    return waived(system, everything, check, anomalies, KILL);
  }

  private boolean waived(
      String system, boolean everything, String check, List<Anomaly> anomalies, FaultRecord fault) {
    return state(system, everything, check, anomalies, fault) == RulingKind.WAIVED;
  }

  private RulingKind state(
      String system, boolean everything, String check, List<Anomaly> anomalies, FaultRecord fault) {
    OccurrenceTimes times = new OccurrenceTimes();
    Map<String, Long> counts = new HashMap<>();
    anomalies.forEach(
        anomaly -> {
          counts.merge(anomaly.kind().id(), 1L, Long::sum);
          times.add(anomaly);
        });
    // As a check does it: the first examples only, and the times of all occurrences.
    List<Anomaly> examples = anomalies.subList(0, Math.min(10, anomalies.size()));
    CheckResult result =
        new CheckResult(
            check,
            Verdict.FAIL,
            "What was found.",
            1,
            0,
            counts,
            examples,
            Map.of(),
            List.of(),
            times.list(),
            null,
            Map.of(),
            null,
            examples);
    Set<AnomalyKind> found = EnumSet.noneOf(AnomalyKind.class);
    anomalies.forEach(anomaly -> found.add(anomaly.kind()));
    RunInfo run = SampleRuns.info(RunSpec.of("log").withCluster(cluster), KEEPS);
    Requirement required = everything ? Requirement.KEEPS : Requirement.DOCUMENTED;
    return new Waivers(run, traits(system), required, List.of(fault), timeline(fault))
        .rule(result, found)
        .state();
  }

  @Test
  void shouldNotWaiveTheEleventhStaleReadBecauseTenWereDuringAFault() {
    List<Anomaly> reads = new ArrayList<>(Collections.nCopies(10, anomaly(STALE_READ, 11)));
    assertThat(waived("rocketmq:5.5.0", false, "log", reads)).isTrue();
    reads.add(anomaly(STALE_READ, 60));
    assertThat(waived("rocketmq:5.5.0", false, "log", reads)).isFalse();
  }

  @Test
  void shouldWaiveByStandaloneControllersAndThenNotByNameServers() {
    cluster =
        Servers.of(Topology.CONTROLLER, Flush.SYNC)
            .withProperties(Map.of("enableControllerInNamesrv", "false"));
    for (String node : List.of("ctl0", "ns0")) {
      FaultRecord down =
          new FaultRecord(
              "kill",
              SampleFaults.traits("kill", Map.of()),
              FaultTarget.ONE,
              List.of(node),
              Map.of(),
              10 * SECOND,
              null,
              true,
              List.of());
      assertThat(waived("rocketmq:5.5.0", false, "log", List.of(anomaly(STALE_READ, 11)), down))
          .isEqualTo(node.equals("ctl0"));
    }
  }

  @Test
  void shouldWaiveWhatALogStillHoldsOnlyWhereLossesAreWaived() {
    AnomalyKind kind = AnomalyKind.COMMITTED_MISSING;
    CheckResult stuck =
        new CheckResult(
            "transactions",
            Verdict.FAIL,
            "Stuck.",
            1,
            0,
            Map.of(kind.id(), 2L, kind.inLog(), 2L),
            List.of(),
            Map.of());
    for (Requirement require : List.of(Requirement.DOCUMENTED, Requirement.NONE)) {
      Guarantee guarantee = Guarantees.required(require, new Guarantee(false, "It may lose."));
      assertThat(
              Waivers.of(
                          SampleRuns.info(RunSpec.of("delay").withRequirement(require), guarantee),
                          List.of())
                      .rule(stuck, Set.of(kind))
                      .state()
                  == RulingKind.WAIVED)
          .isEqualTo(require == Requirement.NONE);
    }
  }

  private static SystemTraits traits(String system) {
    return system.startsWith("rocketmq:")
        ? SystemTraits.apache(system, "")
        : SystemTraits.reference(system);
  }

  /** The cluster has recovered at 21 s, and a send is slow from 80 to 85 s. */
  private FaultTimeline timeline(FaultRecord fault) {
    var info =
        new FaultInfo(
            fault.fault(), 0, fault.traits(), fault.target(), fault.nodes(), Map.of(), null);
    Script script = new Script();
    groups.forEach(
        (node, group) ->
            script.event(new RoleChanged(node, group, BrokerRole.LEADER, OptionalLong.empty())));
    script.at(10_000).event(new FaultChanged(info, Stage.BEGINNING, null));
    script.at(12_000).event(new FaultChanged(info, Stage.HEALED, null));
    script.at(21_000).event(new CaughtUp());
    return script.at(80_000).invoke(1, "send", "m").at(85_000).ok(1, "m").timeline();
  }

  @ParameterizedTest
  @CsvSource({"20, WAIVED", "22, VIOLATED", "82, UNDECIDED"})
  void shouldWaiveStaleReadsUntilTheRecoveryAndNotDecideUnderOverload(
      int second, RulingKind state) {
    assertThat(state("rocketmq:5.5.1", false, "log", List.of(anomaly(STALE_READ, second)), KILL))
        .isEqualTo(state);
  }
}
