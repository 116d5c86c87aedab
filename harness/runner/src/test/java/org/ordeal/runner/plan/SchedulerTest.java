package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Role;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

class SchedulerTest {

  private static final FaultCatalogue CATALOGUE = new FaultCatalogue(FakeFault.several());

  private final Planner planner =
      new Planner(CATALOGUE, FakeFault.members(3), EnumSet.allOf(FaultRequirement.class));

  @Test
  void shouldTakeTraitsFromTheFaultAndNotFromAScheduleFile() {
    Schedule.Entry edited =
        new Schedule.Entry(1_000, 500, "kill", FaultTarget.ONE, List.of("n0"), Map.of())
            .declaring(FaultTraits.of(Trait.LOSES_DISK));

    Schedule declared = planner.declare(new Schedule(1, 10_000, List.of(edited)));

    assertThat(declared.faults().getFirst().traits().effects()).containsExactly(Trait.ENDS_PROCESS);
  }

  @Test
  void shouldRefuseAnUnknownTargetInAScheduleFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("schedule.json"), GOLDEN.replace("halves", "halfs"));

    assertThatThrownBy(() -> ScheduleFile.read(file))
        .hasMessageContaining("faults[2].target must be one of");
  }

  @Test
  void shouldGiveTheSameScheduleForTheSameSeed() {
    List<FaultRequest> requests = requests("kill", "partition", "latency");
    for (long seed = 0; seed < 50; seed++) {
      assertThat(planner.plan(seed, 60_000, requests))
          .isEqualTo(planner.plan(seed, 60_000, requests));
    }
    assertThat(planner.plan(1, 60_000, requests)).isNotEqualTo(planner.plan(2, 60_000, requests));
  }

  @Test
  void shouldKeepTheOrderOfFaultsWhoseTargetsMeanTheOneBefore() {
    Planner real =
        new Planner(
            FaultCatalogue.ofClassPath(),
            FakeFault.members(3),
            EnumSet.allOf(FaultRequirement.class));
    for (long seed = 0; seed < 50; seed++) {
      assertThat(
              real.plan(seed, 60_000, requests("latency", "kill:leader", "pause:new-leader"))
                  .faults())
          .extracting(Schedule.Entry::fault)
          .containsExactly("latency", "kill", "pause");
    }
    assertThatThrownBy(() -> real.plan(1, 60_000, requests("pause:others", "kill:leader")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("as in kill:leader,pause:others");
    assertThat(real.plan(1, 12_000, requests("slow-fsync:leader", "power-loss:others")).faults())
        .extracting(Schedule.Entry::target)
        .containsExactly(FaultTarget.LEADER, FaultTarget.OTHERS);
    assertThatThrownBy(() -> real.plan(1, 12_000, requests("slow-fsync", "power-loss:others")))
        .hasMessageContaining("give slow-fsync a target");
  }

  @Test
  void shouldGiveThisVeryScheduleOnEveryMachine() {
    String text = ScheduleFile.text(planner.plan(1, 60_000, requests("kill", "partition")));
    assertThat(text).isEqualTo(GOLDEN);
  }

  @Test
  void shouldDrawThePublishedSplitMix64Numbers() {
    SeededRandom random = new SeededRandom(1234567);
    assertThat(LongStream.generate(random::nextLong).limit(5).mapToObj(Long::toUnsignedString))
        .containsExactly(
            "6457827717110365317",
            "3203168211198807973",
            "9817491932198370423",
            "4593380528125082431",
            "16408922859458223821");
  }

  @Test
  void shouldLeaveQuietTimeBeforeBetweenAndAfterFaults() {
    for (long seed = 0; seed < 200; seed++) {
      long time = 20_000 + seed * 500;
      Schedule schedule = planner.plan(seed, time, requests("kill", "pause", "partition"));
      long quietSince = 0;
      for (Schedule.Entry entry : schedule.faults()) {
        assertThat(entry.atMillis()).isGreaterThan(quietSince + 300);
        quietSince = entry.atMillis() + entry.durationMillis();
      }
      assertThat(schedule.faults().getFirst().atMillis()).isGreaterThanOrEqualTo(1_000);
      assertThat(time - quietSince).isGreaterThanOrEqualTo(2_000);
    }
  }

  @Test
  void shouldUpgradeOnceHoweverLongTheLoadRuns() {
    List<Fault> faults = new ArrayList<>(FakeFault.several());
    faults.add(new UpgradeFault());
    Planner upgrades =
        new Planner(
            new FaultCatalogue(faults),
            FakeFault.members(3),
            EnumSet.allOf(FaultRequirement.class));
    FaultRequest upgrade = new FaultRequest("upgrade", null, Map.of("to", "reference"));
    assertThat(upgrades.plan(1, 300_000, List.of(upgrade)).faults()).hasSize(1);
    assertThat(upgrades.plan(1, 300_000, List.of(upgrade, new FaultRequest("kill", null))).faults())
        .extracting(Schedule.Entry::fault)
        .containsOnlyOnce("upgrade")
        .hasSizeGreaterThan(5);
  }

  @Test
  void shouldCarryOutEveryRequestAtLeastOnce() {
    for (long seed = 0; seed < 100; seed++) {
      Schedule schedule =
          planner.plan(seed, 30_000, requests("kill", "pause", "partition", "restart"));
      assertThat(schedule.faults().stream().map(Schedule.Entry::fault))
          .contains("kill", "pause", "partition", "restart");
    }
  }

  @Test
  void shouldGoForTheLeaderFirstWhereTheTargetIsLeftOpen() {
    Schedule schedule = planner.plan(7, 60_000, requests("kill"));
    assertThat(schedule.faults().getFirst().target()).isEqualTo(FaultTarget.LEADER);
    assertThat(schedule.faults().getFirst().nodes()).isEmpty();
  }

  @Test
  void shouldPutPowerLossInsideSlowFsync() {
    for (long seed = 0; seed < 50; seed++) {
      Schedule schedule = planner.plan(seed, 60_000, requests("power-loss:all", "slow-fsync"));
      List<Schedule.Entry> cuts = named(schedule, "power-loss");
      assertThat(cuts).isNotEmpty();
      for (Schedule.Entry cut : cuts) {
        assertThat(cut.nodes()).containsExactly("n0", "n1", "n2");
        assertThat(named(schedule, "slow-fsync"))
            .anySatisfy(
                slow -> {
                  assertThat(cut.atMillis() - slow.atMillis())
                      .isGreaterThanOrEqualTo(slow.durationMillis() / 2);
                  assertThat(slow.atMillis() + slow.durationMillis())
                      .isBetween(cut.atMillis(), cut.atMillis() + cut.durationMillis());
                });
      }
    }
  }

  @Test
  void shouldHealByItselfWhatIsMomentary() {
    assertThat(planner.plan(3, 20_000, requests("restart")).faults())
        .allSatisfy(entry -> assertThat(entry.durationMillis()).isZero());
  }

  @Test
  void shouldRefuseUnknownFaultsAndTargetsWithSuggestions() {
    assertThatThrownBy(() -> planner.plan(1, 60_000, requests("partiton")))
        .isInstanceOf(UsageException.class)
        .hasMessage("There is no fault called 'partiton'. Did you mean partition?");
    assertThatThrownBy(() -> planner.plan(1, 60_000, requests("kill:leadr")))
        .hasMessageContaining("Did you mean leader?");
    assertThatThrownBy(() -> requests("kill:")).hasMessageContaining("is not a fault");
    assertThatThrownBy(() -> requests("none", "kill")).hasMessageContaining("cannot stand beside");
  }

  @Test
  void shouldReadAttributesBehindAFault() {
    assertThat(FaultRequest.parse(List.of("power-loss:all@keep=0.5@path=a=b", "kill")))
        .containsExactly(
            new FaultRequest("power-loss", FaultTarget.ALL, Map.of("keep", "0.5", "path", "a=b")),
            new FaultRequest("kill", null));
    assertThat(FaultRequest.parse(List.of("power-loss@torn=1")).getFirst().target()).isNull();
    for (String wrong : List.of("kill@", "kill@x", "kill@=1", "kill@a=1@a=2", "kill:leader@a=1@")) {
      assertThatThrownBy(() -> requests(wrong))
          .as(wrong)
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("does not set an attribute");
    }
    assertThatThrownBy(() -> requests("@a=1")).hasMessageContaining("is not a fault");
    assertThatThrownBy(() -> planner.plan(1, 60_000, requests("kill@latency_ms=0")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("must lie between 1 and 1000");
    assertThatThrownBy(() -> planner.plan(1, 60_000, requests("kill@speed=1")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("has no attribute 'speed'");
    assertThat(planner.plan(1, 60_000, requests("kill@latency_ms=7")).faults())
        .allSatisfy(entry -> assertThat(entry.attributes()).containsEntry("latency_ms", 7L));
  }

  @Test
  void shouldRefuseByNameWhatTheClusterOrTheRuntimeCannotTake() {
    Planner single =
        new Planner(
            CATALOGUE,
            FakeFault.members(1),
            Set.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK));
    assertThatThrownBy(() -> single.plan(1, 60_000, requests("partition:halves")))
        .hasMessageContaining("One broker cannot be parted into halves.");
    assertThatThrownBy(() -> single.plan(1, 60_000, requests("power-loss:all")))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("power-loss:all needs a fault disk under every broker");
  }

  @Test
  void shouldRefuseALoadTooShortForItsFaults() {
    assertThatThrownBy(() -> planner.plan(1, 3_000, requests("kill")))
        .hasMessageContaining("give --time at least");
    assertThatThrownBy(
            () -> planner.plan(1, 7_000, requests("kill", "pause", "partition", "restart")))
        .hasMessageContaining("do not fit");
  }

  @Test
  void shouldReadBackWhatItWrote(@TempDir Path directory) throws Exception {
    Schedule schedule = planner.plan(5, 60_000, requests("kill", "latency"));
    Path file = directory.resolve("executed.json");
    Files.writeString(file, ScheduleFile.text(schedule));
    assertThat(ScheduleFile.read(file)).isEqualTo(schedule);
  }

  @Test
  void shouldSayWhereAScheduleIsBroken(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("executed.json");
    assertThatThrownBy(() -> ScheduleFile.read(file)).hasMessageContaining("There is no " + file);
    Files.writeString(file, "{\"seed\": 1,\n \"durationMillis\": ");
    assertThatThrownBy(() -> ScheduleFile.read(file))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("executed.json:2");
    Files.writeString(
        file, "{\"seed\": 1, \"durationMillis\": 60000, \"faults\": [{\"atMillis\": 1}]}");
    assertThatThrownBy(() -> ScheduleFile.read(file)).isInstanceOf(UsageException.class);
  }

  @Test
  void shouldRefuseAScheduleForAnotherCluster() {
    Schedule.Entry entry =
        new Schedule.Entry(1_000, 1_000, "kill", FaultTarget.ONE, List.of("n7"), Map.of())
            .declaring(SampleFaults.traits("kill", Map.of()));
    assertThatThrownBy(() -> planner.declare(new Schedule(1, 10_000, List.of(entry))))
        .hasMessageContaining("'n7'")
        .hasMessageContaining("n0, n1, n2");
    Schedule.Entry late =
        new Schedule.Entry(11_000, 1, "kill", FaultTarget.ONE, List.of("n1"), Map.of())
            .declaring(SampleFaults.traits("kill", Map.of()));
    assertThatThrownBy(() -> planner.declare(new Schedule(1, 10_000, List.of(late))))
        .hasMessageContaining("outside");
    Schedule.Entry odd =
        new Schedule.Entry(1_000, 1, "kill", FaultTarget.ONE, List.of("n1"), Map.of("latency", 3L))
            .declaring(SampleFaults.traits("kill", Map.of("latency", 3L)));
    assertThatThrownBy(() -> planner.declare(new Schedule(1, 10_000, List.of(odd))))
        .hasMessageContaining("has no attribute 'latency'");
  }

  @Test
  void shouldReadEventsAndRolesAndLeaveThemOutWhereThereAreNone(@TempDir Path directory)
      throws Exception {
    Path file = directory.resolve("schedule.json");
    Files.writeString(
        file,
        """
        {"seed": 1, "durationMillis": 30000, "faults": [
          {"atMillis": 5000, "durationMillis": 4000, "fault": "kill", "target": "leader",
           "nodes": [], "attributes": {}},
          {"atMillis": 7000, "durationMillis": 4000, "fault": "pause", "target": "one",
           "nodes": ["n1"], "roles": ["leader"], "attributes": {},
           "when": {"event": "leader-elected", "acknowledgements": 1, "delayMillis": 120}}]}
        """);
    Schedule schedule = ScheduleFile.read(file);
    assertThat(schedule.faults().getLast().when())
        .isEqualTo(new Trigger(Event.LEADER_ELECTED, 1, null, 1, 120));
    assertThat(schedule.faults().getLast().roles()).containsExactly(Role.LEADER);
    planner.declare(schedule);
    String text = ScheduleFile.text(schedule);
    assertThat(text).containsOnlyOnce("\"when\"").containsOnlyOnce("\"roles\"");
    Files.writeString(file, text);
    assertThat(ScheduleFile.read(file)).isEqualTo(schedule);
  }

  @Test
  void shouldRefuseEventsThatCannotCome() {
    Schedule.Entry entry =
        new Schedule.Entry(1_000, 1, "kill", FaultTarget.ONE, List.of("n1"), Map.of())
            .declaring(SampleFaults.traits("kill", Map.of()));
    assertRefused("only faults 0 to 0", entry.when(new Trigger(Event.HEALED, 1, null, 0, 0)));
    assertRefused("waits for itself", entry.when(new Trigger(Event.ACTIVE, 0, null, 0, 0)));
    List<Schedule.Entry> circle =
        List.of(
            entry.when(new Trigger(Event.HEALED, 1, null, 0, 0)),
            entry.when(new Trigger(Event.LEADER_ELECTED, 1, null, 0, 0, true)));
    assertThatThrownBy(() -> planner.declare(new Schedule(1, 10_000, circle)))
        .hasMessageContaining("waits for itself");
    assertRefused("count from 1", entry.when(new Trigger(Event.LEADER_ELECTED, 0, null, 0, 0)));
    assertRefused("negative", entry.when(new Trigger(Event.LOAD_STARTED, 0, null, 0, -1)));
  }

  @Test
  void shouldWaitAsLongAsTheWorkloadWantsWhereTheTimeAllows() {
    Planner late =
        new Planner(CATALOGUE, FakeFault.members(3), EnumSet.allOf(FaultRequirement.class), 13_000);
    assertThat(late.plan(1, 30_000, requests("kill")).faults().getFirst().atMillis())
        .isGreaterThanOrEqualTo(13_000);
    assertThat(late.plan(1, 10_000, requests("kill")))
        .isEqualTo(planner.plan(1, 10_000, requests("kill")));
  }

  private void assertRefused(String because, Schedule.Entry entry) {
    assertThatThrownBy(() -> planner.declare(new Schedule(1, 10_000, List.of(entry))))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(because);
  }

  private static List<Schedule.Entry> named(Schedule schedule, String fault) {
    return schedule.faults().stream().filter(e -> e.fault().equals(fault)).toList();
  }

  private static List<FaultRequest> requests(String... words) {
    return FaultRequest.parse(List.of(words));
  }

  private static final String GOLDEN =
      """
      {
        "seed" : 1,
        "durationMillis" : 60000,
        "faults" : [ {
          "atMillis" : 8847,
          "durationMillis" : 7277,
          "fault" : "kill",
          "target" : "leader",
          "nodes" : [ ],
          "attributes" : {
            "latency_ms" : 100
          },
          "traits" : {
            "effects" : [ "ends-process" ],
            "wording" : "{nodes} {was} killed {at}."
          }
        }, {
          "atMillis" : 22130,
          "durationMillis" : 6630,
          "fault" : "partition",
          "target" : "leader",
          "nodes" : [ ],
          "attributes" : {
            "latency_ms" : 100
          },
          "traits" : {
            "effects" : [ "silences", "cuts-network" ]
          }
        }, {
          "atMillis" : 36902,
          "durationMillis" : 5540,
          "fault" : "partition",
          "target" : "halves",
          "nodes" : [ "n0" ],
          "attributes" : {
            "latency_ms" : 100
          },
          "traits" : {
            "effects" : [ "silences", "cuts-network" ]
          }
        } ]
      }
      """;
}
