package org.ordeal.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunInfo.JobLink;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;

class CampaignTest {
  private static final RunSpec KILL =
      RunSpec.of("durability")
          .withFaults(FaultRequest.parse(List.of("kill")), Duration.ofSeconds(15));

  @TempDir private Path store;
  private final Interruption interruption = new Interruption();
  private final Lines lines = new Lines();
  private final List<RunPlan> clusters = new CopyOnWriteArrayList<>();
  private final List<Invocation> invocations = new CopyOnWriteArrayList<>();
  private Runnable duringRun = () -> {};
  private int processors = 2;

  /**
   * Returns a campaign whose clusters end after two rounds, with these verdicts and then the last.
   */
  private Campaign<Verdict> campaign(Verdict... verdicts) {
    clusters.clear();
    Testbed fake =
        new Testbed(lines, interruption) {
          @Override
          RunOutcome execute(RunPlan plan, Invocation invocation) {
            Verdict verdict = verdicts[Math.min(clusters.size(), verdicts.length - 1)];
            clusters.add(plan);
            invocations.add(invocation);
            duringRun.run();
            return new RunOutcome(
                new RunDirectory(store.resolve("run")), results(verdict), ExitCode.of(verdict));
          }

          @Override
          public int roundsBegun(RunOutcome run) {
            return Math.min(2, clusters.getLast().timetable().rounds().size());
          }

          @Override
          List<Results> rounds(RunOutcome run) {
            return Collections.nCopies(roundsBegun(run), run.results());
          }
        };
    return new Campaign<>(fake.sideBySide(processors, 1 << 16));
  }

  private Job<Verdict> job(RunSpec spec) {
    return Job.ofRun(
        "seed " + spec.seed(),
        spec,
        new Invocation(List.of(), store),
        outcome -> outcome.results().verdict());
  }

  private List<Job<Verdict>> seeds(int count) {
    return IntStream.range(0, count)
        .mapToObj(seed -> job(KILL.withSeed(seed)).numbered(seed))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"2, false, 1", "6, false, 2", "64, false, 4", "64, true, 1"})
  @Timeout(60)
  void shouldRunClustersSideBySideUnlessTheyMeasureSpeed(int cores, boolean timed, int together)
      throws Exception {
    processors = cores;
    Phaser allStarted = new Phaser(together);
    duringRun = allStarted::arriveAndAwaitAdvance;
    RunSpec spec = KILL.withWarmUp(timed ? Duration.ofMinutes(1) : null);
    var jobs = IntStream.range(0, 4).mapToObj(seed -> job(spec.withSeed(seed))).toList();
    AtomicInteger most = new AtomicInteger();

    campaign(PASS)
        .run(
            done -> {
              most.accumulateAndGet(clusters.size() - done.size(), Math::max);
              return jobs;
            });

    assertThat(allStarted.getPhase()).isEqualTo(4 / together);
    assertThat(most).hasValueLessThanOrEqualTo(together);
  }

  @Test
  @Timeout(60)
  void shouldStartARealClusterFirstAndSimulateBesideIt() throws Exception {
    CountDownLatch simulated = new CountDownLatch(3);
    CountDownLatch real = new CountDownLatch(1);
    Job.Interruptible<Verdict> simulation =
        () -> {
          real.await();
          simulated.countDown();
          return PASS;
        };
    Job.Interruptible<Verdict> cluster =
        () -> {
          real.countDown();
          simulated.await();
          return FAIL;
        };
    List<Job<Verdict>> jobs = new ArrayList<>();
    IntStream.range(0, 3)
        .forEach(i -> jobs.add(new Job<>(i, "", "", Footprint.PROCESSOR, simulation)));
    jobs.add(new Job<>(3, "", "", Footprint.CLUSTER, cluster));
    assertThat(campaign(PASS).run(jobs)).containsExactlyInAnyOrder(PASS, PASS, PASS, FAIL);
  }

  @ParameterizedTest
  @CsvSource({"PROCESSOR, MACHINE", "MACHINE, PROCESSOR", "MACHINE, CLUSTER"})
  @Timeout(60)
  void shouldKeepTheOrderOfJobsThatCannotRunSideBySide(Footprint first, Footprint second)
      throws Exception {
    List<Job<Verdict>> jobs =
        List.of(
            new Job<>(0, "", "", first, (Job.Interruptible<Verdict>) () -> FAIL),
            new Job<>(1, "", "", second, (Job.Interruptible<Verdict>) () -> PASS));

    assertThat(campaign(PASS).run(jobs)).containsExactly(FAIL, PASS);
  }

  @Test
  void shouldRunEachJobOnceWhateverItsVerdict() throws Exception {
    assertThat(campaign(UNKNOWN, PASS).run(seeds(2))).containsExactly(UNKNOWN, PASS);
    assertThat(lines.toString()).contains("2 to go: seed 0");
  }

  @Test
  void shouldShareAClusterAmongLikeRunsAndGiveTheNextOneWhatIsLeft() throws Exception {
    List<Job<Verdict>> jobs = new ArrayList<>(seeds(5));
    jobs.add(job(KILL.withCluster(Servers.of(Topology.DLEDGER, Flush.ASYNC))));

    assertThat(campaign(PASS).sharingClusters(9, (_, _) -> true).run(jobs)).hasSize(6);
    assertThat(clusters)
        .extracting(plan -> plan.timetable().rounds().size())
        .containsExactly(5, 3, 1, 1);
  }

  @Test
  void shouldContinueTheRoundsOfOneJobAndKeepItsWorstVerdict() throws Exception {
    Job<Verdict> job = job(KILL.withRounds(3));

    assertThat(campaign(FAIL, PASS).run(List.of(job))).containsExactly(FAIL);
    assertThat(invocations)
        .extracting(Invocation::job)
        .containsExactly(new JobLink(job.digest(), false), new JobLink(job.digest(), true));
  }

  @Test
  void shouldNotPassAJobWhoseLastRoundsWereNotRun() {
    duringRun = interruption::stop;

    assertThatThrownBy(() -> campaign(PASS).run(List.of(job(KILL.withRounds(3)))))
        .isInstanceOf(InterruptedException.class);
  }

  @ParameterizedTest
  @EnumSource
  void shouldBeginNoRunAfterTheUserAskedToStop(Verdict verdict) {
    duringRun = interruption::stop;

    assertThatThrownBy(() -> campaign(verdict).run(seeds(2)))
        .isInstanceOf(InterruptedException.class);
    assertThat(clusters).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 5, ''", "2, 3, ', about 15 min'", "1, 7, ', about 1 h 10 min'"})
  void shouldEstimateTheTimeLeft(int executed, int open, String text) {
    assertThat(Campaign.timeLeft(Duration.ofMinutes(10), executed, open)).isEqualTo(text);
  }

  @Test
  void shouldRefuseAnUnknownSystemWhileItPlans() {
    assertThatThrownBy(() -> Testbed.plan(KILL.withSystem("kafka")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("kafka");
  }

  private static Results results(Verdict verdict) {
    return new Results(
            verdict,
            verdict.exitCode(),
            "",
            MessageCounts.of(Map.of()),
            Obligations.NONE,
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            AckTable.NONE,
            MessageExposure.NONE,
            DeliveryFigures.NONE,
            List.of(),
            Set.of())
        .withFailures(verdict == FAIL ? List.of(new Failure("Wrong.", Map.of())) : List.of());
  }

  @Test
  void shouldRecordCoverageUnlessARunMeasuresSpeed(@TempDir Path release) throws Exception {
    Files.createFile(
        Files.createDirectory(release.resolve("lib")).resolve("namesrv-and-broker.jar"));
    RunSpec spec = RunSpec.of("durability").withSystem("dist:" + release);
    SystemUnderTest copy = Systems.resolve(spec.system(), _ -> {});
    Testbed machine = new Lines().testbed();
    machine.recordCoverage(copy);

    assertThat(machine.unchanged(spec)).isSameAs(copy);
    assertThat(machine.unchanged(spec.withWarmUp(Duration.ofMinutes(1)))).isNotSameAs(copy);
  }

  @Test
  void shouldRefuseASystemThatWasRebuiltBetweenTwoRuns(@TempDir Path release) throws Exception {
    Path jar = Files.createDirectory(release.resolve("lib")).resolve("namesrv-and-broker.jar");
    Files.writeString(jar, "one build");
    RunSpec spec = RunSpec.of("durability").withSystem("dist:" + release);
    Testbed machine = new Lines().testbed();
    assertThat(machine.unchanged(spec))
        .isSameAs(machine.system(spec))
        .isSameAs(machine.unchanged(spec));

    Files.writeString(jar, "the next build");

    assertThatThrownBy(() -> machine.unchanged(spec)).hasMessageContaining("built anew");
  }
}
