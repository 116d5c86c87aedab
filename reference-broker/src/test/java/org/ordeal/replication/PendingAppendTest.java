package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.AppendOutcome;

class PendingAppendTest {
  @Test
  void shouldEndWhenItsLeaderStepsDown() {
    var append = new PendingAppend(0, _ -> {});
    append.run(new Status(RaftError.EPERM, "Leader stepped down"));
    assertThat(append.outcome())
        .isCompletedWithValueMatching(AppendOutcome.Unknown.class::isInstance);
  }
}
