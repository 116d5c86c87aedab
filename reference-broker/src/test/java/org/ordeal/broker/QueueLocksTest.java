package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

class QueueLocksTest {

  @Test
  void shouldGiveAQueueToAnotherClientOnlyWhenTheLeaseHasEnded(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(locked(requests, cluster, "one")).isOne();

      cluster.clock().advance(Duration.ofSeconds(60));
      assertThat(locked(requests, cluster, "two")).isZero();
      cluster.clock().advance(Duration.ofMillis(1));

      assertThat(locked(requests, cluster, "two")).isOne();
      assertThat(locked(requests, cluster, "one")).isZero();
    }
  }

  @Test
  void shouldGiveAReleasedQueueToAnotherClientAtOnce(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(locked(requests, cluster, "one")).isOne();
      var body = Bodies.object().put("clientId", "one").put("consumerGroup", "group");
      body.putArray("mqSet").addObject().put("queueId", 0).put("topic", "topic");
      var unlock = Command.request(RequestCode.UNLOCK_BATCH_MQ).withBody(Bodies.write(body));
      assertThat(requests.ask(cluster.broker(0), unlock).code()).isZero();

      assertThat(locked(requests, cluster, "two")).isOne();
    }
  }

  @Test
  void shouldCountTheLeaseFromItsLastRenewal(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      for (int i = 0; i < 4; i++) {
        assertThat(locked(requests, cluster, "one")).isOne();
        cluster.clock().advance(Duration.ofSeconds(20));
      }

      assertThat(locked(requests, cluster, "two")).isZero();
    }
  }

  /** Asks for one queue until a leader answers; the number of queues granted. */
  static int locked(Requests requests, TestCluster cluster, String clientId) {
    var body = Bodies.object().put("clientId", clientId).put("consumerGroup", "group");
    body.putArray("mqSet")
        .addObject()
        .put("brokerName", TestCluster.BROKER)
        .put("queueId", 0)
        .put("topic", "topic");
    var found = new CompletableFuture<Integer>();
    await()
        .ignoreExceptions()
        .until(
            () -> {
              var answer =
                  requests.ask(
                      cluster.broker(cluster.leader()),
                      Command.request(RequestCode.LOCK_BATCH_MQ).withBody(Bodies.write(body)));
              return answer.code() == 0
                  && found.complete(Bodies.read(answer.body()).path("lockOKMQSet").size());
            });
    return found.join();
  }
}
