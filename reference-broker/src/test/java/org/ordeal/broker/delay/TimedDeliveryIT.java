package org.ordeal.broker.delay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.broker.delay.TimedDeliveryTest.assertRecallOutlivesItsBroker;
import static org.ordeal.broker.delay.TimedDeliveryTest.awaitMessages;
import static org.ordeal.broker.delay.TimedDeliveryTest.in;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.Requests;
import org.ordeal.broker.TestCluster;

/** Messages that wait for an exact time, over a change of leader. */
class TimedDeliveryIT {

  @Test
  void shouldDeliverEachMessageOnceThoughTheLeaderGoes(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 3, "flushDiskType=SYNC_FLUSH\n");
        var requests = new Requests()) {
      int first = cluster.leader();
      assertThat(requests.createTopic(cluster.broker(first), "once", 1).code()).isZero();
      for (int i = 0; i < 200; i++) {
        var answer = requests.send(cluster.broker(first), "once", "m" + i, in(1 + i % 5, "id" + i));
        assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
      }
      cluster.clock().advanceUntil(() -> cluster.node(first).replica().maxOffset("once", 0) > 0);
      cluster.stopBroker(first); // In the midst of it.
      cluster.awaitLeader();
      awaitMessages(cluster, "once", 200);
      cluster.startBroker(first);
      // Sent last and due last: when it is there, nothing else is on its way.
      var last = requests.send(cluster.broker(cluster.awaitLeader()), "once", "last", in(2, "z"));
      assertThat(last.code()).as(String.valueOf(last.remark())).isZero();
      awaitMessages(cluster, "once", 201);
    }
  }

  @Test
  void shouldKeepARecallOverAPowerCut(@TempDir Path directory) throws Exception {
    assertRecallOutlivesItsBroker(1, directory);
  }

  @Test
  void shouldKeepARecallThoughTheLeaderGoes(@TempDir Path directory) throws Exception {
    assertRecallOutlivesItsBroker(3, directory);
  }
}
