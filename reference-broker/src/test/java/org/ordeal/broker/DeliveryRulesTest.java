package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Fetch;

/** Which messages consumers get, when, and under which id. */
class DeliveryRulesTest extends PopCalls {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path directory;

  @Test
  void shouldKeepTheUniqueKeyOfAMessageInABatch() throws Exception {
    start(directory, 1);
    fill("t", 1, 0);
    var message = new Message("t", new byte[1]);
    message.getProperties().put("UNIQ_KEY", "own");
    var send =
        Requests.request(
                RequestCode.SEND_BATCH_MESSAGE, "b", "t", "e", "0", "f", "0", "g", "0", "h", "0")
            .withField("i", MessageProperties.encode(Map.of("UNIQ_KEY", "batch")))
            .withBody(MessageDecoder.encodeMessages(List.of(message)));
    assertThat(requests.ask(leader(), send).code()).isZero();
    assertThat(first("t").properties()).containsEntry("UNIQ_KEY", "own");
  }

  @Test
  void shouldTakeAllAcknowledgementsOfAPopWithRetriesAndNewMessages() throws Exception {
    start(directory, 1);
    fill("t", 1, 1);
    popAll("t", 1, MINUTE);
    cluster.clock().advance(MINUTE.plusSeconds(2));
    requests.send(leader(), "t", "m1", Map.of());
    for (var message : popAll("t", 2, MINUTE)) {
      acknowledge(message);
    }
    cluster.clock().advance(MINUTE.plusSeconds(2));
    assertThat(end("%RETRY%" + GROUP + "_t")).isOne();
  }

  @Test
  void shouldCountTheDelayOfARetryFromItsReturn() throws Exception {
    start(directory, 1);
    fill("t", 1, 1);
    var back =
        Requests.request(RequestCode.CONSUMER_SEND_MSG_BACK, "group", "g", "delayLevel", "3")
            .withField("offset", Long.toString(first("t").commitLogOffset()));
    assertThat(requests.ask(leader(), back).code()).isZero();
    cluster.clock().advance(Duration.ofSeconds(9));
    assertThat(end("%RETRY%g")).isZero();
    cluster.clock().advance(Duration.ofSeconds(1));
    assertThat(end("%RETRY%g")).isOne();
  }

  @Test
  void shouldGiveNothingToAnOrderedPopWhileAnotherIsCommitted() throws Exception {
    var holdNext = new AtomicBoolean();
    var held = Optional.of(new CompletableFuture<AppendOutcome>());
    start(
        directory,
        1,
        Intercepted.replicas("commitOffsets", _ -> held.filter(_ -> holdNext.getAndSet(false))));
    fill("t", 1, 1);
    var pop =
        Requests.request(RequestCode.POP_MESSAGE, "consumerGroup", GROUP, "topic", "t")
            .withField("maxMsgNums", "1")
            .withField("invisibleTime", "60000")
            .withField("order", "true");
    holdNext.set(true);
    var _ = requests.submit(leader().address().getPort(), pop);
    await().untilFalse(holdNext);
    assertThat(popOrdered("t", "b", MINUTE, Duration.ZERO)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        RequestCode.UPDATE_CONSUMER_OFFSET,
        RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
        RequestCode.CLONE_GROUP_OFFSET,
        RequestCode.DELETE_SUBSCRIPTIONGROUP,
        RequestCode.DELETE_TOPIC_IN_BROKER
      })
  void shouldNotLetTheCommitOfAPullUndoALaterRequest(int code) throws Exception {
    var holdNext = new AtomicBoolean();
    var held = new CompletableFuture<AppendOutcome>();
    start(
        directory,
        1,
        Intercepted.replicas(
            "commitOffsets",
            call ->
                Optional.of(held)
                    .filter(
                        _ ->
                            call[0].toString().contains("group=g,") && holdNext.getAndSet(false))));
    fill("t", 1, 3);
    for (var group : List.of("g", "source")) {
      requests.createGroup(leader(), group);
      requests.ask(
          leader(),
          toBeginning(RequestCode.UPDATE_CONSUMER_OFFSET).withField("consumerGroup", group));
    }
    holdNext.set(true);
    var pull =
        toBeginning(RequestCode.PULL_MESSAGE)
            .withField("queueOffset", "0")
            .withField("maxMsgNums", "1")
            .withField("sysFlag", "5")
            .withField("subscription", "*");
    assertThat(requests.ask(leader(), pull.withField("commitOffset", "1")).code()).isZero();
    await().untilFalse(holdNext);
    assertThat(requests.ask(leader(), pull.withField("commitOffset", "2")).code()).isZero();

    var answer = requests.submit(leader().address().getPort(), toBeginning(code));
    fill("other", 1, 3); // gives it the chance to overtake
    assertThat(answer).isNotDone();
    held.complete(AppendOutcome.DONE);

    assertThat(answer.get().code()).isZero();
    assertThat(requests.ask(leader(), toBeginning(RequestCode.QUERY_CONSUMER_OFFSET)).fields())
        .doesNotContainEntry("offset", "2");
  }

  /** A request with the fields of all those that set the offset of a group to 0, or delete it. */
  private static Command toBeginning(int code) {
    var request =
        Requests.request(code, "topic", "t", "queueId", "0", "offset", "0", "commitOffset", "0");
    for (var field : List.of("group", "groupName", "consumerGroup", "destGroup")) {
      request = request.withField(field, "g");
    }
    return request.withField("srcGroup", "source").withField("cleanOffset", "true");
  }

  @Test
  void shouldHaveAGroupBeginAYoungQueueAtItsFirstMessage() throws Exception {
    start(directory, 1);
    fill("t", 1, 1);
    var query =
        Requests.request(RequestCode.QUERY_CONSUMER_OFFSET, "consumerGroup", "g", "topic", "t")
            .withField("queueId", "0");
    assertThat(requests.ask(leader(), query).fields()).containsEntry("offset", "0");
  }

  @Test
  void shouldMoveAnExpiredOffsetToTheOldestMessage() throws Exception {
    var expired = Optional.of(new Fetch(Fetch.Status.OFFSET_TOO_SMALL, new byte[0], 0, 5, 5, 9));
    start(
        directory,
        1,
        Intercepted.replicas("fetch", call -> expired.filter(_ -> call[0].equals("t"))));
    fill("t", 1, 0);
    assertThat(requests.pull(leader(), "g", "t", 2).fields()).containsEntry("nextBeginOffset", "5");
  }

  @Test
  void shouldKeepTheTimeOfAMessageOverARestart() throws Exception {
    start(directory, 1);
    fill("t", 1, 0);
    requests.send(leader(), "t", "m", Map.of("TIMER_DELAY_SEC", "60"));
    cluster.stopBroker(0);
    cluster.startBroker(0);
    cluster.awaitLeader();
    cluster.clock().advance(Duration.ofSeconds(1));
    assertThat(end("t")).isZero();
    cluster.clock().advance(MINUTE);
    assertThat(end("t")).isOne();
  }

  @Test
  void shouldGoOnWithTheChecksBehindAHalfMessageWithoutAProducer() throws Exception {
    cluster = TestCluster.withManualClock(directory, 1, 1, "transactionCheckMax=1\n");
    requests = new Requests();
    fill("t", 1, 0);
    for (var group : List.of("gone", "other")) {
      requests.send(leader(), "t", "m", Map.of("TRAN_MSG", "true", "PGROUP", group));
    }
    cluster.clock().advance(MINUTE);
    cluster.clock().advance(MINUTE);
    // This send is applied after all that the checks have appended.
    requests.send(leader(), "t", "plain", Map.of());
    assertThat(end(Topics.CHECKED_TOO_OFTEN)).isEqualTo(2);
  }

  private StoredMessage first(String topic) throws Exception {
    return StoredMessage.decode(
        Objects.requireNonNull(requests.pull(leader(), "g", topic, 0).body()));
  }

  private long end(String topic) {
    return leader().node().replica().maxOffset(topic, 0);
  }
}
