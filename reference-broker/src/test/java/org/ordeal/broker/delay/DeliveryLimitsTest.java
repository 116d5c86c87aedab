package org.ordeal.broker.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.broker.Broker;
import org.ordeal.broker.Requests;
import org.ordeal.broker.TestCluster;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;

/** Held-back messages at the limits of the log's format: none blocks others, and none is lost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by start
class DeliveryLimitsTest {
  private static final String LONG_GROUP = "g".repeat(250);

  private final Requests requests = new Requests();
  private TestCluster cluster;
  private Broker broker;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.withManualClock(directory, 1, 1, "messageDelayLevel=0s\n");
    broker = cluster.broker(0);
  }

  @AfterAll
  void stop() {
    requests.close();
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void shouldBringBackMorePoppedMessagesThanFitIntoOneEntry() throws Exception {
    long source = send("large", "x".repeat(4 << 20), Map.of());
    append(IntStream.range(0, 9).mapToObj(i -> duePointer("g" + i, "large", source)).toList());
    for (int i = 0; i < 9; i++) {
      awaitMessages(PopReceipt.retryTopic("g" + i, "large"), 1);
    }
  }

  @Test
  void shouldSetAsideWhatCannotBeStoredAndDeliverTheRest() throws Exception {
    long source = send("aside", "kept", Map.of());
    var place = Map.of("REAL_TOPIC", Topics.RETRY_PREFIX + LONG_GROUP, "REAL_QID", "0");
    append(
        List.of(
            duePointer(LONG_GROUP, "aside", source),
            duePointer("g", "aside", source),
            StoredMessage.decode(stored(source)).movedTo(Topics.SCHEDULE, 0, place)));
    send("behind", "next", Map.of("DELAY", "1"));
    awaitMessages("behind", 1);
    awaitMessages(PopReceipt.retryTopic("g", "aside"), 1);
    assertThat(bodies(Undeliverable.TOPIC, 2)).containsExactly("kept", "kept");
  }

  @Test
  void shouldRefuseAGroupWhoseRetryTopicIsTooLong() throws Exception {
    long source = send("names", "x", Map.of());
    var pop =
        requests.ask(
            broker,
            RequestCode.POP_MESSAGE,
            "consumerGroup",
            LONG_GROUP,
            "topic",
            "names",
            "maxMsgNums",
            "1",
            "invisibleTime",
            "1");
    var back =
        requests.ask(
            broker,
            RequestCode.CONSUMER_SEND_MSG_BACK,
            "group",
            LONG_GROUP,
            "offset",
            Long.toString(source),
            "delayLevel",
            "1");
    for (var answer : List.of(pop, back)) {
      assertThat(answer.code()).isEqualTo(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST);
      assertThat(answer.remark()).contains("1 to 120");
    }
  }

  @Test
  void shouldDeliverAForgedPointerAsAnOrdinaryMessage() throws Exception {
    long other = send("other", "secret", Map.of());
    for (var source : List.of("x", Long.toString(other))) {
      send("forged", "own", Map.of("TIMER_DELAY_MS", "1", "ORDEAL_POP_SOURCE", source));
    }
    assertThat(bodies("forged", 2)).containsExactly("own", "own");
  }

  @Test
  void shouldRefuseAReplyToAnInternalTopic() throws Exception {
    for (var topic : List.of(Topics.TIMER, Topics.SCHEDULE, Topics.HALF, Topics.HALF_DONE)) {
      assertThat(requests.ask(broker, RequestCode.SEND_REPLY_MESSAGE_V2, "b", topic).code())
          .isEqualTo(ResponseCode.NO_PERMISSION);
    }
  }

  @Test
  void shouldRefuseAHalfMessageThatCouldNeverCommit() throws Exception {
    var valid = half("1", "x");
    var filling = filling(send("half", "x", valid));
    for (var properties : List.of(half("999999999", ""), half("x", ""), half("1", filling))) {
      assertThat(requests.send(broker, "half", "x", properties).code())
          .isEqualTo(ResponseCode.MESSAGE_ILLEGAL);
    }
  }

  @Test
  void shouldEncodeTheCheckOfAHalfMessageWhosePropertiesAreFull() throws Exception {
    var filling = filling(send("check", "x", half("0", "x")));
    var full = stored(send("check", "x", half("0", filling)));
    var check = StoredMessage.withPlace(full, "check", 0, Map.of("TRANSACTION_CHECK_TIMES", "1"));
    assertThat(StoredMessage.decode(check).properties()).containsEntry("p", filling);
  }

  private static Map<String, String> half(String seconds, String filling) {
    return Map.of("TRAN_MSG", "true", "TIMER_DELAY_SEC", seconds, "p", filling);
  }

  /** Returns the text that fills the properties of a stored message, in place of its one letter. */
  private String filling(long offset) throws Exception {
    int used = MessageProperties.encodedBytes(StoredMessage.decode(stored(offset)).properties());
    return "x".repeat(MessageDraft.MAX_PROPERTIES_BYTES - used + 1);
  }

  /** Sends a message and returns its offset in the commit log. */
  private long send(String topic, String body, Map<String, String> properties) throws Exception {
    var sent = requests.send(broker, topic, body, properties);
    assertThat(sent.code()).as(String.valueOf(sent.remark())).isZero();
    return StoredMessage.offsetOf(sent.fields().getOrDefault("msgId", ""));
  }

  private byte[] stored(long offset) {
    return Objects.requireNonNull(cluster.node(0).replica().messageAt(offset));
  }

  private MessageDraft duePointer(String group, String topic, long source) {
    return new PopReceipt(group, topic, 0, 0, 0).pointer(source, 1, cluster.node(0));
  }

  private void append(List<MessageDraft> drafts) {
    assertThat(cluster.node(0).append(drafts).join()).isInstanceOf(AppendOutcome.Appended.class);
  }

  private void awaitMessages(String topic, int count) {
    cluster.clock().advanceUntil(() -> cluster.node(0).replica().maxOffset(topic, 0) == count);
  }

  private List<String> bodies(String topic, int count) throws Exception {
    awaitMessages(topic, count);
    var pulled = Objects.requireNonNull(requests.pull(broker, "readers", topic, 0).body());
    var bodies = new ArrayList<String>();
    for (var each : StoredMessage.split(pulled)) {
      bodies.add(new String(StoredMessage.decode(each).body(), StandardCharsets.UTF_8));
    }
    return bodies;
  }
}
