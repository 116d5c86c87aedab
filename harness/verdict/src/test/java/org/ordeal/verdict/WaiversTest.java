package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.Verdict.FAIL;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.model.store.RunDirectory;

/**
 * Tests which losses the measured facts waive. Each run begins with n0 as the leader and the
 * messages 0 to 99, ten a second. Its plan had guaranteed nothing, which must not matter.
 */
class WaiversTest {

  private static final String WAITS = "\"inSyncReplicas\":\"2\"";
  private static final String HARDENED =
      "\"allAckInSyncStateSet\":\"true\",\"minInSyncReplicas\":\"2\"";

  @TempDir private Path directory;
  private final List<Operation> history = new ArrayList<>();
  private final List<FaultRecord> faults = new ArrayList<>();
  private final List<String> queue = new ArrayList<>();
  private String key = "ordeal0-g0-0";
  private String leader = "n0";
  private String check = "durability";
  private List<Evidence> seen = List.of();
  private int nodes;
  private int sent;
  private long nanos;

  @ParameterizedTest
  @CsvSource({
    "async, 90, 90, PASS, 'After power-loss, the log of n0 lacked what is missing'",
    "async, 90, 40, FAIL, 50 messages that",
    "async, 90, 0, FAIL, 'After power-loss, the log of n0 had what is missing'",
    "async, -1, 90, UNKNOWN, does not tell what the brokers' logs held",
    "sync, 90, 90, FAIL, 10 messages"
  })
  void shouldWaiveWhatTheDiskDroppedAndNoMore(
      String flush, int kept, int served, Verdict verdict, String why) throws IOException {
    begin("single", flush, 1, "");
    takeDown("power-loss", Map.of("n0", kept));

    assertThat(judge(served, verdict).reason()).contains(why);
  }

  @Test
  void shouldWaiveALossOfAnyAgeThatTheDiskForetold() throws IOException {
    begin("single", "async", 1, "");
    send(500);
    takeDown("power-loss", Map.of("n0", 50));
    durable(50);
    assertThat(judge(50, Verdict.PASS).messages().lost()).isEqualTo(550);
  }

  /** The reading has them as removed, as it does if the cut takes their retries. */
  @Test
  void shouldNotWaiveWhatWasDurableBeforeTheCut() throws IOException {
    begin("single", "async", 1, "");
    takeDown("power-loss", Map.of("n0", 90));
    durable(95);
    judge(90, FAIL);
  }

  @Test
  void shouldWaiveWhatALaggingSuccessorLackedWhateverItsAge() throws IOException {
    begin("controller", "sync", 3, "");
    send(500);
    FaultInfo kill = inject("kill", List.of("n0"));
    elect("n1");
    read("n1", false, 50);
    heal(kill);
    judge(50, Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "5, 0"})
  void shouldWaiveOnlyTheEndOfALog(int later, long waived) throws IOException {
    begin("single", "async", 1, "");
    queue.removeLast(); // acknowledged, and never written
    send(later);
    FaultInfo cut = inject("power-loss", List.of("n0"));
    add(new LogRead("n0", true, MessageSet.of(queue), new MessageSet(), null));
    heal(cut);
    Results results = judge(queue.size(), later == 0 ? Verdict.PASS : FAIL);
    assertThat(results.obligations().count(ObligationState.WAIVED)).isEqualTo(waived);
  }

  /** Lets the disk of n0 say that the first messages were durable from the start. */
  private void durable(int messages) throws IOException {
    ExposureTest.write(
        new RunDirectory(directory).durabilityLog("n0"),
        Stream.of(
                Stream.of("linked 0 1"),
                IntStream.range(0, messages)
                    .mapToObj(i -> "stored 0 1 %d %d 0.%d".formatted(i, i + 1, i)),
                Stream.of("end"))
            .flatMap(lines -> lines)
            .toList());
  }

  @Test
  void shouldNotWaiveAnOldLossInARunWithoutDurabilityLogs() throws IOException {
    begin("single", "async", 1, "");
    send(400);
    takeDown("power-loss", Map.of("n0", 50));

    judge(50, FAIL);
  }

  /** The broker serves messages that the reader never saw: it may be blind to the others too. */
  @ParameterizedTest
  @CsvSource({"89, PASS", "60, UNKNOWN"})
  void shouldNotBelieveAReaderThatOverlooksMessages(int seen, Verdict verdict) throws IOException {
    begin("single", "async", 1, "");
    FaultInfo cut = inject("power-loss", List.of("n0"));
    add(new LogRead("n0", true, messages(0, seen), new MessageSet(), null));
    heal(cut);

    judge(90, verdict);
  }

  @Test
  void shouldNotWaiveWhatWasSentAfterTheCut() throws IOException {
    begin("single", "async", 1, "");
    FaultInfo cut = inject("power-loss", List.of("n0"));
    read("n0", true, 100);
    send(5);
    heal(cut);

    judge(100, FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "kill, '', 98, 98, PASS",
    "latency, '', 98, 98, PASS",
    "kill, '', 98, 48, FAIL",
    "latency, '', 98, 48, FAIL",
    "kill, '', -1, 98, UNKNOWN",
    "kill, hardened, 98, 98, FAIL"
  })
  void shouldWaiveWhatTheNewMasterLackedAndNoMore(
      String fault, String settings, int had, int served, Verdict verdict) throws IOException {
    begin("controller", "sync", 3, settings.isEmpty() ? "" : HARDENED);
    FaultInfo failOver = inject(fault, List.of("n0"));
    elect("n1");
    read("n1", false, had);
    read("n2", false, 10); // it lags, and was not elected
    heal(failOver);

    judge(served, verdict);
  }

  @ParameterizedTest
  @CsvSource({"n0, PASS", "n1, FAIL"})
  void shouldWaiveWhatTheDeposedMasterAloneWentOnAcknowledging(String node, Verdict verdict)
      throws IOException {
    begin("controller", "sync", 3, "");
    FaultInfo partition = inject("partition", List.of("n0"));
    role("n1", BrokerRole.LEADER);
    read("n1", false, 100);
    leader = node;
    send(5);
    role("n0", BrokerRole.FOLLOWER);
    leader = "n1";
    heal(partition);

    judge(100, verdict);
  }

  @Test
  void shouldNotTakeTheClaimOfAThawedMasterForAFailOver() throws IOException {
    begin("controller", "sync", 3, "");
    FaultInfo pause = inject("pause", List.of("n0"));
    elect("n1");
    read("n1", false, 100);
    send(5);
    role("n0", BrokerRole.LEADER);
    read("n0", false, 100);
    role("n0", BrokerRole.FOLLOWER);
    heal(pause);

    judge(100, FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "90, 90, 100, PASS",
    "90, 100, 100, FAIL",
    "100, 90, 90, FAIL",
    "90, -1, 100, UNKNOWN"
  })
  void shouldRelyOnTheLeaderAndAMajorityOfARaftGroup(int n0, int n1, int n2, Verdict verdict)
      throws IOException {
    begin("dledger", "async", 3, "");
    takeDown("power-loss", Map.of("n0", n0, "n1", n1, "n2", n2));

    judge(90, verdict);
  }

  @ParameterizedTest
  @CsvSource({"1, PASS", "3, FAIL"})
  void shouldGuaranteeByTheRealSizeOfTheGroup(int size, Verdict verdict) throws IOException {
    begin("dledger", "sync", size, "");
    takeDown("disk-loss", Map.of("n0", 0));

    judge(0, verdict);
  }

  @ParameterizedTest
  @CsvSource({"100, 0, FAIL", "20, 20, PASS", "20, 0, FAIL", "-1, 0, UNKNOWN"})
  void shouldWaiveWhatWasInDamagedBytesOfAnyAge(int intact, int served, Verdict verdict)
      throws IOException {
    begin("single", "sync", 1, "");
    nanos += Duration.ofMinutes(2).toNanos();
    send(10);
    takeDown("bit-flip", Map.of("n0", intact == 100 ? 110 : intact));

    judge(served, verdict);
  }

  @ParameterizedTest
  @CsvSource({"0, PASS", "200, FAIL"})
  void shouldGuaranteeByTheTimesAtWhichFaultsHappened(int sendsBetween, Verdict verdict)
      throws IOException {
    begin("sync-master", "async", 2, WAITS);
    takeDown("power-loss", Map.of("n1", 90));
    send(sendsBetween);
    takeDown("power-loss", Map.of("n0", 90));
    read("n1", false, 90);

    judge(90, verdict);
  }

  @ParameterizedTest
  @CsvSource({"false, FAIL", "true, UNKNOWN"})
  void shouldNotWaiveAMasterByAFaultOfItsSlave(boolean blind, Verdict verdict) throws IOException {
    begin("async-master", "async", 2, "");
    takeDown("power-loss", Map.of("n0", 100));
    send(500);
    takeDown("power-loss", Map.of("n1", 550));
    if (blind) {
      add(new RolesUnknown("No answer."));
    }

    judge(550, verdict);
  }

  @ParameterizedTest
  @CsvSource({"true, PASS", "false, FAIL"})
  void shouldWaiveWhatAKilledProcessHadNotWrittenOnlyWithAMemoryPool(boolean pool, Verdict verdict)
      throws IOException {
    begin("single", "async", 1, "\"transientStorePoolEnable\":\"" + pool + "\"");
    heal(inject("kill", List.of("n0")));
    read("n0", false, 98);

    judge(98, verdict);
  }

  @ParameterizedTest
  @CsvSource({"90, PASS, an assumption", "50, FAIL, No fault explains it"})
  void shouldAssumeAShortWindowWhereNobodyCanReadTheLogs(int served, Verdict verdict, String why)
      throws IOException {
    add(new LogsUnread(Duration.ofSeconds(2)));
    begin("single", "async", 1, "");
    new RunDirectory(directory)
        .write(SampleRuns.audit(new Guarantee(false, "It may."), "durability"));
    takeDown("power-loss", Map.of("n0", -1));

    assertThat(judge(served, verdict).reason()).contains(why);
  }

  /** No log shows a topic, so the fact is that of the disk. */
  @ParameterizedTest
  @CsvSource({
    "n0, DROPPED_UNSYNCED, PASS, had dropped unsynced data",
    "n0, DROPPED_NOTHING, FAIL, had dropped nothing",
    "n0, ENDED, UNKNOWN, was not seen to drop anything",
    "n1, DROPPED_UNSYNCED, UNKNOWN, was not seen to drop anything"
  })
  void shouldWaiveATopicOnlyIfTheDiskOfItsMasterDroppedSomething(
      String node, FaultRecord.Fact fact, Verdict verdict, String why) throws IOException {
    check = "existence";
    seen = List.of(new Evidence(0, node, "", fact));
    begin("async-master", "async", 2, "");
    call("create", "t", "t", "n0");
    takeDown("power-loss", Map.of("n0", 100, "n1", 100));
    call("create", "u", "u", "n0");
    call("list", null, List.of("u"), "n0");

    assertThat(judge(100, verdict).reason()).contains(why);
  }

  /** The key of a half message is its topic, which does not tell the group. */
  @ParameterizedTest
  @CsvSource({"n3, n4, FAIL", "n0, n1, PASS"})
  void shouldWaiveByTheLogsOfTheGroupThatHadTheMessage(String hit, String next, Verdict verdict)
      throws IOException {
    key = "ordeal0";
    role("n3", BrokerRole.LEADER);
    role("n4", BrokerRole.FOLLOWER);
    begin("controller", "sync", 3, "");
    read("n0", false, 100);
    FaultInfo kill = inject("kill", List.of(hit));
    role(hit, BrokerRole.DOWN);
    role(next, BrokerRole.LEADER);
    leader = hit.equals("n0") ? next : leader;
    read("n1", false, 98);
    read("n4", false, 0);
    heal(kill);
    key = "ordeal0-g1-0";
    for (String node : List.of("n3", "n4")) {
      call("drain-end", List.of(0L, 0L), List.of(0L, 0L), node);
    }
    key = "ordeal0";

    judge(98, verdict);
  }

  private void begin(String topology, String flush, int size, String properties)
      throws IOException {
    Servers cluster =
        new Servers(
            UsageException.parse("topology", Topology.class, topology),
            UsageException.parse("flush", Flush.class, flush),
            size,
            1,
            3,
            0,
            "process",
            StableJson.mapper()
                .build()
                .readerForMapOf(String.class)
                .<Map<String, String>>readValue("{" + properties + "}"),
            Map.of(),
            false,
            0);
    RunSpec spec = RunSpec.of("durability").withSystem("rocketmq:5.5.0").withCluster(cluster);
    Guarantee mayLose = new Guarantee(false, false, Set.of(), "It may lose.");
    new RunDirectory(directory).write(SampleRuns.info(spec, mayLose, "durability", check));
    nodes = size;
    for (int i = 0; i < size; i++) {
      role("n" + i, i == 0 ? BrokerRole.LEADER : BrokerRole.FOLLOWER);
    }
    send(100);
  }

  private void send(int messages) {
    for (int i = 0; i < messages; i++) {
      nanos += 100_000_000;
      String value = "0." + sent++;
      call("send", value, List.of((long) queue.size(), value), leader);
      queue.add(value);
    }
  }

  /** Injects and heals a fault that leaves so many messages on each node; -1 is not measured. */
  private void takeDown(String name, Map<String, Integer> kept) {
    FaultInfo fault = inject(name, kept.keySet().stream().sorted().toList());
    fault.nodes().forEach(node -> read(node, true, kept.getOrDefault(node, -1)));
    heal(fault);
  }

  private FaultInfo inject(String name, List<String> hit) {
    var traits = SampleFaults.traits(name, Map.of());
    var fault = new FaultInfo(name, faults.size(), traits, FaultTarget.ONE, hit, Map.of(), null);
    add(new FaultChanged(fault, Stage.BEGINNING, null));
    add(new FaultChanged(fault, Stage.ACTIVE, null));
    long end = nanos + 1_000_000_000;
    faults.add(
        new FaultRecord(
            name, traits, FaultTarget.ONE, hit, Map.of(), nanos, end, true, seen, Map.of()));
    return fault;
  }

  private void heal(FaultInfo fault) {
    nanos += 1_000_000_000;
    add(new FaultChanged(fault, Stage.HEALING, null));
    add(new FaultChanged(fault, Stage.HEALED, null));
    add(new RecoveryEnded(true, List.of(), null));
  }

  private void read(String node, boolean afterLoss, int held) {
    if (held >= 0) {
      add(
          new LogRead(
              node, afterLoss, messages(0, held), messages(held, afterLoss ? sent : 0), null));
    }
  }

  private static MessageSet messages(int from, int to) {
    return MessageSet.of(IntStream.range(from, to).mapToObj(i -> "0." + i).toList());
  }

  private void elect(String node) {
    role(leader, BrokerRole.DOWN);
    role(node, BrokerRole.LEADER);
    leader = node;
  }

  private void role(String node, BrokerRole role) {
    String group = node.compareTo("n3") < 0 ? "g0" : "g1";
    add(new RoleChanged(node, group, role, OptionalLong.empty()));
  }

  private void add(ClusterEvent event) {
    history.add(event.at(history.size(), ++nanos));
  }

  private void call(String f, @Nullable Object asked, Object answer, String node) {
    String asks = f.equals("send") ? null : node;
    history.add(
        new Operation(history.size(), ++nanos, 0, OperationType.INVOKE, f, asked, key, asks, null));
    history.add(
        new Operation(history.size(), ++nanos, 0, OperationType.OK, f, answer, key, node, null));
  }

  /** Lets the group go on with its first messages only, drains it, and asserts the verdict. */
  private Results judge(int served, Verdict expected) throws IOException {
    queue.subList(served, queue.size()).clear();
    send(30);
    List<Long> ends = List.of(0L, (long) queue.size());
    for (int node = 0; node < nodes; node++) {
      var all = IntStream.range(0, queue.size()).mapToObj(i -> List.of((long) i, queue.get(i)));
      call("drain", 0L, all.toList(), "n" + node);
      call("drain-end", ends, ends, "n" + node);
    }
    RunDirectory run = new RunDirectory(directory);
    try (HistoryWriter writer = HistoryWriter.create(run.history())) {
      for (Operation operation : history) {
        writer.write(operation);
      }
    }
    run.write(RunEvidence.of(faults, List.of()));
    Results results = Judge.of(run).judge(CheckBudget.standard());
    assertThat(Objects.requireNonNull(results.checks().get(check)).verdict())
        .as(results.reason())
        .isEqualTo(expected);
    // A fault that took all that was exposed to it proves nothing.
    boolean vacuous = expected == Verdict.PASS && results.reason().contains("Only 0 ack");
    assertThat(results.verdict())
        .as(results.reason())
        .isEqualTo(vacuous ? Verdict.UNKNOWN : expected);
    return results;
  }
}
