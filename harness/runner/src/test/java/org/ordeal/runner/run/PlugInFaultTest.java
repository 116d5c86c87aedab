package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.FakeFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;

/** A plug-in that drops unsynced data is planned, judged and reported like {@code power-loss}. */
class PlugInFaultTest {

  private static final String PLUG_IN = "hard-reset";

  @TempDir private Path directory;
  private FaultCatalogue catalogue;

  /** The plug-in. Only its injection is pretended. */
  public static final class HardReset extends DescribedFault {

    public HardReset() {
      super(
          PLUG_IN,
          "resets machines",
          FaultTraits.of(Trait.ENDS_PROCESS, Trait.DROPS_UNSYNCED, Trait.SILENCES)
              .worded("{nodes} {was} reset {at}."));
    }

    @Override
    public List<TargetOption> options() {
      return Selection.options(NodeKind.BROKER);
    }

    @Override
    public Set<FaultRequirement> needs() {
      return Set.of(FaultRequirement.PROCESS, FaultRequirement.DISK);
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request)
        throws FaultException {
      return FakeFault.of(PLUG_IN, FaultRequirement.DISK).inject(environment, request);
    }
  }

  @BeforeEach
  void nameItInAServiceFile() throws IOException {
    Path services = Files.createDirectories(directory.resolve("plugin/META-INF/services"));
    Files.writeString(services.resolve(Fault.class.getName()), HardReset.class.getName());
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    try (var plugins =
        new URLClassLoader(new URL[] {directory.resolve("plugin").toUri().toURL()}, usual)) {
      thread.setContextClassLoader(plugins);
      catalogue = FaultCatalogue.ofClassPath();
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SINGLE, ASYNC, %s, false",
    "SINGLE, SYNC, %s:all, true",
    "DLEDGER, ASYNC, %s:one, false",
    "DLEDGER, SYNC, %s:majority slow-fsync, true",
    "SYNC_MASTER, ASYNC, %s:all, false"
  })
  void shouldBePlannedLikeAPowerLoss(Topology topology, Flush flush, String faults, boolean keeps) {
    FakeWorld world = new FakeWorld(FakeWorld.Flaw.NONE);
    RunPlan plugIn = plan(world, topology, flush, faults.formatted(PLUG_IN), 50);
    RunPlan builtIn = plan(world, topology, flush, faults.formatted("power-loss"), 50);

    assertThat(plugIn.guarantee()).isEqualTo(builtIn.guarantee());
    assertThat(plugIn.guarantee().keeps()).isEqualTo(keeps);
    assertThat(plugIn.needs().disks()).isNotNull().isEqualTo(builtIn.needs().disks());
    assertThat(outline(plugIn.schedule())).isEqualTo(outline(builtIn.schedule()));
    assertThat(outline(inMatrix(plugIn))).isEqualTo(outline(inMatrix(builtIn)));
  }

  @Test
  void shouldBeSpacedAndHaveReplicasHeldBack() {
    RunPlan plan =
        plan(
            new FakeWorld(FakeWorld.Flaw.NONE),
            Topology.DLEDGER,
            Flush.SYNC,
            PLUG_IN + ":leader",
            60);

    assertThat(plan.timetable().withDiskFaultsApart().schedule().faults())
        .hasSizeLessThan(plan.schedule().faults().size());
    assertThat(inMatrix(plan).faults()).extracting(Schedule.Entry::fault).contains("partition");
  }

  @ParameterizedTest
  @CsvSource({"ASYNC, PASS", "SYNC, FAIL"})
  void shouldBeJudgedAndReportedLikeAPowerLoss(Flush flush, Verdict verdict) throws IOException {
    FakeWorld world = new FakeWorld(FakeWorld.Flaw.LOSES_MESSAGES);
    RunPlan plan = plan(world, Topology.SINGLE, flush, PLUG_IN + ":all", 8);
    RunContext context =
        new RunContext(
            world.runtime(),
            world.system(),
            null,
            catalogue,
            Map.of("durability", new FakeCheck(PLUG_IN)),
            world::fleet,
            List.of());

    RunOutcome outcome =
        new Run(plan, context, _ -> {}, new Interruption(), world.clock)
            .execute(new Invocation(List.of("ordeal", "run"), directory.resolve("store")));

    RunDirectory run = outcome.directory();
    Results results = run.readResults();
    FaultTraits traits = new HardReset().traits(Map.of());
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.reason()).contains("n0 was reset at ");
    assertThat(results.faults()).extracting(FaultRecord::traits).containsExactly(traits);
    assertThat(ScheduleFile.read(run.executed()).faults())
        .extracting(Schedule.Entry::traits)
        .containsExactly(traits);
    assertThat(Files.readString(run.history()))
        .contains("\"traits\":[\"silences\",\"ends-process\",\"drops-unsynced\"]");
  }

  private RunPlan plan(
      FakeWorld world, Topology topology, Flush flush, String faults, int seconds) {
    RunSpec spec =
        RunSpec.of("durability")
            .withCluster(Servers.of(topology, flush).withNameServers(1))
            .withFaults(FaultRequest.parse(List.of(faults.split(" "))), Duration.ofSeconds(seconds))
            .withRate(100)
            .withSeed(42);
    return RunPlan.of(spec, List.of(FakeWorld.workload()), catalogue, world.runtime());
  }

  private Schedule inMatrix(RunPlan plan) {
    Timetable apart = plan.timetable().withDiskFaultsApart();
    return ScheduleFile.withReplicasBehind(apart, RunPlan.groups(plan.spec()).getFirst())
        .map(
            script ->
                plan.request().withFaults(FaultSpec.of(script, Duration.ofMinutes(1), Pace.EAGER)))
        .map(
            spec ->
                RunPlan.of(
                        spec,
                        List.of(FakeWorld.workload()),
                        catalogue,
                        new FakeWorld(FakeWorld.Flaw.NONE).runtime())
                    .schedule())
        .orElse(apart.schedule());
  }

  /** Returns everything about the entries but their names and attributes. */
  private static List<List<Object>> outline(Schedule schedule) {
    return schedule.faults().stream()
        .map(
            e ->
                List.<Object>of(
                    e.atMillis(), e.durationMillis(), e.target(), e.nodes(), e.traits().effects()))
        .toList();
  }
}
