// SPDX-License-Identifier: Apache-2.0
package exam;

import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.*;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** The RocketMQ clients of one variant. A handler returns true to acknowledge its message. */
final class Mq {
  private final String name;
  private final DefaultMQProducer producer;
  private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();

  /** The listener is null for an application without transactional messages. */
  Mq(String name, TransactionListener listener) throws Exception {
    this.name = name;
    if (listener == null) {
      producer = new DefaultMQProducer(name + "-producer");
    } else {
      TransactionMQProducer transactional = new TransactionMQProducer(name + "-producer");
      transactional.setTransactionListener(listener);
      producer = transactional;
    }
    configure(producer);
    producer.setSendMsgTimeout(2000);
    producer.start();
    closers.push(producer::shutdown);
  }

  void send(String topic, String key) throws Exception {
    requireOk(producer.send(message(topic, key)));
  }

  void sendToQueue(String topic, String key, int queueId) throws Exception {
    MessageQueueSelector selector =
        (queues, message, arg) ->
            queues.stream()
                .filter(queue -> queue.getQueueId() == queueId)
                .findFirst()
                .orElseThrow();
    requireOk(producer.send(message(topic, key), selector, null));
  }

  void sendInTransaction(String topic, String key) throws Exception {
    requireOk(producer.sendMessageInTransaction(message(topic, key), null));
  }

  void consume(String topic, Predicate<MessageExt> handler) throws Exception {
    MessageListenerConcurrently listener =
        (messages, context) -> {
          context.setDelayLevelWhenNextConsume(1);
          return messages.stream().allMatch(handler)
              ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
              : ConsumeConcurrentlyStatus.RECONSUME_LATER;
        };
    push(topic, consumer -> consumer.registerMessageListener(listener));
  }

  void consumeInOrder(String topic, Predicate<MessageExt> handler) throws Exception {
    MessageListenerOrderly listener =
        (messages, context) ->
            messages.stream().allMatch(handler)
                ? ConsumeOrderlyStatus.SUCCESS
                : ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
    push(topic, consumer -> consumer.registerMessageListener(listener));
  }

  private void push(String topic, Consumer<DefaultMQPushConsumer> register) throws Exception {
    DefaultMQPushConsumer consumer;
    do {
      consumer = new DefaultMQPushConsumer(name + "-" + topic + "-consumer");
      configure(consumer);
      consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
      consumer.setConsumeThreadMin(4);
      consumer.setConsumeThreadMax(4);
      consumer.setMaxReconsumeTimes(1_000_000);
      consumer.setSuspendCurrentQueueTimeMillis(200);
      consumer.setAwaitTerminationMillisWhenShutdown(2000);
      consumer.subscribe(name + "-" + topic, "*");
      register.accept(consumer);
    } while (!started(consumer::start, consumer::shutdown));
  }

  DefaultLitePullConsumer pull(String topic, boolean autoCommit) throws Exception {
    DefaultLitePullConsumer consumer;
    do {
      consumer = new DefaultLitePullConsumer(name + "-" + topic + "-consumer");
      configure(consumer);
      consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
      consumer.setAutoCommit(autoCommit);
      consumer.setAutoCommitIntervalMillis(1000);
      consumer.subscribe(name + "-" + topic, "*");
    } while (!started(consumer::start, consumer::shutdown));
    return consumer;
  }

  /** Stops the consumers, then the producer. */
  void close() {
    closers.forEach(Runnable::run);
  }

  private boolean started(App.Task start, Runnable shutdown) throws InterruptedException {
    try {
      start.run();
      closers.push(shutdown);
      return true;
    } catch (Exception e) {
      System.err.println("warning " + name + ": cannot start a consumer yet: " + e);
      shutdown.run();
      Thread.sleep(1000);
      return false;
    }
  }

  private void configure(ClientConfig client) {
    client.setNamesrvAddr(
        Objects.requireNonNull(System.getenv("NAMESRV_ADDR"), "set NAMESRV_ADDR"));
    client.setInstanceName(name); // Stable, so that a restarted process gets its queue locks back.
    client.setPollNameServerInterval(2000);
    client.setHeartbeatBrokerInterval(2000);
    client.setPersistConsumerOffsetInterval(1000);
  }

  private Message message(String topic, String key) {
    byte[] body = ("{\"order\":\"" + key + "\"}").getBytes(StandardCharsets.UTF_8);
    return new Message(name + "-" + topic, "order", key, body);
  }

  private static void requireOk(SendResult result) {
    if (result.getSendStatus() != SendStatus.SEND_OK) {
      throw new IllegalStateException("send status " + result.getSendStatus());
    }
  }
}
