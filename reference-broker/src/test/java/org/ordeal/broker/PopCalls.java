package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.AckCallback;
import org.apache.rocketmq.client.consumer.AckResult;
import org.apache.rocketmq.client.consumer.AckStatus;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.consumer.PopStatus;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.header.AckMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ChangeInvisibleTimeRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.ordeal.broker.node.Topics;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.ReplicaFactory;

/** A cluster, and the calls for pops of Apache's client, which also the gRPC proxy makes. */
@SuppressWarnings({"NullAway.Init", "deprecation"}) // set by start; the way to the calls
abstract class PopCalls {
  static final long CALL_MILLIS = 30_000;
  static final String GROUP = "poppers";

  TestCluster cluster;
  Requests requests;
  private DefaultMQProducer client;
  MQClientAPIImpl api;

  void start(Path directory, int brokers) throws Exception {
    start(directory, brokers, Replicas::open);
  }

  void start(Path directory, int brokers, ReplicaFactory replicas) throws Exception {
    cluster =
        TestCluster.withManualClock(directory, 1, brokers, "flushDiskType=SYNC_FLUSH\n", replicas);
    requests = new Requests();
    client = new DefaultMQProducer("client");
    client.setNamesrvAddr(cluster.nameServerAddresses());
    client.start();
    api = client.getDefaultMQProducerImpl().getMqClientFactory().getMQClientAPIImpl();
  }

  @AfterEach
  void stop() {
    if (client != null) {
      // Apache's client takes three seconds to stop, and no later test shares anything with it.
      Thread.ofPlatform().daemon().start(client::shutdown);
    }
    if (requests != null) {
      requests.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  Broker leader() {
    return cluster.broker(cluster.awaitLeader());
  }

  String address() {
    return "127.0.0.1:" + leader().address().getPort();
  }

  void fill(String topic, int queues, int messages) throws Exception {
    assertThat(requests.createTopic(leader(), topic, queues).code()).isZero();
    for (int i = 0; i < messages; i++) {
      assertThat(requests.send(leader(), topic, "m" + i, Map.of()).code()).isZero();
    }
  }

  PopResult pop(String topic, Duration invisible, Duration poll) throws Exception {
    return pop(new PopMessageRequestHeader(), topic, invisible, poll);
  }

  /** Pops in order, and returns no messages where the queue is blocked or empty. */
  List<MessageExt> popOrdered(String topic, String attemptId, Duration invisible, Duration poll)
      throws Exception {
    var header = new PopMessageRequestHeader();
    header.setOrder(true);
    header.setAttemptId(attemptId);
    var popped = pop(header, topic, invisible, poll);
    return popped.getPopStatus() == PopStatus.FOUND ? popped.getMsgFoundList() : List.of();
  }

  PopResult pop(PopMessageRequestHeader header, String topic, Duration invisible, Duration poll)
      throws Exception {
    header.setConsumerGroup(GROUP);
    header.setTopic(topic);
    header.setQueueId(-1);
    header.setMaxMsgNums(32);
    header.setInvisibleTime(invisible.toMillis());
    header.setPollTime(poll.toMillis());
    header.setBornTime(cluster.clock().millis());
    header.setExpType("TAG");
    header.setExp("*");
    var result = new CompletableFuture<PopResult>();
    api.popMessageAsync(
        TestCluster.BROKER,
        address(),
        header,
        CALL_MILLIS,
        new PopCallback() {
          @Override
          public void onSuccess(PopResult popped) {
            result.complete(popped);
          }

          @Override
          public void onException(Throwable failure) {
            result.completeExceptionally(failure);
          }
        });
    return result.get(60, TimeUnit.SECONDS);
  }

  /** Pops so many messages, which must be visible now. */
  List<MessageExt> popAll(String topic, int count, Duration invisible) throws Exception {
    var messages = new ArrayList<MessageExt>();
    while (messages.size() < count) {
      var popped = pop(topic, invisible, Duration.ZERO);
      assertThat(popped.getPopStatus()).as("after %d", messages.size()).isEqualTo(PopStatus.FOUND);
      messages.addAll(popped.getMsgFoundList());
    }
    return messages;
  }

  static List<String> bodies(List<MessageExt> messages) {
    return messages.stream()
        .map(each -> new String(each.getBody(), StandardCharsets.UTF_8))
        .sorted()
        .toList();
  }

  static String proof(MessageExt message) {
    return Objects.requireNonNull(message.getProperty("POP_CK"));
  }

  /** Completes a call with its result. */
  static final class Acked extends CompletableFuture<AckResult> implements AckCallback {
    @Override
    public void onSuccess(AckResult result) {
      complete(result);
    }

    @Override
    public void onException(Throwable failure) {
      completeExceptionally(failure);
    }
  }

  void acknowledge(MessageExt message) throws Exception {
    var proof = ExtraInfoUtil.split(proof(message));
    var header = new AckMessageRequestHeader();
    header.setConsumerGroup(GROUP);
    header.setTopic(ExtraInfoUtil.getRealTopic(proof, message.getTopic(), GROUP));
    header.setQueueId(ExtraInfoUtil.getQueueId(proof));
    header.setOffset(ExtraInfoUtil.getQueueOffset(proof));
    header.setExtraInfo(proof(message));
    var acked = new Acked();
    api.ackMessageAsync(address(), CALL_MILLIS, acked, header);
    assertThat(acked.get(60, TimeUnit.SECONDS).getStatus()).isEqualTo(AckStatus.OK);
  }

  void change(MessageExt message, Duration invisible) throws Exception {
    var proof = ExtraInfoUtil.split(proof(message));
    var header = new ChangeInvisibleTimeRequestHeader();
    header.setConsumerGroup(GROUP);
    header.setTopic(ExtraInfoUtil.getRealTopic(proof, message.getTopic(), GROUP));
    header.setQueueId(ExtraInfoUtil.getQueueId(proof));
    header.setOffset(ExtraInfoUtil.getQueueOffset(proof));
    header.setExtraInfo(proof(message));
    header.setInvisibleTime(invisible.toMillis());
    var changed = new Acked();
    api.changeInvisibleTimeAsync(TestCluster.BROKER, address(), header, CALL_MILLIS, changed);
    var result = changed.get(60, TimeUnit.SECONDS);
    assertThat(result.getStatus()).isEqualTo(AckStatus.OK);
    message.getProperties().put("POP_CK", result.getExtraInfo());
  }

  /** Waits until no popped message is invisible any more. */
  void awaitNothingWaits() {
    cluster
        .clock()
        .advanceUntil(
            () -> {
              var replica = leader().node().replica();
              return replica.consumerOffset(HeldBack.TIMED.group(), Topics.TIMER, 0)
                  == replica.maxOffset(Topics.TIMER, 0);
            });
  }
}
