package org.ordeal.verdict.guarantee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.OperationType.FAIL;
import static org.ordeal.history.OperationType.INFO;
import static org.ordeal.history.OperationType.INVOKE;
import static org.ordeal.history.OperationType.OK;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.holds.HoldCheck;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckRule;
import org.ordeal.history.holds.AckRule.QuorumKind;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;

/** Tests the rule of holds with the guarantees of real configurations. The leader is n0. */
class HoldCheckTest {
  private final List<Operation> lines = new ArrayList<>();
  private final List<FaultRecord> faults = new ArrayList<>();
  private long nanos;
  private long stepNanos = 1_000_000_000;
  private boolean tookEffect = true;
  private @Nullable String node = "n0";
  private AckRule rule = new AckRule(1, 1, QuorumKind.MASTER_AND_SLAVES, Set.of(), List.of());

  private void cluster(
      Topology topology, Flush flush, int replicas, Map<String, String> properties) {
    rule =
        AckQuorum.rule(
            SystemTraits.apache("Apache", "5.5.1"),
            new Configuration(topology, flush, properties),
            replicas);
    for (int i = 0; i < replicas; i++) {
      event(
          new RoleChanged(
              "n" + i,
              "g0",
              i == 0 ? BrokerRole.LEADER : BrokerRole.FOLLOWER,
              OptionalLong.empty()));
    }
  }

  private void hardened(Topology topology) {
    cluster(topology, Flush.SYNC, topology.defaultNodes(), topology.hardened());
  }

  private void event(ClusterEvent event) {
    nanos += stepNanos;
    lines.add(event.at(lines.size(), nanos));
  }

  private void stage(int number, Stage stage) {
    FaultRecord fault = faults.get(number);
    event(
        new FaultChanged(
            new FaultInfo(
                "f", number, fault.traits(), fault.target(), fault.nodes(), Map.of(), null),
            stage,
            null));
  }

  /** Begins a hold, given as words such as {@code SYNCS_HELD:n0}. */
  private void hold(String facts, Map<String, Object> attributes) {
    List<Evidence> evidence =
        Stream.of(facts.split(" "))
            .map(word -> word.split(":"))
            .map(parts -> new Evidence(nanos, parts[1], "", Fact.valueOf(parts[0])))
            .toList();
    faults.add(
        new FaultRecord(
            "f",
            FaultTraits.of(Trait.TESTS_ACKNOWLEDGEMENTS),
            FaultTarget.LEADER,
            List.of("n0"),
            attributes,
            nanos,
            null,
            tookEffect,
            evidence,
            Map.of()));
    stage(faults.size() - 1, Stage.BEGINNING);
    stage(faults.size() - 1, Stage.ACTIVE);
  }

  private void hold(String facts) {
    hold(facts, Map.of());
  }

  private void heal() {
    stage(faults.size() - 1, Stage.HEALING);
  }

  private void line(int process, OperationType type, String f, Object value) {
    nanos += stepNanos;
    lines.add(new Operation(lines.size(), nanos, process, type, f, value, "t-g0-0", node, null));
  }

  private int invoke() {
    int process = lines.size();
    line(process, INVOKE, "send", "m" + process);
    return process;
  }

  private void acknowledge(int process) {
    line(process, OK, "send", List.of((long) process, "m" + process));
  }

  private void requests(OperationType outcome, RequestKind... kinds) {
    for (RequestKind kind : kinds) {
      int process = lines.size();
      line(process, INVOKE, HoldTrial.OPERATION, kind.label());
      line(process, outcome, HoldTrial.OPERATION, kind.label());
    }
  }

  private HoldCheck check() {
    return new HoldCheck(History.of(lines.iterator()), faults, rule);
  }

  private CheckResult result(boolean disks) {
    return check().result(check().table(disks), disks, true);
  }

  @ParameterizedTest
  @CsvSource({
    "SINGLE, SYNC, 1, , SYNCS_HELD:n0, OWN_DISK",
    "SINGLE, ASYNC, 1, , SYNCS_HELD:n0, ",
    "ASYNC_MASTER, SYNC, 2, inSyncReplicas=2, LINK_HELD:n0->n1, ",
    "SYNC_MASTER, SYNC, 2, , LINK_HELD:n0->n1, ",
    "SYNC_MASTER, ASYNC, 2, inSyncReplicas=2, LINK_HELD:n0->n1, REPLICA_MEMORY",
    "SYNC_MASTER, SYNC, 2, inSyncReplicas=2, LINK_HELD:n1->n0, REPLICA_MEMORY",
    "SYNC_MASTER, SYNC, 2, inSyncReplicas=2, NODE_HELD:n1, REPLICA_MEMORY",
    "SYNC_MASTER, SYNC, 2, inSyncReplicas=2, SYNCS_HELD:n1, ",
    "SYNC_MASTER, SYNC, 3, inSyncReplicas=2, NODE_HELD:n1, ",
    "SYNC_MASTER, SYNC, 3, inSyncReplicas=3, NODE_HELD:n1, REPLICA_MEMORY",
    "SYNC_MASTER, SYNC, 3, inSyncReplicas=3 minInSyncReplicas=2 enableSlaveActingMaster=true"
        + " enableAutoInSyncReplicas=true, NODE_HELD:n1, ",
    "DLEDGER, SYNC, 3, , SYNCS_HELD:n0, ",
    "DLEDGER, SYNC, 3, , SYNCS_HELD:n0 SYNCS_HELD:n2, OWN_DISK",
    "DLEDGER, SYNC, 3, , SYNCS_HELD:n1 SYNCS_HELD:n2, REPLICA_DISK",
    "DLEDGER, SYNC, 3, , SYNCS_HELD:n1 NODE_HELD:n2, REPLICA_DISK",
    "DLEDGER, ASYNC, 3, , SYNCS_HELD:n1 SYNCS_HELD:n2, ",
    "DLEDGER, SYNC, 3, , LINK_HELD:n1->n0 LINK_HELD:n1->n2, ",
    "DLEDGER, SYNC, 3, , SYNCS_HELD:n0 NODE_HELD:n1 NODE_HELD:n2, REPLICA_MEMORY",
    "DLEDGER, SYNC, 5, , NODE_HELD:n1 NODE_HELD:n2, ",
    "DLEDGER, SYNC, 5, , NODE_HELD:n1 NODE_HELD:n2 NODE_HELD:n3, REPLICA_MEMORY",
    "CONTROLLER, SYNC, 3, , LINK_HELD:n0->n1 ALL_IN_SYNC:c, ",
    "CONTROLLER, SYNC, 3, allAckInSyncStateSet=true, LINK_HELD:n0->n1 ALL_IN_SYNC:c,"
        + " REPLICA_MEMORY",
    "CONTROLLER, SYNC, 3, allAckInSyncStateSet=true, NODE_HELD:n1 NODE_HELD:n2, ",
    "CONTROLLER, SYNC, 3, allAckInSyncStateSet=true minInSyncReplicas=2, NODE_HELD:n1, "
  })
  void shouldFailOnlyIfTheGuaranteeNeedsWhatIsHeld(
      Topology topology,
      Flush flush,
      int replicas,
      @Nullable String properties,
      String facts,
      @Nullable Awaited lacking) {
    cluster(
        topology,
        flush,
        replicas,
        Stream.ofNullable(properties)
            .flatMap(all -> Stream.of(all.split(" ")))
            .map(one -> one.split("="))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    hold(facts);
    acknowledge(invoke());
    acknowledge(invoke());
    heal();

    assertThat(result(true).anomalies())
        .hasSize(lacking == null ? 0 : 2)
        .allMatch(one -> one.details().awaited() == lacking);
  }

  @Test
  void shouldAllowARequestThatBeganBeforeTheHoldOrEndedAfterItsHealingBegan() {
    hardened(Topology.SINGLE);
    int before = invoke();
    hold("SYNCS_HELD:n0");
    acknowledge(before);
    int during = invoke();
    heal();
    hold("SYNCS_HELD:n0");
    acknowledge(during);
    stage(0, Stage.HEALED);

    assertThat(check().failed()).isFalse();
  }

  @Test
  void shouldNotRelyOnAStoppedNodeThatAnotherFaultRestarts() {
    hardened(Topology.SYNC_MASTER);
    hold("NODE_HELD:n1");
    faults.add(
        new FaultRecord(
            "restart",
            FaultTraits.of(Trait.ENDS_PROCESS),
            FaultTarget.ONE,
            List.of("n1"),
            Map.of(),
            nanos,
            nanos + 1,
            true,
            List.of(),
            Map.of()));
    acknowledge(invoke());

    assertThat(check().failed()).isFalse();
  }

  @Test
  void shouldAddUpFaultsThatOverlap() {
    hardened(Topology.DLEDGER);
    hold("NODE_HELD:n1");
    acknowledge(invoke());
    hold("LINK_HELD:n0->n2");
    acknowledge(invoke());

    assertThat(result(true).anomalies()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"LINK_HELD:n0->n1, false", "SYNCS_HELD:n0, true"})
  void shouldDoubtALinkWithoutEvidenceButNotAStallThatMetNoSync(String fact, boolean fails) {
    hardened(Topology.SYNC_MASTER);
    tookEffect = false;
    hold(fact);
    acknowledge(invoke());

    assertThat(check().failed()).isEqualTo(fails);
  }

  @ParameterizedTest
  @CsvSource({"SYNC_MASTER, true", "DLEDGER, false"})
  void shouldJudgeAnAnswerOfAnUnknownNodeOnlyIfEveryPossibleLeaderIsHeld(
      Topology topology, boolean fails) {
    hardened(topology);
    node = null;
    hold("LINK_HELD:n0->n1 LINK_HELD:n0->n2");
    acknowledge(invoke());

    assertThat(check().failed()).isEqualTo(fails);
  }

  @Test
  void shouldTellAFalseOkAfterATimeoutFromAMasterThatHasDroppedItsSlaves() {
    hardened(Topology.CONTROLLER);
    hold("LINK_HELD:n0->n1 LINK_HELD:n0->n2");
    List.of(invoke(), invoke()).forEach(this::acknowledge);
    assertThat(check().failed()).isFalse();

    acknowledge(invoke());
    assertThat(result(true).anomalies()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "OK, INFO, 1000, long, wait, yes, PASS",
    "OK, OK, 1000, short, wait, NO (required), FAIL",
    "OK, OK, 1, long, fail, NO (required), FAIL",
    "FAIL, INFO, 1000, long, wait, not tested, UNKNOWN",
    "OK, FAIL, 1000, long, wait, not tested, UNKNOWN",
    "OK, INFO, 1, long, wait, not tested, UNKNOWN",
    "OK, INFO, 1000, short, wait, not tested, UNKNOWN",
    "OK, INFO, 1000, long, fail, not tested, UNKNOWN"
  })
  void shouldSayYesOnlyAfterAControlAndAWaitUnderALongHold(
      OperationType control,
      OperationType held,
      long millis,
      String length,
      String mode,
      String cell,
      Verdict verdict) {
    hardened(Topology.SINGLE);
    stepNanos = millis * 1_000_000;
    requests(control, RequestKind.values());
    hold("SYNCS_HELD:n0", Map.of("length", length, "mode", mode));
    requests(held, RequestKind.values());
    heal();

    assertThat(check().table(true).cells().getFirst().describe()).isEqualTo(cell);
    assertThat(result(true).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"1000, true, yes", "1, true, not tested", "1000, false, not tested"})
  void shouldCountAnUnansweredRequestThatOutlastsItsHold(long millis, boolean healed, String cell) {
    hardened(Topology.SINGLE);
    stepNanos = millis * 1_000_000;
    requests(OK, RequestKind.values());
    hold("SYNCS_HELD:n0");
    line(lines.size(), INVOKE, HoldTrial.OPERATION, RequestKind.SEND.label());
    if (healed) {
      heal();
    }

    assertThat(check().table(true).cells().getFirst().describe()).isEqualTo(cell);
  }

  /** DLedger 5.5.0 once left a pop's ack unanswered. In other runs it says OK after 2.5 s. */
  @ParameterizedTest
  @CsvSource({"POP_ACK, false, false", "POP_ACK, true, true", "SEND, false, true"})
  void shouldBindLaterBuildsBySilenceOnlyWhereAGuaranteeDoes(
      RequestKind kind, boolean answered, boolean binds) {
    hardened(Topology.SINGLE);
    stepNanos = 200_000_000;
    requests(OK, RequestKind.values());
    hold("SYNCS_HELD:n0");
    if (answered) {
      requests(INFO, kind);
    } else {
      line(lines.size(), INVOKE, HoldTrial.OPERATION, kind.label());
    }
    heal();

    assertThat(check().table(true).cells())
        .filteredOn(cell -> cell.waits() == Waits.YES)
        .singleElement()
        .matches(cell -> cell.binds() == binds);
  }

  @Test
  void shouldProveNothingIfOneKindOfSendWasRefused() {
    hardened(Topology.SINGLE);
    requests(OK, RequestKind.values());
    hold("SYNCS_HELD:n0");
    Stream.of(RequestKind.values())
        .forEach(kind -> requests(kind == RequestKind.BATCH ? FAIL : INFO, kind));

    assertThat(result(true).reason()).startsWith("The cell (batch, own disk) was not tested");
    assertThat(check().gap()).isEqualTo(InconclusiveReason.Kind.MISTIMED_FAULT);
  }

  @Test
  void shouldTestTheLinksAloneWithoutFaultDisks() {
    hardened(Topology.SYNC_MASTER);
    requests(OK, RequestKind.values());
    assertThat(result(false).verdict()).isEqualTo(Verdict.UNKNOWN);
    hold("LINK_HELD:n0->n1");
    requests(INFO, RequestKind.values());
    requests(OK, RequestKind.OFFSET_COMMIT);

    assertThat(result(false).verdict()).isEqualTo(Verdict.PASS);
    assertThat(result(true).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(check().table(false).lines())
        .contains(
            "OK is sent after ...   own disk            a replica's memory  a replica's disk",
            "send                   not tested          yes                 not tested",
            "offset commit          not tested          no                  not tested",
            "Not tested: the run had no fault disks, which need FUSE.");
  }

  @ParameterizedTest
  @CsvSource({"LINK_HELD:n0->n1 ALL_IN_SYNC:c, PASS", "LINK_HELD:n0->n1, UNKNOWN"})
  void shouldSayYesOnlyIfTheSlaveWasSeenToStayInTheSyncStateSet(String facts, Verdict verdict) {
    cluster(Topology.CONTROLLER, Flush.ASYNC, 2, Topology.CONTROLLER.hardened());
    requests(OK, RequestKind.values());
    hold(facts);
    requests(INFO, RequestKind.values());

    assertThat(result(false).verdict()).isEqualTo(verdict);
  }
}
