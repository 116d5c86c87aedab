package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;

class StaleReadsTest {

  private static Map<String, Object> event(String stage, List<String> traits) {
    return Map.of(
        "stage", stage, "number", 0L, "target", "leader", "nodes", List.of("n0"), "traits", traits);
  }

  /** A broker that has served a message denies it, under a fault that may have ended it. */
  @ParameterizedTest
  @CsvSource({
    "fails-thread, true",
    "fails-thread, false",
    "spares-working-nodes, true",
    "spares-working-nodes, false"
  })
  void shouldCallAnAnswerMerelyStaleOnlyIfTheProcessHasEnded(String trait, boolean ended) {
    List<String> declared = List.of(trait, "ends-process");
    LogHistory history =
        new LogHistory()
            .sentTo("n0", "a", 0)
            .read(0, "a")
            .sentTo("n0", "b", 1)
            .nemesis(OperationType.INVOKE, "error", event("inject", declared))
            .read(0, null)
            .nemesis(
                OperationType.INFO, "error", event("healed", ended ? declared : List.of(trait)))
            .finalRead("n0", "a", "b");

    assertThat(history.log().anomalies())
        .singleElement()
        .matches(one -> one.kind() == AnomalyKind.STALE_READ)
        .matches(one -> (one.details().observed() == ObservedState.STALE) == ended);
  }
}
