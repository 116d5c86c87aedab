package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;
import org.ordeal.runner.plan.FakeFault;
import org.ordeal.runner.plan.FakeFault.Conduct;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.FaultRound;
import org.ordeal.runner.plan.ScheduleFile;

/** The order in which the entries of a schedule are carried out. */
@Timeout(60)
class NemesisTest {

  /** Time for which a fault lingers, in case that the other does not wait for it. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private final List<String> injected = Collections.synchronizedList(new ArrayList<>());
  private final RunClock clock = new SimulatedClock();
  private final AtomicBoolean healed = new AtomicBoolean();
  private volatile boolean stillInForce;

  @ParameterizedTest
  @CsvSource({"2, false, 5", "7, false, 7", "999, false, 10", "30, true, 30", "999, true, 65"})
  void shouldKeepALeaderDownUntilAnElectionButNotForEver(
      long electedSeconds, boolean starved, long heldSeconds) throws Exception {
    Schedule.Entry kill =
        new Schedule.Entry(0, 5_000, "kill", FaultTarget.LEADER, List.of("n0"), Map.of())
            .declaring(SampleFaults.traits("kill", Map.of()));
    RunEvents events = new RunEvents(clock);
    events.starved = starved;
    events.leads("g0", "n0", OptionalLong.empty());
    try (NemesisJournal journal = new NemesisJournal(directory.resolve("n.jsonl"), clock::nanos)) {
      Nemesis nemesis = killing(journal, events, kill);
      nemesis.holdUntilFailOver(5_000);
      nemesis.startAll();
      clock.sleep(Duration.ofSeconds(electedSeconds));
      events.leads("g0", "n1", OptionalLong.empty());
      nemesis.await();
      assertThat(nemesis.executed().faults().getFirst().durationMillis() / 1_000)
          .isEqualTo(heldSeconds);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 10, 10", "true, 1, 2", "false, 10, 12"})
  void shouldNotPauseAgainAfterARecoveryThatWasSeen(
      boolean seen, long recoverySeconds, long endSeconds) throws Exception {
    Schedule.Entry first = entry(0, "kill");
    Schedule.Entry second =
        entry(2_000, "kill").when(new Trigger(Schedule.Event.HEALED, 0, null, 20, 2_000));
    RunEvents events = new RunEvents(clock);
    try (NemesisJournal journal = new NemesisJournal(directory.resolve("n.jsonl"), clock::nanos)) {
      Nemesis nemesis = killing(journal, events, first, second);
      long begun = clock.nanos();
      nemesis.startRound(0, new FaultRound(List.of(first)));
      clock.sleep(Duration.ofSeconds(recoverySeconds));
      events.acknowledged(20);
      if (seen) {
        nemesis.recoveredBefore(1);
      }
      nemesis.startRound(1, new FaultRound(List.of(second)));
      nemesis.await();
      assertThat(Duration.ofNanos(clock.nanos() - begun).toSeconds()).isEqualTo(endSeconds);
    }
  }

  private Nemesis killing(NemesisJournal journal, RunEvents events, Schedule.Entry... entries) {
    Brokers brokers = new Brokers(clock, "n0", "n1");
    brokers.leader = "n0";
    Nemesis nemesis =
        new Nemesis(
            brokers,
            new FaultCatalogue(FakeFault.several()),
            new Schedule(1, 10_000, List.of(entries)),
            journal,
            events,
            _ -> {});
    nemesis.loadStarts(0, TIMEOUT);
    return nemesis;
  }

  @Test
  void shouldInjectAnEntryOnlyWhenEveryEarlierOneIsActive() throws Exception {
    carryOut(Conduct.TAKES, false);
    assertThat(injected).containsExactly("slow-fsync", "power-loss");
  }

  @Test
  void shouldHealAnEntryOnlyWhenEveryOneWithinItIsActive() throws Exception {
    carryOut(Conduct.TAKES, false);
    assertThat(stillInForce).isTrue();
    assertThat(healed).isTrue();
  }

  @Test
  void shouldGoOnWhereAnEarlierEntryCouldNotBeInjected() throws Exception {
    carryOut(Conduct.CANNOT_BE_INJECTED, false);
    assertThat(injected).containsExactly("power-loss");
  }

  @Test
  void shouldBeginNothingOnceItWasStopped() throws Exception {
    carryOut(Conduct.TAKES, true);
    assertThat(injected).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"BREAKS_THE_SYSTEM, 1", "CANNOT_BE_INJECTED, 0"})
  void shouldRecordAFailedInjectionOnlyIfItBrokeTheSystem(Conduct conduct, int entries)
      throws Exception {
    Fault fault = FakeFault.of("restart", FaultRequirement.PROCESS, "one").that(conduct);

    assertThat(executed(fault, entry(0, "restart")).faults()).hasSize(entries);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void shouldGoOnWithoutAnElectionOnlyIfNobodyAskedForIt(boolean inferred, int entries)
      throws Exception {
    Schedule.Entry entry =
        new Schedule.Entry(
            0,
            2,
            "kill",
            FaultTarget.ONE,
            List.of("n0"),
            Map.of(),
            new Trigger(Schedule.Event.LEADER_ELECTED, 1, null, 0, 0, inferred),
            List.of(Schedule.Role.FOLLOWER),
            SampleFaults.traits("kill", Map.of()),
            List.of());
    Fault fault = FakeFault.of("kill", FaultRequirement.PROCESS, "one");

    assertThat(executed(fault, entry).faults()).hasSize(entries);
  }

  /** A search adds slow syncs to a recorded schedule, whose {@code others} never meant them. */
  @ParameterizedTest
  @CsvSource({
    "slow-fsync, all, true, 0",
    "slow-fsync, others, true, 0",
    "slow-fsync, one, true, 1",
    "slow-fsync, all, false, 1",
    "pause, all, true, 1"
  })
  void shouldLeaveWhatASearchAddedOutOfTheOthers(
      String first, String target, boolean recorded, int hit) throws Exception {
    Schedule.Entry before =
        new Schedule.Entry(
                0, 2, first, FaultTarget.named(target).orElseThrow(), List.of("n0"), Map.of())
            .declaring(SampleFaults.traits(first, Map.of()));
    List<String> hitByOthers = new ArrayList<>();
    Fault then =
        new Wrapped(FakeFault.of("kill", FaultRequirement.PROCESS, "others")) {
          @Override
          public Injection inject(FaultEnvironment environment, InjectionRequest request)
              throws FaultException, InterruptedException {
            hitByOthers.addAll(request.hitByOthers());
            injected.add(name());
            return super.inject(environment, request);
          }
        };
    List<Schedule.Role> roles = recorded ? List.of(Schedule.Role.FOLLOWER) : List.of();
    Schedule.Entry others =
        new Schedule.Entry(
            1,
            2,
            "kill",
            FaultTarget.OTHERS,
            List.of("n1"),
            Map.of(),
            null,
            roles,
            SampleFaults.traits("kill", Map.of()),
            List.of());
    Brokers brokers = new Brokers(clock, "n0", "n1");
    brokers.leader = "n0";
    try (NemesisJournal journal =
        new NemesisJournal(directory.resolve("nemesis.jsonl"), brokers::nanos)) {
      Nemesis nemesis =
          new Nemesis(
              brokers,
              new FaultCatalogue(
                  List.of(FakeFault.of(first, FaultRequirement.PROCESS, "one"), then)),
              new Schedule(1, 10_000, List.of(before, others)),
              journal,
              new RunEvents(clock),
              line -> {});
      nemesis.loadStarts(0, TIMEOUT);
      nemesis.startAll();
      nemesis.await();
    }
    assertThat(injected).containsExactly("kill");
    assertThat(hitByOthers).hasSize(hit);
  }

  @Test
  void shouldInjectAndHealAtTheTimesOfTheSchedule() throws Exception {
    Schedule.Entry entry =
        new Schedule.Entry(7_000, 60_000, "kill", FaultTarget.ONE, List.of("n0"), Map.of());

    Schedule.Entry done =
        executed(FakeFault.of("kill", FaultRequirement.PROCESS, "one"), entry).faults().getFirst();

    assertThat(List.of(done.atMillis(), done.durationMillis())).containsExactly(7_000L, 60_000L);
  }

  @Test
  void shouldKeepInTheFileThatAnElectionWasInferred() throws Exception {
    Trigger election = new Trigger(Schedule.Event.LEADER_ELECTED, 1, null, 0, 5);
    Schedule schedule =
        new Schedule(
            1,
            10_000,
            List.of(entry(0, "kill").when(election), entry(9, "kill").when(election.asInferred())));
    Path file = directory.resolve("executed.json");
    Documents.write(file, schedule);

    assertThat(ScheduleFile.read(file)).isEqualTo(schedule);
  }

  @ParameterizedTest
  @CsvSource({"TAKES, 0", "CANNOT_BE_INJECTED, 20"})
  void shouldGoOnAfterAFaultThatTookMinutesOrFailed(Conduct conduct, long acknowledgements)
      throws Exception {
    restartThenKill(conduct, acknowledgements);

    assertThat(injected).containsExactly("kill");
  }

  @Test
  void shouldNotWaitForTheHealingOfAFaultThatWasNotInjected() throws Exception {
    long begun = clock.nanos();

    restartThenKill(Conduct.CANNOT_BE_INJECTED, 0);

    assertThat(injected).isEmpty();
    assertThat(clock.nanos() - begun).isLessThan(TIMEOUT.toNanos());
  }

  @Test
  void shouldGiveUpAFaultWhoseEventIsLaterThanTheTimeout() throws Exception {
    restartThenKill(Conduct.TAKES, 20);

    assertThat(injected).isEmpty();
    assertThat(Duration.ofNanos(clock.nanos()).minusMinutes(5))
        .isBetween(TIMEOUT, TIMEOUT.plusSeconds(5));
  }

  private void restartThenKill(Conduct conduct, long acknowledgements) throws Exception {
    Schedule.Entry slow =
        new Schedule.Entry(0, 300_000, "restart", FaultTarget.ONE, List.of("n0"), Map.of());
    Trigger healed = new Trigger(Schedule.Event.HEALED, 0, null, acknowledgements, 100);
    List<Fault> faults =
        List.of(
            FakeFault.of("restart", FaultRequirement.PROCESS, "one").that(conduct),
            noted(FakeFault.of("kill", FaultRequirement.PROCESS, "one")));
    FaultEnvironment brokers = new Brokers(clock, "n0");
    try (NemesisJournal journal =
        new NemesisJournal(directory.resolve("nemesis.jsonl"), brokers::nanos)) {
      Nemesis nemesis =
          new Nemesis(
              brokers,
              new FaultCatalogue(faults),
              new Schedule(1, 400_000, List.of(slow, entry(1, "kill").when(healed))),
              journal,
              new RunEvents(clock),
              line -> {});
      nemesis.loadStarts(0, TIMEOUT);
      nemesis.startRound(0, new FaultRound(List.of(slow, entry(1, "kill").when(healed))));
      nemesis.await();
    }
  }

  private Schedule executed(Fault fault, Schedule.Entry entry) throws Exception {
    FaultEnvironment environment = new Brokers(clock, "n0");
    try (NemesisJournal journal =
        new NemesisJournal(directory.resolve("nemesis.jsonl"), environment::nanos)) {
      Nemesis nemesis =
          new Nemesis(
              environment,
              new FaultCatalogue(List.of(fault)),
              new Schedule(1, 10_000, List.of(entry)),
              journal,
              new RunEvents(clock),
              line -> {});
      nemesis.loadStarts(0, TIMEOUT);
      nemesis.startAll();
      nemesis.await();
      return nemesis.executed();
    }
  }

  private void carryOut(Conduct conduct, boolean stopped) throws Exception {
    Fault first = lingering(FakeFault.of("slow-fsync", FaultRequirement.DISK, "one").that(conduct));
    Fault then = noted(FakeFault.of("power-loss", FaultRequirement.DISK, "one"));
    Schedule schedule =
        new Schedule(1, 10_000, List.of(entry(0, "slow-fsync"), entry(1, "power-loss")));

    FaultEnvironment environment = new Brokers(clock, "n0");
    try (NemesisJournal journal =
        new NemesisJournal(directory.resolve("nemesis.jsonl"), environment::nanos)) {
      Nemesis nemesis =
          new Nemesis(
              environment,
              new FaultCatalogue(List.of(first, then)),
              schedule,
              journal,
              new RunEvents(clock),
              line -> {});
      if (stopped) {
        nemesis.stop();
      }
      nemesis.loadStarts(0, TIMEOUT);
      nemesis.startAll();
      nemesis.await();
      assertThat(nemesis.healAll(1)).isEmpty();
    }
  }

  private static Schedule.Entry entry(long at, String fault) {
    return new Schedule.Entry(at, 2, fault, FaultTarget.ONE, List.of("n0"), Map.of())
        .declaring(SampleFaults.traits(fault, Map.of()));
  }

  private Fault lingering(FakeFault fault) {
    return new Wrapped(fault) {
      @Override
      public Injection inject(FaultEnvironment environment, InjectionRequest request)
          throws FaultException, InterruptedException {
        clock.sleep(LINGER);
        Injection injection = super.inject(environment, request);
        injected.add(name());
        return new Noticed(injection, healed);
      }
    };
  }

  private Fault noted(FakeFault fault) {
    return new Wrapped(fault) {
      @Override
      public Injection inject(FaultEnvironment environment, InjectionRequest request)
          throws FaultException, InterruptedException {

        injected.add(name());
        clock.sleep(LINGER);
        stillInForce = !healed.get();
        return super.inject(environment, request);
      }
    };
  }

  /** A fault that leaves everything to another. */
  private static class Wrapped implements Fault {
    private final Fault fault;

    Wrapped(Fault fault) {
      this.fault = fault;
    }

    @Override
    public String name() {
      return fault.name();
    }

    @Override
    public String description() {
      return fault.description();
    }

    @Override
    public FaultTraits traits(Map<String, Object> attributes) {
      return fault.traits(attributes);
    }

    @Override
    public List<TargetOption> options() {
      return fault.options();
    }

    @Override
    public List<Attribute> attributes() {
      return fault.attributes();
    }

    @Override
    public Set<FaultRequirement> needs() {
      return fault.needs();
    }

    @Override
    public Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
      return fault.refusal(members, target);
    }

    @Override
    public List<String> choose(
        List<PlannedNode> members, FaultTarget target, RandomGenerator random) {
      return fault.choose(members, target, random);
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request)
        throws FaultException, InterruptedException {
      return fault.inject(environment, request);
    }
  }

  /** An injection whose healing is noticed. */
  private record Noticed(Injection injection, AtomicBoolean healing) implements Injection {

    @Override
    public List<String> nodes() {
      return injection.nodes();
    }

    @Override
    public Map<String, Object> attributes() {
      return injection.attributes();
    }

    @Override
    public long startNanos() {
      return injection.startNanos();
    }

    @Override
    public void heal() throws FaultException, InterruptedException {
      healing.set(true);
      injection.heal();
    }

    @Override
    public boolean healed() {
      return injection.healed();
    }

    @Override
    public boolean tookEffect() {
      return injection.tookEffect();
    }

    @Override
    public List<Evidence> evidence() {
      return injection.evidence();
    }
  }
}
