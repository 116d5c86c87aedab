package org.ordeal.broker;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.TransactionResolution;

/**
 * A program of its own that does what an application does with Apache's gRPC client: {@code
 * GrpcDriver HOST:PORT}. The {@link #TOPICS} must be there. The exit code is 0 if all came true.
 */
final class GrpcDriver {
  /** Topics that the driver uses, with the type of their messages. */
  static final Map<String, String> TOPICS =
      Map.of("normal", "NORMAL", "delay", "DELAY", "transactions", "TRANSACTION", "fifo", "FIFO");

  /** A group that must consume in order, and try a message twice. */
  static final String FIFO_GROUP = "ordered";

  private static final long TIMEOUT_MILLIS = 60_000;

  private final ClientServiceProvider provider = ClientServiceProvider.loadService();
  private final ClientConfiguration configuration;

  private GrpcDriver(String endpoints) {
    configuration =
        ClientConfiguration.newBuilder()
            .setEndpoints(endpoints)
            .setRequestTimeout(Duration.ofSeconds(10))
            .build();
  }

  /** Runs all scenarios. */
  public static void main(String[] arguments) {
    try {
      new GrpcDriver(arguments[0]).run();
      System.out.println("all came true");
      System.exit(0);
    } catch (Throwable failed) {
      failed.printStackTrace(System.out);
      System.exit(1);
    }
  }

  private void run() throws Exception {
    try (var producer =
        provider
            .newProducerBuilder()
            .setClientConfiguration(configuration)
            .setTopics(TOPICS.keySet().toArray(new String[0]))
            .setTransactionChecker(half -> TransactionResolution.COMMIT)
            .build()) {
      retryAndDelay(producer);
      inOrder(producer);
      receive(send(producer));
    }
  }

  /** A FIFO group gets a message that fails until it is a dead letter, and only then the next. */
  private void inOrder(Producer producer) throws Exception {
    var came = new LinkedBlockingQueue<String>();
    try (var _ =
        provider
            .newPushConsumerBuilder()
            .setClientConfiguration(configuration)
            .setConsumerGroup(FIFO_GROUP)
            .setSubscriptionExpressions(Map.of("fifo", FilterExpression.SUB_ALL))
            .setMessageListener(
                message -> {
                  var body = StandardCharsets.UTF_8.decode(message.getBody()).toString();
                  came.add(body);
                  return body.equals("dead") ? ConsumeResult.FAILURE : ConsumeResult.SUCCESS;
                })
            .build()) {
      for (var body : List.of("first", "dead", "last")) {
        producer.send(message("fifo", body).setMessageGroup("one").build());
      }
      for (var expected : List.of("first", "dead", "dead", "last")) {
        var body = came.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        if (!expected.equals(body)) {
          throw new AssertionError("expected " + expected + ", not " + body);
        }
      }
    }
  }

  /**
   * A push consumer gets a message again that it failed to consume, and a delayed one at its time.
   */
  private void retryAndDelay(Producer producer) throws Exception {
    var came = new CompletableFuture<Long>();
    var consumed = new CountDownLatch(2);
    try (var consumer =
        provider
            .newPushConsumerBuilder()
            .setClientConfiguration(configuration)
            .setConsumerGroup("push")
            .setSubscriptionExpressions(
                Map.of("normal", FilterExpression.SUB_ALL, "delay", FilterExpression.SUB_ALL))
            .setMessageListener(
                message -> {
                  if (message.getTopic().equals("delay")) {
                    came.complete(System.currentTimeMillis());
                    return ConsumeResult.SUCCESS;
                  }
                  consumed.countDown();
                  return consumed.getCount() > 0 ? ConsumeResult.FAILURE : ConsumeResult.SUCCESS;
                })
            .build()) {
      producer.send(message("normal", "again").build());
      if (!consumed.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new AssertionError("consumer " + consumer + " never got the message again");
      }
      long due = System.currentTimeMillis() + 2_000;
      producer.send(message("delay", "later").setDeliveryTimestamp(due).build());
      long early = due - came.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      if (early > 0) {
        throw new AssertionError("the delayed message came " + early + " ms too early");
      }
    }
  }

  private Set<String> send(Producer producer) throws ClientException {
    producer.send(message("normal", "now").build());

    var transaction = producer.beginTransaction();
    producer.send(message("transactions", "committed").build(), transaction);
    transaction.commit();
    producer.send(message("transactions", "checked").build(), producer.beginTransaction());
    Set<String> expected = ConcurrentHashMap.newKeySet();
    expected.addAll(Set.of("now", "committed", "checked"));
    return expected;
  }

  private void receive(Set<String> expected) throws Exception {
    long end = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000;
    try (var consumer =
        provider
            .newSimpleConsumerBuilder()
            .setClientConfiguration(configuration)
            .setConsumerGroup("simple")
            .setAwaitDuration(Duration.ofSeconds(2))
            .setSubscriptionExpressions(
                Map.of(
                    "normal", FilterExpression.SUB_ALL,
                    "transactions", FilterExpression.SUB_ALL))
            .build()) {
      while (!expected.isEmpty()) {
        if (System.nanoTime() > end) {
          throw new AssertionError("never received: " + expected);
        }
        for (MessageView each : consumer.receive(16, Duration.ofSeconds(30))) {
          expected.remove(StandardCharsets.UTF_8.decode(each.getBody()).toString());
          consumer.ack(each);
        }
      }
    }
  }

  private MessageBuilder message(String topic, String body) {
    return provider
        .newMessageBuilder()
        .setTopic(topic)
        .setKeys(body)
        .setBody(body.getBytes(StandardCharsets.UTF_8));
  }
}
