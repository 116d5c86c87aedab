package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.body.CMResult;
import org.apache.rocketmq.remoting.protocol.header.ResetOffsetRequestHeader;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;

/** Apache's admin API, which the tools and consoles use, against a group of three. */
@SuppressWarnings({"NullAway.Init", "deprecation"}) // set before all; the way to the client id
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdminApiIT {
  private TestCluster cluster;
  private DefaultMQAdminExt admin;
  private Requests requests;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.start(directory, 1, 3, "");
    requests = new Requests();
    admin = new DefaultMQAdminExt(20_000);
    admin.setNamesrvAddr(cluster.nameServerAddresses());
    admin.start();
    await()
        .until(
            () ->
                admin.examineBrokerClusterInfo().getBrokerAddrTable().values().stream()
                    .anyMatch(each -> each.getBrokerAddrs().size() == 3));
  }

  @AfterAll
  void stop() {
    if (admin != null) {
      admin.shutdown();
    }
    if (requests != null) {
      requests.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private Broker leader() {
    return cluster.broker(cluster.awaitLeader());
  }

  @Test
  void shouldDeleteATopicThroughEachMember() throws Exception {
    assertThat(requests.createTopic(leader(), "gone", 1).code()).isZero();
    admin.deleteTopic("gone", TestCluster.CLUSTER); // Asks all members, followers too.
    assertThat(leader().node().replica().topics()).doesNotContainKey("gone");
    assertThat(
            requests
                .ask(
                    cluster.nameServer(0).address().getPort(),
                    Requests.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, "topic", "gone"))
                .code())
        .isEqualTo(17);
  }

  @Test
  void shouldDeleteAGroupThroughEachMember() throws Exception {
    for (int i = 0; i < 3; i++) {
      var group = "gone-" + i;
      var made =
          requests.ask(
              leader(),
              Command.request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP)
                  .withBody(Bodies.write(SubscriptionGroups.json(group))));
      assertThat(made.code()).isZero();
      admin.deleteSubscriptionGroup(
          "127.0.0.1:" + cluster.broker(i).address().getPort(), group, true);
      assertThat(leader().node().replica().subscriptionGroups()).doesNotContainKey(group);
    }
  }

  @Test
  void shouldPassNothingOnTwice() throws Exception {
    var follower = cluster.broker((cluster.awaitLeader() + 1) % 3);
    var answer =
        requests.ask(
            follower,
            RequestCode.DELETE_TOPIC_IN_BROKER,
            "topic",
            "any",
            "ordealForwarded",
            "true");
    assertThat(answer.code()).isEqualTo(14);
    assertThat(answer.remark()).startsWith("[NOT_STORED] not leader");
  }

  @Test
  void shouldHaveAConsumerConsumeAMessageNow() throws Exception {
    assertThat(requests.createTopic(leader(), "now", 1).code()).isZero();
    var bodies = new ConcurrentLinkedQueue<String>();
    var consumer = new DefaultMQPushConsumer("now-readers");
    consumer.setNamesrvAddr(cluster.nameServerAddresses());
    consumer.subscribe("now", "*");
    consumer.registerMessageListener(
        (MessageListenerConcurrently)
            (messages, context) -> {
              messages.forEach(
                  each -> bodies.add(new String(each.getBody(), StandardCharsets.UTF_8)));
              return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
    consumer.start();
    try {
      var sent = requests.send(leader(), "now", "again", java.util.Map.of());
      await().until(() -> bodies.size() == 1);
      var client = consumer.getDefaultMQPushConsumerImpl().getmQClientFactory().getClientId();
      var result =
          admin.consumeMessageDirectly(
              "now-readers", client, "now", sent.fields().getOrDefault("msgId", ""));
      assertThat(result.getConsumeResult()).isEqualTo(CMResult.CR_SUCCESS);
      assertThat(bodies).containsExactly("again", "again");
    } finally {
      consumer.shutdown();
    }
  }

  @Test
  void shouldTellConsumersOfAResetInTheirTerms() throws Exception {
    assertThat(requests.createTopic(leader(), "rewound", 1).code()).isZero();
    var consumer = new DefaultMQPushConsumer("rewound-readers");
    consumer.setNamesrvAddr(cluster.nameServerAddresses());
    consumer.subscribe("rewound", "*");
    consumer.registerMessageListener(
        (MessageListenerConcurrently)
            (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
    consumer.start();
    try {
      var told = new CompletableFuture<ResetOffsetRequestHeader>();
      consumer
          .getDefaultMQPushConsumerImpl()
          .getmQClientFactory()
          .getMQClientAPIImpl()
          .getRemotingClient()
          .registerProcessor(
              RequestCode.RESET_CONSUMER_CLIENT_OFFSET,
              new NettyRequestProcessor() {
                @Override
                public @Nullable RemotingCommand processRequest(
                    ChannelHandlerContext context, RemotingCommand request) {
                  try { // Fails where a field is missing.
                    told.complete(
                        request.decodeCommandCustomHeader(ResetOffsetRequestHeader.class));
                  } catch (RemotingCommandException e) {
                    told.completeExceptionally(e);
                  }
                  return null;
                }

                @Override
                public boolean rejectRequest() {
                  return false;
                }
              },
              null);
      await()
          .until(
              () -> {
                admin.resetOffsetByTimestamp("rewound", "rewound-readers", 0, true);
                return told.isDone();
              });
      assertThat(told).isCompletedWithValueMatching(each -> each.getTopic().equals("rewound"));
    } finally {
      consumer.shutdown();
    }
  }

  /** Apache's dashboard takes an empty list for an error. */
  @Test
  void shouldListTheGroupsOfTheTools() throws Exception {
    assertThat(
            admin
                .getAllSubscriptionGroup("127.0.0.1:" + leader().address().getPort(), 10_000)
                .getSubscriptionGroupTable())
        .containsKeys("SELF_TEST_C_GROUP", "TOOLS_CONSUMER");
  }
}
