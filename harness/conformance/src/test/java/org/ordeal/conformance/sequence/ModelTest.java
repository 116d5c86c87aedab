package org.ordeal.conformance.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.conformance.sequence.ScriptedTransport.reply;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.conformance.sequence.Session.RequestBuilder;
import org.ordeal.conformance.sequence.Topics.Topic;

/** Wrong answers, and their right neighbours. {@code ConformanceSuiteChaosIT} has a real broker. */
class ModelTest {

  private final ScriptedTransport broker = new ScriptedTransport();
  private final Session session = broker.session(Duration.ZERO);
  private final RandomSource random = new RandomSource(new SplittableRandom(1));
  private final Topics topics;
  private final Topic topic;
  private final MessageQueue queue;
  private final Message sent = Message.generate(random, 8);

  ModelTest() throws InterruptedException {
    topics = new Topics(session, random);
    topic = topics.generate();
    queue = topic.queues.getFirst();
  }

  private MessageQueue.Arrival expect(Message message, long dueMillis) {
    return queue.expect(message, dueMillis, session.request("send"));
  }

  private Message stored(Message message) {
    int offset = queue.log().size();
    return message
        .with("topic", queue.topic())
        .with("queueId", 0)
        .with("queueOffset", offset)
        .with("commitLogOffset", offset)
        .with("bodyCrc", "right")
        .with("storeTimestamp", 1_000);
  }

  private void store(int messages) {
    for (int i = 0; i < messages; i++) {
      Message message = Message.generate(random, 8);
      expect(message, 0);
      queue.accept(stored(message));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "body",
        "flag",
        "queueId",
        "queueOffset",
        "topic",
        "properties.TAGS",
        "properties.UNIQ_KEY",
        "reconsumeTimes"
      })
  void shouldRefuseAChangedMessage(String name) {
    expect(sent, 0);

    assertThatThrownBy(() -> queue.accept(stored(sent).with(name, 77)))
        .isInstanceOf(Contradiction.class);
    queue.accept(stored(sent));
  }

  @Test
  void shouldRefuseAMessageThatIsEarlyOrWasRecalled() {
    expect(sent, MessageQueue.NEVER);
    assertThatThrownBy(() -> queue.accept(stored(sent))).hasMessageContaining("was recalled");
    expect(sent, 1_001);
    assertThatThrownBy(() -> queue.accept(stored(sent))).hasMessageContaining("1 ms early");
    expect(sent, 1_000);
    queue.accept(stored(sent));
  }

  @Test
  void shouldMissAMessageThatDoesNotCome() throws Exception {
    expect(sent, 0);

    assertThatThrownBy(queue::awaitAll).hasMessageContaining("lacks");
    queue.accept(stored(sent));
    queue.awaitAll();
  }

  @Test
  void shouldAllowACopyOnlyOfARepeatedRequestOrOfADeliveryAtARestart() throws Exception {
    MessageQueue.Arrival arrival = expect(sent, 0);
    arrival.heldBack = true;
    queue.accept(stored(sent));
    session.beginRestart();
    assertThatThrownBy(() -> queue.accept(stored(sent))).hasMessageContaining("is a duplicate");

    arrival.repeated = true;
    queue.accept(stored(sent).with("storeTimestamp", Session.now()));
    arrival.repeated = false;
    arrival.heldBack = false;
    assertThatThrownBy(() -> queue.accept(stored(sent))).hasMessageContaining("is a duplicate");

    arrival.heldBack = true;
    queue.accept(stored(sent));
  }

  @Test
  void shouldRefuseAPullThatSkipsAMessage() throws Exception {
    store(3);
    Response pulled = reply(0, Map.of("nextBeginOffset", "3"), queue.log().subList(1, 3));

    assertThatThrownBy(() -> Reads.compare(queue, Selector.ALL, 0, pulled))
        .hasMessageContaining("[1, 2], not [0, 1, 2]");
    assertThat(Reads.compare(queue, Selector.ALL, 1, pulled)).isEqualTo(3);
  }

  /** Lets a group consume two messages; each word has the offsets that one pop gives. */
  private void pop(boolean ordered, String answers) throws InterruptedException {
    store(2);
    var left = Stream.of(answers.split(" ")).iterator();
    Map<String, String> fields =
        Map.of("startOffsetInfo", "0 0 0", "popTime", "1", "invisibleTime", "1", "reviveQid", "0");
    broker.answers.put(
        "pop",
        _ ->
            reply(
                0,
                fields,
                left.hasNext()
                    ? left.next().chars().mapToObj(each -> queue.log().get(each - '0')).toList()
                    : List.of()));
    new PopGroup(session, random, topic, Selector.ALL, ordered).finish();
  }

  @ParameterizedTest
  @CsvSource({"true, 0 1", "false, 01"})
  void shouldAcceptPopsThatGiveEachMessageOnce(boolean ordered, String answers) throws Exception {
    pop(ordered, answers);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 1, overtook",
    "false, 10, overtook",
    "false, 0, has not got",
    "true, 0 0, had acknowledged",
    "false, 00, invisible"
  })
  void shouldRefuseWrongPops(boolean ordered, String answers, String description) {
    assertThatThrownBy(() -> pop(ordered, answers)).hasMessageContaining(description);
  }

  @Test
  void shouldRefuseAnOffsetThatNobodyCommitted() throws Exception {
    broker.answers.put("offset", _ -> reply(0, Map.of("offset", "3"), List.of()));

    assertThatThrownBy(new Offsets(session, random, topics)::finish)
        .hasMessageContaining("3, not -1");
  }

  @Test
  void shouldRefuseABrokerThatForgetsTopicsAndMembers() {
    assertThatThrownBy(topics::finish).hasMessageContaining("Settings of");
    assertThatThrownBy(new Members(session, random, topics)::finish)
        .hasMessageContaining("the members of");
  }

  @Test
  void shouldRefuseARequestThatKeepsFailing() {
    broker.answers.put("send", _ -> reply(1));

    assertThatThrownBy(session.request("send")::ask).hasMessageContaining("keeps failing");
  }

  @Test
  void shouldRepeatOnlyTwoRequestsThatFailWithoutARestart() throws Exception {
    AtomicInteger tries = new AtomicInteger();
    broker.answers.put("send", _ -> reply(tries.incrementAndGet() % 2));
    Session patient = broker.session(Duration.ofHours(1));
    RequestBuilder first = patient.request("send");
    first.ask();
    patient.request("send").ask();

    assertThat(first.repeated()).isTrue();
    assertThatThrownBy(patient.request("send")::ask).hasMessageContaining("without a restart");
  }
}
