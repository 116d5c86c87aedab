package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

/** Three brokers of one group, with three NameServers. */
@SuppressWarnings("deprecation") // the old way to create a topic, which all clients have
class GroupOfThreeIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final String TOPIC = "topic";

  private static DefaultMQProducer producer(TestCluster cluster) throws Exception {
    var producer = new DefaultMQProducer("producers");
    producer.setNamesrvAddr(cluster.nameServerAddresses());
    producer.setPollNameServerInterval(500);
    producer.setRetryTimesWhenSendFailed(0);
    producer.setSendMsgTimeout(10_000);
    producer.start();
    producer.createTopic(TestCluster.BROKER, TOPIC, 2, Map.of());
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> producer.fetchPublishMessageQueues(TOPIC).size() == 2);
    return producer;
  }

  private static Command ask(RemotingClient client, Broker broker, Command request)
      throws Exception {
    return client
        .ask("127.0.0.1:" + broker.address().getPort(), request, Duration.ofSeconds(20))
        .get(30, TimeUnit.SECONDS);
  }

  @Test
  void shouldGoOnUnderANewLeaderWithoutLosingWhatWasAcknowledged(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.start(directory, 3, 3, "flushDiskType=SYNC_FLUSH\n");
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5))) {
      var producer = producer(cluster);
      try {
        var acknowledged = new ArrayList<String>();
        send(producer, acknowledged, 20);
        int first = cluster.leader();
        assertThat(route(client, cluster, first)).containsEntry(0L, address(cluster, first));
        cluster.stopBroker(first);
        int second = cluster.awaitLeader();
        assertThat(second).isNotEqualTo(first);
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(route(client, cluster, second))
                        .containsEntry(0L, address(cluster, second)));
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> send(producer, acknowledged, 1) == 1);
        send(producer, acknowledged, 20);
        cluster.startBroker(first);
        for (int i = 0; i < 3; i++) {
          int member = i;
          await()
              .atMost(TIMEOUT)
              .untilAsserted(
                  () ->
                      assertThat(bodies(client, cluster.broker(member)))
                          .as("messages served by n%d", member)
                          .containsAll(acknowledged));
        }
      } finally {
        producer.shutdown();
      }
    }
  }

  private static int send(DefaultMQProducer producer, List<String> acknowledged, int count)
      throws Exception {
    for (int i = 0; i < count; i++) {
      var body = "m" + acknowledged.size();
      var result = producer.send(new Message(TOPIC, body.getBytes(StandardCharsets.UTF_8)));
      assertThat(result.getSendStatus()).isEqualTo(SendStatus.SEND_OK);
      acknowledged.add(body);
    }
    return count;
  }

  private static String address(TestCluster cluster, int broker) {
    return "127.0.0.1:" + cluster.broker(broker).address().getPort();
  }

  private static Map<Long, String> route(RemotingClient client, TestCluster cluster, int any)
      throws Exception {
    assertThat(any).isNotNegative();
    var answer =
        client
            .ask(
                "127.0.0.1:" + cluster.nameServer(0).address().getPort(),
                Command.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", TOPIC)),
                Duration.ofSeconds(10))
            .get(20, TimeUnit.SECONDS);
    var addresses = new HashMap<Long, String>();
    for (var each :
        Bodies.read(answer.body()).path("brokerDatas").path(0).path("brokerAddrs").properties()) {
      addresses.put(Long.parseLong(each.getKey()), each.getValue().asString());
    }
    return addresses;
  }

  /** All messages that one broker serves, read to the end of each queue. */
  private static List<String> bodies(RemotingClient client, Broker broker) throws Exception {
    var bodies = new ArrayList<String>();
    for (int queue = 0; queue < 2; queue++) {
      long offset = 0;
      while (true) {
        var answer = ask(client, broker, pull(TOPIC, queue, offset));
        if (answer.code() != 0 || answer.body() == null) {
          break;
        }
        for (var message : StoredMessage.decodeAll(answer.body())) {
          assertThat(message.queueOffset()).isEqualTo(offset++);
          bodies.add(new String(message.body(), StandardCharsets.UTF_8));
        }
      }
    }
    return bodies;
  }

  private static Command pull(String topic, int queue, long offset) {
    return Command.request(
        RequestCode.PULL_MESSAGE,
        Map.of(
            "consumerGroup",
            "drain",
            "topic",
            topic,
            "queueId",
            "" + queue,
            "queueOffset",
            "" + offset,
            "maxMsgNums",
            "32",
            "sysFlag",
            "4",
            "subscription",
            "*",
            "suspendTimeoutMillis",
            "0"));
  }

  @Test
  void shouldTellWhoAsksWhetherAnAnswerIsLinearizable(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 3, "");
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5))) {
      var leader = cluster.broker(cluster.leader());
      var follower = cluster.broker((cluster.leader() + 1) % 3);
      var pull = pull("SELF_TEST_TOPIC", 0, 0);
      assertThat(ask(client, leader, pull).fields()).doesNotContainKey("linearizable");

      var asking = pull.withField("linearizable", "?");
      assertThat(ask(client, leader, asking).fields()).containsEntry("linearizable", "true");
      assertThat(ask(client, follower, asking).fields()).containsEntry("linearizable", "false");
    }
  }

  @Test
  void shouldTellAFollowersClientThatNothingWasStored(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 3, "");
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5))) {
      var follower = cluster.broker((cluster.leader() + 1) % 3);
      var answer =
          ask(
              client,
              follower,
              Command.request(
                      RequestCode.SEND_MESSAGE_V2,
                      Map.of("a", "g", "b", "benchmark", "e", "0", "f", "0", "g", "0", "h", "0"))
                  .withBody(new byte[] {1}));
      assertThat(answer.code()).isEqualTo(14);
      assertThat(answer.remark()).startsWith("[NOT_STORED] not leader");
    }
  }

  @Test
  void shouldHandLeadershipOverOnRequest(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 3, "");
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5))) {
      int before = cluster.leader();
      int target = (before + 1) % 3;
      var answer =
          ask(
              client,
              cluster.broker(before),
              Command.request(RequestCode.TRANSFER_LEADERSHIP, Map.of("member", "n" + target)));
      assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
      await().atMost(TIMEOUT).until(() -> cluster.leader() == target);
    }
  }

  @Test
  void shouldRemoveAMemberAndAddItAgainOnRequest(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 3, "");
        var loops = new EventLoops(1);
        var client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5))) {
      var leader = cluster.broker(cluster.leader());
      var id = "n" + (cluster.leader() + 1) % 3;
      var member =
          leader.node().replica().members().stream()
              .filter(each -> each.id().equals(id))
              .findFirst()
              .orElseThrow();

      var removed =
          ask(client, leader, Command.request(RequestCode.REMOVE_MEMBER, Map.of("member", id)));
      assertThat(removed.code()).as(String.valueOf(removed.remark())).isZero();
      assertThat(leader.node().replica().members()).hasSize(2).doesNotContain(member);

      var address = member.host() + ":" + member.port();
      var added =
          ask(
              client,
              leader,
              Command.request(RequestCode.ADD_MEMBER, Map.of("member", id, "address", address)));
      assertThat(added.code()).as(String.valueOf(added.remark())).isZero();
      assertThat(leader.node().replica().members()).hasSize(3).contains(member);

      var bad =
          ask(
              client,
              leader,
              Command.request(RequestCode.ADD_MEMBER, Map.of("member", id, "address", "nowhere")));
      assertThat(bad.code()).isNotZero();
      assertThat(bad.remark()).startsWith("[NOT_STORED]");
    }
  }
}
