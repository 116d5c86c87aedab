package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.load.ClientLaunch;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.runner.nemesis.RunEvents;
import org.ordeal.runner.plan.FakeFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.workloads.client.MessageBody;
import org.ordeal.workloads.control.Request;

/** Runs Ordeal's own schedules on a simulated clock, while the test writes the brokers' logs. */
@Timeout(60)
class PreconditionsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String QUEUE = "t-g0-0";
  private static final String[] ALL = {"n0", "n1", "n2"};

  @TempDir private Path directory;
  private final FakeWorld world = new FakeWorld(FakeWorld.Flaw.NONE);
  private final Map<String, Path> logs = new HashMap<>();
  private final FaultCatalogue catalogue =
      new FaultCatalogue(
          List.of(
              FakeFault.of(
                  "kill",
                  FaultRequirement.PROCESS,
                  "leader",
                  "follower",
                  "followers",
                  "others",
                  "all"),
              new QuickRestart(),
              FakeFault.of("bandwidth", FaultRequirement.NETWORK, "all"),
              FakeFault.of("pause", FaultRequirement.PROCESS, "one", "follower"),
              FakeFault.of(
                  "partition", FaultRequirement.NETWORK, "one", "leader", "leader-site", "inbound"),
              FakeFault.of("disk-stall", FaultRequirement.DISK, "leader"),
              FakeFault.of(
                  "power-loss", FaultRequirement.DISK, "one", "majority", "leader", "all")));
  private List<String> checks = List.of("durability", "delay");
  private int sent;
  private int file;
  private long lines;

  @Test
  void shouldKeepAMasterCutOffUntilItIsAheadAndOnlyThenKillIt() throws Throwable {
    List<FaultRecord> faults = run("kill-ahead", () -> send(QUEUE, 1, "n0"));

    assertThat(faults.get(1).preconditions(true)).containsExactly(Precondition.LEADER_AHEAD);
    assertThat(faults.get(1).startNanos()).isBetween(10 * SECOND, 11 * SECOND);
    assertThat(faults.get(0).lastNanos()).isGreaterThanOrEqualTo(faults.get(1).startNanos());
  }

  @Test
  void shouldInjectWithoutThePreconditionIfASlaveHasEverything() throws Throwable {
    FaultRecord kill = run("kill-ahead", () -> send(QUEUE, 1, "n0", "n2")).get(1);

    assertThat(kill.tookEffect()).isTrue();
    assertThat(kill.preconditions(false)).containsExactly(Precondition.LEADER_AHEAD);
  }

  @Test
  void shouldNotCountATailThatReachesASlaveAfterTheKill() throws Throwable {
    FaultRecord kill =
        run(
                "kill-ahead",
                () -> {
                  send(QUEUE, 1, "n0");
                  world.clock.sleep(Duration.ofSeconds(1));
                  append("1#" + sent, "n1");
                })
            .get(1);

    assertThat(kill.preconditions(true)).isEmpty();
  }

  @Test
  void shouldNotTakeAnUnreadableLogForOneThatLacksMessages() throws Throwable {
    FaultRecord kill =
        run(
                "kill-ahead",
                () -> {
                  Files.createDirectory(log("n1").resolveSibling("009"));
                  send(QUEUE, 1, "n0");
                })
            .get(1);

    assertThat(kill.preconditions(true)).isEmpty();
  }

  @Test
  void shouldHoldAPartitionUntilItHasPutTheMasterAhead() throws Throwable {
    FaultRecord cut = run("cut-off-ahead", () -> send(QUEUE, 1, "n0")).getFirst();

    assertThat(cut.startNanos()).isLessThan(SECOND);
    assertThat(cut.lastNanos()).isGreaterThanOrEqualTo(10 * SECOND);
    assertThat(cut.preconditions(true)).containsExactly(Precondition.LEADER_AHEAD);
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n0 n1, false"})
  void shouldSeeASlaveAheadOnlyIfTheMasterHasLostItsMessage(String holders, boolean seen)
      throws Throwable {
    assertThat(run("slave-ahead", () -> send(QUEUE, 1, holders.split(" "))).get(1).preconditions())
        .containsEntry(Precondition.FOLLOWER_AHEAD, seen);
  }

  @ParameterizedTest
  @CsvSource({"n0, true", "n0 n1 n2, false"})
  void shouldWaitForAReplicaToFallBehind(String holders, boolean seen) throws Throwable {
    assertThat(
            run("replica-behind", () -> send(QUEUE, 30, holders.split(" "))).get(1).preconditions())
        .containsEntry(Precondition.REPLICA_BEHIND, seen);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "10, true", "40, false"})
  void shouldWaitUntilAReplicaHasCopiedAPartOfItsBacklog(int copied, boolean seen)
      throws Throwable {
    Executable brokers =
        () -> {
          int first = sent + 1;
          send(QUEUE, 40, "n0");
          world.clock.sleep(Duration.ofMillis(1_001));
          for (int i = 0; i < copied; i++) {
            append("1#" + (first + i), "n1", "n2");
          }
        };

    assertThat(run("stale-replica", brokers).get(2).preconditions())
        .containsEntry(Precondition.REPLICA_CATCHING_UP, seen);
  }

  @ParameterizedTest
  @CsvSource({
    "true,1,1,true,true",
    "false,1,1,false,false",
    "true,0,1,false,false",
    "true,1,30,true,false"
  })
  void shouldSeeAQuietQueueAndARoll(
      boolean burst, int rolls, int newest, boolean isQuiet, boolean rolled) throws Throwable {
    world.takesBurst = burst;
    Executable brokers =
        () -> {
          send(QUEUE, 20, "n0");
          world.clock.sleep(Duration.ofSeconds(1));
          file += rolls;
          send(QUEUE, newest, "n0");
        };
    assertThat(run("quiet-queue", brokers).getFirst().preconditions())
        .isEqualTo(Map.of(Precondition.QUIET_QUEUE, isQuiet, Precondition.FILE_ROLLED, rolled));
  }

  @ParameterizedTest
  @CsvSource({"2, n0, true", "2, n1, false", "1, n0, false"})
  void shouldSeeTheSameLeaderOnlyAfterItsRestart(long pid, String next, boolean seen)
      throws Throwable {
    world.pid = OptionalLong.of(1);
    Executable brokers =
        () -> {
          world.leader = next;
          world.pid = OptionalLong.of(pid);
        };
    assertThat(run("same-master", brokers).get(1).preconditions())
        .containsEntry(Precondition.SAME_LEADER, seen);
  }

  @ParameterizedTest
  @CsvSource({"2, n0, true", "2, n1, true", "1, n0, false"})
  void shouldSeeAnElectionOnlyAfterARestart(long pid, String next, boolean seen) throws Throwable {
    world.pid = OptionalLong.of(1);
    Executable brokers =
        () -> {
          world.leader = next;
          world.pid = OptionalLong.of(pid);
        };
    assertThat(run("raft-kill", brokers).getFirst().preconditions())
        .isEqualTo(Map.of(Precondition.ELECTION, seen));
  }

  @ParameterizedTest
  @CsvSource({"4000, true", "10, false"})
  void shouldKeepABrokerDownUntilAMessageIsDue(int delayMillis, boolean seen) throws Throwable {
    FaultRecord cut =
        run(
                "work-due",
                () -> {
                  send(QUEUE, 10, "n0");
                  file++;
                  send(QUEUE, 1, "n0");
                  acknowledge("t__delay-g0-0", delayMillis + "ms-2#1");
                })
            .getFirst();

    assertThat(cut.preconditions()).containsEntry(Precondition.WORK_DUE, seen);
    assertThat(cut.lastNanos() - cut.startNanos() > 3 * SECOND).isEqualTo(seen);
  }

  @ParameterizedTest
  @CsvSource({"4000, true", "10, false"})
  void shouldKeepAQuickRestartDownUntilTheFirstMessageIsDue(int delayMillis, boolean seen)
      throws Throwable {
    FaultRecord restart =
        run(
                "clean-restart",
                () -> {
                  acknowledge("t__delay-g0-0", 2 * delayMillis + "ms-2#1");
                  acknowledge("t__delay-g0-0", delayMillis + "ms-2#2");
                })
            .getFirst();

    assertThat(restart.preconditions()).containsEntry(Precondition.WORK_DUE, seen);
    assertThat(restart.lastNanos() - restart.startNanos())
        .isBetween(seen ? 3 * SECOND : 0, seen ? 5 * SECOND : SECOND);
  }

  /** A restart that takes a millisecond, unless it is told to stay down. */
  private final class QuickRestart implements Fault {
    private final Fault real = new RestartFault();

    @Override
    public String name() {
      return real.name();
    }

    @Override
    public String description() {
      return real.description();
    }

    @Override
    public Set<FaultRequirement> needs() {
      return real.needs();
    }

    @Override
    public FaultTraits traits(Map<String, Object> attributes) {
      return real.traits(attributes);
    }

    @Override
    public List<Attribute> attributes() {
      return real.attributes();
    }

    @Override
    public boolean momentary() {
      return true;
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request)
        throws FaultException, InterruptedException {
      Injection injection =
          FakeFault.of("restart", FaultRequirement.PROCESS, "all")
              .inject(environment, request.with(Map.of(), request.nodes()));
      long left = Math.max(0, request.downUntilNanos() - environment.nanos());
      world.clock.sleep(Duration.ofNanos(left).plusMillis(1));
      return injection;
    }
  }

  @Test
  void shouldRefuseAPreconditionThatCannotCome() {
    checks = List.of("durability");
    FaultScript anyGroup =
        new FaultScript(
            null, null, List.of(), ScheduleFile.builtIn("compound/slave-ahead").rounds());

    assertThatThrownBy(() -> plan(ScheduleFile.builtIn("compound/work-due"), 3))
        .hasMessageContaining("needs delayed messages");
    assertThatThrownBy(() -> plan(anyGroup, 1)).hasMessageContaining("a broker with replicas");
  }

  @Test
  void shouldPlanSmallFilesForAQuietQueue() {
    RunPlan plan = plan(ScheduleFile.builtIn("compound/quiet-queue"), 1);

    assertThat(plan.spec().brokerProperties()).containsEntry("mappedFileSizeCommitLog", "262144");
  }

  @ParameterizedTest
  @CsvSource({"3,0,1,1", "3,1,1,1", "3,2,1,0", "5,1,2,2", "5,2,1,2", "5,3,2,0", "5,4,1,0"})
  void shouldLeaveAMajorityThatKnowsOnlyWhatTheHitDisksHaveKept(
      int members, int hit, int lagging, int frozen) {
    List<Schedule.Entry> steps =
        plan(behind("power-loss", members, hit).orElseThrow(), members).schedule().faults();

    assertThat(steps.get(0).nodes()).hasSize(lagging);
    assertThat(steps.get(1).preconditions()).containsExactly(Precondition.REPLICA_BEHIND);
    assertThat(steps.get(1).attributes()).containsEntry("setup", "durable");
    assertThat(steps.stream().skip(2).flatMap(step -> step.nodes().stream())).hasSize(frozen);
    assertThat(steps).flatMap(Schedule.Entry::nodes).hasSize(members).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"power-loss,3,3", "power-loss,1,1", "kill,3,1"})
  void shouldHoldNoReplicaBackIfAllAreHitOrNoDiskIs(String fault, int members, int hit) {
    assertThat(behind(fault, members, hit)).isEmpty();
  }

  private static Optional<FaultScript> behind(String fault, int members, int hit) {
    List<String> brokers = IntStream.range(0, members).mapToObj(i -> "n" + i).toList();
    Schedule.Entry entry =
        new Schedule.Entry(
                9_000,
                2_000,
                fault,
                FaultTarget.MAJORITY,
                brokers.subList(0, hit),
                Map.of("setup", "durable"))
            .declaring(SampleFaults.traits(fault, Map.of()));
    return ScheduleFile.withReplicasBehind(
        Timetable.of(new Schedule(7, 24_000, List.of(entry)), List.of()), brokers);
  }

  private RunPlan plan(FaultScript script, int brokers) {
    RunSpec spec =
        RunSpec.of("durability")
            .withCluster(Servers.of(Topology.DLEDGER, Flush.SYNC).withNodes(brokers))
            .withFaults(FaultSpec.of(script, Duration.ofSeconds(6), Pace.EAGER))
            .withSeed(1);
    return RunPlan.of(spec, List.of(FakeWorld.workload(checks)), catalogue, world.runtime());
  }

  /** Executes a schedule, and lets the brokers act 10 s after its start; it waits for 12 s. */
  private List<FaultRecord> run(String script, Executable brokers) throws Throwable {
    RunPlan plan = plan(ScheduleFile.builtIn("compound/" + script), 3);
    var launch =
        new ClusterRuntime.Launch(
            world.system(),
            plan.spec(),
            ClientLaunch.of(world.system(), plan.spec(), 0, List.of(), _ -> {}),
            directory,
            0,
            new Provisions(plan.needs().disks(), false, null),
            _ -> {});
    try (RunningCluster cluster = world.runtime().launch(launch);
        var journal = new NemesisJournal(directory.resolve("nemesis.jsonl"), cluster::nanos)) {
      for (ClusterNode node : cluster.brokerNodes()) {
        logs.put(node.name(), Files.createDirectories(node.store().resolve("a-log")));
      }
      append(Request.Probe.VALUE, ALL);
      send(QUEUE, 2, ALL);
      send(QUEUE, 1, "n0"); // the tail of an earlier round
      Nemesis nemesis =
          new Nemesis(
              cluster, catalogue, plan.schedule(), journal, new RunEvents(world.clock), _ -> {});
      nemesis.watchPreconditions(cluster, List.of(directory), nemesis.logs(cluster));
      nemesis.loadStarts(0, plan.request().faults().recovery());
      nemesis.expectRound();
      nemesis.startRound(0, plan.timetable().rounds().getFirst());
      world.clock.sleep(Duration.ofMillis(10_010));
      brokers.execute();
      nemesis.await();
      assertThat(nemesis.executed().preconditions(Precondition.values()))
          .as("a replay waits too")
          .isTrue();
      return nemesis.records();
    }
  }

  private void send(String queue, int count, String... holders) throws IOException {
    for (int i = 0; i < count; i++) {
      String value = "1#" + ++sent;
      append(value, holders);
      acknowledge(queue, value);
    }
  }

  private void acknowledge(String queue, String value) throws IOException {
    try (var out =
        HistoryWriter.to(
            Files.newOutputStream(
                directory.resolve("operations.000.jsonl"),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND))) {
      long now = world.clock.nanos();
      out.write(
          new Operation(
              lines++,
              now,
              1,
              OperationType.INVOKE,
              "send",
              List.of(now, value),
              queue,
              null,
              null));
      out.write(
          new Operation(
              lines++,
              now,
              1,
              OperationType.OK,
              "send",
              List.of(-1L, List.of((long) sent, value)),
              queue,
              "n0",
              null));
    }
  }

  private Path log(String node) {
    return Objects.requireNonNull(logs.get(node)).resolve("00" + file);
  }

  private void append(String value, String... nodes) throws IOException {
    for (String node : nodes) {
      Files.write(
          log(node),
          MessageBody.of(value, 64),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
