package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.timing.Polling.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.consumer.AckStatus;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.PopStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.compression.CompressionType;
import org.apache.rocketmq.common.compression.CompressorFactory;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageRequestMode;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.SimulatedMachine;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;

/** Pop consumption on one broker. */
class PopTest extends PopCalls {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void shouldGiveAgainWhatIsNotAcknowledgedAndNothingElse(@TempDir Path directory)
      throws Exception {
    start(directory, 1);
    fill("plain", 1, 10);
    var first = popAll("plain", 10, Duration.ofSeconds(10));
    assertThat(bodies(first))
        .isEqualTo(IntStream.range(0, 10).mapToObj(i -> "m" + i).sorted().toList());
    assertThat(pop("plain", Duration.ofSeconds(10), Duration.ZERO).getPopStatus())
        .as("all are invisible")
        .isEqualTo(PopStatus.POLLING_NOT_FOUND);
    for (var message : first.subList(1, 10)) {
      acknowledge(message);
    }

    cluster.clock().advance(Duration.ofMillis(9_999));
    assertThat(pop("plain", Duration.ofSeconds(10), Duration.ZERO).getPopStatus())
        .isEqualTo(PopStatus.POLLING_NOT_FOUND);
    cluster.clock().advance(Duration.ofSeconds(1));
    var second = popAll("plain", 1, Duration.ofSeconds(60));
    assertThat(bodies(second)).isEqualTo(bodies(first.subList(0, 1)));
    assertThat(second.get(0).getTopic()).isEqualTo("plain");
    assertThat(second.get(0).getReconsumeTimes()).isEqualTo(1);
    acknowledge(second.get(0)); // It came from the retry topic.
    acknowledge(first.get(0)); // Late: it changes nothing.
    awaitNothingWaits();
    assertThat(pop("plain", Duration.ofSeconds(10), Duration.ZERO).getPopStatus())
        .isEqualTo(PopStatus.POLLING_NOT_FOUND);
  }

  @Test
  void shouldWakeAWaitingPopAndTakeManyAcksAtOnce(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("wake", 4, 0);
    var waiting =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return pop("wake", Duration.ofSeconds(3), Duration.ofSeconds(20)).getMsgFoundList();
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    await().until(() -> leader().consuming.held() == 1);
    requests.send(leader(), "wake", "m0", Map.of());
    var popped = new ArrayList<>(waiting.get(60, TimeUnit.SECONDS));
    for (int i = 1; i < 5; i++) {
      requests.send(leader(), "wake", "m" + i, Map.of());
    }
    popped.addAll(popAll("wake", 4, Duration.ofSeconds(3)));
    var acked = new Acked();
    api.batchAckMessageAsync(
        address(),
        CALL_MILLIS,
        acked,
        "wake",
        GROUP,
        popped.stream().map(PopCalls::proof).toList());
    assertThat(acked.get(60, TimeUnit.SECONDS).getStatus()).isEqualTo(AckStatus.OK);
    awaitNothingWaits();
    assertThat(leader().node().replica().maxOffset("%RETRY%" + GROUP + "_wake", 0)).isZero();
  }

  @Test
  void shouldLetAConsumerTakeLongerOrGiveBackSooner(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("change", 1, 2);
    var popped = popAll("change", 2, Duration.ofSeconds(30));
    change(popped.get(0), Duration.ofMinutes(5));
    change(popped.get(1), Duration.ofMillis(1));
    cluster.clock().advance(Duration.ofSeconds(2));
    var back = popAll("change", 1, Duration.ofSeconds(30));
    assertThat(bodies(back)).isEqualTo(bodies(popped.subList(1, 2)));
    acknowledge(popped.get(0)); // By the proof that the change has given.
    acknowledge(back.get(0));
    awaitNothingWaits();
  }

  @Test
  void shouldGiveAgainAMessageWhoseInvisibleTimeWasChangedToTheSame(@TempDir Path directory)
      throws Exception {
    start(directory, 1);
    fill("same", 1, 1);
    var popped = popAll("same", 1, MINUTE);
    cluster.clock().advance(Duration.ofSeconds(10));
    change(popped.getFirst(), MINUTE.minusSeconds(10));

    cluster.clock().advance(MINUTE);
    assertThat(bodies(popAll("same", 1, MINUTE))).containsExactly("m0");
  }

  @Test
  void shouldGiveAgainAMessageWhoseRetryTopicHasALongName(@TempDir Path directory)
      throws Exception {
    start(directory, 1);
    var topic = "t".repeat(120);
    fill(topic, 1, 1);
    popAll(topic, 1, MINUTE);

    cluster.clock().advance(MINUTE.plusSeconds(2));
    assertThat(bodies(popAll(topic, 1, MINUTE))).containsExactly("m0");
  }

  @Test
  void shouldGiveAgainAMessageWhosePropertiesAreFull(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("full", 1, 1);
    var plain =
        StoredMessage.decode(
            Objects.requireNonNull(requests.pull(leader(), "readers", "full", 0).body()));
    int used =
        MessageProperties.encodedBytes(plain.properties())
            + MessageProperties.encodedBytes(Map.of("p", ""));
    var filling = "x".repeat(MessageDraft.MAX_PROPERTIES_BYTES - used);
    assertThat(requests.send(leader(), "full", "m1", Map.of("p", filling)).code()).isZero();
    popAll("full", 2, Duration.ofMillis(1));

    cluster.clock().advance(Duration.ofSeconds(2));
    var back = popAll("full", 2, Duration.ofHours(1));
    assertThat(bodies(back)).containsExactly("m0", "m1");
    assertThat(back.getLast().getProperty("p")).isEqualTo(filling);
    for (var message : back) {
      assertThat(message.getTopic()).isEqualTo("full");
      acknowledge(message);
    }
    awaitNothingWaits();
  }

  @Test
  void shouldGiveACompressedMessageAgainUnchanged(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("zip", 1, 0);
    var body = new byte[5000];
    var compressed = CompressorFactory.getCompressor(CompressionType.ZLIB).compress(body, 5);
    var send =
        Requests.request(
            RequestCode.SEND_MESSAGE_V2, "b", "zip", "e", "0", "f", "1", "g", "0", "h", "0");
    assertThat(requests.ask(leader(), send.withBody(compressed)).code()).isZero();
    assertThat(popAll("zip", 1, MINUTE).getFirst().getBody()).isEqualTo(body);

    cluster.clock().advance(MINUTE.plusSeconds(1));

    assertThat(popAll("zip", 1, MINUTE).getFirst().getBody()).isEqualTo(body);
  }

  @Test
  void shouldFreeItsQueuesWhenReceiptsAreRefused(@TempDir Path directory) throws Exception {
    var busy = new AtomicBoolean();
    var refusal = new AppendOutcome.NotStored(AppendOutcome.Cause.BUSY, "Refused by the test.");
    var answer = Optional.of(CompletableFuture.completedFuture(refusal));
    start(directory, 1, Intercepted.replicas("append", _ -> answer.filter(_ -> busy.get())));
    fill("busy", 1, 1);
    busy.set(true);
    assertThatThrownBy(() -> popAll("busy", 1, MINUTE)).hasMessageContaining(refusal.reason());

    busy.set(false);

    assertThat(bodies(popAll("busy", 1, MINUTE))).containsExactly("m0");
  }

  @Test
  void shouldBlockAnOrderedQueueUntilItsMessagesAreAcknowledgedOrVisible(@TempDir Path directory)
      throws Exception {
    start(directory, 1);
    fill("fifo", 1, 3);
    var first = popOrdered("fifo", "a", MINUTE, Duration.ZERO);
    requests.send(leader(), "fifo", "m3", Map.of());
    acknowledge(first.get(0));
    acknowledge(first.get(2));
    change(first.get(1), Duration.ofMinutes(2));
    cluster.clock().advance(Duration.ofSeconds(119));
    assertThat(popOrdered("fifo", "b", MINUTE, Duration.ZERO)).isEmpty();

    var waiting = new FutureTask<>(() -> popOrdered("fifo", "c", MINUTE, MINUTE));
    Thread.startVirtualThread(waiting);
    await().until(() -> leader().consuming.held() == 1);
    cluster.clock().advance(Duration.ofSeconds(2));
    var second = waiting.get(60, TimeUnit.SECONDS);
    assertThat(second).extracting(MessageExt::getQueueOffset).containsExactly(1L, 2L, 3L);
    assertThat(second).extracting(MessageExt::getReconsumeTimes).containsExactly(1, 1, 0);

    acknowledge(first.get(1)); // Late: it changes nothing.
    assertThat(leader().node().replica().consumerOffset(GROUP, "fifo", 0)).isEqualTo(1);
    for (var message : second) {
      acknowledge(message);
    }
    assertThat(leader().node().replica().consumerOffset(GROUP, "fifo", 0)).isEqualTo(4);
  }

  @Test
  void shouldEndAnOrderedBatchByAReset(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("reset", 1, 2);
    var popped = popOrdered("reset", "a", MINUTE, Duration.ZERO);
    acknowledge(popped.get(0));
    api.invokeBrokerToResetOffset(address(), "reset", GROUP, 0, true, CALL_MILLIS);
    acknowledge(popped.get(1));
    assertThat(bodies(popOrdered("reset", "b", MINUTE, Duration.ZERO))).containsExactly("m0", "m1");
  }

  @Test
  void shouldHaveAPushConsumerPopWhereItsModeSaysSo(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("assigned", 2, 0);
    api.setMessageRequestMode(address(), "assigned", GROUP, MessageRequestMode.POP, 0, CALL_MILLIS);
    var came = new CompletableFuture<MessageExt>();
    var consumer = new DefaultMQPushConsumer(GROUP);
    consumer.setNamesrvAddr(cluster.nameServerAddresses());
    consumer.setClientRebalance(false);
    consumer.subscribe("assigned", "*");
    consumer.registerMessageListener(
        (MessageListenerConcurrently)
            (messages, _) -> {
              came.complete(messages.getFirst());
              return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
    consumer.start();
    try {
      requests.send(leader(), "assigned", "m0", Map.of());
      assertThat(came.get(60, TimeUnit.SECONDS).getProperty("POP_CK")).isNotNull();
    } finally {
      consumer.shutdown();
    }
  }

  @Test
  void shouldKeepThePlaceOfAGroupThatBeginsAtTheEnd(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("end", 1, 0);
    var header = new PopMessageRequestHeader();
    header.setInitMode(1);
    pop(header, "end", MINUTE, Duration.ZERO);
    assertThat(leader().node().replica().consumerOffset(GROUP, "end", 0)).isZero();
  }

  @Test
  void shouldGiveAllRetriesToAGroupThatBeginsAtTheEnd(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("end", 1, 3);
    var header = new PopMessageRequestHeader();
    header.setInitMode(1);
    assertThat(pop(header, "end", MINUTE, Duration.ZERO).getMsgFoundList()).hasSize(3);

    cluster.clock().advance(MINUTE.plusSeconds(1));
    assertThat(bodies(pop(header, "end", MINUTE, Duration.ZERO).getMsgFoundList()))
        .containsExactly("m0", "m1", "m2");
  }

  @Test
  void shouldKeepReceiptsAndTimersOverAPowerCut(@TempDir Path directory) throws Exception {
    var machine = new SimulatedMachine();
    start(directory, 1, machine);
    fill("cut", 1, 2);
    fill("timed", 1, 0);
    var popped = popAll("cut", 2, Duration.ofHours(1));
    fill("fifo", 1, 1);
    popOrdered("fifo", "a", Duration.ofHours(1), Duration.ZERO);
    var broker = leader();
    assertThat(requests.send(broker, "timed", "delivered", Map.of("TIMER_DELAY_MS", "1")).code())
        .isZero();
    cluster.clock().advanceUntil(() -> broker.node().replica().maxOffset("timed", 0) == 1);
    acknowledge(popped.getFirst());
    assertThat(requests.send(broker, "timed", "waiting", Map.of("TIMER_DELAY_SEC", "1")).code())
        .isZero();

    machine.cutPower();
    cluster.stopBroker(0);
    cluster.startBroker(0, machine);

    assertThat(popOrdered("fifo", "b", MINUTE, Duration.ZERO)).isEmpty();
    for (var message : popped) {
      change(message, Duration.ofMillis(1)); // Brings back those that still have a receipt.
    }
    awaitNothingWaits();
    assertThat(bodies(popAll("cut", 1, Duration.ofHours(1)))).containsExactly("m1");
    assertThat(bodies(popAll("timed", 2, Duration.ofHours(1))))
        .containsExactly("delivered", "waiting");
  }

  @Test
  void shouldGiveAnOrderedMessageAgainBeforeItsSuccessor(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("fifo", 1, 1);
    popOrdered("fifo", "a", MINUTE, Duration.ZERO);
    requests.send(leader(), "fifo", "m1", Map.of());
    cluster.clock().advance(MINUTE.plusSeconds(1));
    assertThat(popOrdered("fifo", "b", MINUTE, Duration.ZERO))
        .extracting(MessageExt::getQueueOffset)
        .containsExactly(0L, 1L);
  }

  @Test
  void shouldGiveMessagesAgainBehindOneOfADeletedTopic(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("gone", 1, 1);
    fill("kept", 1, 1);
    popAll("gone", 1, MINUTE);
    popAll("kept", 1, MINUTE);
    var _ = leader().node().replica().deleteTopic("gone").get();
    cluster.clock().advance(MINUTE.plusSeconds(1));
    assertThat(bodies(popAll("kept", 1, MINUTE))).containsExactly("m0");
  }

  @Test
  void shouldExtendTheInvisibleTimeTwice(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("slow", 1, 1);
    var message = popAll("slow", 1, Duration.ofSeconds(10)).getFirst();
    change(message, Duration.ofSeconds(20));
    change(message, MINUTE);
    cluster.clock().advance(Duration.ofSeconds(30));
    assertThat(pop("slow", MINUTE, Duration.ZERO).getPopStatus())
        .isEqualTo(PopStatus.POLLING_NOT_FOUND);
  }

  @Test
  void shouldTakeAnAcknowledgementInAQueueWithAHighNumber(@TempDir Path directory)
      throws Exception {
    start(directory, 1);
    fill("wide", 129, 0);
    var send =
        Requests.request(
            RequestCode.SEND_MESSAGE_V2, "b", "wide", "e", "128", "f", "0", "g", "0", "h", "0");
    requests.ask(leader(), send.withBody(new byte[1]));
    acknowledge(popAll("wide", 1, MINUTE).getFirst());
    cluster.clock().advance(MINUTE.plusSeconds(2));
    assertThat(pop("wide", MINUTE, Duration.ZERO).getPopStatus())
        .isEqualTo(PopStatus.POLLING_NOT_FOUND);
  }

  @Test
  void shouldPopAgainAfterAReset(@TempDir Path directory) throws Exception {
    start(directory, 1);
    fill("reset", 1, 1);
    acknowledge(popAll("reset", 1, MINUTE).getFirst());
    api.invokeBrokerToResetOffset(address(), "reset", GROUP, 0, true, CALL_MILLIS);
    assertThat(bodies(popAll("reset", 1, MINUTE))).containsExactly("m0");
  }
}
