package org.ordeal.campaigns.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.Fault;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Role;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.configuration.Flush;
import org.ordeal.runner.plan.FaultCatalogue;

class CoverageTest {

  private static final Schedule EXECUTED =
      new Schedule(
          1,
          60_000,
          List.of(
              entry(9_000, 6_000, "partition", Role.LEADER, Event.LOAD_STARTED, 9_000),
              entry(12_000, 1_000, "kill", Role.FOLLOWER, Event.IN_FORCE, 3_000),
              entry(17_000, 1_000, "pause", Role.FOLLOWER, Event.HEALED, 2_000),
              entry(20_000, 1_000, "reset", Role.LEADER, Event.LEADER_ELECTED, 500),
              entry(40_000, 1_000, "kill", Role.LEADER, Event.HEALED, 19_000)));

  @Test
  void shouldTellWhatAFaultMet() {
    assertThat(Situation.of("log", Flush.SYNC, EXECUTED, records(true)))
        .containsExactly(
            new Situation("log", "partition", Role.LEADER, Moment.STEADY, Flush.SYNC),
            new Situation("log", "kill", Role.FOLLOWER, Moment.UNDER_FAULT, Flush.SYNC),
            new Situation("log", "pause", Role.FOLLOWER, Moment.RECOVERING, Flush.SYNC),
            new Situation("log", "reset", Role.LEADER, Moment.NEW_LEADER, Flush.SYNC),
            new Situation("log", "kill", Role.LEADER, Moment.STEADY, Flush.SYNC));
  }

  @Test
  void shouldTellANewLeaderThoughTheFaultThatMadeItIsInForce() {
    Schedule executed =
        new Schedule(
            1,
            60_000,
            List.of(
                EXECUTED.faults().getFirst(),
                entry(12_000, 1_000, "kill", Role.LEADER, Event.LEADER_ELECTED, 100)));
    assertThat(Moment.of(executed, 1)).isEqualTo(Moment.NEW_LEADER);
  }

  @Test
  void shouldNotCountAFaultWithoutEvidence() {
    assertThat(Situation.of("log", Flush.SYNC, EXECUTED, records(false))).isEmpty();
  }

  @Test
  void shouldCountEachPossiblePairOnce() {
    FaultCatalogue catalogue = FaultCatalogue.ofClassPath();
    List<Fault> faults = List.of(catalogue.named("disk-loss"), catalogue.named("transfer"));
    Situation one = new Situation("log", "disk-loss", Role.LEADER, Moment.STEADY, Flush.SYNC);
    Situation two = new Situation("log", "disk-loss", Role.LEADER, Moment.RECOVERING, Flush.SYNC);
    Situation impossible = new Situation("log", "transfer", Role.CLIENT, Moment.STEADY, Flush.SYNC);

    // One workload, 2 faults, 2 roles, 4 moments, 2 flush modes; no transfer hits a leader.
    int possible = 2 + 2 + 4 + 2 + (2 * 2 - 1) + 2 * 4 + 2 * 2 + 2 * 4 + 2 * 2 + 4 * 2;
    assertThat(Coverage.of(List.of(), List.of("log"), faults)).isEqualTo(new Coverage(0, possible));
    assertThat(Coverage.of(List.of(one, one), List.of("log"), faults).tested()).isEqualTo(10);
    assertThat(Coverage.of(List.of(one, two), List.of("log"), faults).tested()).isEqualTo(14);
    assertThat(Coverage.of(List.of(one, impossible), List.of("log"), faults).tested())
        .isEqualTo(10 + 3);
  }

  private static Schedule.Entry entry(
      long at, long lasts, String fault, Role role, Event event, long delay) {
    return new Schedule.Entry(
        at,
        lasts,
        fault,
        FaultTarget.ONE,
        List.of("n0"),
        Map.of(),
        new Trigger(event, event == Event.LEADER_ELECTED ? 1 : 0, null, 0, delay),
        List.of(role),
        OlderFaults.traits(fault, Map.of()));
  }

  private static List<FaultRecord> records(boolean took) {
    return EXECUTED.faults().stream()
        .map(
            fault ->
                new FaultRecord(
                    fault.fault(),
                    OlderFaults.traits(fault.fault(), Map.of()),
                    fault.target(),
                    fault.nodes(),
                    Map.of(),
                    fault.atMillis(),
                    null,
                    took,
                    List.of()))
        .toList();
  }
}
