package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.HdrHistogram.HistogramLogReader;
import org.assertj.core.api.ThrowingConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunCost;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.Seal;
import org.ordeal.model.store.SealState;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.FakeFault;
import org.ordeal.runner.plan.FakeFault.Conduct;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.run.FakeWorld.Flaw;
import org.ordeal.verdict.Judge;

/** A whole run around a cluster, clients and faults that are pretended. */
class RunTest {

  private static final Schedule KILL =
      schedule(
          new Schedule.Entry(600, 500, "kill", FaultTarget.LEADER, List.of(), Map.of())
              .declaring(SampleFaults.traits("kill", Map.of())));

  private static final Schedule CUT =
      schedule(
          new Schedule.Entry(600, 500, "power-loss", FaultTarget.ALL, List.of("n0"), Map.of())
              .declaring(SampleFaults.traits("power-loss", Map.of())));

  private static final Schedule LATE_CUT =
      schedule(
          new Schedule.Entry(
                  600,
                  500,
                  "power-loss",
                  FaultTarget.ALL,
                  List.of("n0"),
                  Map.of("setup", "durable"))
              .declaring(SampleFaults.traits("power-loss", Map.of("setup", "durable"))));

  @TempDir private Path store;
  private Duration recovery = Duration.ofSeconds(1);

  @Test
  void shouldSealItsStagesAndNotPassAgainOnceAnyEvidenceHasChanged() throws Exception {
    RunDirectory run =
        run(new FakeWorld(Flaw.NONE), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC)
            .directory();

    Seal seal = ((SealState.Intact) Seal.verify(run.path())).seal();
    assertThat(seal.verdict()).isEqualTo(Verdict.PASS);
    assertThat(seal.stages())
        .map(Seal.PlannedStage::name)
        .containsExactly("load", "final-read", "closing-restart");
    assertThat(seal.files())
        .containsKeys("run.json", "history.jsonl", "evidence.json", "results.json");
    assertThat(Judge.of(run).judge(CheckBudget.standard()).inconclusive())
        .noneMatch(why -> why.kind() == InconclusiveReason.Kind.DAMAGED_EVIDENCE);
    for (String name : seal.files().keySet()) {
      String whole = Files.readString(run.file(name));
      Files.writeString(run.file(name), whole + "\n");
      Results changed = Judge.of(run).judge(CheckBudget.standard());
      assertThat(changed.verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(changed.reason()).contains(name);
      Files.writeString(run.file(name), whole);
    }
    try (var other = new GZIPOutputStream(Files.newOutputStream(run.file("history.jsonl.gz")))) {
      Files.copy(run.file("history.jsonl"), other);
    }
    assertThat(Judge.of(run).judge(CheckBudget.standard()).reason())
        .contains("history.jsonl.gz was added after the seal");
    Files.delete(run.file("history.jsonl.gz"));
    Files.delete(run.file(Seal.NAME));
    assertThat(Judge.of(run).judge(CheckBudget.standard()).reason())
        .startsWith("The run proves nothing: The run has no seal.json");
  }

  @Test
  void shouldBeJudgedFromTheFilesOfItsClientsIfItWasKilled() throws Exception {
    RunOutcome whole =
        run(new FakeWorld(Flaw.NONE), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
    RunDirectory run = whole.directory();
    assertThat(KilledRun.history(run)).isEmpty();
    for (String name : List.of(Seal.NAME, "results.json", "evidence.json", "history.jsonl")) {
      Files.delete(run.file(name));
    }

    Results results =
        Judge.of(run, KilledRun.history(run).orElseThrow()).judge(CheckBudget.standard());

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.messages().acknowledged())
        .isEqualTo(whole.results().messages().acknowledged());
  }

  @Test
  void shouldStoreTheHistoryOfASimulationThatBrokeOffFromTheFilesOfItsClients() throws Exception {
    RunOutcome whole =
        run(new FakeWorld(Flaw.NONE), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
    RunDirectory run = whole.directory();
    for (String name : List.of(Seal.NAME, "results.json", "evidence.json", "history.jsonl")) {
      Files.delete(run.file(name));
    }
    RunFacts facts = new RunFacts();
    facts.addInconclusive("The JVM of the simulation ended.");

    Results results =
        RunResults.of(run, Progress.onlyVerdicts(_ -> {}))
            .conclude(KilledRun.recorded(run, 0), facts.evidence())
            .results();

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.messages().acknowledged())
        .isEqualTo(whole.results().messages().acknowledged());
  }

  @Test
  void shouldPassWhereEveryAcknowledgedMessageIsRead() throws Exception {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    RunOutcome outcome = run(world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);

    Results results = outcome.results();
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(outcome.exitCode()).isEqualTo(ExitCode.PASS);
    assertThat(results.messages().acknowledged())
        .isPositive()
        .isEqualTo(results.messages().attempted());
    assertThat(results.faults())
        .singleElement()
        .matches(f -> f.tookEffect() && f.endNanos() != null);
    assertThat(world.closed).hasValue(1);
    assertThat(world.routedNanos.get())
        .as("wait for routes")
        .isGreaterThan(results.faults().getFirst().startNanos());

    RunDirectory run = outcome.directory();
    assertThat(store.resolve("latest").toRealPath()).isEqualTo(run.path().toRealPath());
    assertThat(run.readResults().verdict()).isEqualTo(Verdict.PASS);
    RunInfo info = run.info();
    assertThat(info.seed()).isEqualTo(42);
    assertThat(info.guarantee()).contains("must keep every acknowledged message");
    Schedule executed = ScheduleFile.read(run.executed());
    assertThat(executed.faults())
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.nodes()).containsExactly("n0");
              assertThat(entry.roles()).containsExactly(Schedule.Role.LEADER);
              assertThat(entry.when()).isNotNull();
              assertThat(entry.atMillis()).isEqualTo(600);
            });
    assertThat(Files.readString(run.history()))
        .contains("\"nemesis\"")
        .contains("\"role\"")
        .contains("\"kill\"");
    try (HistogramLogReader log = new HistogramLogReader(run.latency().toFile())) {
      assertThat(log.nextIntervalHistogram().getTag()).startsWith("send-warm-up");
    }
  }

  @Test
  void shouldAgeOnlyTheFilesBeforeThatOfTheFirstProbeAndNotPassIfTheyStay() {
    List<Path> stores = new CopyOnWriteArrayList<>();
    Map<String, Long> modified = new ConcurrentHashMap<>();
    Progress progress =
        _ ->
            stores.stream()
                .limit(1)
                .flatMap(one -> Stream.of(one.resolve("log0"), one.resolve("log1")))
                .filter(Files::exists)
                .forEach(one -> modified.put(one.toFile().getName(), one.toFile().lastModified()));

    Results results =
        runWithOldStore(
            one -> stores.add(Files.createFile(one.resolve("log0")).getParent()), progress);

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("No file of n0, n1, n2 expired within 90 s.");
    assertThat(results.tested(GuaranteeKind.EXPIRY)).isFalse();
    long lastMonth = System.currentTimeMillis() - Duration.ofDays(30).toMillis();
    assertThat(modified.get("log0")).isLessThan(lastMonth);
    assertThat(modified.get("log1")).isGreaterThan(lastMonth);
  }

  @Test
  void shouldPassOnceItHasSeenFilesExpire() {
    List<Path> old = new CopyOnWriteArrayList<>();
    Progress deleting =
        line ->
            old.stream()
                .limit(line.contains("expire") ? 1 : 0)
                .forEach(file -> file.toFile().delete());

    Results results =
        runWithOldStore(one -> old.add(Files.createFile(one.resolve("log0"))), deleting);

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.tested(GuaranteeKind.EXPIRY)).isTrue();
  }

  @Test
  void shouldPassWithoutFaultDisksOnlyIfNobodyStatedSyncFlush() {
    RunSpec plain =
        request("durability", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.DOCUMENTED, 20);

    Results unstated =
        runWith(new FakeWorld(Flaw.NONE), Conduct.TAKES, plain, _ -> {}, new Interruption())
            .results();
    Results stated =
        runWith(
                new FakeWorld(Flaw.NONE),
                Conduct.TAKES,
                plain.withStatedFlush(),
                _ -> {},
                new Interruption())
            .results();

    assertThat(unstated.verdict()).isEqualTo(Verdict.PASS);
    assertThat(unstated.reason())
        .contains("Not tested: the flush mode")
        .doesNotContain("SYNC_FLUSH");
    assertThat(unstated.guarantees())
        .map(GuaranteeStatus::kind)
        .containsExactly(GuaranteeKind.values());
    assertThat(unstated.tested(GuaranteeKind.RESTART)).isTrue();
    assertThat(stated.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(stated.reason()).contains("asked to test the flush mode");
    assertThat(InconclusiveReason.spoiled(stated.inconclusive())).isFalse();
  }

  @Test
  void shouldNotPassWithoutAFileThatCanExpire() {
    Results results = runWithOldStore(_ -> {}, _ -> {});

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("could make no log file of g0 old");
  }

  @Test
  void shouldNotPassIfTheOldQueuesCannotBeSynced() {
    Results results =
        runWithOldStore(
            one -> {
              Files.createFile(one.resolve("log0"));
              Path queues = Files.createDirectories(one.resolve("consumequeue/ordeal-past"));
              Files.createSymbolicLink(queues.resolve("0"), one.resolve("missing"));
            },
            _ -> {});

    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("ordeal-past");
  }

  /** Runs with the first seed that makes files expire. */
  private Results runWithOldStore(ThrowingConsumer<Path> fillStore, Progress progress) {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    world.fillStore = fillStore;
    Schedule longer = new Schedule(42, 30_000, KILL.faults());
    RunSpec request =
        request("durability", Topology.DLEDGER, Flush.SYNC, longer, Requirement.DOCUMENTED, 20);
    RunSpec old =
        LongStream.range(1, 100)
            .mapToObj(request::withSeed)
            .map(one -> plan(world, one))
            .filter(plan -> plan.store().pastBytes(plan.configuration()) > 0)
            .map(RunPlan::request)
            .findFirst()
            .orElseThrow();
    return runWith(world, Conduct.TAKES, old, progress, new Interruption()).results();
  }

  @Test
  void shouldLoadHalfOfWhatTheClusterCarriesUnderAFullLoad() throws Exception {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    RunSpec unrated =
        request("durability", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.DOCUMENTED, null);
    RunOutcome outcome =
        runWith(world, Conduct.TAKES, unrated.withFullLoad(true), _ -> {}, new Interruption());

    assertThat(outcome.results().verdict()).isEqualTo(Verdict.PASS);
    assertThat(world.ratePerSecond).isBetween(199.0, 201.0);
    RunInfo info = outcome.directory().info();
    assertThat(info.spec().load().rate()).isEqualTo((int) world.ratePerSecond);
    assertThat(info.setup().carriedPerSecond()).isNotNull();
    assertThat(RunCost.of(outcome.directory(), outcome.results()))
        .as("the figures of cold JVMs")
        .extracting(RunCost::carriedPerSecond, RunCost::sendP99Millis, RunCost::quietP99Millis)
        .containsOnlyNulls();
  }

  @ParameterizedTest
  @CsvSource({"60,", "120, 400"})
  void shouldPublishARateOnlyFromASteadyState(int warmUpSeconds, @Nullable Long published)
      throws Exception {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    RunSpec spec =
        request("durability", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.DOCUMENTED, null)
            .withWarmUp(Duration.ofSeconds(warmUpSeconds));
    RunOutcome outcome = runWith(world, Conduct.TAKES, spec, _ -> {}, new Interruption());

    assertThat(world.ratePerSecond).isEqualTo(100);
    assertThat(RunCost.of(outcome.directory(), outcome.results()).carriedPerSecond())
        .isEqualTo(published);
  }

  @Test
  void shouldLoadModestlyWithoutAWarmUpWhereNobodySetsARate() throws Exception {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    RunSpec unrated =
        request("durability", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.DOCUMENTED, null);
    RunInfo info =
        runWith(world, Conduct.TAKES, unrated, _ -> {}, new Interruption()).directory().info();

    assertThat(world.ratePerSecond).isEqualTo(100);
    assertThat(info.spec().load().rate()).isEqualTo(100);
    assertThat(info.setup().carriedPerSecond()).isNull();
  }

  @Test
  void shouldLoadOnUntilAFaultThatWaitsForARecoveryIsHealed() {
    recovery = Duration.ofMinutes(1);
    Schedule.Entry kill = KILL.faults().getFirst();
    Trigger late = new Trigger(Schedule.Event.HEALED, 0, null, 1, 1_000);
    Schedule schedule = new Schedule(42, 2_000, List.of(kill, kill.when(late)));

    RunOutcome outcome =
        run(new FakeWorld(Flaw.NONE), Conduct.TAKES, schedule, Requirement.DOCUMENTED, Flush.SYNC);

    assertThat(outcome.results().verdict()).as(outcome.results().reason()).isEqualTo(Verdict.PASS);
    Schedule executed = ScheduleFile.read(outcome.directory().executed());
    assertThat(executed.faults().getLast().atMillis()).isBetween(2_000L, executed.durationMillis());
  }

  @Test
  void shouldNotPassWhereAFaultWaitsForARecoveryInVain() {
    Schedule.Entry kill = KILL.faults().getFirst();
    Trigger never = new Trigger(Schedule.Event.HEALED, 0, null, Long.MAX_VALUE, 0);
    Schedule schedule = schedule(kill, kill.when(never));

    for (Flaw flaw : List.of(Flaw.NONE, Flaw.ACKNOWLEDGES_NOTHING)) {
      Results results =
          run(new FakeWorld(flaw), Conduct.TAKES, schedule, Requirement.DOCUMENTED, Flush.SYNC)
              .results();
      assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
      assertThat(results.faults().getLast().tookEffect()).isFalse();
    }
  }

  @Test
  void shouldLoadOnlyWhenEveryReplicaKnowsTheTopics() {
    FakeWorld world = new FakeWorld(Flaw.A_REPLICA_LEARNS_OF_TOPICS_LATE);
    RunOutcome outcome = run(world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(outcome.results().verdict()).isEqualTo(Verdict.PASS);
    assertThat(world.asked).hasValue(3);

    FakeWorld quick = new FakeWorld(Flaw.NONE);
    run(quick, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(quick.asked).hasValue(1);
  }

  @Test
  void shouldFailWhereAnAcknowledgedMessageIsLost() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.LOSES_MESSAGES),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.results().verdict()).isEqualTo(Verdict.FAIL);
    assertThat(outcome.results().messages().lost()).isEqualTo(1);
    assertThat(outcome.exitCode().number()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"LOSES_MESSAGES, 1", "SHOWS_MESSAGES_AFTER_A_RESTART, 2"})
  void shouldEndWithTheClosingRestartThoughMessagesAreMissing(Flaw flaw, int restarts)
      throws Exception {
    RunOutcome outcome =
        run(new FakeWorld(flaw), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);

    String[] parts = Files.readString(outcome.directory().history()).split("restart-brokers", -1);
    assertThat(parts).hasSize(2 * restarts + 1);
    assertThat(parts[2 * restarts]).contains("review-end");
  }

  @Test
  void shouldLookASecondTimeBeforeItCallsAMessageLost() throws Exception {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.SHOWS_MESSAGES_AFTER_A_RESTART),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.results().messages().lost()).isZero();
    assertThat(Files.readString(outcome.directory().history())).contains("restart-brokers");
  }

  @Test
  void shouldPermitALossThatNobodyGuaranteedAgainst() {
    RunOutcome permitted =
        run(
            new FakeWorld(Flaw.LOSES_MESSAGES),
            Conduct.TAKES,
            CUT,
            Requirement.DOCUMENTED,
            Flush.ASYNC);
    assertThat(permitted.results().verdict()).isEqualTo(Verdict.PASS);
    assertThat(permitted.results().messages().lost()).isEqualTo(1);
    assertThat(permitted.results().reason()).contains("waived");

    RunOutcome required =
        run(new FakeWorld(Flaw.LOSES_MESSAGES), Conduct.TAKES, CUT, Requirement.KEEPS, Flush.ASYNC);
    assertThat(required.exitCode().number()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "SYNC, true, false, true",
    "ASYNC, true, false, true",
    "SYNC, false, false, false",
    "SYNC, true, true, false"
  })
  void shouldUseFaultDisksWithFuseUnlessTheRunMeasuresSpeed(
      Flush flush, boolean fuse, boolean speed, boolean disks) {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    if (!fuse) {
      world.offers.remove(FaultRequirement.DISK);
    }
    RunSpec spec =
        request("durability", Topology.DLEDGER, flush, KILL, Requirement.DOCUMENTED)
            .withWarmUp(speed ? Duration.ofMinutes(1) : null);

    assertThat(plan(world, spec).needs().disks() != null).isEqualTo(disks);
    assertThat(plan(world, spec).needs().hasDiskFaults()).isFalse();
  }

  @Test
  void shouldShowWhatTheCanarySaidOfTheDisks() {
    RunOutcome outcome =
        run(new FakeWorld(Flaw.NONE), Conduct.TAKES, CUT, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(outcome.results().verdict()).isEqualTo(Verdict.PASS);
    assertThat(outcome.results().checks())
        .hasEntrySatisfying(
            "disk-canary", proof -> assertThat(proof.verdict()).isEqualTo(Verdict.PASS));
    FakeWorld noFuse = new FakeWorld(Flaw.NONE);
    noFuse.offers.remove(FaultRequirement.DISK);
    RunOutcome without = run(noFuse, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(without.results().checks()).doesNotContainKey("disk-canary");
  }

  @Test
  void shouldGiveNoVerdictOnDisksThatTheCanaryDidNotProve() {
    for (Flaw flaw :
        List.of(
            Flaw.A_DISK_KEEPS_WHAT_WAS_NOT_FORCED, Flaw.NO_CANARY, Flaw.NO_CANARY_OF_ALL_DISKS)) {
      RunOutcome outcome =
          run(new FakeWorld(flaw), Conduct.TAKES, CUT, Requirement.DOCUMENTED, Flush.SYNC);
      assertThat(outcome.exitCode().number()).isEqualTo(2);
      assertThat(outcome.results().reason())
          .contains("self-test failed")
          .contains(flaw == Flaw.NO_CANARY_OF_ALL_DISKS ? "all brokers together" : "n0");
      assertThat(outcome.results().messages().attempted()).isZero();
    }
  }

  @Test
  void shouldLoadNothingWhereDiskFaultsWouldMissALog() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.A_LOG_IS_NOT_ON_ITS_DISK),
            Conduct.TAKES,
            CUT,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason())
        .contains("The commit log of n1 is not on its fault disk");
    assertThat(outcome.results().messages().attempted()).isZero();

    RunOutcome elsewhere =
        run(
            new FakeWorld(Flaw.A_LOG_IS_NOT_ON_ITS_DISK),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(elsewhere.exitCode()).isEqualTo(ExitCode.PASS);
  }

  @Test
  void shouldWriteEveryDiskBackBeforeTheLoadOnlyWhereAPowerLossAsksForIt() {
    FakeWorld young = new FakeWorld(Flaw.NONE);
    run(young, Conduct.TAKES, CUT, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(young.writtenBack).isEmpty();

    FakeWorld old = new FakeWorld(Flaw.NONE);
    assertThat(run(old, Conduct.TAKES, LATE_CUT, Requirement.DOCUMENTED, Flush.SYNC).exitCode())
        .isEqualTo(ExitCode.PASS);
    assertThat(old.writtenBack).containsExactly("n0", "n1", "n2");
  }

  @Test
  void shouldLoadNothingWhereADiskCannotBeWrittenBack() {
    FakeWorld world = new FakeWorld(Flaw.NEVER_COMES_BACK_WITH_DEAD_DISKS);
    RunOutcome outcome = run(world, Conduct.TAKES, LATE_CUT, Requirement.DOCUMENTED, Flush.SYNC);
    assertThat(outcome.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(outcome.results().reason()).contains("the disk of n0 was not written back");
    assertThat(world.loadBegan).isFalse();
  }

  @Test
  void shouldNotPassWithoutEvidenceOfAFault() {
    for (Conduct conduct : List.of(Conduct.LEAVES_NO_EVIDENCE, Conduct.CANNOT_BE_INJECTED)) {
      RunOutcome outcome =
          run(new FakeWorld(Flaw.NONE), conduct, KILL, Requirement.DOCUMENTED, Flush.SYNC);
      assertThat(outcome.exitCode().number()).isEqualTo(2);
      assertThat(outcome.results().reason())
          .contains("no evidence that the planned fault kill:leader took");
    }
  }

  @Test
  void shouldFailAClusterThatNeverComesBack() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.NEVER_COMES_BACK),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(1);
    assertThat(outcome.results().unrecovered()).containsExactly("g0");
    assertThat(outcome.results().reason())
        .contains("No route info of this topic")
        .contains("Last log lines of n0:\nthe last line of n0")
        .contains("Last log lines of n2:\nthe last line of n2");
  }

  @Test
  void shouldNotHoldAgainstTheSystemThatAProxyOfOursStayedDead() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.NEVER_COMES_BACK_BEHIND_A_DEAD_PROXY),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().unrecovered()).isEmpty();
    assertThat(outcome.results().reason())
        .contains("does not carry the link n0->n1 (raft)")
        .contains("No route info of this topic");
  }

  @Test
  void shouldNotHoldAgainstTheSystemThatItsDisksWereServedNoMore() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.NEVER_COMES_BACK_WITH_DEAD_DISKS),
            Conduct.TAKES,
            CUT,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().unrecovered()).isEmpty();
    assertThat(outcome.results().reason()).contains("The disk daemon does not answer.");

    RunOutcome alive =
        run(
            new FakeWorld(Flaw.NEVER_COMES_BACK),
            Conduct.TAKES,
            CUT,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(alive.exitCode().number()).isEqualTo(1);
  }

  @Test
  void shouldFailABrokerThatEndedByItself() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.A_BROKER_ENDS_BY_ITSELF),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode()).isEqualTo(ExitCode.VIOLATED);
    assertThat(outcome.results().violations()).containsExactly("not-serving");
    assertThat(outcome.results().notes())
        .extracting(Note::message)
        .anyMatch(note -> note.contains("n1 had ended by itself (exit code 3)"));
  }

  @Test
  void shouldSayThatNoFailOverWasTestedOnlyWhereTheLeaderStayed() {
    for (Flaw flaw : List.of(Flaw.NONE, Flaw.CHANGES_ITS_LEADER)) {
      RunOutcome outcome =
          run(new FakeWorld(flaw), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
      assertThat(outcome.results().notes())
          .filteredOn(note -> note.kind() == NoteKind.NO_FAIL_OVER)
          .hasSize(flaw == Flaw.NONE ? 1 : 0);
    }
  }

  @Test
  void shouldNotPassWhereNothingWasAcknowledged() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.ACKNOWLEDGES_NOTHING),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason()).contains("Not one message was acknowledged");
  }

  @Test
  void shouldNotCallLostWhatItCouldNotRead() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.DRAIN_BREAKS_OFF),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason()).contains("final read");
  }

  @Test
  void shouldTellWhyAClusterDidNotStart() {
    RunOutcome outcome =
        run(
            new FakeWorld(Flaw.DIES_AT_START),
            Conduct.TAKES,
            KILL,
            Requirement.DOCUMENTED,
            Flush.SYNC);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason()).contains("no such option");
    assertThat(outcome.directory().file("run.json")).exists();
  }

  @Test
  void shouldKeepWhatIsKnownOfARunThatIsBrokenOff() throws Exception {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    Interruption interruption = new Interruption();
    Progress stopsIt =
        new Progress() {
          @Override
          public void phase(String phase) {}

          @Override
          public void log(String line) {}

          @Override
          public void tick(double e, double t, long a, long ok, double p, String active) {
            interruption.stop();
          }
        };
    RunOutcome outcome =
        runWith(
            world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC, stopsIt, interruption);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason()).contains("interrupted before it was complete");
    assertThat(outcome.results().messages().attempted()).isPositive();
    assertThat(world.closed).hasValue(1);
    assertThat(outcome.directory().executed()).exists();
  }

  /**
   * Requests under way in a set-up that is told to stop fail, and that is not the machine's fault.
   */
  @Test
  void shouldKnowARunThatIsToldToStopFromAMachineThatLacksSomething() {
    FakeWorld world = new FakeWorld(Flaw.CANNOT_BE_MADE_HERE);
    Interruption interruption = new Interruption();
    Progress stopsIt =
        new Progress() {
          @Override
          public void phase(String phase) {
            interruption.stop();
          }

          @Override
          public void log(String line) {}

          @Override
          public void tick(double e, double t, long a, long ok, double p, String active) {}
        };
    RunOutcome outcome =
        runWith(
            world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC, stopsIt, interruption);
    assertThat(outcome.exitCode().number()).isEqualTo(2);
    assertThat(outcome.results().reason()).contains("interrupted before it was complete");

    assertThatThrownBy(() -> run(world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC))
        .isInstanceOf(EnvironmentException.class);
  }

  @Test
  void shouldSayWhyARunCannotBeDescribed() {
    FakeWorld world = new FakeWorld(Flaw.UNREADABLE_BUILD);
    assertThatThrownBy(() -> run(world, Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC))
        .isInstanceOf(EnvironmentException.class)
        .hasMessage("The build cannot be read.");
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void shouldNameTheSystemAndBeJudgedAlikeLater() {
    for (Flaw flaw : List.of(Flaw.NONE, Flaw.LOSES_MESSAGES, Flaw.DIES_AT_START)) {
      RunOutcome outcome =
          run(new FakeWorld(flaw), Conduct.TAKES, KILL, Requirement.DOCUMENTED, Flush.SYNC);
      Results again =
          Judge.of(
                  outcome.directory(),
                  Map.of("durability", new FakeCheck()),
                  HistorySource.of(outcome.directory().history()))
              .judge(CheckBudget.standard());

      assertThat(again.reason())
          .isEqualTo(outcome.results().reason())
          .contains("reference broker, not Apache RocketMQ");
      assertThat(again.verdict()).isEqualTo(outcome.results().verdict());
    }
  }

  @Test
  void shouldLeaveNoSecretInTheDirectoryOfARun() throws IOException {
    RunSpec plain = request("durability", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.KEEPS);
    RunSpec secret =
        plain.withCluster(plain.cluster().withProperties(Map.of("storePassword", "hunter2")));
    FakeWorld world = new FakeWorld(Flaw.NONE);
    Progress logsIt =
        new Progress() {
          @Override
          public void phase(String phase) {
            if (phase.equals("report")) {
              assertThat(store.resolve("latest/nodes/n0/a.log")).hasContent("with *******");
            }
          }

          @Override
          public void log(String line) {}

          @Override
          public void tick(double e, double t, long a, long ok, double p, String active) {
            assertThatNoException()
                .isThrownBy(
                    () ->
                        Files.writeString(
                            world.directory.resolve("nodes/n0/a.log"), "with hunter2"));
            assertThat(store.resolve("latest/nodes/n0"))
                .as("what kill -9 would leave")
                .doesNotExist();
            assertThat(store.resolve("latest/nodes/c0")).isNotEmptyDirectory();
          }
        };

    RunDirectory run =
        runWith(world, Conduct.TAKES, secret, logsIt, new Interruption()).directory();

    assertThat(SpecFile.read(run.file("spec.json"))).isEqualTo(SpecFile.withoutSecrets(secret));
    assertThat(run.node("n0").resolve("a.log")).hasContent("with *******");
    assertThat(run.file("run.json")).content().contains("storePassword").doesNotContain("hunter2");
    assertThatThrownBy(() -> plan(new FakeWorld(Flaw.NONE), run.info().spec()))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith("Give them again: --property storePassword=VALUE");
  }

  @Test
  void shouldRefuseAStoreThatCannotBeWritten() throws Exception {
    Path file = Files.writeString(store.resolve("file"), "");
    assertThatThrownBy(() -> RunDirectory.create(file, "durability"))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("cannot be written")
        .hasMessageContaining("--store");
  }

  @Test
  void shouldRefuseWhatIsNoRun() {
    assertThatThrownBy(() -> RunDirectory.existing(store.resolve("nothing")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("There is no run");
    assertThatThrownBy(() -> RunDirectory.existing(store)).hasMessageContaining("no run.json");
  }

  @Test
  void shouldRefuseUnknownNamesWithSuggestions() {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    assertThatThrownBy(
            () ->
                plan(
                    world,
                    request("durabilty", Topology.DLEDGER, Flush.SYNC, KILL, Requirement.KEEPS)))
        .hasMessage("There is no workload called 'durabilty'. Did you mean durability?");
    assertThatThrownBy(() -> UsageException.parse("topology", Topology.class, "dleger"))
        .hasMessageContaining("Did you mean dledger?");
    assertThatThrownBy(() -> UsageException.parse("flush mode", Flush.class, "asnyc"))
        .hasMessageContaining("Did you mean async?");
  }

  private RunOutcome run(
      FakeWorld world, Conduct conduct, Schedule schedule, Requirement require, Flush flush) {
    return runWith(world, conduct, schedule, require, flush, _ -> {}, new Interruption());
  }

  @Test
  void shouldGuaranteeOfAControllerGroupWhatItsOwnSettingsGuarantee() {
    FakeWorld world = new FakeWorld(Flaw.NONE);
    RunSpec defaults =
        request("durability", Topology.CONTROLLER, Flush.SYNC, KILL, Requirement.DOCUMENTED);
    assertThat(plan(world, defaults).guarantee().keeps()).isFalse();
    RunSpec hardened =
        defaults.withCluster(defaults.cluster().withProperties(Topology.CONTROLLER.hardened()));
    assertThat(plan(world, hardened).guarantee().keeps()).isTrue();
  }

  private RunOutcome runWith(
      FakeWorld world,
      Conduct conduct,
      Schedule schedule,
      Requirement require,
      Flush flush,
      Progress progress,
      Interruption interruption) {
    Topology topology = flush == Flush.ASYNC ? Topology.SINGLE : Topology.DLEDGER;
    RunSpec request = request("durability", topology, flush, schedule, require);
    return runWith(world, conduct, request, progress, interruption);
  }

  private RunOutcome runWith(
      FakeWorld world,
      Conduct conduct,
      RunSpec request,
      Progress progress,
      Interruption interruption) {
    FaultCatalogue catalogue =
        new FaultCatalogue(
            List.of(
                new FakeFault(
                    "kill",
                    Set.of(FaultRequirement.PROCESS),
                    List.of("leader"),
                    false,
                    conduct,
                    world::send),
                new FakeFault(
                    "power-loss",
                    Set.of(FaultRequirement.DISK),
                    List.of("all"),
                    false,
                    conduct,
                    world::send)));
    RunPlan plan = RunPlan.of(request, List.of(FakeWorld.workload()), catalogue, world.runtime());
    RunContext context =
        new RunContext(
            world.runtime(),
            world.system(),
            null,
            catalogue,
            Map.of("durability", new FakeCheck()),
            world::fleet,
            List.of());
    return new Run(plan, context, progress, interruption, world.clock)
        .execute(new Invocation(List.of("ordeal", "run"), store));
  }

  private static RunPlan plan(FakeWorld world, RunSpec request) {
    return RunPlan.of(
        request,
        List.of(FakeWorld.workload()),
        new FaultCatalogue(FakeFault.several()),
        world.runtime());
  }

  private RunSpec request(
      String workload, Topology topology, Flush flush, Schedule schedule, Requirement require) {
    return request(workload, topology, flush, schedule, require, 500);
  }

  private RunSpec request(
      String workload,
      Topology topology,
      Flush flush,
      Schedule schedule,
      Requirement require,
      @Nullable Integer rate) {
    return RunSpec.of(workload)
        .withSystem("reference")
        .withCluster(Servers.of(topology, flush).withNameServers(1))
        .withSchedule(schedule)
        .withRate(rate)
        .withClients(1)
        .withRequirement(require)
        .withRecovery(recovery)
        .withSeed(42);
  }

  private static Schedule schedule(Schedule.Entry... entries) {
    assertThat(EnumSet.allOf(FaultRequirement.class)).isNotEmpty();
    return new Schedule(42, 1_700, List.of(entries));
  }
}
