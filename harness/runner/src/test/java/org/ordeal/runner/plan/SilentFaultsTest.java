package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.model.run.FaultRequest;

class SilentFaultsTest {

  private static final long REACTION_MILLIS = 20_000;

  @Test
  void shouldLengthenTheFirstOfEachKindAndMoveWhatFollows() {
    String faults = "kill:leader,partition:leader,pause:leader";
    Schedule brief = generate(1, faults, 0).schedule();
    Schedule noticed = generate(1, faults, REACTION_MILLIS).schedule();

    long added = 0;
    assertThat(noticed.faults()).hasSize(7);
    for (int i = 0; i < 7; i++) {
      Entry step = brief.faults().get(i);
      long millis = i < 3 && !step.fault().equals("kill") ? REACTION_MILLIS : step.durationMillis();
      assertThat(noticed.faults().get(i))
          .isEqualTo(step.at(step.atMillis() + added).lasting(millis));
      added += millis - step.durationMillis();
    }
    assertThat(noticed.durationMillis()).isEqualTo(brief.durationMillis() + added);
  }

  @Test
  void shouldKeepAFaultInsideTheOneAroundIt() {
    assertThat(
            LongStream.range(0, 20)
                .boxed()
                .flatMap(
                    seed ->
                        generate(seed, "latency,pause:leader", REACTION_MILLIS).rounds().stream())
                .map(FaultRound::steps))
        .filteredOn(steps -> steps.size() == 2)
        .anyMatch(steps -> steps.getLast().durationMillis() == REACTION_MILLIS)
        .allMatch(steps -> steps.getFirst().endMillis() > steps.getLast().endMillis());
  }

  @Test
  void shouldLengthenEachPowerLossWithinSlowSyncs() {
    assertThat(generate(1, "power-loss:leader,slow-fsync", 0).rounds())
        .hasSizeGreaterThan(2)
        .map(round -> Scheduler.outlasting(round, REACTION_MILLIS).steps())
        .filteredOn(steps -> steps.size() == 2)
        .isNotEmpty()
        .allMatch(steps -> steps.getLast().durationMillis() == REACTION_MILLIS);
  }

  @Test
  void shouldLeaveLongFaultsAndThoseOfClients() {
    String clients = "pause:client,partition:clients";
    assertThat(generate(1, clients, REACTION_MILLIS)).isEqualTo(generate(1, clients, 0));
    assertThat(generate(1, "partition", 1_000)).isEqualTo(generate(1, "partition", 0));
  }

  private static Timetable generate(long seed, String faults, long reactionMillis) {
    Planner cluster = Planner.of(3);
    return new NamedFaults(
            new FaultValidator(cluster.catalogue(), cluster.members(), cluster.offers()),
            FaultRequest.parse(List.of(faults.split(","))))
        .generate(seed, 10_000, 120_000, reactionMillis);
  }
}
