package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.Promise;
import org.ordeal.verdict.promise.Promises;

class MixedScheduleTest {

  private static final List<FaultRequest> MIXED = FaultRequest.parse(List.of("mixed"));
  private static final Set<FaultRequirement> ALL = Set.of(FaultRequirement.values());

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void shouldPlanForEverySizeOfGroupAndLoad(int brokers) {
    Planner planner = planner(brokers, ALL);
    for (long seed = -2; seed < 12; seed++) {
      for (long millis : new long[] {6_000, 30_000, 600_000}) {
        Schedule schedule = planner.plan(seed, millis, MIXED);
        assertThat(schedule).isEqualTo(planner.plan(seed, millis, MIXED));
        assertThat(schedule.faults())
            .filteredOn(entry -> entry.when() == null)
            .containsExactly(schedule.faults().getFirst());
      }
    }
  }

  /** A pattern under which a sound group may lose messages would excuse a broken one. */
  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void shouldDrawNothingThatAGroupWhichSyncsMayLoseMessagesTo(int brokers) {
    List<String> group = IntStream.range(0, brokers).mapToObj(i -> "n" + i).toList();
    for (long seed = 1; seed <= 12; seed++) {
      Promise promise =
          Promises.documented(
              new Configuration(Topology.DLEDGER, Flush.SYNC, Map.of()),
              planner(brokers, ALL).plan(seed, 600_000, MIXED),
              List.of(group));
      assertThat(promise.keeps()).as(promise.sentence()).isTrue();
    }
  }

  @Test
  void shouldTryEveryPatternInAnyTwoSeedsInARow() {
    for (long first = 1; first < 20; first++) {
      assertThat(faults(60_000, first, first + 1)).containsAll(faults(600_000, 1));
    }
  }

  @Test
  void shouldNotLeaveOutThePowerLossWhereDisksCannotFail() {
    Planner planner = planner(3, EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK));
    assertThatThrownBy(() -> planner.plan(1, 60_000, MIXED))
        .isInstanceOf(EnvironmentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mixed,kill", "mixed:leader", "mixed@keep=1"})
  void shouldStandAlone(String words) {
    List<FaultRequest> requests = FaultRequest.parse(List.of(words.split(",")));
    assertThatThrownBy(() -> planner(3, ALL).plan(1, 60_000, requests))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("give it alone");
  }

  private static List<FaultRequest> faults(long millis, long... seeds) {
    return LongStream.of(seeds)
        .mapToObj(seed -> planner(3, ALL).plan(seed, millis, MIXED))
        .flatMap(schedule -> schedule.faults().stream())
        // One pattern draws its operation, and with it its fault.
        .map(
            entry ->
                entry.attributes().containsKey("operation")
                    ? new FaultRequest("at an operation", null, Map.of())
                    : new FaultRequest(entry.fault(), entry.target(), entry.attributes()))
        .toList();
  }

  private static Planner planner(int brokers, Set<FaultRequirement> offers) {
    return new Planner(
        FaultCatalogue.ofClassPath(),
        IntStream.range(0, brokers)
            .mapToObj(i -> new PlannedNode("n" + i, NodeKind.BROKER, "g0"))
            .toList(),
        offers);
  }
}
