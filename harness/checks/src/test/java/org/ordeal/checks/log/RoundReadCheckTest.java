package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.AnomalyKind;

class RoundReadCheckTest {

  /** The read after a round serves only the first of two messages. */
  private static LogHistory missingOne() {
    return new LogHistory()
        .on("q")
        .sent("a", 0)
        .sent("b", 1)
        .invoke(7, "review", 0L, "n0")
        .ok(7, List.of(LogHistory.at(0, "a")))
        .invoke(7, "review-end", null, "n0")
        .ok(7, List.of(0L, 1L));
  }

  private static Set<AnomalyKind> anomalies(LogHistory history) throws IOException {
    return Set.copyOf(RoundReadCheck.check(history.source(), List.of()).violations());
  }

  @Test
  void shouldCallAMessageUnreadableThatABrokerServesLater() throws IOException {
    assertThat(anomalies(missingOne().poll(1, "b"))).containsExactly(AnomalyKind.UNREADABLE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void shouldCallAMessageLostThatOnlyAConsumerStillHad(int offset) throws IOException {
    List<?> delivery = LogHistory.at(offset, "b");
    LogHistory history =
        missingOne().on("shop@q").invoke(8, "consume", delivery, null).ok(8, delivery);

    assertThat(anomalies(history)).containsExactly(AnomalyKind.LOST);
  }
}
