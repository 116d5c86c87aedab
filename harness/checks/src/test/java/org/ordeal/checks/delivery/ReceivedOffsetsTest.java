package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

class ReceivedOffsetsTest {
  @ParameterizedTest
  @CsvSource({"t-g0-0, a", "t__fifo-g0-0, a", "t__delay-g0-0,", "t__transaction-g0-0,"})
  void shouldAskTheLogsOnlyForAMessageThatTheyHaveOnce(String queue, String sought) {
    ReceivedOffsets offsets = new ReceivedOffsets();
    for (String value : List.of("a", "b")) {
      offsets.take(
          new Operation(
              0, 0, 1, OperationType.OK, "poll", List.of(List.of(0L, value)), queue, "n0", null),
          0);
    }

    assertThat(offsets.conflicts().get(0).disappearance().message()).isEqualTo(sought);
  }
}
