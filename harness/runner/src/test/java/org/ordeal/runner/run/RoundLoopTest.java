package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.FakeFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.verdict.Judge;
import org.ordeal.workloads.control.Reply.ReadStatus;

/** Series on a single broker with ASYNC_FLUSH: it may lose to a power loss, and not to a kill. */
class RoundLoopTest {

  @TempDir private Path store;
  private final FakeWorld world = new FakeWorld(FakeWorld.Flaw.NONE);
  private final Interruption interruption = new Interruption();
  private final List<String> said = new ArrayList<>();

  /** What happens just before the fault of a round is healed, by round from 0. */
  private final Map<Integer, Consumer<OneLogFleet>> harm = new HashMap<>();

  private final AtomicReference<OneLogFleet> fleet = new AtomicReference<>();
  private FaultTarget target = FaultTarget.ALL;
  private int stopAfterVerdicts = -1;
  private Duration cold = Duration.ZERO;
  private boolean holdsMessages;
  private Map<String, String> properties = Map.of();
  private Instant roundsUntil = Instant.now().plus(Duration.ofDays(1));
  private List<String> checks = List.of("durability");

  @Test
  void shouldFinishTheRoundInWhichTheTimeEndsAndNameTheRest() {
    roundsUntil = Instant.EPOCH;
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(run.results().verdict()).as(run.results().reason()).isEqualTo(PASS);
    assertThat(run.results().proven()).hasSize(1);
    assertThat(run.results().notes())
        .anyMatch(note -> note.message().matches("Skipped the last 2 .*time.*"));
  }

  @ParameterizedTest
  @CsvSource({
    "disk-loss, autoCreateTopicEnable, 2",
    "disk-loss, autoCreateSubscriptionGroup, 2",
    "disk-loss, warmMapedFileEnable, 1",
    "power-loss, autoCreateTopicEnable, 1"
  })
  void shouldCreateTopicsAgainOnlyIfAnOperatorWouldHaveTo(String fault, String off, int setUps) {
    properties = Map.of(off, "false");

    run(fault, "kill");

    assertThat(fleet().setUps).isEqualTo(setUps);
  }

  @Test
  void shouldFailALossInTheRoundInWhichTheTimeEnds() {
    roundsUntil = Instant.EPOCH;
    harm.put(0, log -> log.truncate(2));

    assertThat(verdicts(run("kill", "kill"))).containsExactly(FAIL);
  }

  @Test
  void shouldGiveEachFaultItsVerdictAndReadOnlyWhatIsNew() {
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(run.results().verdict()).as(run.results().reason()).isEqualTo(PASS);
    assertThat(said).hasSize(3).allMatch(line -> line.matches("[123]/3 pass: .*"));
    assertThat(verdicts(run)).containsExactly(PASS, PASS, PASS);
    assertThat(fleet().reviewedFrom.subList(0, 3)).doesNotHaveDuplicates().isSorted();
    assertThat(fleet().reviewedFrom).as("all again after the closing kill").hasSize(4).endsWith(0);
    assertThat(run.directory().info().spec().load().time()).isLessThan(Duration.ofSeconds(20));
    assertThat(ScheduleFile.read(run.directory().executed()).durationMillis()).isLessThan(30_000);
  }

  @Test
  void shouldFailAMessageThatTheClosingKillTakes() {
    harm.put(0, log -> log.atEnd = () -> log.truncate(2));
    RunOutcome run = run("kill");

    assertThat(run.results().violations()).containsExactly("gone-after-restart");
  }

  @Test
  void shouldEndTheSeriesAndFailWhereANameServerLacksRoutes() {
    target = FaultTarget.NAMESERVERS;
    harm.put(0, log -> log.routed = false);
    RunOutcome run = run("kill", "kill");

    assertThat(verdicts(run)).containsExactly(FAIL);
    assertThat(run.results().unrecovered()).containsExactly("ns0");
    assertThat(run.results().reason()).contains("For a new client, ns0 routes nothing.");
  }

  @Test
  void shouldLetTheDrainAndTheClosingKillDecideARoundWithoutAReview() {
    harm.put(0, log -> log.nextReviewFails = true);

    assertThat(verdicts(run("kill", "kill"))).containsExactly(PASS);
  }

  @Test
  void shouldPassARoundButNotItsFaultThatHitAClusterWhichWasStillDown() {
    checks = List.of("durability", "linearizable-log");
    harm.put(0, log -> log.mutedUntilNanos = Long.MAX_VALUE);
    harm.put(1, log -> log.atProbe = () -> log.mutedUntilNanos = 0);

    Results results = run("kill+kill", "kill").results();

    assertThat(results.verdict()).as(results.reason()).isEqualTo(PASS);
    assertThat(results.proven())
        .extracting(FaultProof::verdict)
        .containsExactly(PASS, UNKNOWN, PASS);
  }

  @Test
  void shouldSayALossAtOnceAndGoOn() {
    harm.put(1, log -> log.truncate(7));
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(said.get(1)).startsWith("2/3 fail (7 missing, not yet confirmed)");
    assertThat(verdicts(run)).containsExactly(PASS, FAIL, PASS);
    assertThat(run.results().verdict()).isEqualTo(FAIL);
    assertThat(run.directory().history())
        .content()
        .as("a loss skips no closing restart")
        .contains("restart-brokers");
  }

  @Test
  void shouldNotLetAPowerLossWaiveWhatTheKillBeforeOrAfterItLost() {
    harm.put(0, log -> log.truncate(3));
    harm.put(2, log -> log.truncate(3));
    RunOutcome run = run("kill", "power-loss", "kill");

    assertThat(verdicts(run)).containsExactly(FAIL, PASS, FAIL);
    assertThat(run.results().verdict()).isEqualTo(FAIL);
  }

  @Test
  void shouldBlameTheFaultThatTookMessagesOfEarlierRoundsAndCountThemOnce() {
    harm.put(0, log -> log.truncate(2));
    harm.put(2, log -> log.truncate(log.log.size() - log.reviewedFrom.getLast() + 5));
    RunOutcome run = run("kill", "kill", "kill", "kill");

    assertThat(verdicts(run)).containsExactly(FAIL, PASS, FAIL, PASS);
    assertThat(rounds(run).stream().mapToLong(round -> round.messages().lost()).sum())
        .isEqualTo(run.results().messages().lost());
  }

  @Test
  void shouldPassNoRoundWhereOnlyTheLastReadFindsALoss() {
    harm.put(2, log -> log.beforeDrain = () -> log.log.set(3, null));
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(said).allMatch(line -> line.contains(" pass: "));
    assertThat(run.results().verdict()).isEqualTo(FAIL);
    assertThat(verdicts(run)).contains(FAIL).doesNotContain(PASS);
  }

  @Test
  void shouldListTheFailureOfARoundThatTheLastReadNoLongerShows() {
    harm.put(0, log -> log.truncate(3));
    harm.put(
        1,
        log -> {
          int offset = log.log.size() - 2;
          String hidden = log.log.set(offset, null);
          log.beforeDrain = () -> log.log.set(offset, hidden);
        });
    RunOutcome run = run("kill", "kill");

    assertThat(verdicts(run)).containsExactly(FAIL, FAIL);
    assertThat(run.results().violations()).contains("lost", "unreadable");
    assertThat(run.results().failures())
        .filteredOn(failure -> failure.anomalies().containsKey(AnomalyKind.LOST))
        .hasSize(1);
  }

  @Test
  void shouldPassNoRoundIfTheLastDrainBreaksOff() {
    harm.put(1, log -> log.drainEnds = ReadStatus.ABORTED);
    RunOutcome run = run("kill", "kill");

    assertThat(verdicts(run)).containsExactly(UNKNOWN, UNKNOWN);
    assertThat(run.results().verdict()).isEqualTo(UNKNOWN);
  }

  @Test
  void shouldNotCountAColdStartAgainstTheService() {
    cold = Duration.ofSeconds(20);
    Results results = run("kill").results();

    assertThat(results.verdict()).as(results.reason()).isEqualTo(PASS);
    assertThat(results.messages().failed()).isGreaterThan(300);
    assertThat(results.faults().getFirst().startNanos())
        .isGreaterThan(fleet().mutedUntilNanos + 500_000_000L);
  }

  @Test
  void shouldWaitForAColdStartOnlySoLong() {
    cold = LoadWatch.COLD_START.plusSeconds(10);
    Results results = run("kill", "kill").results();

    assertThat(results.verdict()).isEqualTo(UNKNOWN);
    assertThat(results.reason()).contains("With no fault active, only");
  }

  @Test
  void shouldInjectOnlyWhileMessagesAreAcknowledged() {
    harm.put(0, log -> log.mutedUntilNanos = world.clock.nanos() + 40_000_000_000L);
    RunOutcome run = run("kill", "kill");

    assertThat(run.results().faults().getLast().startNanos())
        .isGreaterThan(fleet().mutedUntilNanos);
    assertThat(verdicts(run))
        .as("the first left it without service")
        .containsExactly(UNKNOWN, PASS);
  }

  @Test
  void shouldLeaveTheRemainingFaultsToAnotherClusterAfterDamageThatStays() {
    harm.put(1, log -> log.comesBack = false);
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(verdicts(run)).as(rounds(run).getFirst().reason()).containsExactly(PASS, FAIL);
    assertThat(run.results().faults()).hasSize(2);
    assertThat(run.results().notes()).anyMatch(note -> note.kind() == NoteKind.SERIES_ENDED);
  }

  @Test
  void shouldKeepTheFailuresSoFarWhenItIsInterrupted() {
    harm.put(1, log -> log.truncate(1));
    stopAfterVerdicts = 2;
    RunOutcome run = run("kill", "kill", "kill");

    assertThat(verdicts(run)).containsExactly(UNKNOWN, FAIL);
    assertThat(run.results().verdict()).isEqualTo(FAIL);
  }

  /** Only the last final read shows that a fault has left the messages of earlier rounds alone. */
  @Test
  void shouldPassNoRoundOfAnInterruptedSeries() {
    stopAfterVerdicts = 1;
    RunOutcome run = run("kill", "kill");

    assertThat(verdicts(run)).containsExactly(UNKNOWN);
    assertThat(run.results().verdict()).isEqualTo(UNKNOWN);
  }

  @Test
  void shouldNotPassAStallThatNoCheckFails() {
    harm.put(0, log -> stallQuestions(log, Duration.ofHours(1)));
    holdsMessages = true;

    Results results = run("kill", "kill").results();

    assertThat(results.verdict()).isEqualTo(UNKNOWN);
    assertThat(results.reason()).contains("no progress with transaction check-backs");
    assertThat(results.proven()).noneMatch(proof -> proof.verdict() == PASS);
  }

  @Test
  void shouldInjectNoFurtherFaultWhileAGroupGetsNothing() {
    var group =
        new Subscription(
            "g", Subscription.ConsumerKind.PUSH, List.of(), Subscription.Filter.ALL, false, 1, 0);
    holdsMessages = true;
    harm.put(
        0,
        log -> {
          log.sendsPerPoll = 1;
          log.besideSends =
              process -> {
                process.invoke(DeliveryOperations.JOIN, "g", null, group.value());
                process.ok(null, group.value());
                log.besideSends = _ -> {};
              };
        });
    Results results = run("kill", "kill", "kill").results();
    assertThat(results.verdict()).isEqualTo(UNKNOWN);
    assertThat(results.reason()).contains("no progress with g@");
    assertThat(results.faults()).hasSizeLessThan(3);
  }

  @Test
  void shouldLetAStallWaiveNoFailure() {
    harm.put(
        0,
        log -> {
          stallQuestions(log, Duration.ofHours(1));
          log.routed = false;
        });
    holdsMessages = true;

    assertThat(run("kill", "kill").results().verdict()).isEqualTo(FAIL);
  }

  @Test
  void shouldLetTheNextFaultWaitForAStallThatEnds() {
    Duration stall = Duration.ofSeconds(20);
    harm.put(0, log -> stallQuestions(log, stall));
    holdsMessages = true;

    Results results = run("kill", "kill").results();

    assertThat(results.verdict()).as(results.reason()).isEqualTo(PASS);
    assertThat(results.faults().getLast().startNanos()).isGreaterThan(stall.toNanos());
  }

  @Test
  void shouldSeeEachRecoveryAndSendFreshMessagesAfterTheLast() throws IOException {
    History history = History.of(HistorySource.of(run("kill", "kill").directory().history()));
    var seen = history.events().stream().filter(op -> op.event() instanceof CaughtUp).toList();
    assertThat(seen).hasSize(2);
    assertThat(history.range(seen.getLast().endNanos(), Long.MAX_VALUE).ok(SendOp.class))
        .hasSizeGreaterThan(20);
  }

  @ParameterizedTest
  @CsvSource({"0, 5, FAIL", "1, 5, PASS", "1, 1000, UNKNOWN"})
  void shouldNotFailAGroupWhoseReplicaStillCatchesUp(int gain, int refusals, Verdict verdict) {
    AtomicInteger probes = new AtomicInteger();
    world.lag = () -> 10_000L - (long) gain * probes.get();
    harm.put(0, log -> log.atProbe = () -> log.comesBack = probes.incrementAndGet() > refusals);
    Results results = run("kill").results();
    assertThat(results.verdict()).isEqualTo(verdict);
    assertThat(results.inconclusive())
        .noneMatch(why -> why.kind() == InconclusiveReason.Kind.HARNESS);
  }

  @ParameterizedTest
  @CsvSource({"false, 2, FAIL", "true, 2, PASS", "true, 1000, UNKNOWN"})
  void shouldNotFailABrokerThatStillWorksOnItsStart(boolean works, int waits, Verdict verdict) {
    world.worksInStart = works;
    harm.put(0, _ -> world.waitsForStart.set(waits));
    assertThat(run("kill").results().verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldWaitBeyondTheTimeoutAndSpareAClusterThatWorksOffABacklog() {
    holdsMessages = true;
    AtomicInteger old = new AtomicInteger();
    AtomicInteger spared = new AtomicInteger();
    harm.put(
        0,
        log -> {
          stallQuestions(log, Duration.ofSeconds(80));
          log.besideSends =
              log.besideSends.andThen(
                  process -> {
                    spared.addAndGet(log.running ? 0 : 1);
                    if (old.incrementAndGet() % 50 == 0) {
                      process.invoke("poll", "t__delay-g0-0", "n0", 0L);
                      process.ok("n0", List.of(List.of(0L, "1ms-" + old)));
                    }
                  });
        });
    Results results = run("kill").results();
    assertThat(results.verdict()).as(results.reason()).isEqualTo(PASS);
    assertThat(spared).hasValueGreaterThan(100);
  }

  /** Leaves transactions open, about which the broker asks only after some time. */
  private void stallQuestions(OneLogFleet log, Duration stall) {
    long until = world.clock.nanos() + stall.toNanos();
    List<String> open = List.of("half", DeliveryOperations.LATER);
    log.sendsPerPoll = 1; // keeps the history of a long stall small
    log.besideSends =
        process -> {
          String f =
              world.clock.nanos() < until ? DeliveryOperations.END : DeliveryOperations.ANSWER;
          process.invoke(f, "t", null, open);
          process.ok(null, open);
        };
  }

  private OneLogFleet fleet() {
    return Objects.requireNonNull(fleet.get());
  }

  /** Judges the stored run again, as {@code ordeal check} does. */
  private static List<Results> rounds(RunOutcome run) {
    return Judge.of(run.directory()).rounds(CheckBudget.standard());
  }

  private static List<Verdict> verdicts(RunOutcome run) {
    List<Verdict> verdicts = rounds(run).stream().map(Results::verdict).toList();
    assertThat(run.results().proven().stream().map(FaultProof::verdict).limit(verdicts.size()))
        .isEqualTo(verdicts);
    return verdicts;
  }

  /** Returns faults that are joined by a plus sign, 3 s apart. */
  private Schedule round(String faults) {
    List<Schedule.Entry> entries = new ArrayList<>();
    for (String fault : faults.split("\\+", -1)) {
      entries.add(
          new Schedule.Entry(
              1_000 + 3_000L * entries.size(),
              900,
              fault,
              target,
              List.of(target.kind().node(0)),
              Map.of()));
    }
    return new Schedule(1, 3_000L * entries.size(), entries);
  }

  private RunOutcome run(String... faults) {
    AtomicInteger round = new AtomicInteger();
    Runnable active = () -> harm.getOrDefault(round.getAndIncrement(), _ -> {}).accept(fleet());
    FaultCatalogue catalogue =
        new FaultCatalogue(
            List.of(
                new FakeFault(
                    "kill",
                    Set.of(FaultRequirement.PROCESS),
                    List.of("all", "nameservers"),
                    false,
                    FakeFault.Conduct.TAKES,
                    active),
                new FakeFault(
                    "disk-loss",
                    Set.of(FaultRequirement.PROCESS),
                    List.of("all"),
                    false,
                    FakeFault.Conduct.TAKES,
                    active),
                new FakeFault(
                    "power-loss",
                    Set.of(FaultRequirement.DISK),
                    List.of("all"),
                    false,
                    FakeFault.Conduct.TAKES,
                    active)));
    List<Schedule> rounds = Stream.of(faults).map(this::round).toList();
    RunSpec single =
        RunSpec.of("durability")
            .withCluster(
                Servers.of(Topology.SINGLE, Flush.ASYNC)
                    .withNameServers(1)
                    .withProperties(properties));
    RunPlan plan =
        RunPlan.of(
            Timetable.join(rounds).in(single),
            List.of(FakeWorld.workload(checks, holdsMessages)),
            catalogue,
            world.runtime());
    RunContext context =
        new RunContext(
            world.runtime(),
            world.system(),
            null,
            catalogue,
            HistoryChecks.byName(),
            cluster -> {
              fleet.set(new OneLogFleet(cluster));
              fleet().mutedUntilNanos = world.clock.nanos() + cold.toNanos();
              return fleet();
            },
            List.of());
    Progress progress =
        Progress.onlyVerdicts(
            line -> {
              said.add(line);
              if (said.size() == stopAfterVerdicts) {
                interruption.stop();
              }
            });
    return new Run(plan, context, progress, interruption, world.clock)
        .execute(new Invocation(List.of("ordeal", "run"), store, null, roundsUntil));
  }
}
