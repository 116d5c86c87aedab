package org.ordeal.verdict.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

class FaultTextTest {
  private static final long SECOND = 1_000_000_000L;

  @ParameterizedTest
  @CsvSource({
    "134, 157, from 132.0 to 134.0 s",
    ", 157, from 132.0 to 157.0 s",
    ", , from 132.0 s on"
  })
  void shouldEndAFaultWhenItsHealingBegins(
      @Nullable Long healing, @Nullable Long end, String time) {
    List<Evidence> evidence =
        healing == null
            ? List.of()
            : List.of(new Evidence(healing * SECOND, "n0", "", Fact.HEALING));
    FaultRecord fault =
        new FaultRecord(
            "cut",
            FaultTraits.UNKNOWN,
            FaultTarget.LEADER,
            List.of("n0"),
            Map.of(),
            132 * SECOND,
            end == null ? null : end * SECOND,
            true,
            evidence,
            Map.of());

    assertThat(FaultText.message(fault)).endsWith(time + ".");
  }
}
