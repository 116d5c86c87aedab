package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

class IntactMessagesTest {

  private static final Operation DAMAGE =
      event(
          9_000,
          Operation.NEMESIS,
          OperationType.INFO,
          "truncate",
          Map.of("stage", "in force", "spared_until", Map.of("n0", "c1-7", "n1", "warm-up")));

  private static Operation event(
      long time, int process, OperationType type, String f, @Nullable Object value) {
    return new Operation(0, time, process, type, f, value, null, null, null);
  }

  @Test
  void shouldPutTheTimeOfTheSendInPlaceOfAMessage() {
    IntactMessages intact = new IntactMessages(List.of(DAMAGE));
    intact.take(event(1_000, 0, OperationType.INVOKE, "send", "c1-6"));
    intact.take(event(2_000, 0, OperationType.INVOKE, "send", List.of("c1-7", "c1-8")));
    intact.take(event(3_000, 0, OperationType.OK, "send", List.of(List.of(0L, "c1-7"))));
    intact.take(event(4_000, 1, OperationType.INVOKE, "poll", null));
    FaultChanged merged = (FaultChanged) ClusterEvent.of(intact.take(DAMAGE));
    assertThat(merged.sparedUntilNanos()).isEqualTo(Map.of("n0", 2_000L));
    assertThat(merged.lastIntact()).isEmpty();
  }

  @Test
  void shouldLeaveHistoriesWithoutDamageAlone() {
    Operation kill =
        event(1, Operation.NEMESIS, OperationType.INFO, "kill", Map.of("stage", "in force"));
    Operation send = event(2, 0, OperationType.INVOKE, "send", null);
    IntactMessages intact = new IntactMessages(List.of(kill));
    assertThat(List.of(intact.take(kill), intact.take(send))).containsExactly(kill, send);
  }
}
