package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Schedule;

class SilentFaultsTest {

  private static final Duration REACTION = Duration.ofSeconds(20);

  @Test
  void shouldLengthenTheFirstOfEachKindAndMoveWhatFollows() {
    Schedule drawn =
        schedule(
            50,
            entry("kill:leader", 1, 3),
            entry("partition:leader", 10, 5),
            entry("partition:leader", 20, 5),
            entry("pause:leader", 30, 4),
            entry("kill:leader", 34, 2));

    assertThat(SilentFaults.outlasting(drawn, REACTION))
        .isEqualTo(
            schedule(
                81,
                entry("kill:leader", 1, 3),
                entry("partition:leader", 10, 20),
                entry("partition:leader", 35, 5),
                entry("pause:leader", 45, 20),
                entry("kill:leader", 65, 2)));
  }

  @Test
  void shouldKeepAFaultInsideTheOneAroundIt() {
    Schedule drawn = schedule(20, entry("slow-fsync:one", 2, 6), entry("blackhole:leader", 4, 5));

    assertThat(SilentFaults.outlasting(drawn, REACTION))
        .isEqualTo(schedule(35, entry("slow-fsync:one", 2, 21), entry("blackhole:leader", 4, 20)));
  }

  @Test
  void shouldLeaveLongFaultsAndThoseOfClients() {
    Schedule drawn =
        schedule(
            60,
            entry("pause:client", 1, 3),
            entry("partition:clients", 5, 3),
            entry("partition:leader", 10, 25));

    assertThat(SilentFaults.outlasting(drawn, REACTION)).isEqualTo(drawn);
  }

  private static Schedule schedule(long seconds, Schedule.Entry... entries) {
    return new Schedule(1, seconds * 1_000, List.of(entries));
  }

  private static Schedule.Entry entry(String word, long atSeconds, long seconds) {
    String[] parts = word.split(":", 2);
    return new Schedule.Entry(
            atSeconds * 1_000,
            seconds * 1_000,
            parts[0],
            FaultTarget.named(parts[1]).orElseThrow(),
            List.of(),
            Map.of())
        .declaring(OlderFaults.traits(parts[0], Map.of()));
  }
}
