package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.api.HeldBack;

/** Tests what a leader makes of the state that an earlier one left in the log. */
class NewTermTest {

  @TempDir private Path directory;

  @Test
  void shouldNotCommitATransactionThatItFindsOpen() throws Exception {
    var settings =
        "transactionTimeOut=600000\ntransactionCheckInterval=50\ntransactionCheckMax=1\n";
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings);
        var requests = new Requests()) {
      assertThat(requests.createTopic(cluster.broker(0), "paid", 1).code()).isZero();
      var half = Map.of("TRAN_MSG", "true", "PGROUP", "producers", "UNIQ_KEY", "7F000001");
      assertThat(requests.send(cluster.broker(0), "paid", "order", half).code()).isZero();
      cluster.stopBroker(0);
      cluster.reconfigure(0, "transactionTimeOut=600000", "transactionTimeOut=10");
      cluster.startBroker(0);
      cluster.awaitLeader();
      var replica = cluster.broker(0).node().replica();
      cluster
          .clock()
          .advanceUntil(() -> replica.consumerOffset(HeldBack.HALF.group(), Topics.HALF, 0) == 1);
      assertThat(replica.maxOffset("paid", 0)).isZero();
      assertThat(replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0)).isEqualTo(1);
    }
  }

  @Test
  void shouldNotDeliverAgainWhatAnotherLeaderHasDelivered() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 3, "messageDelayLevel=1s\n");
        var requests = new Requests()) {
      int first = cluster.awaitLeader();
      assertThat(requests.createTopic(cluster.broker(first), "late", 1).code()).isZero();
      assertThat(requests.send(cluster.broker(first), "late", "x", Map.of("DELAY", "1")).code())
          .isZero();
      var old = cluster.node(first).replica();
      cluster
          .clock()
          .advanceUntil(
              () -> old.consumerOffset(HeldBack.DELAYED.group(), Topics.SCHEDULE, 0) == 1);

      cluster.stopBroker(first);
      var replica = cluster.node(cluster.awaitLeader()).replica();
      cluster.clock().advance(Duration.ofSeconds(1));

      assertThat(replica.maxOffset("late", 0)).isEqualTo(1);
    }
  }

  @Test
  void shouldKnowAnOffsetThatWasCommittedBefore() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(requests.createTopic(cluster.broker(0), "read", 1).code()).isZero();
      requests.createGroup(cluster.broker(0), "readers");
      var committed =
          requests.ask(
              cluster.broker(0),
              RequestCode.UPDATE_CONSUMER_OFFSET,
              "consumerGroup",
              "readers",
              "topic",
              "read",
              "queueId",
              "0",
              "commitOffset",
              "7");
      assertThat(committed.code()).as(String.valueOf(committed.remark())).isZero();
      cluster.stopBroker(0);
      cluster.startBroker(0);
      cluster.awaitLeader();
      var answer =
          requests.ask(
              cluster.broker(0),
              RequestCode.QUERY_CONSUMER_OFFSET,
              "consumerGroup",
              "readers",
              "topic",
              "read",
              "queueId",
              "0");
      assertThat(answer.fields()).containsEntry("offset", "7");
    }
  }
}
