package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.broker.Requests.request;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.timing.ManualClock;

/**
 * The content of the sample stores: some of each thing that a broker keeps. {@code
 * src/test/stores/write.sh} has a broker of any commit store it.
 */
record SampleStore(Requests requests, int port) {
  private static final String TOPIC = "Sample";
  private static final String LATER = "Later";
  private static final int MESSAGES = 200;
  private static final int COMMIT = 8;

  /** Fills the broker at a port, and fails where it does not lead. */
  public static void main(String[] arguments) throws Exception {
    try (var requests = new Requests()) {
      new SampleStore(requests, Integer.parseInt(arguments[0])).write();
    }
  }

  private void write() throws Exception {
    for (var topic : List.of("Expiring", TOPIC, LATER)) {
      ask(
          RequestCode.UPDATE_AND_CREATE_TOPIC,
          "topic=%s readQueueNums=1 writeQueueNums=1 perm=6 topicFilterType=SINGLE_TAG"
              .formatted(topic));
    }
    for (var group : List.of("pullers", "poppers")) {
      var body = Bodies.write(Bodies.object().put("groupName", group));
      ask(request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP).withBody(body));
    }
    send("Expiring", "x".repeat(70_000), Map.of()); // Fills the first segment.
    for (int i = 0; i < MESSAGES; i++) {
      send(TOPIC, body(i), Map.of("KEYS", "key" + i));
    }
    ask(
        RequestCode.UPDATE_CONSUMER_OFFSET,
        "consumerGroup=pullers topic=Sample queueId=0 commitOffset=17");
    var popped =
        ask(
            RequestCode.POP_MESSAGE,
            "consumerGroup=poppers topic=Sample queueId=0 maxMsgNums=2 invisibleTime=3600000");
    var proof = "0 %s 3600000 0 0 Samples 0 0".formatted(popped.fields().get("popTime"));
    ask(
        command(RequestCode.ACK_MESSAGE, "consumerGroup=poppers topic=Sample queueId=0 offset=0")
            .withField("extraInfo", proof));
    send(LATER, "delayed", Map.of("DELAY", "18"));
    send(LATER, "timed", Map.of("TIMER_DELAY_SEC", "3600"));
    send(LATER, "half", Map.of("TRAN_MSG", "true", "PGROUP", "producers", "UNIQ_KEY", "half"));
  }

  /** Checks all that {@link #write} has stored; the clock must be at most years behind it. */
  void verify(Broker broker, ManualClock clock) throws Exception {
    assertThat(bodies(TOPIC))
        .isEqualTo(IntStream.range(0, MESSAGES).mapToObj(SampleStore::body).toList());
    var found = broker.node().replica().messagesByKey(TOPIC, "key7", 9, 0, Long.MAX_VALUE);
    assertThat(StoredMessage.decode(found.getFirst()).queueOffset()).isEqualTo(7);
    assertThat(
            ask(RequestCode.QUERY_CONSUMER_OFFSET, "consumerGroup=pullers topic=Sample queueId=0")
                .fields())
        .containsEntry("offset", "17");
    var half = broker.node().replica().fetch("RMQ_SYS_TRANS_HALF_TOPIC", 0, 0, 1, 1, _ -> true);
    ask(
        RequestCode.END_TRANSACTION,
        "producerGroup=producers tranStateTableOffset=0 commitLogOffset=%d commitOrRollback=%d"
            .formatted(StoredMessage.commitLogOffset(half.messages()), COMMIT));
    clock.advance(Duration.ofDays(3650));
    var retries = "%RETRY%poppers_Sample";
    clock.advanceUntil(() -> bodies(LATER).size() >= 3 && !bodies(retries).isEmpty());
    assertThat(bodies(LATER)).containsExactlyInAnyOrder("delayed", "timed", "half");
    assertThat(bodies(retries)).containsExactly(body(1));
    assertThat(send(TOPIC, "new", Map.of()).fields()).containsEntry("queueOffset", "" + MESSAGES);
  }

  private static String body(int number) {
    return number + " " + "x".repeat(700);
  }

  private List<String> bodies(String topic) throws Exception {
    var bodies = new ArrayList<String>();
    while (true) {
      var pull =
          command(
              RequestCode.PULL_MESSAGE,
              "consumerGroup=pullers queueId=0 maxMsgNums=32 sysFlag=4 subscription=* topic=%s queueOffset=%d"
                  .formatted(topic, bodies.size()));
      var answer = requests.ask(port, pull);
      if (answer.code() == ResponseCode.PULL_NOT_FOUND) {
        return bodies;
      }
      assertThat(answer.code()).as(answer.remark()).isZero();
      for (var message : StoredMessage.decodeAll(Objects.requireNonNull(answer.body()))) {
        bodies.add(new String(message.body(), StandardCharsets.UTF_8));
      }
    }
  }

  private Command send(String topic, String body, Map<String, String> properties) throws Exception {
    return ask(
        command(RequestCode.SEND_MESSAGE_V2, "a=producers e=0 f=0 g=0 h=0 b=" + topic)
            .withField("i", MessageProperties.encode(properties))
            .withBody(body.getBytes(StandardCharsets.UTF_8)));
  }

  private static Command command(int code, String fields) {
    return request(code, fields.split("[ =]"));
  }

  private Command ask(int code, String fields) throws Exception {
    return ask(command(code, fields));
  }

  private Command ask(Command request) throws Exception {
    var answer = requests.ask(port, request);
    assertThat(answer.code()).as("%s: %s", request, answer.remark()).isZero();
    return answer;
  }
}
