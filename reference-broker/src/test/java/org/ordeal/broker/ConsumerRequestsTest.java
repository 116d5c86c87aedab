package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

class ConsumerRequestsTest {
  @TempDir private Path directory;

  @Test
  void shouldListAReconnectedConsumerOnce() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests();
        var again = new Requests()) {
      var broker = cluster.broker(0);
      var body = Bodies.object().put("clientID", "one");
      body.putArray("consumerDataSet").addObject().put("groupName", "g");
      var heartbeat = Command.request(RequestCode.HEART_BEAT).withBody(Bodies.write(body));
      requests.ask(broker, heartbeat);
      again.ask(broker, heartbeat);
      var listed = again.ask(broker, RequestCode.GET_CONSUMER_LIST_BY_GROUP, "consumerGroup", "g");
      assertThat(Bodies.read(listed.body()).path("consumerIdList").size()).isOne();
    }
  }

  @Test
  void shouldRetryACommittedMessageWithoutItsProducer() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "paid", 1);
      var half = requests.send(broker, "paid", "m", Map.of("TRAN_MSG", "true", "PGROUP", "p"));
      var offset = StoredMessage.offsetOf(half.fields().getOrDefault("msgId", ""));
      requests.ask(
          broker,
          RequestCode.END_TRANSACTION,
          "producerGroup",
          "p",
          "commitOrRollback",
          "8",
          "commitLogOffset",
          Long.toString(offset),
          "tranStateTableOffset",
          "0");
      var pulled = Objects.requireNonNull(requests.pull(broker, "g", "paid", 0).body());
      var back =
          Map.of(
              "group",
              "g",
              "delayLevel",
              "1",
              "offset",
              Long.toString(StoredMessage.commitLogOffset(pulled)));
      assertThat(
              requests
                  .ask(broker, Command.request(RequestCode.CONSUMER_SEND_MSG_BACK, back))
                  .code())
          .isZero();
      cluster.clock().advance(Duration.ofSeconds(2));
      assertThat(broker.node().replica().maxOffset("%RETRY%g", 0)).isOne();
    }
  }

  @Test
  void shouldAdvanceTheVersionWhenATopicGetsMoreQueues() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var replica = cluster.node(0).replica();
      requests.createTopic(cluster.broker(0), "t", 1);
      long before = replica.topicVersion().counter();
      requests.createTopic(cluster.broker(0), "t", 2);
      assertThat(replica.topicVersion().counter()).isGreaterThan(before);
    }
  }
}
