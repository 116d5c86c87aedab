package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;
import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ordeal.conformance.sequence.Session.RequestBuilder;

/** Every way to read a message must agree with its first read. */
final class Reads extends ModelPart {

  static final int NOT_FOUND = 22;

  /** Flags of a pull that names its subscription and may wait. */
  private static final int HELD = 6;

  private static final long HOLD_MILLIS = 25_000;
  private static final int MAX_BY_KEY = 32;

  private final Topics topics;
  private final Sends sends;

  Reads(Session session, RandomSource random, Topics topics, Sends sends) {
    super(session, random);
    this.topics = topics;
    this.sends = sends;
  }

  @Override
  List<ModelStep> operations() {
    return List.of(
        () -> pull(topics.randomQueue(), Selector.randomTags(random)),
        () -> pull(topics.randomWritable(), Selector.randomSelector(random, 2)),
        () -> heldPulls(topics.randomWritable(), random.of(1, 2, 3)),
        () -> bounds(topics.randomQueue()),
        () -> lookUp(topics.randomQueue()));
  }

  private void pull(MessageQueue queue, Selector filter) throws InterruptedException {
    pull(
        queue,
        filter,
        random.below(queue.log().size() + 1),
        queue.request(random.of("pull", "pullLite")));
  }

  /** Returns the offset at which to go on. */
  private int pull(MessageQueue queue, Selector filter, int offset, RequestBuilder request)
      throws InterruptedException {
    int max = random.of(1, 2, 7, 32, 32, 1_000);
    Response reply =
        request
            .with("offset", offset)
            .with("most", max)
            .with("expressionType", filter.type())
            .with("subscription", filter.expression())
            .or(MessageQueue.NO_MESSAGE_YET, MessageQueue.NO_MATCH)
            .ask();
    require(reply.messages().size() <= max, request, "gave too many messages");
    return compare(queue, filter, offset, reply);
  }

  /** Requires that a pull gave exactly the selected messages below its next offset. */
  static int compare(MessageQueue queue, Selector filter, int offset, Response reply)
      throws InterruptedException {
    String subject = "A pull of '%s' from %d in %s".formatted(filter.expression(), offset, queue);
    long next = reply.number("nextBeginOffset");
    require(next >= offset, subject, "goes back to " + next);
    queue.awaitSize(next);
    List<Message> selected =
        queue.log().subList(offset, (int) next).stream().filter(filter.selects()).toList();
    List<Message> read = reply.read();
    requireEqual(
        subject,
        selected.stream().map(Message::offset).toList(),
        read.stream().map(Message::offset).toList());
    for (int i = 0; i < read.size(); i++) {
      selected.get(i).requireIn(read.get(i));
    }
    return (int) next;
  }

  /** Lets several pulls wait for one message. */
  private void heldPulls(MessageQueue queue, int pulls) throws InterruptedException {
    if (pulls == 0) {
      // Another pull gives up before the message comes, or waits for a tag that no message has.
      queue
          .request("pull")
          .with("offset", queue.log().size())
          .with("sysFlag", HELD)
          .with("subscription", "none")
          .with("suspendTimeoutMillis", random.of(1, 3_000))
          .tell();
      sends.sendSoon(queue);
      return;
    }

    int end = queue.catchUp();
    long begun = Session.now();
    Response reply =
        queue
            .request("pull")
            .with("offset", end)
            .with("sysFlag", HELD)
            .with("suspendTimeoutMillis", HOLD_MILLIS)
            .or(MessageQueue.NO_MESSAGE_YET, MessageQueue.NO_MATCH)
            .askDuring(() -> heldPulls(queue, pulls - 1));
    long answered = Session.now();
    compare(queue, Selector.ALL, end, reply);
    require(
        answered - queue.at(end).storeMillis() < HOLD_MILLIS * 3 / 4
            || session.disturbed(begun, answered),
        "A pull that waited at " + queue,
        "was not woken by a message");
  }

  private static void bounds(MessageQueue queue) throws InterruptedException {
    long end = queue.request("maxOffset").ask().number("offset");
    require(end >= queue.log().size(), "The end of " + queue, "went back to " + end);
    queue.awaitSize(end);
    if (end > 0) {
      requireEqual(
          "First offset of " + queue, 0L, queue.request("minOffset").ask().number("offset"));
    }
  }

  private void lookUp(MessageQueue queue) throws InterruptedException {
    if (queue.log().isEmpty()) {
      return;
    }
    Message message = random.among(queue.log());
    List<Message> viewed =
        session
            .request("viewMessage")
            .with("topic", queue.topic())
            .with("offset", message.value("commitLogOffset"))
            .ask()
            .read();
    requireEqual("A search by id", List.of(message).toString(), viewed.toString());
    message.requireIn(viewed.getFirst());
    long time = message.storeMillis();
    searchByTime(queue, time);
    String key = random.of((message.id() + " " + message.property("KEYS")).strip().split(" ", -1));
    RequestBuilder query =
        session
            .request("queryMessage")
            .with("topic", queue.topic())
            .with("key", key)
            .with("maxNum", MAX_BY_KEY)
            .or(NOT_FOUND);
    if (key.equals(message.id())) {
      query.with("_UNIQUE_KEY_QUERY", true);
    }
    if (random.oneIn(2)) {
      // Apache's index keeps whole seconds.
      query.with("beginTimestamp", time - 1_000).with("endTimestamp", time + 1_000);
    }
    session.await(
        () -> {
          List<Message> read = query.ask().read();
          return read.contains(message) || read.size() >= MAX_BY_KEY;
        },
        () -> query + " does not find " + message);
  }

  private static void searchByTime(MessageQueue queue, long time) throws InterruptedException {
    long found = queue.request("searchOffset").with("timestamp", time).ask().number("offset");
    queue.catchUp();
    List<Long> times = queue.log().stream().map(Message::storeMillis).toList();
    // Concurrent writers may store their times out of order, and then no offset is right.
    if (times.equals(times.stream().sorted().toList())) {
      requireEqual("A search by time in " + queue, time, queue.at(found).storeMillis());
    }
  }

  @Override
  void finish() throws InterruptedException {
    for (MessageQueue queue : topics.queues()) {
      bounds(queue);
      lookUp(queue);
      readAll(queue, Selector.randomTags(random), queue.request("pull"));
      readAll(queue, Selector.ALL, queue.request("pull"));
      readAll(queue, Selector.ALL, queue.request("pull").from(Transport.FOLLOWER));
    }
  }

  private void readAll(MessageQueue queue, Selector filter, RequestBuilder request)
      throws InterruptedException {
    AtomicInteger next = new AtomicInteger();
    while (next.get() < queue.log().size()) {
      int offset = next.get();
      session.await(
          () -> {
            next.set(pull(queue, filter, offset, request));
            return next.get() > offset;
          },
          () -> request + " does not get further");
    }
  }
}
