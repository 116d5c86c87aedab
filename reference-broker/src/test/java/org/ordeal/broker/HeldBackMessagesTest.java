package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.common.compression.CompressionType;
import org.apache.rocketmq.common.compression.CompressorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;

/** Delayed and transactional messages, over restarts and refused appends. */
class HeldBackMessagesTest {
  private static final Map<String, String> HALF =
      Map.of("TRAN_MSG", "true", "PGROUP", "producers", "UNIQ_KEY", "7F000001");

  /** Small messages by the settings, and so many due at once that they do not fit together. */
  @Test
  void shouldDeliverAllThatIsDueAtOnceWhereMessagesMustBeSmall(@TempDir Path directory)
      throws Exception {
    try (var cluster =
            TestCluster.withManualClock(
                directory, 1, 1, "maxMessageSize=65536\nmessageDelayLevel=1s 1s 5s\n");
        var requests = new Requests()) {
      assertThat(requests.createTopic(cluster.broker(0), "late", 1).code()).isZero();
      for (int i = 0; i < 100; i++) {
        var sent = requests.send(cluster.broker(0), "late", "x".repeat(4000), Map.of("DELAY", "3"));
        assertThat(sent.code()).isZero();
      }
      cluster.stopBroker(0);
      cluster.startBroker(0);
      cluster.awaitLeader();
      cluster
          .clock()
          .advanceUntil(() -> cluster.broker(0).node().replica().maxOffset("late", 0) == 100);
    }
  }

  @Test
  void shouldDeliverADelayedMessageOfTheLargestSize(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "maxMessageSize=65536\n");
        var requests = new Requests()) {
      var sent = requests.send(cluster.broker(0), "late", "x".repeat(65_536), Map.of("DELAY", "1"));
      assertThat(sent.code()).isZero();
      cluster.clock().advance(Duration.ofSeconds(2));
      assertThat(cluster.node(0).replica().maxOffset("late", 0)).isOne();
    }
  }

  @Test
  void shouldCommitAHalfMessageThatHasADelayLevel(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var properties = new HashMap<>(HALF);
      properties.put("DELAY", "1");
      var half = requests.send(cluster.broker(0), "paid", "m", properties);
      var offset = StoredMessage.offsetOf(half.fields().getOrDefault("msgId", ""));
      var commit =
          Requests.request(RequestCode.END_TRANSACTION, "producerGroup", "producers")
              .withField("commitOrRollback", "8")
              .withField("commitLogOffset", Long.toString(offset))
              .withField("tranStateTableOffset", "0");
      requests.ask(cluster.broker(0), commit);
      cluster.clock().advance(Duration.ofSeconds(2));
      assertThat(cluster.node(0).replica().maxOffset("paid", 0)).isOne();
    }
  }

  @Test
  void shouldDeliverMessagesOfARemovedLevel(@TempDir Path directory) throws Exception {
    try (var cluster =
            TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=1s 1h 2h\n");
        var requests = new Requests()) {
      assertThat(requests.send(cluster.broker(0), "late", "x", Map.of("DELAY", "3")).code())
          .isZero();
      cluster.stopBroker(0);
      cluster.reconfigure(0, "1s 1h 2h", "1s");
      cluster.startBroker(0);
      cluster.awaitLeader();
      cluster
          .clock()
          .advanceUntil(() -> cluster.broker(0).node().replica().maxOffset("late", 0) == 1);
    }
  }

  @Test
  void shouldLetConsumersKnowTheTransaction(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "paid", 1).code()).isZero();
      var half = requests.send(broker, "paid", "order", HALF);
      var offset = StoredMessage.offsetOf(half.fields().getOrDefault("msgId", ""));
      for (int i = 0; i < 2; i++) { // The second end changes nothing.
        var ended =
            requests.ask(
                broker,
                RequestCode.END_TRANSACTION,
                "producerGroup",
                "producers",
                "commitOrRollback",
                "8",
                "commitLogOffset",
                Long.toString(offset),
                "tranStateTableOffset",
                half.fields().getOrDefault("queueOffset", ""));
        assertThat(ended.code()).as(String.valueOf(ended.remark())).isZero();
      }
      assertThat(broker.node().replica().maxOffset("paid", 0)).isEqualTo(1);
      var pulled = requests.pull(broker, "readers", "paid", 0);
      var message = StoredMessage.decode(Objects.requireNonNull(pulled.body()));
      // Apache's clients take the transaction's id from UNIQ_KEY where TRAN_MSG is true.
      assertThat(message.properties()).containsAllEntriesOf(HALF);
      assertThat(message.preparedTransactionOffset()).isEqualTo(offset);
    }
  }

  @Test
  void shouldKeepACompressedBodyWhenACheckCommitsIt(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "paid", 1).code()).isZero();
      var body = CompressorFactory.getCompressor(CompressionType.ZLIB).compress(new byte[5000], 5);
      var send =
          Requests.request(
              RequestCode.SEND_MESSAGE_V2, "b", "paid", "e", "0", "f", "1", "g", "0", "h", "0");
      var half =
          requests.ask(broker, send.withField("i", MessageProperties.encode(HALF)).withBody(body));
      var offset = StoredMessage.offsetOf(half.fields().getOrDefault("msgId", ""));
      var end =
          Map.of(
              "producerGroup",
              "producers",
              "commitOrRollback",
              "8",
              "fromTransactionCheck",
              "true",
              "commitLogOffset",
              Long.toString(offset),
              "tranStateTableOffset",
              "0");
      assertThat(requests.ask(broker, Command.request(RequestCode.END_TRANSACTION, end)).code())
          .isZero();

      var pulled = requests.pull(broker, "readers", "paid", 0);
      var message = StoredMessage.decode(Objects.requireNonNull(pulled.body()));
      assertThat(message.sysFlag() & 1).as("flagged as compressed").isOne();
      assertThat(message.body()).isEqualTo(body);
    }
  }

  @Test
  void shouldSetAHalfMessageAsideThoughTheFirstTriesFail(@TempDir Path directory) throws Exception {
    var refusals = new AtomicInteger(3);
    var settings =
        """
        transactionTimeOut=10
        transactionCheckInterval=50
        transactionCheckMax=1
        """;
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings);
        var requests = new Requests()) {
      cluster.stopBroker(0);
      cluster.startBroker(
          0, config -> refusing(Replicas.open(config), Topics.CHECKED_TOO_OFTEN, refusals));
      cluster.awaitLeader();
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "open", 1).code()).isZero();
      assertThat(requests.send(broker, "open", "order", HALF).code()).isZero();
      var replica = broker.node().replica();
      cluster.clock().advanceUntil(() -> replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0) > 0);
      assertThat(refusals).hasNonPositiveValue();
      // Its end is committed, so it is not set aside again.
      cluster
          .clock()
          .advanceUntil(() -> replica.consumerOffset(HeldBack.HALF.group(), Topics.HALF, 0) == 1);
      assertThat(replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0)).isEqualTo(1);
      assertThat(replica.maxOffset("open", 0)).isZero();
    }
  }

  @Test
  void shouldCountNoChecksWhileAHalfMessageIsImmune(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "transactionCheckMax=3\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "slow", 1);
      var immune = new HashMap<>(HALF);
      immune.put(MessageProperties.CHECK_IMMUNITY_SECONDS, "10");
      assertThat(requests.send(broker, "slow", "order", immune).code()).isZero();

      for (int i = 0; i < 10; i++) {
        cluster.clock().advance(Duration.ofSeconds(1));
      }

      // This send is applied after all that the checks have appended.
      assertThat(requests.send(broker, "slow", "plain", Map.of()).code()).isZero();
      assertThat(broker.node().replica().maxOffset(Topics.CHECKED_TOO_OFTEN, 0)).isZero();
    }
  }

  /** A transaction is not both ended and undelivered, whichever append fails. */
  @Test
  void shouldEndATransactionInOneEntry(@TempDir Path directory) throws Exception {
    var refusals = new AtomicInteger(1);
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      cluster.stopBroker(0);
      cluster.startBroker(0, config -> refusing(Replicas.open(config), "paid", refusals));
      cluster.awaitLeader();
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "paid", 1).code()).isZero();
      var half = requests.send(broker, "paid", "order", HALF);
      var offset = StoredMessage.offsetOf(half.fields().getOrDefault("msgId", ""));
      for (int i = 0; i < 2; i++) {
        requests.ask(
            broker,
            RequestCode.END_TRANSACTION,
            "producerGroup",
            "producers",
            "commitOrRollback",
            "8",
            "commitLogOffset",
            Long.toString(offset),
            "tranStateTableOffset",
            half.fields().getOrDefault("queueOffset", ""));
      }
      assertThat(refusals).hasNonPositiveValue();
      assertThat(broker.node().replica().maxOffset("paid", 0)).isEqualTo(1);
    }
  }

  @Test
  void shouldCommitTheProgressOfDelayedMessagesAfterTheirDelivery(@TempDir Path directory)
      throws Exception {
    var refusals = new AtomicInteger(1);
    var progress = new AtomicLong();
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=1s\n");
        var requests = new Requests()) {
      cluster.stopBroker(0);
      cluster.startBroker(
          0,
          config -> {
            var real = Replicas.open(config);
            return refusing(
                real,
                "late",
                refusals,
                () ->
                    progress.set(
                        real.consumerOffset(HeldBack.DELAYED.group(), Topics.SCHEDULE, 0)));
          });
      cluster.awaitLeader();
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "late", 1).code()).isZero();
      assertThat(requests.send(broker, "late", "x", Map.of("DELAY", "1")).code()).isZero();
      cluster.clock().advanceUntil(() -> refusals.get() <= 0);
      assertThat(progress).hasNonPositiveValue();
      cluster.clock().advanceUntil(() -> broker.node().replica().maxOffset("late", 0) == 1);
    }
  }

  @Test
  void shouldLetNoClockThatWasAheadHoldUpALevel(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=2s\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "late", 1).code()).isZero();
      var replica = broker.node().replica();
      for (var step : List.of(Duration.ZERO, Duration.ofHours(-1), Duration.ofSeconds(1))) {
        assertThat(requests.send(broker, "late", "x", Map.of("DELAY", "1")).code()).isZero();
        cluster.clock().advance(step);
      }

      cluster.clock().advance(Duration.ofMillis(999));
      assertThat(replica.maxOffset("late", 0)).isZero();
      cluster.clock().advance(Duration.ofMillis(1));
      assertThat(replica.maxOffset("late", 0)).isEqualTo(3);
    }
  }

  @Test
  void shouldDeliverEachMessageInItsOwnTime(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=2s\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "late", 1).code()).isZero();
      var replica = broker.node().replica();
      for (int i = 0; i < 2; i++) {
        assertThat(replica.maxOffset("late", 0)).isZero();
        assertThat(requests.send(broker, "late", "x", Map.of("DELAY", "1")).code()).isZero();
        cluster.clock().advance(Duration.ofSeconds(1));
      }

      assertThat(replica.maxOffset("late", 0)).isEqualTo(1);
      cluster.clock().advance(Duration.ofMillis(999));
      assertThat(replica.maxOffset("late", 0)).isEqualTo(1);
      cluster.clock().advance(Duration.ofMillis(1));
      assertThat(replica.maxOffset("late", 0)).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldCommitItsProgressAgainWhereThatWasRefused(HeldBack kind, @TempDir Path directory)
      throws Exception {
    var refusals = new AtomicInteger(2);
    var refused = CompletableFuture.completedFuture(new AppendOutcome.Unknown("test"));
    var refusing =
        Intercepted.replicas(
            "commitOffsets",
            arguments ->
                Optional.of(refused)
                    .filter(
                        _ ->
                            !((List<?>) arguments[0]).isEmpty() && refusals.getAndDecrement() > 0));
    var settings =
        """
        messageDelayLevel=1s
        transactionTimeOut=10
        transactionCheckInterval=50
        transactionCheckMax=1
        """;
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings, refusing);
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "held", 1);
      var properties =
          switch (kind) {
            case DELAYED -> Map.of("DELAY", "1");
            case TIMED -> Map.of("TIMER_DELAY_MS", "500");
            case HALF -> HALF;
          };
      assertThat(requests.send(broker, "held", "m", properties).code()).isZero();
      cluster
          .clock()
          .advanceUntil(
              () -> broker.node().replica().consumerOffset(kind.group(), kind.topic(), 0) == 1);
    }
  }

  @Test
  void shouldKeepAHalfMessageOpenWhileItCannotBeRead(@TempDir Path directory) throws Exception {
    var failures = new AtomicInteger(3);
    var damaged = new Fetch(Fetch.Status.DAMAGED, new byte[0], 0, 0, 0, 1);
    // A single half message is read when it is asked after.
    var failing =
        Intercepted.replicas(
            "fetch",
            arguments ->
                Optional.of(damaged)
                    .filter(
                        _ ->
                            arguments[0].equals(Topics.HALF)
                                && arguments[3].equals(1)
                                && failures.getAndDecrement() > 0));
    var settings = "transactionTimeOut=10\ntransactionCheckInterval=50\ntransactionCheckMax=1\n";
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings, failing);
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "open", 1);
      assertThat(requests.send(broker, "open", "order", HALF).code()).isZero();
      cluster
          .clock()
          .advanceUntil(() -> broker.node().replica().maxOffset(Topics.CHECKED_TOO_OFTEN, 0) > 0);
      assertThat(failures).hasNegativeValue();
    }
  }

  @Test
  void shouldDeliverATimedMessageThatWasRefusedManyTimes(@TempDir Path directory) throws Exception {
    var refusals = new AtomicInteger(5);
    try (var cluster =
            TestCluster.withManualClock(
                directory, 1, 1, "", config -> refusing(Replicas.open(config), "t", refusals));
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "m", Map.of("TIMER_DELAY_MS", "500"));
      var replica = broker.node().replica();
      cluster
          .clock()
          .advanceUntil(() -> replica.consumerOffset(HeldBack.TIMED.group(), Topics.TIMER, 0) == 1);
      assertThat(replica.maxOffset("t", 0)).isOne();
    }
  }

  @Test
  void shouldKeepItsProgressAtAHalfMessageThatIsNotDueYet(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      assertThat(requests.send(broker, "t", "order", HALF).code()).isZero();
      cluster.clock().advance(Duration.ofSeconds(1));

      // This send is applied after all that the checks have appended.
      assertThat(requests.send(broker, "t", "plain", Map.of()).code()).isZero();
      assertThat(broker.node().replica().consumerOffset(HeldBack.HALF.group(), Topics.HALF, 0))
          .isNotPositive();
    }
  }

  private static Replica refusing(Replica real, String topic, AtomicInteger refusals) {
    return refusing(real, topic, refusals, () -> {});
  }

  /** Refuses to append messages of a topic, a number of times. */
  private static Replica refusing(
      Replica real, String topic, AtomicInteger refusals, Runnable before) {
    return (Replica)
        Proxy.newProxyInstance(
            Replica.class.getClassLoader(),
            new Class<?>[] {Replica.class},
            (_, method, arguments) -> {
              if (method.getName().equals("append")
                  && ((List<?>) arguments[0])
                      .stream().anyMatch(each -> ((MessageDraft) each).topic().equals(topic))
                  && refusals.get() > 0) {
                before.run();
                refusals.decrementAndGet();
                return CompletableFuture.completedFuture(
                    new AppendOutcome.NotStored(Cause.BUSY, "Refused by the test."));
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
