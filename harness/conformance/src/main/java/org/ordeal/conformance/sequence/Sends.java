package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.conformance.sequence.Session.RequestBuilder;

/** Sends: single, in batches, delayed and recalled, and given back by a consumer. */
final class Sends extends ModelPart {

  /** Apache's timers fire at the beginning of their second. */
  static final long TIMER_PRECISION_MILLIS = 1_000;

  private static final int ILLEGAL_OPERATION = 604;
  private static final int LAST_LEVEL = 18;
  private static final long HOUR_MILLIS = 3_600_000;

  /** Flags of a body that the client has compressed with zlib or LZ4. */
  private static final List<Integer> SYSTEM_FLAGS = List.of(0, 0, 0x301, 0x101);

  private final Topics topics;
  private final List<Timer> timers = new ArrayList<>();
  private final Set<String> givenBack = new HashSet<>();

  private record Timer(String topic, String handle, MessageQueue.Arrival arrival) {}

  /** An acknowledged send. */
  record AckedSend(Response reply, MessageQueue.Arrival arrival) {}

  Sends(Session session, RandomSource random, Topics topics) {
    super(session, random);
    this.topics = topics;
  }

  @Override
  List<ModelStep> operations() {
    return List.of(
        () -> single(topics.randomWritable()),
        () -> batch(topics.randomWritable()),
        () -> level(topics.randomWritable(), random.of(1, 1, 2, LAST_LEVEL, LAST_LEVEL + 1)),
        () -> timer(topics.randomWritable(), random.of(1L, 1_500L, 4_000L, 9_000L, HOUR_MILLIS)),
        () ->
            single(
                topics.queue(
                    session.transport().resolve("$topic") + "-new" + random.below(8),
                    random.below(2))),
        this::recall,
        this::giveBack);
  }

  /** Makes a message come within about a second, in any way. */
  void sendSoon(MessageQueue queue) throws InterruptedException {
    random
        .<ModelStep>of(
            () -> single(queue),
            () -> batch(queue),
            () -> level(queue, 1),
            () -> timer(queue, 1_000))
        .run();
  }

  Message generate() {
    return Message.generate(random, random.oneIn(4) ? 17 : 8)
        .with("bornTimestamp", Message.randomBornTime(random));
  }

  /** Sends a message with properties that may hold it back. */
  AckedSend send(MessageQueue queue, Message message, Map<String, ?> properties, long dueMillis)
      throws InterruptedException {
    boolean longNames = random.oneIn(4);
    RequestBuilder request =
        queue
            .request(longNames ? "sendLong" : "send")
            .with(message.arguments(properties))
            .with(longNames ? "bornTimestamp" : "born", message.value("bornTimestamp"))
            .with("sysFlag", message.values().getOrDefault("sysFlag", "0"))
            .with("binary", random.oneIn(4));
    Response reply = request.ask();
    MessageQueue.Arrival arrival = queue.expect(message, dueMillis, request);
    arrival.heldBack =
        session.transport().deliversOnce()
            ? properties.containsKey("DELAY")
            : !properties.isEmpty();
    return new AckedSend(reply, arrival);
  }

  private AckedSend send(MessageQueue queue, Map<String, ?> properties, long dueMillis)
      throws InterruptedException {
    return send(
        queue, generate().with("sysFlag", random.among(SYSTEM_FLAGS)), properties, dueMillis);
  }

  void single(MessageQueue queue) throws InterruptedException {
    AckedSend sent = send(queue, Map.of(), 0);
    requireStored(queue, List.of(sent.arrival().sent), sent.reply());
  }

  private void batch(MessageQueue queue) throws InterruptedException {
    List<Message> messages =
        Stream.generate(() -> Message.generate(random, 7)).limit(random.size(6)).toList();
    RequestBuilder request =
        queue
            .request("sendBatch")
            .with(
                "body",
                Map.of("batch", messages.stream().map(each -> each.arguments(Map.of())).toList()));
    Response reply = request.ask();
    messages.forEach(each -> queue.expect(each, 0, request));
    requireStored(queue, messages, reply);
  }

  private static void requireStored(MessageQueue queue, List<Message> messages, Response reply)
      throws InterruptedException {
    requireEqual("Queue of a send", (long) queue.id(), reply.number("queueId"));
    Map<String, String> values = reply.values().get();
    for (int i = 0; i < messages.size(); i++) {
      String position =
          values.getOrDefault(messages.size() == 1 ? "position" : "position[" + i + "]", "");
      messages
          .get(i)
          .with("commitLogOffset", position)
          .requireIn(queue.at(reply.number("queueOffset") + i));
    }
  }

  private void level(MessageQueue queue, int level) throws InterruptedException {
    send(queue, Map.of("DELAY", level), Session.now() + levelMillis(level));
  }

  /** Returns the least delay of a level that is generated here. */
  private static long levelMillis(int level) {
    return level >= LAST_LEVEL ? HOUR_MILLIS : level == 1 ? 1_000 : 5_000;
  }

  private void timer(MessageQueue queue, long delayMillis) throws InterruptedException {
    long due = Session.now() + delayMillis;
    AckedSend sent =
        send(
            queue,
            random.of(
                Map.of("TIMER_DELIVER_MS", due),
                Map.of("TIMER_DELAY_MS", delayMillis),
                Map.of("TIMER_DELAY_SEC", Math.ceilDiv(delayMillis, 1_000))),
            due - TIMER_PRECISION_MILLIS);
    if (!sent.arrival().repeated) {
      timers.add(new Timer(queue.topic(), sent.reply().field("recallHandle"), sent.arrival()));
    }
  }

  private void recall() throws InterruptedException {
    timers.removeIf(each -> !isFar(each));
    if (timers.isEmpty()) {
      return;
    }
    Timer timer = timers.removeLast();
    RequestBuilder request =
        session
            .request("recall")
            .with("topic", timer.topic())
            .with("recallHandle", timer.handle())
            .or(ILLEGAL_OPERATION);
    Response reply = request.ask();
    timer.arrival().required = reply.code() != 0 && !request.repeated();
    if (isFar(timer)) {
      requireEqual("Code of a recall", 0, reply.code());
      timer.arrival().dueMillis = MessageQueue.NEVER;
    }
  }

  private static boolean isFar(Timer timer) {
    return timer.arrival().dueMillis > Session.now() + MessageQueue.PROGRESS_MILLIS;
  }

  private void giveBack() throws InterruptedException {
    MessageQueue from = topics.randomQueue();
    if (from.catchUp() == 0) {
      return;
    }
    Message message = random.among(from.log());
    String group = session.transport().resolve("$group") + "-back" + random.below(3);
    if (!givenBack.add(group + message.id() + message.attempts())) {
      return;
    }
    int level = random.of(1, 1, 2, -1);
    int limit = random.of(0, 1, 2, 16, 16);
    boolean dead = level < 0 || message.attempts() >= limit;
    long due = dead ? 0 : Session.now() + levelMillis(level);
    RequestBuilder request =
        session
            .request("sendBack")
            .with("group", group)
            .with("offset", message.value("commitLogOffset"))
            .with("delayLevel", level)
            .with("maxReconsumeTimes", limit);
    request.ask();
    Message again = from.sent(message).with("reconsumeTimes", message.attempts() + 1);
    if (message.attempts() == 0) {
      again = again.with("properties.RETRY_TOPIC", from.topic());
    }
    topics.queue((dead ? "%DLQ%" : "%RETRY%") + group, 0).expect(again, due, request).heldBack =
        true;
  }
}
