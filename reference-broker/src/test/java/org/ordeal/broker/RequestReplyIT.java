package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message that waits for an answer, with Apache's clients on both sides. */
class RequestReplyIT {
  private static DefaultMQProducer producer(TestCluster cluster, String name) throws Exception {
    var producer = new DefaultMQProducer(name);
    producer.setInstanceName(name); // Else both are one client.
    producer.setNamesrvAddr(cluster.nameServerAddresses());
    producer.start();
    return producer;
  }

  @Test
  void shouldBringTheAnswerToWhoAsked(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(requests.createTopic(cluster.broker(0), "questions", 1).code()).isZero();
      var asks = producer(cluster, "asks");
      var answers = producer(cluster, "answers");
      var consumer = new DefaultMQPushConsumer("answerers");
      consumer.setNamesrvAddr(cluster.nameServerAddresses());
      consumer.subscribe("questions", "*");
      consumer.registerMessageListener(
          (MessageListenerConcurrently)
              (messages, context) -> {
                for (var each : messages) {
                  try {
                    var body = "re: " + new String(each.getBody(), StandardCharsets.UTF_8);
                    answers.send(
                        MessageUtil.createReplyMessage(
                            each, body.getBytes(StandardCharsets.UTF_8)));
                  } catch (Exception e) {
                    return ConsumeConcurrentlyStatus.RECONSUME_LATER;
                  }
                }
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
              });
      consumer.start();
      try {
        var answer =
            asks.request(new Message("questions", "why".getBytes(StandardCharsets.UTF_8)), 60_000);
        assertThat(new String(answer.getBody(), StandardCharsets.UTF_8)).isEqualTo("re: why");
      } finally {
        consumer.shutdown();
        answers.shutdown();
        asks.shutdown();
      }
    }
  }
}
