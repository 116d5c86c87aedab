package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.api.Fetch;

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

  @Test
  void shouldServeAMessageThatCameJustBeforeThePullWasHeld() throws Exception {
    var looks = new AtomicInteger(2); // Before and after leadership is confirmed.
    var nothing = Optional.of(new Fetch(Fetch.Status.OFFSET_AT_END, new byte[0], 0, 0, 0, 0));
    var late =
        Intercepted.replicas(
            "fetch",
            call -> nothing.filter(_ -> call[0].equals("t") && looks.getAndDecrement() > 0));
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "", late);
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "m", Map.of());
      var pull =
          Requests.request(RequestCode.PULL_MESSAGE, "consumerGroup", "g", "topic", "t")
              .withField("queueId", "0")
              .withField("queueOffset", "0")
              .withField("maxMsgNums", "1")
              .withField("sysFlag", "6")
              .withField("suspendTimeoutMillis", "15000");
      assertThat(requests.ask(broker, pull).code()).isZero();
    }
  }

  @Test
  void shouldMoveAnOrderedPopPastOtherTags() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "m", Map.of("TAGS", "blue"));
      var pop =
          Requests.request(RequestCode.POP_MESSAGE, "consumerGroup", "g", "topic", "t")
              .withField("maxMsgNums", "1")
              .withField("invisibleTime", "1000")
              .withField("order", "true")
              .withField("exp", "red");
      requests.ask(broker, pop);
      assertThat(broker.node().replica().consumerOffset("g", "t", 0)).isOne();
    }
  }

  @Test
  void shouldTakeTheTagsOfANewerSubscription() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      for (int version = 1; version <= 2; version++) {
        var body = Bodies.object().put("clientID", "one");
        var group = body.putArray("consumerDataSet").addObject().put("groupName", "g");
        var subscription = group.putArray("subscriptionDataSet").addObject();
        subscription.put("topic", "t").put("subString", "tag" + version).put("subVersion", version);
        requests.ask(
            cluster.broker(0),
            Command.request(RequestCode.HEART_BEAT).withBody(Bodies.write(body)));
      }
      assertThat(cluster.node(0).clients().subscription("g", "t").orElseThrow().expression())
          .isEqualTo("tag2");
    }
  }

  @Test
  void shouldKeepTheOriginalTopicOverTwoRetries() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "m", Map.of());
      var pulled = Objects.requireNonNull(requests.pull(broker, "g", "t", 0).body());
      var back =
          Requests.request(RequestCode.CONSUMER_SEND_MSG_BACK, "group", "g", "delayLevel", "1");
      for (int retry = 0; retry < 2; retry++) {
        var offset = Long.toString(StoredMessage.commitLogOffset(pulled));
        requests.ask(broker, back.withField("offset", offset));
        cluster.clock().advance(Duration.ofSeconds(2));
        pulled = Objects.requireNonNull(requests.pull(broker, "g", "%RETRY%g", retry).body());
      }
      assertThat(StoredMessage.decode(pulled).properties()).containsEntry("RETRY_TOPIC", "t");
    }
  }

  @Test
  void shouldForgetAConsumerWhoseConnectionHasClosed() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var body = Bodies.object().put("clientID", "one");
      body.putArray("consumerDataSet").addObject().put("groupName", "g");
      requests.ask(broker, Command.request(RequestCode.HEART_BEAT).withBody(Bodies.write(body)));
      var clients = broker.node().clients();
      clients.disconnected(clients.consumers("g").getFirst().peer());
      assertThat(clients.consumers("g")).isEmpty();
    }
  }

  @Test
  void shouldGoOnAtTheMatchingMessageThatDidNotFit() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "m0", Map.of("TAGS", "red"));
      requests.send(broker, "t", "m1", Map.of("TAGS", "red"));
      var found = broker.node().replica().fetch("t", 0, 0, 1, 4096, tag -> tag == "red".hashCode());
      assertThat(found.nextOffset()).isOne();
    }
  }
}
