package org.ordeal.replication;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.AppendOutcome;

/** A change of membership that takes seconds. */
class MembershipIT {
  private static final PeerId PEER = new PeerId("127.0.0.1", 1);

  /** JRaft does so where the member had caught up before it began to wait for that. */
  @Test
  void shouldAppendUntilAMemberIsNoticedThatHadCaughtUpTooEarly() throws Exception {
    var waiting = new AtomicReference<Closure>();
    var nudges = new AtomicInteger();
    var outcome =
        Membership.changed(
            (peer, closure) -> waiting.set(closure),
            PEER,
            () -> {
              if (nudges.incrementAndGet() == 2) {
                requireNonNull(waiting.get()).run(Status.OK());
              }
            });
    assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
    assertThat(nudges).hasValue(2);
  }
}
