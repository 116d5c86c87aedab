package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.timing.ManualClock;

class ElectionGuardTest {
  private final ManualClock clock = new ManualClock();
  private final ElectionGuard guard =
      new ElectionGuard(
          new ReplicaConfig.Elections(Duration.ofSeconds(1), Duration.ofSeconds(30)), clock::nanos);

  private static RequestVoteRequest.Builder vote(long lastTerm, long lastIndex) {
    return RequestVoteRequest.newBuilder()
        .setGroupId("g")
        .setServerId("a:1")
        .setPeerId("b:1")
        .setTerm(9)
        .setPreVote(false)
        .setLastLogTerm(lastTerm)
        .setLastLogIndex(lastIndex);
  }

  @Test
  void shouldRefuseShorterLogsForALimitedTime() {
    guard.require(new LogId(100, 5));
    clock.advance(Duration.ofHours(1));

    assertThat(guard.allows(vote(5, 100).build())).isTrue();
    assertThat(guard.allows(vote(6, 90).build())).isTrue();
    assertThat(guard.allows(vote(5, 99).build())).isFalse();
    clock.advance(Duration.ofSeconds(29));
    assertThat(guard.allows(vote(4, 200).build())).isFalse();
    clock.advance(Duration.ofSeconds(1));
    assertThat(guard.allows(vote(5, 99).build())).isTrue();
  }

  @Test
  void shouldGiveASilentLeaderThreeTimeoutsWhileItsConnectionIsOpen() {
    var preVote = vote(1, 1).setPreVote(true).build();
    var open = new AtomicBoolean(true);
    guard.heardLeader(open::get);

    clock.advance(Duration.ofMillis(2999));
    assertThat(guard.allows(preVote)).isFalse();
    assertThat(guard.allows(vote(1, 1).build())).as("a transfer of leadership").isTrue();
    clock.advance(Duration.ofMillis(1));
    assertThat(guard.allows(preVote)).isTrue();

    guard.heardLeader(open::get);
    open.set(false);
    assertThat(guard.allows(preVote)).isTrue();
  }
}
