package org.ordeal.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;

class AppendResponsesTest {
  @Test
  void shouldSayThatNothingWasStoredOnlyWhereThatIsCertain() {
    assertThat(AppendResponses.answer(new AppendOutcome.Unknown("The leader went.")).remark())
        .startsWith(AppendResponses.UNKNOWN);
    assertThat(AppendResponses.answer(new AppendOutcome.NotStored(Cause.BUSY, "Full.")).remark())
        .startsWith(AppendResponses.NOT_STORED);
  }
}
