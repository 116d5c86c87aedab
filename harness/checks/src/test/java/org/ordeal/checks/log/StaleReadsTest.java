package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;

class StaleReadsTest {

  private static Map<String, Object> event(String stage, String trait, List<String> spared) {
    Map<String, Object> value =
        new HashMap<>(Map.of("stage", stage, "number", 0L, "target", "all", "spared", spared));
    value.putAll(Map.of("nodes", List.of("n0", "n1"), "traits", List.of(trait, "ends-process")));
    return value;
  }

  /** The broker n0 has served a message, and denies it under a fault that may have ended it. */
  @ParameterizedTest
  @CsvSource({
    "fails-thread,         n0, false, false",
    "fails-thread,         n1, false, true",
    "fails-thread,         n0, true,  true",
    "spares-working-nodes, n0, false, false",
    "spares-working-nodes, n1, false, true"
  })
  void shouldCallAnAnswerMerelyStaleOnlyIfTheProcessHasEnded(
      String trait, String spared, boolean endsInTheRecovery, boolean merelyStale) {
    LogHistory history =
        new LogHistory()
            .sentTo("n0", "a", 0)
            .read(0, "a")
            .sentTo("n0", "b", 1)
            .nemesis(OperationType.INVOKE, "error", event("inject", trait, List.of()))
            .read(0, null)
            .nemesis(OperationType.INFO, "error", event("healed", trait, List.of(spared)));
    if (endsInTheRecovery) {
      history.started("n0");
    }

    assertThat(history.finalRead("n0", "a", "b").log().anomalies())
        .singleElement()
        .matches(one -> one.kind() == AnomalyKind.STALE_READ)
        .matches(one -> (one.details().observed() == ObservedState.STALE) == merelyStale);
  }
}
