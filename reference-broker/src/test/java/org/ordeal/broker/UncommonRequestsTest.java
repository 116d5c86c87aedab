package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.TopicConfig;
import org.ordeal.timing.Polling;

class UncommonRequestsTest {
  @TempDir private Path directory;

  private static Command send(String topic) {
    return Requests.request(
            RequestCode.SEND_MESSAGE_V2, "b", topic, "e", "0", "f", "0", "g", "0", "h", "0")
        .withBody(new byte[1]);
  }

  @Test
  void shouldKeepAnOffsetThatWasCommittedWhileAPullWasHeld() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 2);
      requests.ask(broker, send("t"));
      var queue = Map.of("consumerGroup", "g", "topic", "t", "queueId", "0");
      var pull =
          Command.request(RequestCode.PULL_MESSAGE, queue)
              .withField("queueOffset", "1")
              .withField("commitOffset", "0")
              .withField("maxMsgNums", "1")
              .withField("sysFlag", "7")
              .withField("suspendTimeoutMillis", "15000");
      var held = requests.submit(broker.address().getPort(), pull);
      Polling.await().until(() -> broker.consuming.held() == 1);
      var commit =
          Command.request(RequestCode.UPDATE_CONSUMER_OFFSET, queue).withField("commitOffset", "1");
      requests.ask(broker, commit);
      requests.ask(broker, send("t"));
      assertThat(held.get().code()).isZero();
      requests.ask(broker, commit.withField("queueId", "1")); // Waits for all earlier commits.
      assertThat(broker.node().replica().consumerOffset("g", "t", 0)).isOne();
    }
  }

  /** Code 1 alone proves nothing, so the harness reads the remark. */
  @Test
  void shouldSayThatAnUnreadableSendWasNotStored() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      for (var bad :
          List.of(
              send("t").withField("e", "x"),
              send("t").withBody(null),
              send("t").withField("m", "true"))) {
        var answer = requests.ask(broker, bad);
        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(answer.remark()).startsWith("[NOT_STORED]");
      }
      assertThat(requests.ask(broker, send("t")).fields()).containsEntry("queueOffset", "0");
    }
  }

  @Test
  void shouldNotPretendToChangeASettingOfTheNameServer() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      int port = cluster.nameServer(0).address().getPort();
      var update = Command.request(RequestCode.UPDATE_NAMESRV_CONFIG);
      var same = update.withBody("orderMessageEnable=false".getBytes(StandardCharsets.UTF_8));
      var other = update.withBody("orderMessageEnable=true".getBytes(StandardCharsets.UTF_8));
      assertThat(requests.ask(port, same).code()).isZero();
      assertThat(requests.ask(port, other).code()).isEqualTo(ResponseCode.NO_PERMISSION);
    }
  }

  @Test
  void shouldRefuseToAssignTheQueuesOfAHugeRoute() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var route = Bodies.object();
      var queues = route.putArray("queueDatas").addObject().put("perm", 6);
      queues.put("brokerName", broker.node().settings().brokerName());
      var register = Requests.request(RequestCode.REGISTER_TOPIC_IN_NAMESRV, "topic", "t");
      var asked =
          Bodies.object()
              .put("consumerGroup", "g")
              .put("topic", "t")
              .put("messageModel", "BROADCASTING");
      var assign = Command.request(RequestCode.QUERY_ASSIGNMENT).withBody(Bodies.write(asked));
      for (int count : List.of(TopicConfig.MAX_QUEUES, Integer.MAX_VALUE)) {
        queues.put("readQueueNums", count);
        requests.ask(
            cluster.nameServer(0).address().getPort(), register.withBody(Bodies.write(route)));
        assertThat(requests.ask(broker, assign).code())
            .isEqualTo(count == Integer.MAX_VALUE ? 1 : 0);
      }
    }
  }

  @Test
  void shouldKeepUnknownBitsOfAPermissionInTheRoute() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var create =
          Requests.request(RequestCode.UPDATE_AND_CREATE_TOPIC, "topic", "t", "perm", "9")
              .withField("readQueueNums", "1")
              .withField("writeQueueNums", "1")
              .withField("topicFilterType", "SINGLE_TAG");
      requests.ask(cluster.broker(0), create);
      var route =
          requests.ask(
              cluster.nameServer(0).address().getPort(),
              create.withCode(RequestCode.GET_ROUTEINFO_BY_TOPIC));
      assertThat(Bodies.read(route.body()).at("/queueDatas/0/perm").asInt()).isEqualTo(9);
    }
  }

  @Test
  void shouldKeepQueuesInTheRouteThatAreOnlyRead() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var create =
          Requests.request(RequestCode.UPDATE_AND_CREATE_TOPIC, "topic", "t", "perm", "6")
              .withField("readQueueNums", "4")
              .withField("writeQueueNums", "2")
              .withField("topicFilterType", "SINGLE_TAG");
      requests.ask(broker, create);
      var question =
          Requests.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, "topic", "t")
              .withField("acceptStandardJsonOnly", "true");
      var route = requests.ask(cluster.nameServer(0).address().getPort(), question);
      assertThat(Bodies.read(route.body()).at("/queueDatas/0/readQueueNums").asInt()).isEqualTo(4);
    }
  }

  @Test
  void shouldCreateATopicWhoseFirstCreationWasRefused() throws Exception {
    var busy = new AtomicBoolean(true);
    var refusal = new AppendOutcome.NotStored(AppendOutcome.Cause.BUSY, "Refused by the test.");
    var answer = Optional.of(CompletableFuture.completedFuture(refusal));
    var replicas = Intercepted.replicas("putTopic", _ -> answer.filter(_ -> busy.get()));
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "", replicas);
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.ask(broker, send("t")).code()).isNotZero();
      busy.set(false);
      assertThat(requests.ask(broker, send("t")).code()).isZero();
    }
  }

  @Test
  void shouldCheckATransactionByItsOwnClock() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "transactionCheckMax=1\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var half = MessageProperties.encode(Map.of("TRAN_MSG", "true", "PGROUP", "p"));
      var born = Long.toString(cluster.clock().millis() + 3_600_000);
      requests.ask(broker, send("t").withField("i", half).withField("g", born));
      cluster.clock().advance(Duration.ofMinutes(2));
      cluster.clock().advance(Duration.ofMinutes(2));
      requests.ask(broker, send("t")); // Waits for all earlier appends.
      assertThat(broker.node().replica().maxOffset(Topics.CHECKED_TOO_OFTEN, 0)).isOne();
    }
  }

  @Test
  void shouldAddNoPropertiesToTheMessagesOfABatch() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var message = new Message("t", new byte[1]);
      message.putUserProperty("p", "x".repeat(Short.MAX_VALUE - 20));
      var batch = MessageDecoder.encodeMessages(List.of(message, message));
      var answer = requests.ask(broker, send("t").withField("m", "true").withBody(batch));
      assertThat(answer.code()).isZero();
    }
  }

  @Test
  void shouldBuryWhatAnOrderlyConsumerGivesUpAtItsLimit() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(QueueLocksTest.locked(requests, cluster, "one")).isOne();
      requests.ask(broker, send("%RETRY%group").withField("j", "2").withField("l", "2"));
      assertThat(broker.node().replica().maxOffset("%DLQ%group", 0)).isOne();
    }
  }
}
