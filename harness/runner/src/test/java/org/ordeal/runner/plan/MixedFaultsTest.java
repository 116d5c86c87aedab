package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.verdict.guarantee.Guarantees;

class MixedFaultsTest {

  private static final Configuration SAFE =
      new Configuration(Topology.DLEDGER, Flush.SYNC, Map.of());
  private static final Set<FaultRequirement> ALL = Set.of(FaultRequirement.values());

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void shouldPlanForEverySizeOfGroupAndLoad(int brokers) {
    Planner planner = planner(brokers, ALL);
    for (long seed = -1; seed < 1; seed++) {
      for (long millis : new long[] {6_000, 600_000}) {
        Schedule schedule = planner.mixed(seed, millis, SAFE);
        assertThat(schedule).isEqualTo(planner.mixed(seed, millis, SAFE));
        assertThat(schedule.faults())
            .filteredOn(entry -> entry.when() == null)
            .containsExactly(schedule.faults().getFirst());
      }
    }
  }

  /** A pattern under which a sound group may lose messages would waive a broken one. */
  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void shouldDrawNothingThatAGroupWhichSyncsMayLoseMessagesTo(int brokers) {
    List<String> group = IntStream.range(0, brokers).mapToObj(i -> "n" + i).toList();
    for (long seed = 1; seed <= 3; seed++) {
      Guarantee guarantee =
          Guarantees.documented(
              SAFE, planner(brokers, ALL).mixed(seed, 600_000, SAFE), List.of(group));
      assertThat(guarantee.keeps()).as(guarantee.message()).isTrue();
    }
  }

  @Test
  void shouldCoverEveryFamilyInTheRoundsThatAWarmUpLeaves() {
    Planner planner = new Planner(FaultCatalogue.ofClassPath(), FakeFault.members(3), ALL, 15_000);
    for (long seed = 1; seed <= 20; seed++) {
      Schedule schedule = planner.mixed(seed, 60_000, SAFE);
      assertThat(schedule.faults())
          .as("seed %d", seed)
          .hasSizeBetween(12, 19)
          .anyMatch(entry -> entry.fault().endsWith("restart") && entry.target().hitsBrokers())
          .extracting(entry -> entry.target().kind())
          .contains(NodeKind.BROKER, NodeKind.NAMESERVER, NodeKind.CLIENT);
      assertThat(FaultNeeds.of(schedule, planner.catalogue()).requirements())
          .as("seed %d", seed)
          .containsKeys(FaultRequirement.PROCESS, FaultRequirement.NETWORK, FaultRequirement.DISK);
    }
  }

  @Test
  void shouldTryEveryFaultThatMustBeSurvivedAndEveryKindOfNodeInAFewSeeds() {
    List<Schedule.Entry> drawn = faults(planner(3, ALL), 1, 4);

    assertThat(FaultCatalogue.ofClassPath().faults().stream().map(Fault::name))
        .filteredOn(name -> drawn.stream().noneMatch(entry -> entry.fault().equals(name)))
        .containsExactlyInAnyOrder(
            "idle",
            "log-expiry",
            "thread-error",
            "thread-pause",
            "bit-flip",
            "truncate",
            "stale-restore",
            "disk-link",
            "new-address",
            "add-group",
            "remove-group",
            "upgrade",
            "hold-links",
            "hold-syncs");

    assertThat(drawn.stream().map(entry -> entry.target().kind()))
        .contains(NodeKind.BROKER, NodeKind.NAMESERVER, NodeKind.CLIENT);
    assertThat(drawn).anyMatch(entry -> "start".equals(entry.attributes().get("during")));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void shouldHitEveryKindOfNodeInEveryRun(int proxies) {
    List<PlannedNode> members = new ArrayList<>(FakeFault.members(3));
    for (int i = 0; i < proxies; i++) {
      members.add(new PlannedNode(NodeKind.PROXY.node(i), NodeKind.PROXY, "proxy"));
    }
    Planner planner = new Planner(FaultCatalogue.ofClassPath(), members, ALL);

    for (long seed = 1; seed <= 8; seed++) {
      assertThat(faults(planner, seed, seed))
          .extracting(entry -> entry.target().kind())
          .as("seed %d", seed)
          .containsAll(members.stream().map(PlannedNode::kind).toList());
    }
  }

  @Test
  void shouldThrottleNoNodeThatMayBeIdle() {
    assertThat(faults(planner(3, ALL), 1, 20))
        .filteredOn(entry -> entry.fault().equals("throttle"))
        .extracting(entry -> entry.target().kind())
        .containsOnly(NodeKind.BROKER);
  }

  @Test
  void shouldTakeOnlyTheDiskOfASlaveInControllerMode() {
    Configuration hardened =
        new Configuration(
            Topology.CONTROLLER,
            Flush.SYNC,
            Map.of("allAckInSyncStateSet", "true", "minInSyncReplicas", "2"));

    assertThat(planner(3, ALL).mixed(1, 600_000, hardened).faults())
        .filteredOn(entry -> entry.fault().equals("disk-loss"))
        .extracting(Schedule.Entry::target)
        .containsOnly(FaultTarget.FOLLOWER);
  }

  @Test
  void shouldStopBrokersCleanlyAndHitARecoveryInEveryRunAndStillHaveRounds() {
    for (long seed = 1; seed < 9; seed++) {
      Timetable timetable = planner(3, ALL).plan(Planner.run(seed, 60_000, "mixed"), SAFE);
      Schedule schedule = timetable.schedule();
      FaultSpec planned = new FaultSpec(List.of(), null, Duration.ZERO, Pace.PLANNED, List.of());

      assertThat(schedule.faults())
          .anyMatch(entry -> entry.fault().endsWith("restart") && entry.target().hitsBrokers())
          .anyMatch(
              entry ->
                  entry.when() != null
                      && entry.when().event() == Schedule.Event.HEALED
                      && !entry.when().followsRecovery());
      assertThat(timetable.keepsTimes(planned)).isFalse();
      assertThat(timetable.rounds()).hasSizeGreaterThanOrEqualTo(5);
      assertThat(Timetable.of(schedule, List.of())).as("read from a dry run").isEqualTo(timetable);
    }
  }

  @Test
  void shouldDrawTheFaultOfAPlugInByItsTraits() {
    List<Fault> all = new ArrayList<>(FaultCatalogue.ofClassPath().faults());
    all.add(new PlugIn("declared", FaultTraits.of(Trait.SLOWS_PROCESS)));
    all.add(new PlugIn("undeclared", FaultTraits.UNKNOWN));
    Planner planner = new Planner(new FaultCatalogue(all), FakeFault.members(3), ALL);

    assertThat(faults(planner, 1, 6).stream().map(Schedule.Entry::fault))
        .contains("declared")
        .doesNotContain("undeclared");
  }

  @Test
  void shouldLetAMemberLeadThatHasLostItsDisk() {
    List<Schedule.Entry> round =
        faults(planner(3, ALL), 1, 1).stream()
            .dropWhile(entry -> !entry.fault().equals("disk-loss"))
            .limit(4)
            .toList();

    assertThat(round.getFirst().nodes())
        .hasSize(1)
        .isEqualTo(round.get(1).nodes())
        .isNotEqualTo(round.get(2).nodes())
        .isEqualTo(round.get(3).nodes());
  }

  @Test
  void shouldFillNoDiskOfASystemThatIsSparedIt() {
    Schedule schedule =
        planner(3, ALL)
            .plan(Planner.run(1, 600_000, "mixed").withSystem("rocketmq:5.5.1"), SAFE)
            .schedule();

    assertThat(schedule.faults())
        .extracting(Schedule.Entry::fault)
        .contains("disk-nearly-full")
        .doesNotContain("disk-full");
  }

  private static final class PlugIn extends DescribedFault {
    PlugIn(String name, FaultTraits traits) {
      super(name, "does nothing", traits);
    }

    @Override
    public Set<FaultRequirement> needs() {
      return Set.of(FaultRequirement.PROCESS);
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void shouldLeaveOutWhatTheMachineCannotDoAndPlanForSeveralGroups() {
    Set<FaultRequirement> offers = EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK);
    List<PlannedNode> members = new ArrayList<>(FakeFault.members(3));
    IntStream.range(3, 6)
        .forEach(i -> members.add(new PlannedNode("n" + i, NodeKind.BROKER, "g1")));
    FaultCatalogue catalogue = FaultCatalogue.ofClassPath();

    Schedule schedule = new Planner(catalogue, members, offers).mixed(1, 600_000, SAFE);

    assertThat(FaultNeeds.of(schedule, catalogue).requirements()).containsOnlyKeys(offers);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mixed,kill", "mixed:leader", "mixed@keep=1"})
  void shouldStandAlone(String text) {
    List<FaultRequest> requests = FaultRequest.parse(List.of(text.split(",")));
    assertThatThrownBy(() -> planner(3, ALL).plan(1, 60_000, requests))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("give it alone");
  }

  private static List<Schedule.Entry> faults(Planner planner, long firstSeed, long lastSeed) {
    return LongStream.rangeClosed(firstSeed, lastSeed)
        .mapToObj(seed -> planner.mixed(seed, 60_000, SAFE))
        .flatMap(schedule -> schedule.faults().stream())
        .toList();
  }

  private static Planner planner(int brokers, Set<FaultRequirement> offers) {
    return new Planner(FaultCatalogue.ofClassPath(), FakeFault.members(brokers), offers);
  }

  @Test
  void shouldStopBrokersUnderSlowSyncsAndStartThemBeforeTheNameServers() {
    List<Schedule.Entry> drawn = faults(planner(3, ALL), 1, 4);
    assertThat(drawn.stream().map(entry -> entry.fault() + ":" + entry.target()))
        .containsSequence("slow-fsync:all", "restart:all")
        .containsSequence("kill:nameservers", "kill:all");
    assertThat(ScheduleFile.builtIn("patterns/brokers-first").fits(3, Topology.CONTROLLER))
        .isFalse();
  }

  @Test
  void shouldShiftNoClockThatMayNeverBeRead() {
    assertThat(faults(planner(3, ALL), 1, 40))
        .filteredOn(entry -> entry.fault().equals("clock"))
        .extracting(entry -> entry.target().kind())
        .contains(NodeKind.BROKER)
        .doesNotContain(NodeKind.NAMESERVER);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 13424807849570L})
  void shouldBeginWithAPowerLossThatLastsUntilAFailOver(long seed) {
    Configuration controller = new Configuration(Topology.CONTROLLER, Flush.SYNC, Map.of());
    for (Configuration cluster : List.of(SAFE, controller)) {
      Schedule.Entry first = planner(3, ALL).mixed(seed, 60_000, cluster).faults().getFirst();

      assertThat(first.fault() + ":" + first.target()).isEqualTo("power-loss:leader");
      assertThat(first.durationMillis()).isGreaterThanOrEqualTo(5_000);
    }
  }

  @Test
  void shouldBeginWithAFailOverWithoutFaultDisks() {
    Schedule.Entry first = faults(planner(3, Set.of(FaultRequirement.PROCESS)), 1, 1).getFirst();

    assertThat(first.fault() + ":" + first.target()).isEqualTo("kill:leader");
    assertThat(first.durationMillis()).isGreaterThanOrEqualTo(5_000);
  }
}
