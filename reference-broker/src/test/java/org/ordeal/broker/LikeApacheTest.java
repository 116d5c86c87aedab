package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.TopicConfig;
import org.ordeal.settings.PropertyFile;
import org.ordeal.timing.Polling;

/** Answers that clients and tools rely on, asked for one by one. */
@SuppressWarnings("NullAway.Init") // set before all
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LikeApacheTest {
  private TestCluster cluster;
  private Requests requests;
  private Broker broker;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster =
        TestCluster.withManualClock(
            directory,
            2,
            1,
            """
            autoCreateSubscriptionGroup=false
            messageDelayLevel=1s 1s 1s 1s
            """);
    requests = new Requests();
    broker = cluster.broker(0);
  }

  @AfterAll
  void stop() {
    if (requests != null) {
      requests.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private void putGroup(String name, int retryQueues) throws Exception {
    var answer =
        requests.ask(
            broker,
            Command.request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP)
                .withBody(
                    Bodies.write(
                        SubscriptionGroups.json(name).put("retryQueueNums", retryQueues))));
    assertThat(answer.code()).isZero();
  }

  @Test
  void shouldHaveARouteWhenATopicsCreationIsAnswered() throws Exception {
    for (int i = 0; i < 50; i++) {
      var topic = "at-once-" + i;
      assertThat(requests.createTopic(broker, topic, 1).code()).isZero();
      for (int j = 0; j < 2; j++) {
        var route =
            requests.ask(
                cluster.nameServer(j).address().getPort(),
                Requests.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, "topic", topic));
        assertThat(route.code()).as("route of %s at NameServer %d", topic, j).isZero();
      }
    }
  }

  @Test
  void shouldCreateSeveralTopicsAtOnce() throws Exception {
    var body = Bodies.object();
    var list = body.putArray("topicConfigList");
    list.addObject().put("topicName", "listed-1").put("readQueueNums", 3).put("writeQueueNums", 2);
    list.addObject()
        .put("topicName", "listed-2")
        .put("order", true)
        .putObject("attributes")
        .put("+message.type", "FIFO");
    var answer =
        requests.ask(
            broker,
            Command.request(RequestCode.UPDATE_AND_CREATE_TOPIC_LIST).withBody(Bodies.write(body)));
    assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
    var topics = broker.node().replica().topics();
    assertThat(topics.get("listed-1")).extracting(TopicConfig::readQueueNums).isEqualTo(3);
    assertThat(topics.get("listed-2"))
        .extracting(TopicConfig::order, TopicConfig::attributes)
        .containsExactly(true, Map.of("message.type", "FIFO"));
  }

  @Test
  void shouldRegisterAllGroupsOfAClientButTheUnknownOne() throws Exception {
    putGroup("known", 1);
    var body = Bodies.object().put("clientID", "client");
    var consumers = body.putArray("consumerDataSet");
    consumers.addObject().put("groupName", "unknown").putArray("subscriptionDataSet");
    consumers
        .addObject()
        .put("groupName", "known")
        .putArray("subscriptionDataSet")
        .addObject()
        .put("topic", "any")
        .put("subString", "a || b");
    body.putArray("producerDataSet").addObject().put("groupName", "producers");
    var answer =
        requests.ask(broker, Command.request(RequestCode.HEART_BEAT).withBody(Bodies.write(body)));
    assertThat(answer.code()).isZero();
    assertThat(broker.node().clients().consumerGroup("known")).isPresent();
    assertThat(broker.node().clients().consumerGroup("unknown")).isEmpty();
    assertThat(broker.node().clients().producerGroup("producers")).hasSize(1);
    var subscription =
        requests.ask(
            broker, RequestCode.QUERY_SUBSCRIPTION_BY_CONSUMER, "group", "known", "topic", "any");
    assertThat(body(subscription).path("subscriptionData").path("tagsSet")).hasSize(2);
  }

  @Test
  void shouldCleanAtAnOperatorsWishAndKeepWhatHasNotExpired() throws Exception {
    assertThat(requests.createTopic(broker, "kept", 1).code()).isZero();
    requests.send(broker, "kept", "m", Map.of());
    for (var code :
        new int[] {
          RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE,
          RequestCode.CLEAN_UNUSED_TOPIC,
          RequestCode.DELETE_EXPIRED_COMMITLOG
        }) {
      assertThat(requests.ask(broker, code).code()).isZero();
    }
    assertThat(broker.node().replica().minOffset("kept", 0)).isZero();
  }

  @Test
  void shouldPutRetriesWhereConsumersReadThoughRetryQueueNumsWasRaised() throws Exception {
    putGroup("raised", 1);
    assertThat(requests.createTopic(broker, "retried", 1).code()).isZero();
    giveBack("retried", "raised", 1);
    putGroup("raised", 8);
    giveBack("retried", "raised", 20);
    cluster.clock().advanceUntil(() -> broker.node().replica().maxOffset("%RETRY%raised", 0) == 21);
  }

  private void giveBack(String topic, String group, int messages) throws Exception {
    for (int i = 0; i < messages; i++) {
      var sent = requests.send(broker, topic, "m" + i, Map.of());
      var offset = StoredMessage.offsetOf(sent.fields().getOrDefault("msgId", ""));
      var answer =
          requests.ask(
              broker,
              RequestCode.CONSUMER_SEND_MSG_BACK,
              "group",
              group,
              "offset",
              Long.toString(offset),
              "delayLevel",
              "1");
      assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
    }
  }

  @Test
  void shouldDeliverDelayedMessagesWithAllTheirProperties() throws Exception {
    assertThat(requests.createTopic(broker, "delayed", 1).code()).isZero();
    putGroup("readers", 1);
    requests.send(broker, "delayed", "late", Map.of("DELAY", "2", "KEYS", "k"));
    cluster.clock().advanceUntil(() -> broker.node().replica().maxOffset("delayed", 0) == 1);
    var pulled = requests.pull(broker, "readers", "delayed", 0);
    assertThat(pulled.code()).isZero();
    var message = StoredMessage.decode(Objects.requireNonNull(pulled.body()));
    assertThat(message.properties())
        .containsEntry("DELAY", "2")
        .containsEntry("REAL_TOPIC", "delayed")
        .containsEntry("REAL_QID", "0")
        .containsEntry("KEYS", "k");
    assertThat(new String(message.body(), StandardCharsets.UTF_8)).isEqualTo("late");
  }

  @Test
  void shouldTellThroughput() throws Exception {
    assertThat(requests.createTopic(broker, "busy", 1).code()).isZero();
    putGroup("busy-readers", 1);
    for (int i = 0; i < 5; i++) {
      requests.send(broker, "busy", "m" + i, Map.of());
    }
    requests.pull(broker, "busy-readers", "busy", 0);
    assertThat(
            rate(
                "topicPutTps",
                requests.ask(broker, RequestCode.GET_TOPIC_STATS_INFO, "topic", "busy")))
        .isPositive();
    assertThat(
            rate(
                "consumeTps",
                requests.ask(
                    broker,
                    RequestCode.GET_CONSUME_STATS,
                    "consumerGroup",
                    "busy-readers",
                    "topic",
                    "busy")))
        .isPositive();
    var put = statistic("TOPIC_PUT_NUMS", "busy");
    assertThat(body(put).path("statsDay").path("sum").asInt()).isEqualTo(5);
    var got = statistic("GROUP_GET_NUMS", "busy@busy-readers");
    assertThat(body(got).path("statsMinute").path("sum").asInt()).isEqualTo(5);
    assertThat(body(got).path("statsMinute").path("avgpt").asDouble()).isEqualTo(5);
    assertThat(statistic("TOPIC_PUT_NUMS", "nobody").code()).isEqualTo(1);
  }

  /** The body is no JSON in the strict sense: its keys are objects. */
  private static double rate(String name, Command answer) {
    var text = new String(Objects.requireNonNull(answer.body()), StandardCharsets.UTF_8);
    var found = Pattern.compile("\"" + name + "\":([0-9.E-]+)").matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return Double.parseDouble(found.group(1));
  }

  private Command statistic(String name, String key) throws Exception {
    return requests.ask(
        broker, RequestCode.VIEW_BROKER_STATS_DATA, "statsName", name, "statsKey", key);
  }

  private static tools.jackson.databind.JsonNode body(Command answer) throws Exception {
    assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
    return Bodies.read(answer.body());
  }

  @Test
  void shouldHoldAPullUntilItsDeadline() throws Exception {
    assertThat(requests.createTopic(broker, "quiet", 1).code()).isZero();
    putGroup("patient", 1);
    var fields =
        "consumerGroup patient topic quiet queueId 0 queueOffset 0 maxMsgNums 1 sysFlag 6 subscription * suspendTimeoutMillis 15000";
    var answer =
        requests.submit(
            broker.address().getPort(),
            Requests.request(RequestCode.PULL_MESSAGE, fields.split(" ")));
    Polling.await().until(() -> broker.consuming.held() == 1);

    cluster.clock().advance(Duration.ofMillis(14_999));
    assertThat(broker.consuming.held()).isOne();
    cluster.clock().advance(Duration.ofMillis(1));

    assertThat(answer.join().code()).isEqualTo(ResponseCode.PULL_NOT_FOUND);
  }

  @Test
  void shouldSayThatItHasNoAccessControl() throws Exception {
    for (int code : new int[] {50, 3001, 3010}) {
      var answer = requests.ask(broker, Command.request(code));
      assertThat(answer.code()).isEqualTo(ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
      assertThat(answer.remark()).contains("no access control");
    }
    assertThat(requests.ask(broker, Command.request(9_999)).remark()).doesNotContain("access");
  }

  @Test
  void shouldNotStartOpenWhereItsFileAsksForAccessControl(@TempDir Path directory)
      throws Exception {
    for (var key : List.of("aclEnable", "authenticationEnabled", "authorizationEnabled")) {
      var file = PropertyFile.read(Files.writeString(directory.resolve(key), key + "=true"));
      assertThatThrownBy(() -> BrokerSettings.from(file, null))
          .hasMessageContaining("asks for access control");
    }
  }

  /** Looking at messages without taking them, an unknown code, and selectors while they are off. */
  @Test
  void shouldRefuseByCodeWhatItDoesNotServe() throws Exception {
    for (var code : new int[] {200_052, 77_777}) {
      assertThat(requests.ask(broker, code).code()).as("request code %d", code).isEqualTo(3);
    }
    var fields =
        "consumerGroup TOOLS_CONSUMER topic TBW102 queueId 0 queueOffset 0 maxMsgNums 1 sysFlag 4 subscription a>1 expressionType SQL92";
    var sql = requests.ask(broker, RequestCode.PULL_MESSAGE, fields.split(" "));
    assertThat(sql.code()).as(String.valueOf(sql.remark())).isEqualTo(1);
    assertThat(sql.remark()).contains("SQL92");
  }

  @Test
  void shouldSayThatNobodyWaitsForAReply() throws Exception {
    var answer =
        requests.ask(
            broker,
            RequestCode.SEND_REPLY_MESSAGE_V2,
            "e",
            "0",
            "f",
            "0",
            "g",
            "0",
            "h",
            "0",
            "b",
            TestCluster.CLUSTER + "_REPLY_TOPIC",
            "i",
            "REPLY_TO_CLIENT\u0001gone\u0002");
    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.remark()).contains("gone");
  }
}
