package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.metadata.FinalStateCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;

class FinalStateCheckTest {

  private final List<Operation> history = new ArrayList<>();
  private boolean keeps = true;
  private Map<String, String> settings = Map.of();
  private RunSpec system = WithWaivers.REFERENCE;

  @ParameterizedTest
  @CsvSource({
    "the topic a, 2 queues, 0, 0",
    "the topic a, 1 queue, 1, 0",
    "the group deleted, 2 retries, 1, 1"
  })
  void shouldWantTheMastersTopicsAndGroupsOnAnIdleSlave(
      String name, String settings, long vanished, long resurrected) throws IOException {
    Script script =
        new Script()
            .event(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()))
            .event(new RoleChanged("n1", "g0", BrokerRole.FOLLOWER, OptionalLong.empty()))
            .on(LogOperations.PROGRESS);
    script.by("n0").done(LogOperations.IDLE_STATE, null, Map.of("the topic a", "2 queues"));
    script.by("n1").done(LogOperations.IDLE_STATE, null, Map.of(name, settings));
    History.of(script.source()).forEach((line, _) -> history.add(line));
    system = WithWaivers.APACHE;

    assertThat(result().count(AnomalyKind.VANISHED)).isEqualTo(vanished);
    assertThat(result().count(AnomalyKind.RESURRECTED)).isEqualTo(resurrected);
    assertThat(result().verdict() == Verdict.FAIL).isEqualTo(vanished > 0);
  }

  @Test
  void shouldGiveTheFieldsThatKnownDefectsMatch() throws IOException {
    add(
        LogOperations.IDLE_STATE,
        Map.of("the group g", "a", "the offset of the group g", "7"),
        null);
    add(LogOperations.IDLE_STATE, Map.of("the group g", "b"), null);
    drainAndRestart();
    read(LogOperations.ROUND_READ, 0, "ax");

    AnomalyDetails absent = AnomalyDetails.NONE.node("n0").observed(ObservedState.ABSENT);
    AnomalyDetails different = absent.observed(ObservedState.DIFFERENT);
    assertThat(result().anomalies())
        .map(Anomaly::details)
        .containsExactly(
            different.metadata(MetadataKind.GROUP).since(1),
            absent.metadata(MetadataKind.GROUP_OFFSET).since(1),
            different.offset(1).with("value", "b"),
            absent.offset(2).with("value", "c"));
  }

  @ParameterizedTest
  @CsvSource({
    "the end of q, 32, ENDS_PROCESS, true, 0",
    "the end of q, 0, ENDS_PROCESS, true, 1",
    "the end of q, 0, LOSES_DISK, true, 0",
    "the offset, 0, LOSES_DISK, true, 1",
    "the offset, , DROPS_UNSYNCED, true, 1",
    "the offset, , DROPS_UNSYNCED, false, 0"
  })
  void shouldWantIdleStateToOutlastFaults(
      String what, @Nullable Long after, Trait trait, boolean guaranteed, long forgotten)
      throws IOException {
    keeps = guaranteed;
    add(LogOperations.IDLE_STATE, Map.of(what, 32L), null);
    add(
        new FaultChanged(
            new FaultInfo(
                "f", 0, FaultTraits.of(trait), FaultTarget.ONE, List.of("n0"), Map.of(), null),
            ClusterEvent.Stage.BEGINNING,
            null));
    add(LogOperations.ROUTES, null, null);
    for (int look = 0; look < 2; look++) {
      add(LogOperations.IDLE_STATE, after == null ? Map.of() : Map.of(what, after), null);
    }

    assertThat(result().count(AnomalyKind.FORGOTTEN)).isEqualTo(forgotten);
  }

  @ParameterizedTest
  @CsvSource({
    "the end of q, ENDS_PROCESS, 0",
    "the end of q, SILENCES, 1",
    "the topic t, ENDS_PROCESS, 1"
  })
  void shouldLetRocksDbForgetOnlyAnExpiredQueueOfABrokerThatEnded(
      String what, Trait trait, long forgotten) throws IOException {
    settings = Map.of("storeType", "defaultRocksDB");
    shouldWantIdleStateToOutlastFaults(what, 0L, trait, true, forgotten);
  }

  @ParameterizedTest
  @CsvSource({"640, PASS", "700, FAIL", "-1, FAIL"})
  void shouldWantAConsumerToGoOnBehindWhatHasExpired(long first, Verdict verdict)
      throws IOException {
    add(LogOperations.READ_BEHIND, List.of("pop", 640L, first), null);

    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"30, PASS", "6, FAIL"})
  void shouldWantAFollowerToLeaveAConsumerWhereItIs(long next, Verdict verdict) throws IOException {
    add(LogOperations.ROUTES, null, null);
    add(LogOperations.PULL_AHEAD, List.of(30L, next), null);

    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"KEY, NOT_FOUND_BY_KEY", "UNIQUE_KEY, NOT_FOUND_BY_KEY", "ID, NOT_FOUND"})
  void shouldWantTheMessageAmongThoseFound(String path, AnomalyKind kind) throws IOException {
    history.add(new Operation(0, 0, 2, OperationType.INVOKE, "send", "a", "q0", "n0", null));
    add(LogOperations.LOOKUP, List.of(path, "a", List.of("b", "a")), null);
    assertThat(result().verdict()).isEqualTo(Verdict.PASS);

    add(LogOperations.LOOKUP, List.of(path, "a", List.of()), null);
    add(LogOperations.LOOKUP, List.of(path, "a", List.of("b")), null);
    assertThat(result().count(kind)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "9, 10, PASS",
    "-1, 10, PASS",
    "10, 10, PASS",
    "97, 10, PASS",
    "97, 9, FAIL",
    "9, 11, PASS",
    "10, 11, FAIL",
    "8, 9, FAIL",
    "-1, 9, FAIL",
    "11, 12, FAIL",
    "10, -1, FAIL",
    "-1, -1, FAIL"
  })
  void shouldWantASearchByTimeToEndAtThatTime(long before, long at, Verdict verdict)
      throws IOException {
    add(LogOperations.LOOKUP, List.of("TIME", 10L, List.of(before, at)), null);
    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"SHIFTS_CLOCK, PASS", "ENDS_PROCESS, FAIL"})
  void shouldWaiveASearchByTimeAfterAWrongClockOnly(Trait trait, Verdict verdict)
      throws IOException {
    add(
        new FaultChanged(
            new FaultInfo(
                "f", 0, FaultTraits.of(trait), FaultTarget.ONE, List.of("n0"), Map.of(), null),
            ClusterEvent.Stage.BEGINNING,
            null));
    add(LogOperations.LOOKUP, List.of("TIME", 10L, List.of(11L, 12L)), null);
    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldReportEachRouteWithOtherQueuesThanItsLeader() throws IOException {
    add(LogOperations.ROUTES, List.of("t", "u"), null);

    assertThat(result().count(AnomalyKind.WRONG_ROUTE)).isEqualTo(2);
    assertThat(result().anomalies())
        .as("nothing tells when these routes were right")
        .allMatch(one -> Long.valueOf(one.shownNanos()).equals(one.details().intactNanos()))
        .allMatch(one -> one.shownNanos() > 0);
    assertThat(inspection().unrouted()).isEmpty();
  }

  @Test
  void shouldNameANameServerThatLacksARouteButNotOneThatWasNotHeard() throws IOException {
    add(LogOperations.ROUTES, null, null);
    assertThat(result().verdict()).isEqualTo(Verdict.PASS);

    add(LogOperations.ROUTES, null, LogOperations.UNANSWERED + "no connection");
    assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(inspection().unrouted()).isEmpty();

    add(LogOperations.ROUTES, null, "routes the topic t to no master of g0, which n0 leads");
    assertThat(inspection().unrouted()).containsOnlyKeys("n0");
  }

  @ParameterizedTest
  @CsvSource({"0, abc, 0", "0, ab, 1", "0, axc, 1", "1, bc, 1", "0, '', 3"})
  void shouldWantEveryMessageAgainAfterTheRestart(int first, String values, long gone)
      throws IOException {
    drainAndRestart();
    read(LogOperations.ROUND_READ, first, values);
    assertThat(result().count(AnomalyKind.GONE_AFTER_RESTART)).isEqualTo(gone);
    assertThat(result().verdict()).isEqualTo(gone == 0 ? Verdict.PASS : Verdict.FAIL);
  }

  @Test
  void shouldLetOnlyTheHeadOfAQueueExpire() throws IOException {
    add(new MessagesExpired(0, ""));
    drainAndRestart();
    read(LogOperations.ROUND_READ, 1, "b");
    assertThat(result().count(AnomalyKind.GONE_AFTER_RESTART)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "-5, 1"})
  void shouldLetOnlyOldMessagesExpireAtTheRestart(long beforeSeconds, int gone) throws IOException {
    history.add(new Operation(0, 0, 2, OperationType.INVOKE, "send", "a", "q0", "n0", null));
    history.add(new Operation(1, 1, 2, OperationType.INFO, "send", "a", "q0", "n0", null));
    add(new MessagesExpired(beforeSeconds * 1_000_000_000, ""));
    drainAndRestart();
    read(LogOperations.ROUND_READ, 1, "bc");
    assertThat(result().count(AnomalyKind.GONE_AFTER_RESTART)).isEqualTo(gone);
  }

  @Test
  void shouldDoubtARestartAfterWhichNothingWasRead() throws IOException {
    drainAndRestart();
    assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldLeaveASecondDrainToTheChecksOfTheWorkload() throws IOException {
    drainAndRestart();
    read(LogOperations.FINAL_READ, 0, "a");
    assertThat(inspection().result()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ab, 0", "a, 1"})
  void shouldCompareTheClosingRestartWithTheSecondDrain(String values, long gone)
      throws IOException {
    drainAndRestart();
    read(LogOperations.FINAL_READ, 0, "ab");
    add(LogOperations.ROUTES, null, null);
    add(new BrokersRestarted(true));
    read(LogOperations.ROUND_READ, 0, values);

    assertThat(result().count(AnomalyKind.GONE_AFTER_RESTART)).isEqualTo(gone);
  }

  @ParameterizedTest
  @CsvSource({"abc, 0", "abcd, 1"})
  void shouldNotTakeForLostWhatTheClosingRestartBringsBack(String values, long unreadable)
      throws IOException {
    history.add(new Operation(0, 0, 2, OperationType.INVOKE, "send", "d", "q0", "n0", null));
    history.add(
        new Operation(1, 1, 2, OperationType.OK, "send", List.of(3L, "d"), "q0", "n0", null));
    drainAndRestart();
    read(LogOperations.ROUND_READ, 0, values);

    assertThat(result().count(AnomalyKind.UNREADABLE)).isEqualTo(unreadable);
  }

  private void drainAndRestart() {
    read(LogOperations.FINAL_READ, 0, "abc");
    add(new BrokersRestarted(false));
    add(new BrokersRestarted(true));
  }

  private void read(String f, long first, String values) {
    add(
        f,
        IntStream.range(0, values.length())
            .mapToObj(i -> List.of(first + i, values.substring(i, i + 1)))
            .toList(),
        null);
    add(f + "-end", List.of(first, first + values.length()), null);
  }

  private void add(ClusterEvent event) {
    history.add(event.at(history.size(), history.size()));
  }

  private void add(String f, @Nullable Object value, @Nullable String error) {
    int at = history.size();
    long now = history.isEmpty() ? 0 : history.getLast().time() + 1;
    OperationType end = error == null ? OperationType.OK : OperationType.FAIL;
    history.add(new Operation(at, now, 1, OperationType.INVOKE, f, null, "q0", "n0", null));
    history.add(new Operation(at + 1, now + 1, 1, end, f, value, "q0", "n0", error));
  }

  private FinalStateCheck inspection() throws IOException {
    return new FinalStateCheck(History.of(HistorySource.of("test", history)));
  }

  private CheckResult result() throws IOException {
    RunSpec spec =
        system.withCluster(
            keeps
                ? Servers.of(Topology.DLEDGER, Flush.SYNC).withProperties(settings)
                : Servers.of(Topology.SINGLE, Flush.ASYNC));
    return WithWaivers.ruled(
        inspection().result().orElseThrow(),
        WithWaivers.waivers(spec, History.of(history.iterator()), true));
  }

  @ParameterizedTest
  @CsvSource({"d, commit,", "d, rollback, ROLLED_BACK_VISIBLE", "e, commit, UNEXPECTED"})
  void shouldJudgeWhatAppearsAtTheRestart(String sent, String decision, @Nullable AnomalyKind kind)
      throws IOException {
    history.add(new Operation(0, 0, 2, OperationType.INVOKE, "send", sent, "q0", "n0", null));
    history.add(
        new Operation(
            1, 1, 3, OperationType.INVOKE, "end", List.of(sent, decision), "q0", "n0", null));
    drainAndRestart();
    read(LogOperations.ROUND_READ, 0, "abcd");

    assertThat(result().anomalies().stream().map(found -> found.kind()).toList())
        .isEqualTo(kind == null ? List.of() : List.of(kind));
  }

  private void fault(Trait trait, String setup, long second) {
    var fault =
        new FaultInfo(
            "f",
            0,
            FaultTraits.of(trait),
            FaultTarget.ONE,
            List.of("n0"),
            Map.of("setup", setup),
            null);
    for (var stage : List.of(ClusterEvent.Stage.BEGINNING, ClusterEvent.Stage.HEALED)) {
      history.add(
          new FaultChanged(fault, stage, null)
              .at(history.size(), history.size() + second * 1_000_000_000));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DROPS_UNSYNCED, new, 20, 0",
    "DROPS_UNSYNCED, durable, 20, 1",
    "DROPS_UNSYNCED, new, 50, 1",
    "ENDS_PROCESS, new, 20, 1",
    "LOSES_DISK, durable, 50, 0"
  })
  void shouldWantSyncedStateEvenWhereMessagesMayBeLost(
      Trait trait, String setup, long second, long forgotten) throws IOException {
    keeps = false;
    add(LogOperations.IDLE_STATE, Map.of("the topic t", "old"), null);
    fault(trait, setup, second);
    add(LogOperations.ROUTES, null, null);
    add(LogOperations.IDLE_STATE, Map.of(), null);

    assertThat(result().count(AnomalyKind.FORGOTTEN)).isEqualTo(forgotten);
  }

  @ParameterizedTest
  @CsvSource({
    "ENDS_PROCESS, old, 0",
    "ENDS_PROCESS, new, 1",
    "SLOWS_NETWORK, old, 1",
    "DROPS_UNSYNCED, new, 0"
  })
  void shouldLetOnlyACrashTakeKeysOfApache(Trait trait, String wanted, long missed)
      throws IOException {
    system = WithWaivers.APACHE;
    fault(trait, "new", 0);
    add(new ClusterEvent.CaughtUp());
    history.add(new Operation(3, 3, 2, OperationType.INVOKE, "send", "new", "q0", "n0", null));
    add(LogOperations.LOOKUP, List.of("KEY", wanted, List.of()), null);

    assertThat(result().count(AnomalyKind.NOT_FOUND_BY_KEY)).isEqualTo(missed);
  }

  @ParameterizedTest
  @CsvSource({
    "q0, a, DUPLICATE",
    "q0, d,",
    "t__delay-g0-0, a,",
    "t__transaction-g0-0, d, UNCOMMITTED_VISIBLE"
  })
  void shouldLetOnlyAHeldOrUnansweredMessageAppearAtTheRestart(
      String topic, String value, @Nullable AnomalyKind kind) throws IOException {
    history.add(new Operation(0, 0, 2, OperationType.INVOKE, "send", value, topic, "n0", null));
    drainAndRestart();
    read(LogOperations.ROUND_READ, 0, "abc" + value);

    assertThat(result().anomalies().stream().map(found -> found.kind()).toList())
        .isEqualTo(kind == null ? List.of() : List.of(kind));
  }

  /** The messages a and b are sent after a restart of all brokers, and b is not found. */
  @ParameterizedTest
  @CsvSource({"a, FAIL", "c, PASS", "none, UNKNOWN"})
  void shouldLetATruncationHideKeysOnlyUntilTheIndexTakesOneAgain(String found, Verdict verdict)
      throws IOException {
    system = WithWaivers.APACHE;
    fault(Trait.SLOWS_NETWORK, "new", 0);
    for (String node : List.of("n1", "n0")) {
      add(new RoleChanged(node, "g0", BrokerRole.LEADER, OptionalLong.empty()));
    }
    add(new CaughtUp());
    for (String value : List.of("a", "b", "c")) {
      int at = history.size();
      history.add(new Operation(at, at, 2, OperationType.INVOKE, "send", value, "q0", "n0", null));
      List<Object> stored = List.of((long) at, value);
      history.add(
          new Operation(at + 1, at + 1, 2, OperationType.OK, "send", stored, "q0", "n0", null));
    }
    add(LogOperations.LOOKUP, List.of("KEY", "b", List.of()), null);
    if (!found.equals("none")) {
      add(LogOperations.LOOKUP, List.of("KEY", found, List.of(found)), null);
    }
    assertThat(result().verdict()).isEqualTo(verdict);
  }

  /** The master n0 has the offset 7 once the cluster is idle; -1 is an answer that is missing. */
  @ParameterizedTest
  @CsvSource({
    "7, 7, 1, PASS",
    "6, 7, 1, FAIL",
    "7, 0, 1, FAIL",
    "7, 7, 2, FAIL",
    "7, -1, 1, UNKNOWN"
  })
  void shouldWantIdleProgressCopiedAndStored(int copied, int stored, int copies, Verdict verdict)
      throws IOException {
    Script script =
        new Script().on("t__delay-g0-0").done("send", "1000ms-a", "1000ms-a").readToEnd("1000ms-a");
    script
        .event(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()))
        .event(new RoleChanged("n1", "g0", BrokerRole.FOLLOWER, OptionalLong.empty()));
    BiConsumer<String, Integer> progress =
        (node, offset) ->
            script
                .by(node)
                .on(LogOperations.PROGRESS)
                .done(
                    LogOperations.IDLE_STATE,
                    null,
                    offset == 0 ? Map.of() : Map.of("t@g/0", offset.toString()));
    progress.accept("n1", copied);
    progress.accept("n0", 7);
    script.event(new BrokersRestarted(false)).event(new BrokersRestarted(true)).on("t__delay-g0-0");
    script
        .done(
            LogOperations.ROUND_READ,
            0L,
            LongStream.range(0, copies).mapToObj(at -> List.of(at, "1000ms-a")).toList())
        .done(LogOperations.ROUND_READ_END, null, List.of(0L, (long) copies));
    progress.accept("n1", 7);
    if (stored >= 0) {
      progress.accept("n0", stored);
    }
    History.of(script.source()).forEach((line, _) -> history.add(line));
    system = WithWaivers.APACHE;
    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"true, PASS", "false, UNKNOWN"})
  void shouldWantAnOffsetThatTheRestartCouldLose(boolean any, Verdict verdict) throws IOException {
    Map<String, String> offsets = any ? Map.of("t@g/0", "7") : Map.of();
    Script script =
        new Script()
            .on(LogOperations.PROGRESS)
            .done(LogOperations.IDLE_STATE, null, offsets)
            .event(new BrokersRestarted(false))
            .event(new BrokersRestarted(true))
            .done(LogOperations.IDLE_STATE, null, offsets);
    History.of(script.source()).forEach((line, _) -> history.add(line));
    assertThat(result().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 0"})
  void shouldWantACommitForACopyThatTheRestartAdds(int commits, long duplicates)
      throws IOException {
    Script script = new Script().on("t__transaction-g0-0").done("send", "a", "a");
    for (int i = 0; i < commits; i++) {
      script.done("end", List.of("a", "commit"), List.of("a", "commit"));
    }
    restartAndRead(script.readToEnd("a"), List.of(List.of(0L, "a"), List.of(1L, "a")));

    assertThat(result().count(AnomalyKind.DUPLICATE)).isEqualTo(duplicates);
  }

  @ParameterizedTest
  @CsvSource({"FAIL, 1", "INFO, 0"})
  void shouldWantNoRefusedMessageAfterTheRestart(OperationType outcome, long found)
      throws IOException {
    Script script = new Script().on("t-g0-0").invoke(1, "send", "a").end(1, outcome, "a", "busy");
    restartAndRead(script.sent("b", 0).readToEnd("b"), List.of(List.of(0L, "b"), List.of(1L, "a")));

    assertThat(result().count(AnomalyKind.ABORTED_READ)).isEqualTo(found);
  }

  private void restartAndRead(Script script, List<?> served) throws IOException {
    script
        .event(new BrokersRestarted(false))
        .event(new BrokersRestarted(true))
        .done(LogOperations.ROUND_READ, 0L, served)
        .done(LogOperations.ROUND_READ_END, null, List.of(0L, (long) served.size()));
    History.of(script.source()).forEach((line, _) -> history.add(line));
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 1"})
  void shouldLetNoOffsetPassTheEndOfItsQueue(String after, long found) throws IOException {
    Script script =
        new Script()
            .on("t-g0-0")
            .readToEnd("a", "b")
            .on(LogOperations.PROGRESS)
            .done(LogOperations.IDLE_STATE, null, Map.of("t@g/0", "1"))
            .event(new BrokersRestarted(false))
            .event(new BrokersRestarted(true))
            .done(LogOperations.IDLE_STATE, null, Map.of("t@g/0", after));
    History.of(script.source()).forEach((line, _) -> history.add(line));

    assertThat(result().count(AnomalyKind.GROUP_OFFSET_REGRESSION)).isEqualTo(found);
  }

  @Test
  void shouldWantTheEndOfAQueueInRocksDbIfNoFileExpires() throws IOException {
    settings = Map.of("storeType", "defaultRocksDB", "fileReservedTime", "72");
    shouldWantIdleStateToOutlastFaults("the end of q", 0L, Trait.ENDS_PROCESS, true, 1);
  }
}
