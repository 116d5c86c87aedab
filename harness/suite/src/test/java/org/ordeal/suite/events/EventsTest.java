package org.ordeal.suite.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.availability.ClientImpact;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.findings.Labeller;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.summary.SummaryWriter;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.events.EventResult.EventStatus;
import org.ordeal.suite.events.EventSuite.SuiteResult;
import org.ordeal.suite.events.TestReport.TestedCluster;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.ProgramResult.Covered;
import org.ordeal.workloads.RehearsalWorkload;

class EventsTest {

  @ParameterizedTest
  @EnumSource(Topology.class)
  void shouldPlanEachEventAsARoundOfOneCluster(Topology topology) {
    assumeTrue(FuseSupport.probe().available(), "FUSE is missing.");
    RunSpec cluster = apache(topology);
    RunSpec series =
        Timetable.join(
                TestEvent.DEFAULT.stream().skip(1).map(e -> e.plan(cluster).schedule()).toList())
            .in(cluster);

    assertThat(Testbed.plan(series).timetable().rounds().size()).isEqualTo(7);
    assertThat(TestEvent.DEFAULT.getFirst().plan(cluster).testsAcknowledgements()).isTrue();
    assertThat(List.of(TestEvent.ADD_GROUP, TestEvent.REMOVE_GROUP))
        .allMatch(event -> event.plan(cluster).spec().groups() == 2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CONTROLLER   | kill | allAckInSyncStateSet=true, minInSyncReplicas=2
          CONTROLLER   | power-loss:all | allAckInSyncStateSet=true, flushDiskType=SYNC_FLUSH, minInSyncReplicas=2
          ASYNC_MASTER | disk-loss | brokerRole=SYNC_MASTER, inSyncReplicas=2
          SINGLE       | power-loss | flushDiskType=SYNC_FLUSH
          SINGLE       | disk-loss | ''
          DLEDGER      | power-loss:all | recheckReputOffsetFromCq=true
          """)
  void shouldProposeOnlySettingsThatHelp(Topology topology, TestEvent event, String settings) {
    assumeTrue(FuseSupport.probe().available(), "FUSE is missing.");
    RunSpec cluster = apache(topology);

    assertThat(Fix.of(cluster, List.of(result(event, Verdict.PASS, 5, false))).describe())
        .isEqualTo(settings);
    assertThat(Fix.of(cluster, List.of(result(event, Verdict.PASS, 0, true))).settings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, 0, true, KEPT, 'lost none of 9,310'",
    "PASS, 0, false, AT_RISK, these settings allow a loss",
    "PASS, 21, false, LOST, 'lost 21 of 9,310, as these settings allow'",
    "FAIL, 21, true, FAILED, New: this failure",
    "UNKNOWN, 0, true, UNPROVEN, the reason"
  })
  void shouldCallOnlyAKeptGuaranteeSafe(
      Verdict verdict, long lost, boolean guaranteed, EventStatus outcome, String text) {
    EventResult result = result(TestEvent.KILL, verdict, lost, guaranteed);

    assertThat(result.outcome()).isEqualTo(outcome);
    assertThat(printed(report(false, result))).contains(text);
    assertThat(report(false, result).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldNotPassWithAnEventLeftOutOrWithErrorsInTheFiles() {
    EventResult kept = result(TestEvent.KILL, Verdict.PASS, 0, true);
    TestReport partial =
        report(
            false,
            kept,
            EventResult.open(TestEvent.POWER_ALL, EventStatus.NOT_TRIED, "No FUSE.", ""));

    assertThat(partial.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(partial.headline()).isEqualTo("1 of 2 events could not be tested.");
    assertThat(report(true, kept).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldSayWhatThePassOfAProgramCovers() {
    var covered = Set.of(Covered.CONSUMPTION, Covered.FAILED_SEND);
    var program = new ProgramResult(List.of(), List.of(), List.of(), List.of(), covered, 0, false);
    var events = List.of(result(TestEvent.KILL, Verdict.PASS, 0, true));
    var suite = new SuiteResult(events, List.of(), null, Map.of(TestEvent.KILL, program));
    var cluster = new TestedCluster("shop", "ordeal test", false, List.of());

    assertThat(new TestReport(cluster, suite, new Fix(Map.of()), List.of(), null).headline())
        .contains(
            "Checked in the program: consumption.",
            "Not checked: processing, accepted keys, unique effects, order, your check",
            "Happened: failed send.",
            "Never happened: redelivery, transaction check.");
  }

  @Test
  void shouldSayThatOnlySomeEventsWereAskedFor() {
    assertThat(report(false, result(TestEvent.KILL, Verdict.PASS, 0, true)).headline())
        .endsWith("lost in the chosen events; the rest was not tested.");
    assertThat(report(false).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldKeepTheFailureAndNameNoCostIfTheFixCannotBeTried() {
    TestReport first = report(false, result(TestEvent.KILL, Verdict.FAIL, 21, true));
    SuiteResult after =
        EventSuite.orNotTried(
            first.before(),
            () -> {
              throw new EnvironmentException("No broker started.");
            });
    TestReport both =
        new TestReport(first.subject(), first.before(), first.fix(), List.of(), after);

    assertThat(both.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(printed(both))
        .contains("No broker started.", "The cost is not known")
        .doesNotContain("longest outage");
  }

  @Test
  void shouldNotTakeLuckOrDoubtForAnImprovement() {
    EventResult lost = result(TestEvent.KILL, Verdict.PASS, 21, false);

    assertThat(result(TestEvent.KILL, Verdict.PASS, 0, true).betterThan(lost)).isTrue();
    assertThat(result(TestEvent.KILL, Verdict.PASS, 0, false).betterThan(lost)).isFalse();
    assertThat(result(TestEvent.KILL, Verdict.UNKNOWN, 0, true).betterThan(lost)).isFalse();
  }

  @Test
  void shouldShowBeforeAndAfterOnAnEscapedPage(@TempDir Path store) throws IOException {
    TestReport first = report(false, result(TestEvent.KILL, Verdict.PASS, 21, false));
    SuiteResult after =
        new SuiteResult(
            List.of(result(TestEvent.KILL, Verdict.PASS, 0, true)), List.of(), null, Map.of());
    TestReport both =
        new TestReport(first.subject(), first.before(), first.fix(), List.of("+a=b"), after);

    assertThat(first.advice()).containsExactly("To keep more: a=b.  Try it: ordeal test --fix");
    assertThat(new SummaryWriter(both.summary(store)).write(store))
        .content()
        .contains(
            "&lt;title&gt;",
            "The fix helped: with a=b, missing acknowledged messages fell from 21 to 0",
            "lost none of",
            "href=\"./r\"",
            "no outage was measured");
    assertThat(new SummaryWriter(first.summary(store)).write(store))
        .content()
        .doesNotContain("with the fix");
    assertThat(Documents.text(both)).contains("\"verdict\"", "\"headline\"");
  }

  @ParameterizedTest
  @CsvSource({
    "true, 90, 0, KEPT, 'missed 0 stored messages and got 4 twice'",
    "true, 90, 3, UNPROVEN, missed 3 stored",
    "false, 90, 3, LOST, missed 3 stored"
  })
  void shouldNotCallKeptWhatTheConsumerLacks(
      boolean guaranteed, long got, long missed, EventStatus status, String text) {
    EventResult result =
        result(TestEvent.KILL, Verdict.PASS, 0, guaranteed)
            .seenBy(new ClientImpact(Map.of(), null, Map.of("g", new GroupCounts(got, missed, 4))));
    assertThat(result.outcome()).isEqualTo(status);
    assertThat(result.messages()).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "200, went on",
    "2100, was out for 2.1 s",
    "29000, (pollNameServerInterval=1000 shortens that)"
  })
  void shouldNameTheClientSettingOnlyWhereTheClientIsSlowerThanTheCluster(long millis, String end) {
    var seen =
        new ClientImpact(
            Map.of("[REJECTREQUEST]system busy", 82L), new Window(0, millis * 1_000_000), Map.of());
    var stall =
        new EventResult(
            TestEvent.STALL,
            EventStatus.KEPT,
            "",
            "writes resumed",
            0,
            true,
            2_000_000_000L,
            List.of(),
            Map.of(),
            seen,
            "");
    assertThat(stall.text()).endsWith(end);
    assertThat(stall.details().getLast()).contains("82 [REJECTREQUEST]system busy");
  }

  @ParameterizedTest
  @CsvSource({
    "FAIL, 0, true, The fix helped:, What remains",
    "PASS, 170, false, The fix did not help:, What remains",
    "UNKNOWN, 0, true, It is not known whether, Not known"
  })
  void shouldSayInOneSentenceWhetherTheFixHelped(
      Verdict verdict, long lost, boolean guaranteed, String answer, String rest) {
    TestReport first = report(false, result(TestEvent.POWER_ALL, Verdict.FAIL, 182, false));
    var after =
        new SuiteResult(
            List.of(result(TestEvent.POWER_ALL, verdict, lost, guaranteed)),
            List.of(),
            null,
            Map.of());
    List<String> advice =
        new TestReport(first.subject(), first.before(), first.fix(), List.of(), after).advice();
    assertThat(advice.getFirst()).startsWith(answer);
    assertThat(advice.get(1)).contains(rest);
  }

  @Test
  void shouldChangeNameServersFirstAndTheMasterLast() {
    RunSpec old = apache(Topology.ASYNC_MASTER).withSystem("rocketmq:4.9.7");
    RunSpec run = old.withRollout(new RunSpec.Rollout("rocketmq:5.5.1", old.cluster()));
    RunPlan plan = TestEvent.CHANGE.plan(run);

    assertThat(plan.schedule().faults().getFirst().nodes())
        .containsExactly("ns2", "ns1", "ns0", "n1", "n0");
    assertThat(plan.needs().upgradeTo()).contains("rocketmq:5.5.1");
    assertThat(TestEvent.KILL.plan(run).request().rollout()).isNull();
  }

  @Test
  void shouldProposeNoKeyThatTheReleaseLacks() {
    RunSpec old = apache(Topology.ASYNC_MASTER).withSystem("rocketmq:4.9.7");
    assertThat(Fix.of(old, List.of(result(TestEvent.DISK, Verdict.PASS, 5, false))).describe())
        .isEqualTo("brokerRole=SYNC_MASTER");
  }

  private static RunSpec apache(Topology topology) {
    return RunSpec.of("durability")
        .withSystem("rocketmq:5.5.1")
        .withClients(2)
        .withCluster(Servers.of(topology, Flush.ASYNC));
  }

  @Test
  void shouldBeginTheHeadlineOfAnInterruptedTestWithThat() {
    EventResult kept = result(TestEvent.KILL, Verdict.PASS, 0, true);
    EventResult left =
        EventResult.open(TestEvent.DISK, EventStatus.NOT_TRIED, EventSuite.INTERRUPTED, "");

    assertThat(report(false, kept, left).headline())
        .startsWith("The test was interrupted after 1 of 2 events.");
    assertThat(report(false, kept).headline()).doesNotContain("interrupted");
  }

  private static TestReport report(boolean broken, EventResult... results) {
    return new TestReport(
        new TestedCluster("<title>", "ordeal test", broken, List.of("A caveat.")),
        new SuiteResult(List.of(results), List.of(), null, Map.of()),
        new Fix(Map.of("a", "b")),
        List.of(),
        null);
  }

  static EventResult result(TestEvent event, Verdict verdict, long lost, boolean guaranteed) {
    return EventResult.of(event, round(verdict, lost), guaranteed, true, "r/x.html");
  }

  static Results round(Verdict verdict, long lost, FaultRecord... faults) {
    return new Results(
        verdict,
        verdict.exitCode(),
        "the reason",
        MessageCounts.of(Map.of("acknowledged", 9_310L, "lost", lost)),
        Obligations.NONE,
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(faults),
        verdict == Verdict.FAIL
            ? List.of(new Failure("lost", Map.of(AnomalyKind.LOST, lost)))
            : List.of(),
        List.of(),
        List.of(),
        AckTable.NONE,
        MessageExposure.NONE,
        DeliveryFigures.NONE,
        List.of(),
        Set.of());
  }

  @Test
  void shouldNotCallKeptWhatAKnownDefectCanLose() {
    RunSpec hardened =
        new Fix(Map.of("allAckInSyncStateSet", "true", "flushDiskType", "SYNC_FLUSH"))
            .apply(apache(Topology.CONTROLLER));
    EventResult lucky = result(TestEvent.POWER_ALL, Verdict.PASS, 0, true);

    assertThat(lucky.despite(TestEvent.KILL.risks(TestEvent.KILL.plan(hardened)))).isEqualTo(lucky);
    assertThat(
            printed(
                report(
                    false,
                    lucky.despite(TestEvent.POWER_ALL.risks(TestEvent.POWER_ALL.plan(hardened))))))
        .contains("can lose some", "(truncated-synced)");
  }

  @Test
  void shouldProveNoRolloutOfStoresWithoutVolumes() {
    SuiteResult kill =
        new SuiteResult(
            List.of(result(TestEvent.KILL, Verdict.PASS, 0, true)), List.of(), null, Map.of());
    SuiteResult restart =
        new SuiteResult(
            List.of(result(TestEvent.RESTART, Verdict.PASS, 0, true)), List.of(), null, Map.of());

    assertThat(kill.withoutVolumes().verdict()).isEqualTo(Verdict.PASS);
    assertThat(restart.withoutVolumes().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotPassOffItsOwnRestartAsAFailOver() {
    assertThat(EventResult.of(TestEvent.KILL, round(Verdict.PASS, 0), true, false, "").writes())
        .startsWith("no fail-over");
  }

  @Test
  void shouldCountAnEndOfLossesAsBetterButNotAYoungerDisk() {
    EventResult before = result(TestEvent.DISK, Verdict.FAIL, 600, false);

    assertThat(result(TestEvent.DISK, Verdict.FAIL, 200, true).betterThan(before)).isFalse();
    assertThat(result(TestEvent.DISK, Verdict.FAIL, 0, true).betterThan(before)).isTrue();
    assertThat(result(TestEvent.DISK, Verdict.FAIL, 0, false).betterThan(before)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, 0", "FAIL, 21"})
  void shouldCallAnEventThatDidNotHappenNotTestedAndKeepALoss(Verdict verdict, long lost) {
    var refused =
        new FaultRecord(
            "kill",
            FaultTraits.UNKNOWN,
            FaultTarget.LEADER,
            List.of(),
            Map.of(),
            0,
            null,
            false,
            List.of(),
            Map.of());
    EventResult result =
        EventResult.of(TestEvent.KILL, round(verdict, lost, refused), true, true, "");
    assertThat(result.text()).contains("not seen to happen").doesNotContain("took over");
    assertThat(report(false, result).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"true, FAILED", "false, FAILED_UNTESTED"})
  void shouldFailAnEventOnlyIfTheFailureNamesAFault(boolean named, EventStatus status) {
    var evidence =
        new Results.FailureEvidence(
            named ? List.of(1L) : List.of(), List.of("lost"), null, List.of(), null);
    var failure =
        new Failure(
            "Gone.", Map.of(AnomalyKind.LOST, 1L), List.of(), null, null, null, null, evidence);
    Results round = round(Verdict.FAIL, 1).withFailures(List.of(failure));

    assertThat(EventResult.of(TestEvent.KILL, round, true, true, "").outcome()).isEqualTo(status);
  }

  /** A master and slave of 4.9.7: all lose power, then the master loses its disk. */
  @Test
  void shouldKeepTheResultOfAnEventAlthoughALaterOneDamagesTheCluster() throws IOException {
    var run =
        new RunDirectory(Path.of("src/test/resources/org/ordeal/suite/events/loss-then-damage"));
    List<Results> rounds = Labeller.of(Judge.of(run)).rounds(CheckBudget.standard());
    EventResult power = EventResult.of(TestEvent.POWER_ALL, rounds.getFirst(), false, false, "");
    EventResult disk = EventResult.of(TestEvent.DISK, rounds.getLast(), true, false, "");

    assertThat(power.what()).startsWith("lost 40 of 581");
    assertThat(power.writes())
        .as("long after the master was back")
        .contains("resumed 19.7 s after the fault was lifted");
    assertThat(disk.advice())
        .filteredOn(line -> line.contains("(slave-ahead)"))
        .singleElement()
        .asString()
        .contains("lacks the end of a queue");

    // The emptied master has not used the offsets of these later messages again.
    History unconsumed =
        History.of(HistorySource.of(run.history()))
            .only(op -> !(op instanceof Op.ConsumeOp && op.startNanos() > 49_000_000_000L));
    assertThat(
            Judge.of(run, HistoryChecks.byName(), unconsumed)
                .judge(CheckBudget.standard())
                .violations())
        .contains("never-delivered");
  }

  @Test
  void shouldKeepAMasterDownUntilDefaultClientsHaveMoved() {
    RunSpec test = RunSpec.of(RehearsalWorkload.NAME).withSystem("rocketmq:5.5.1");

    assertThat(TestEvent.KILL.plan(test).schedule().faults().getLast().durationMillis())
        .isEqualTo(45_000);
  }

  @Test
  void shouldMeasureSpeedApartFromTheEvents() {
    assumeTrue(FuseSupport.probe().available(), "FUSE is missing.");
    RunSpec cluster = apache(Topology.DLEDGER).withWarmUp(Duration.ofMinutes(5));

    RunPlan speed = TestEvent.SPEED.plan(cluster);

    assertThat(speed.request().load().warmUp()).hasMinutes(5);
    assertThat(speed.dialsDirectly()).isTrue();
    assertThat(speed.needs().disks()).isNull();
    assertThat(speed.schedule().faults()).isEmpty();
    assertThat(TestEvent.KILL.plan(cluster).request().load().measuresSpeed()).isFalse();
    assertThat(TestEvent.KILL.plan(cluster).needs().disks()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"PASS, 0", "FAIL, 3", "UNKNOWN, 0"})
  void shouldKeepTheVerdictOfTheRunThatMeasuresSpeed(Verdict verdict, long lost) {
    assertThat(report(false, result(TestEvent.SPEED, verdict, lost, true)).verdict())
        .isEqualTo(verdict);
  }

  private static String printed(TestReport report) {
    return String.join("\n", new SummaryWriter(report.summary(Path.of("store"))).lines());
  }

  @ParameterizedTest
  @CsvSource({
    "kill:master, kill:leader, 10000",
    "rolling-restart, rolling-restart:all, 0",
    "disk-stall, disk-stall:leader, 8000",
    "power-loss, power-loss:leader, 10000",
    "power-loss:all, power-loss:all, 2000",
    "disk-loss, disk-loss:leader, 10000",
    "add-group, add-group:last-group, 15000",
    "upgrade, upgrade:all, 15000",
    "cut-off, partition:leader-site, 10000",
    "pause, pause:leader, 10000",
    "kill-ahead, kill:leader, 10000"
  })
  void shouldTakeAnyFaultAsAnEvent(TestEvent event, String fault, long millis) {
    var last =
        event
            .plan(RunSpec.of("durability").withSystem("rocketmq:5.5.1"))
            .schedule()
            .faults()
            .getLast();

    assertThat(last.fault() + ":" + last.target()).isEqualTo(fault);
    assertThat(last.durationMillis()).isEqualTo(millis);
  }
}
