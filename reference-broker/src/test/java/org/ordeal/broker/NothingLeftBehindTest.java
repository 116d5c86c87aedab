package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.nameserver.NameServer;
import org.ordeal.nameserver.NameServerSettings;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.settings.PropertyFile;
import org.ordeal.timing.ServerClock;

/** Bodies, dead letters and routes arrive whole and at once. */
class NothingLeftBehindTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  @Test
  void shouldServeTheWholeBody() throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 1, "");
        var requests = new Requests()) {
      var body = "long ".repeat(100) + "end";
      requests.createTopic(cluster.broker(0), "t", 1);
      requests.send(cluster.broker(0), "t", body, Map.of());

      assertThat(requests.pull(cluster.broker(0), "g", "t", 0).body()).asString().contains(body);
    }
  }

  @Test
  void shouldKeepThePropertiesOfAMessageInABatch() throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      var sent = new Message("t", "red", "key", new byte[1]);
      var batch =
          Requests.request(
              RequestCode.SEND_BATCH_MESSAGE, "b", "t", "e", "0", "f", "0", "g", "0", "h", "0");
      requests.ask(broker, batch.withBody(MessageDecoder.encodeMessage(sent)));

      var message =
          StoredMessage.decode(Objects.requireNonNull(requests.pull(broker, "g", "t", 0).body()));
      assertThat(message.properties()).containsAllEntriesOf(sent.getProperties());
    }
  }

  @Test
  void shouldBuryAMessageThatWasDelayedWithoutAnotherDelay() throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 1, "messageDelayLevel=1s\n");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      var replica = broker.node().replica();
      requests.createTopic(broker, "t", 1);
      requests.send(broker, "t", "bad", Map.of("DELAY", "1"));
      await().atMost(TIMEOUT).until(() -> replica.maxOffset("t", 0) == 1);
      var message =
          StoredMessage.decode(Objects.requireNonNull(requests.pull(broker, "g", "t", 0).body()));

      var offset = Long.toString(message.commitLogOffset());
      requests.ask(
          broker,
          RequestCode.CONSUMER_SEND_MSG_BACK,
          "group",
          "g",
          "offset",
          offset,
          "delayLevel",
          "-1");

      assertThat(replica.maxOffset("%DLQ%g", 0)).isEqualTo(1);
    }
  }

  @Test
  void shouldTellItsTopicsToANameServerThatHasRestarted() throws Exception {
    try (var cluster = TestCluster.start(directory, 1, 1, "");
        var requests = new Requests()) {
      requests.createTopic(cluster.broker(0), "t", 1);
      int port = cluster.nameServer(0).address().getPort();
      cluster.nameServer(0).close();
      var file =
          Files.writeString(
              directory.resolve("again.conf"),
              "listenPort=%d\nkvConfigPath=%s\n".formatted(port, directory.resolve("again.json")));

      try (var _ =
          NameServer.start(NameServerSettings.from(PropertyFile.read(file)), ServerClock.SYSTEM)) {
        var route = Requests.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, "topic", "t");
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> requests.ask(port, route).code() == 0);
      }
    }
  }

  @Test
  void shouldGiveEachMessageOfABatchItsOwnId() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      var broker = cluster.broker(0);
      requests.createTopic(broker, "t", 1);
      var message = new Message("t", new byte[1]);
      var batch =
          Requests.request(
              RequestCode.SEND_BATCH_MESSAGE, "b", "t", "e", "0", "f", "0", "g", "0", "h", "0");
      var body = MessageDecoder.encodeMessages(List.of(message, message));
      var answer = requests.ask(broker, batch.withBody(body));

      var stored =
          StoredMessage.decodeAll(
              Objects.requireNonNull(requests.pull(broker, "g", "t", 0).body()));
      assertThat(answer.fields())
          .containsEntry("msgId", stored.get(0).messageId() + "," + stored.get(1).messageId());
    }
  }

  @Test
  void shouldDeliverAllThatIsDueInOneRound() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=1s\n")) {
      var node = cluster.node(0);
      var delayed =
          node.ownMessage(
              Topics.SCHEDULE,
              new byte[1],
              Map.of(MessageProperties.REAL_TOPIC, "t", MessageProperties.REAL_QUEUE_ID, "0"));
      var _ = node.append(Collections.nCopies(3000, delayed)).get();
      cluster.clock().advance(Duration.ofSeconds(1));
      assertThat(node.replica().maxOffset("t", 0)).isEqualTo(3000);
    }
  }

  /** A message that waits keeps its segment, so it must move on while sends are refused. */
  @Test
  void shouldDeliverAndCommitOnANearlyFullDisk() throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=1s\n");
        var requests = new Requests()) {
      requests.createTopic(cluster.broker(0), "t", 1);
      assertThat(requests.send(cluster.broker(0), "t", "a", Map.of("DELAY", "1")).code()).isZero();
      cluster.stopBroker(0);
      cluster.startBroker(0, NothingLeftBehindTest::withoutRoomForSends);
      var replica = cluster.node(0).replica();
      await().atMost(TIMEOUT).until(() -> replica.role().leads());

      assertThat(requests.send(cluster.broker(0), "t", "b", Map.of()).remark())
          .contains("no new message is stored");
      await()
          .atMost(TIMEOUT)
          .until(
              () -> {
                cluster.clock().advance(Duration.ofSeconds(1));
                return replica.maxOffset("t", 0) == 1;
              });
      assertThat(replica.commitOffsets(List.of(new ConsumerOffset("g", "t", 0, 1))).get())
          .isEqualTo(AppendOutcome.DONE);
    }
  }

  private static Replica withoutRoomForSends(ReplicaConfig config) throws IOException {
    var old = config.storage();
    var storage =
        new ReplicaConfig.Storage(
            old.flush(), old.flushInterval(), old.flushBytes(), old.files(), old.retention(), 1, 0);
    return Replicas.open(
        new ReplicaConfig(
            config.group(),
            config.self(),
            config.members(),
            config.directory(),
            config.commitLogDirectory(),
            config.storeHost(),
            storage,
            config.elections(),
            config.clock()));
  }
}
