package org.ordeal.campaigns.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Role;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.FaultValidator;

class VariantsTest {

  private static final List<String> BROKERS = List.of("n0", "n1", "n2");

  private static final Trigger LOAD_STARTED = new Trigger(Event.LOAD_STARTED, 0, null, 0, 9_000);

  private final Entry first =
      new Entry(
          9_000,
          4_000,
          "partition",
          FaultTarget.LEADER,
          List.of("n1"),
          Map.of(),
          LOAD_STARTED,
          List.of(Role.LEADER),
          SampleFaults.traits("partition", Map.of()),
          List.of());

  private final Entry last =
      new Entry(
          15_000,
          3_000,
          "power-loss",
          FaultTarget.LEADER,
          List.of("n0"),
          Map.of(),
          new Trigger(Event.LEADER_ELECTED, 1, "g0", 0, 900),
          List.of(Role.LEADER),
          SampleFaults.traits("power-loss", Map.of()),
          List.of());

  private final Candidate original = candidate(first, last);

  @Test
  void shouldGiveOnlySchedulesThatAClusterCanCarryOut() {
    FaultValidator validator =
        new FaultValidator(
            FaultCatalogue.ofClassPath(),
            BROKERS.stream().map(name -> new PlannedNode(name, NodeKind.BROKER, "g0")).toList(),
            EnumSet.allOf(FaultRequirement.class));

    List<Candidate> variants = new Variants(RunSpec.of("durability")).apply(original);

    assertThat(variants).hasSize(9).doesNotHaveDuplicates().doesNotContain(original);
    variants.forEach(variant -> validator.declare(variant.schedule()));
  }

  @Test
  void shouldAddNoThrottleToAScheduleThatHasOne() {
    Entry throttle =
        new Entry(1_000, 4_000, "throttle", FaultTarget.ONE, List.of("n1"), Map.of())
            .declaring(SampleFaults.traits("throttle", Map.of()));
    assertThat(new Variants(RunSpec.of("durability")).apply(candidate(throttle, last)))
        .allSatisfy(
            variant ->
                assertThat(variant.schedule().faults())
                    .filteredOn(fault -> fault.fault().equals("throttle"))
                    .hasSize(1));
  }

  @Test
  void shouldPowerOffANewLeaderThatHasAcknowledgedSomething() {
    assertThat(new Variants(RunSpec.of("durability")).apply(original))
        .extracting(variant -> variant.schedule().faults().getLast().when())
        .contains(new Trigger(Event.LEADER_ELECTED, 1, "g0", 1, 50));
  }

  @Test
  void shouldSlowTheSyncsOfTheNodesThatLosePower() {
    assertThat(new Variants(RunSpec.of("durability")).apply(original))
        .flatExtracting(variant -> variant.schedule().faults())
        .filteredOn(fault -> fault.fault().equals("slow-fsync"))
        .singleElement()
        .satisfies(
            slow -> {
              assertThat(slow.nodes()).isEqualTo(last.nodes());
              assertThat(slow.roles()).containsExactly(Role.LEADER);
              assertThat(slow.atMillis()).isLessThan(last.atMillis());
            });
  }

  @Test
  void shouldLeaveOutTheTimeBeforeTheFirstFaultAndAfterTheLast() {
    Candidate late = candidate(first.at(20_000).when(LOAD_STARTED.after(0, 20_000)));

    Candidate shorter = Simplifications.withoutWaiting(late).orElseThrow();

    assertThat(shorter.schedule().durationMillis()).isEqualTo(7_000 + 4_000 + 5_000);
    Entry moved = shorter.schedule().faults().getFirst();
    assertThat(moved.atMillis()).isEqualTo(7_000);
    assertThat(moved.when()).isEqualTo(LOAD_STARTED.after(0, 7_000));
    assertThat(Simplifications.withoutWaiting(shorter)).isEmpty();
  }

  private static Candidate candidate(Entry... faults) {
    return new Candidate(new Schedule(7, 60_000, List.of(faults)), 3, 2, 500);
  }
}
