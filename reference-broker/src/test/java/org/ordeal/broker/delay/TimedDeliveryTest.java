package org.ordeal.broker.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.Broker;
import org.ordeal.broker.Intercepted;
import org.ordeal.broker.Requests;
import org.ordeal.broker.TestCluster;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.SimulatedMachine;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.ReplicaFactory;

/** Messages that wait for an exact time: each is delivered once, whoever leads. */
class TimedDeliveryTest {
  static Map<String, String> in(int seconds, String id) {
    return Map.of("TIMER_DELAY_SEC", Integer.toString(seconds), "UNIQ_KEY", id);
  }

  static void awaitMessages(TestCluster cluster, String topic, int count) {
    cluster
        .clock()
        .advanceUntil(
            () ->
                cluster.leader() >= 0
                    && cluster.node(cluster.leader()).replica().maxOffset(topic, 0) >= count);
    assertThat(cluster.node(cluster.leader()).replica().maxOffset(topic, 0)).isEqualTo(count);
  }

  private static Command recall(Requests requests, Broker broker, String topic, Command sent)
      throws Exception {
    return requests.ask(
        broker,
        RequestCode.RECALL_MESSAGE,
        "producerGroup",
        "producers",
        "topic",
        topic,
        "recallHandle",
        sent.fields().getOrDefault("recallHandle", ""));
  }

  @Test
  void shouldRecallWhatWaitsAndNothingElse(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "recallMessageEnable=true\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      assertThat(requests.createTopic(broker, "regret", 1).code()).isZero();
      var regretted = requests.send(broker, "regret", "no", in(6, "id1"));
      var wanted = requests.send(broker, "regret", "yes", in(7, "id2"));
      assertThat(wanted.fields()).containsKey("recallHandle");
      for (int i = 0; i < 2; i++) { // Again, as a client does that had no answer.
        var answer = recall(requests, broker, "regret", regretted);
        assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
        assertThat(answer.fields()).containsEntry("msgId", "id1");
      }
      cluster.clock().advance(Duration.ofSeconds(8));
      awaitMessages(cluster, "regret", 1);
      var late = recall(requests, broker, "regret", wanted);
      assertThat(late.code()).isEqualTo(604);
      assertThat(recall(requests, broker, "regret", Command.success()).code()).isEqualTo(604);
      cluster.stopBroker(0);
      cluster.startBroker(0); // The recall outlives it.
      cluster.awaitLeader();
      requests.send(cluster.broker(0), "regret", "last", in(1, "id3"));
      awaitMessages(cluster, "regret", 2);
    }
  }

  @Test
  void shouldNotRepeatAMessageThatOvertookAnother(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "mixed", 1);
      requests.send(broker, "mixed", "first", in(4, "id1"));
      requests.send(broker, "mixed", "waits", in(3_600, "id2"));
      requests.send(broker, "mixed", "overtakes", in(1, "id3"));
      var old = cluster.node(0).replica();
      var clock = cluster.clock();
      clock.advanceUntil(() -> old.consumerOffset(TimerQueue.GROUP, Topics.TIMER, 0) == 1);

      cluster.stopBroker(0);
      cluster.startBroker(0);
      cluster.awaitLeader();

      awaitMessages(cluster, "mixed", 2);
    }
  }

  @Test
  void shouldKeepARecallOverAPowerCut(@TempDir Path directory) throws Exception {
    assertRecallOutlivesItsBroker(1, directory);
  }

  /** One broker loses its power, or the leader of three goes. */
  static void assertRecallOutlivesItsBroker(int brokers, Path directory) throws Exception {
    var machine = new SimulatedMachine();
    var settings = "recallMessageEnable=true\nflushDiskType=SYNC_FLUSH\n";
    try (var cluster =
            TestCluster.withManualClock(
                directory, 1, brokers, settings, brokers == 1 ? machine : Replicas::open);
        var requests = new Requests()) {
      int first = cluster.leader();
      var broker = cluster.broker(first);
      requests.createTopic(broker, "regret", 1);
      requests.send(broker, "regret", "waits", in(3_600, "id1")); // Holds the progress back.
      var regretted = requests.send(broker, "regret", "no", in(3_600, "id2"));
      assertThat(recall(requests, broker, "regret", regretted).code()).isZero();

      machine.cutPower();
      cluster.stopBroker(first);
      if (brokers == 1) {
        cluster.startBroker(first, machine);
      }

      var node = cluster.node(cluster.awaitLeader());
      var timers =
          Objects.requireNonNull(
              TimerQueue.open(node, node.replica().role().term(), 100, new OpenReceipts()));
      timers.update();
      assertThat(timers.waits(0)).isTrue();
      assertThat(timers.size()).isOne();
    }
  }

  @Test
  void shouldRecallOnlyTheTimeOfTheHandle(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "recallMessageEnable=true\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "twice", 1);
      var later = requests.send(broker, "twice", "later", in(3_600, "id"));
      requests.send(broker, "twice", "soon", in(2, "id"));

      assertThat(recall(requests, broker, "twice", later).code()).isZero();

      awaitMessages(cluster, "twice", 1);
    }
  }

  /** Returns replicas of which one method always has the given result. */
  private static ReplicaFactory answering(String name, Object result) {
    return Intercepted.replicas(name, _ -> Optional.of(result));
  }

  /** A deposed leader does not know the receipts of its successor. */
  @Test
  void shouldNotConfirmAnUnknownReceiptWithoutAMajority(@TempDir Path directory) throws Exception {
    var alone =
        answering(
            "readBarrier", CompletableFuture.completedFuture(new ReadBarrier.Failed("alone")));
    try (var cluster =
            TestCluster.withManualClock(directory, 1, 1, "timerWheelEnable=false\n", alone);
        var timed = new TimedDelivery(cluster.node(0))) {
      assertThat(timed.recall("target", "unknown").get(20, TimeUnit.SECONDS))
          .isInstanceOf(AppendOutcome.NotStored.class);
    }
  }

  @Test
  void shouldMoveOldMessagesWithoutPause(@TempDir Path directory) throws Exception {
    var old = answering("storeTimeAt", 0L);
    try (var cluster =
        TestCluster.withManualClock(directory, 1, 1, "timerWheelEnable=false\n", old)) {
      var node = cluster.node(0);
      var replica = node.replica();
      append(node, "old", node.clock().millis() + 3_600_000);
      var queue =
          Objects.requireNonNull(
              TimerQueue.open(node, replica.role().term(), 100, new OpenReceipts()));
      Callable<Long> tick =
          () -> {
            queue.update();
            queue.advance();
            return replica.maxOffset(Topics.TIMER, 0);
          };
      cluster.clock().advance(Duration.ofSeconds(2));
      assertThat(tick.call()).isEqualTo(2);

      assertThat(tick.call()).isEqualTo(3);
    }
  }

  @Test
  void shouldRefuseToRecallUnlessAllowed(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(recall(requests, cluster.broker(0), "any", Command.success()).code())
          .isEqualTo(16);
    }
  }

  /** One that waits long, among many that do not, would have a new leader read all of them. */
  @Test
  void shouldMoveAMessageThatHoldsTheProgressBack(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "timerWheelEnable=false\n")) {
      var node = cluster.node(0);
      var replica = node.replica();
      long now = node.clock().millis();
      try (var timed = new TimedDelivery(node, 5)) {
        timed.start();
        append(node, "long", now + 3_600_000);
        for (int i = 0; i < 30; i++) {
          append(node, "short" + i, now);
        }
        cluster
            .clock()
            .advanceUntil(
                () -> replica.consumerOffset(HeldBack.TIMED.group(), Topics.TIMER, 0) == 31);
        assertThat(replica.maxOffset("target", 0)).isEqualTo(30);
        assertThat(replica.maxOffset(Topics.TIMER, 0)).as("the long one, again").isEqualTo(32);
      }
      try (var next = new TimedDelivery(node, 5)) {
        next.start();
        assertThat(next.recall("target", "long").get(20, TimeUnit.SECONDS))
            .isInstanceOfSatisfying(
                AppendOutcome.Appended.class, done -> assertThat(done.messages()).isNotEmpty());
        assertThat(replica.maxOffset("target", 0)).isEqualTo(30);
      }
    }
  }

  @Test
  void shouldDeliverWhileAcknowledgementsKeepComing(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "timerWheelEnable=false\n");
        var timed = new TimedDelivery(cluster.node(0))) {
      var node = cluster.node(0);
      timed.start();
      append(node, "due", node.clock().millis() - 5_000);
      for (var id : List.of("first", "second", "third")) {
        var _ =
            node.append(List.of(receipt(id).pointer(0, node.clock().millis() + 3_600_000, node)))
                .get();
      }
      var delivered = new CompletableFuture<Long>();
      Runnable third = () -> delivered.complete(node.replica().maxOffset("target", 0));

      whileEnding(
          timed,
          "first",
          () -> {
            whileEnding(timed, "second", () -> whileEnding(timed, "third", third));
            whileEnding(timed, "in the batch of the second", () -> {});
            cluster.clock().queueTasks();
          });

      assertThat(delivered.get(20, TimeUnit.SECONDS)).isOne();
    }
  }

  private static PopReceipt receipt(String group) {
    return new PopReceipt(group, "target", 0, 0, 0);
  }

  private static void whileEnding(TimedDelivery timed, String id, Runnable action) {
    var _ =
        timed.replace(
            receipt(id).retryTopic(),
            receipt(id).id(),
            _ -> {
              action.run();
              return null;
            });
  }

  private static void append(BrokerContext node, String id, long outMillis) throws Exception {
    var properties =
        Map.of(
            "UNIQ_KEY",
            id,
            "REAL_TOPIC",
            "target",
            "REAL_QID",
            "0",
            "TIMER_OUT_MS",
            Long.toString(outMillis));
    var draft =
        new MessageDraft(
            Topics.TIMER,
            0,
            0,
            0,
            0,
            node.storeHost(),
            0,
            0,
            id.getBytes(StandardCharsets.UTF_8),
            MessageProperties.encode(properties));
    assertThat(node.replica().append(List.of(draft)).get(20, TimeUnit.SECONDS))
        .isInstanceOf(AppendOutcome.Appended.class);
  }
}
