package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.ConsumerOffset;

/** Consumers whose offset lies beyond the end of a queue. */
class ConsumerPositionTest {
  @TempDir private Path directory;

  @Test
  void shouldForgetTheOffsetsOfADeletedTopic() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var replica = cluster.node(0).replica();
      requests.createTopic(cluster.broker(0), "t", 1);
      var _ = replica.commitOffsets(List.of(new ConsumerOffset("g", "t", 0, 7))).get();
      assertThat(replica.consumerOffset("g", "t", 0)).isEqualTo(7);

      var _ = replica.deleteTopic("t").get();
      requests.createTopic(cluster.broker(0), "t", 1);

      assertThat(replica.consumerOffset("g", "t", 0)).isNegative();
    }
  }

  @Test
  void shouldNotMoveAConsumerThatIsAheadOfAFollower() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 3, "");
        var requests = new Requests()) {
      int leader = cluster.awaitLeader();
      var follower = cluster.broker((leader + 1) % 3);
      requests.createTopic(cluster.broker(leader), "t", 1);
      requests.send(cluster.broker(leader), "t", "m", Map.of());
      await().until(() -> follower.node().replica().maxOffset("t", 0) == 1);

      var answer = requests.pull(follower, "g", "t", 5);

      assertThat(answer.code()).isEqualTo(ResponseCode.PULL_RETRY_IMMEDIATELY);
      assertThat(answer.fields()).containsEntry("nextBeginOffset", "5");
    }
  }

  @Test
  void shouldEmptyTheQueuesOfADeletedTopicOnAFollower() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 3, "");
        var requests = new Requests()) {
      int leader = cluster.awaitLeader();
      var follower = cluster.node((leader + 1) % 3).replica();
      requests.createTopic(cluster.broker(leader), "t", 1);
      requests.send(cluster.broker(leader), "t", "m", Map.of());

      var _ = cluster.node(leader).replica().deleteTopic("t").get();
      requests.createTopic(cluster.broker(leader), "later", 1);
      await().until(() -> follower.topics().containsKey("later"));

      assertThat(follower.maxOffset("t", 0)).isZero();
    }
  }
}
