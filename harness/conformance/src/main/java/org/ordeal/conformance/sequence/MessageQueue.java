package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.sequence.Session.RequestBuilder;

/**
 * A queue: the messages that were read from it, and those that requests have caused. The broker
 * chooses the order of delayed messages, so the model learns the order at the first read.
 */
final class MessageQueue {

  static final int NO_MESSAGE_YET = 19;
  static final int NO_MATCH = 20;

  /** Due time of a message that must not come. */
  static final long NEVER = Long.MAX_VALUE;

  /** Time in which a broker stores that it has delivered a message that it held back. */
  static final long PROGRESS_MILLIS = 3_000;

  /** A message that is due later than this is not awaited. */
  private static final long HORIZON_MILLIS = 60_000;

  private final Session session;
  private final String topic;
  private final int id;
  private final List<Message> log = new ArrayList<>();
  private final Map<String, Arrival> arrivals = new LinkedHashMap<>();
  private final Map<String, Long> offsets = new HashMap<>();

  /** A message that a request has caused. */
  static final class Arrival {
    final Message sent;
    long dueMillis;
    boolean required = true;

    /** True if a restart just after its delivery may repeat the delivery. */
    boolean heldBack;

    /** True if its request was repeated. */
    boolean repeated;

    private @Nullable Message last;

    private Arrival(Message sent, long dueMillis) {
      this.sent = sent;
      this.dueMillis = dueMillis;
    }
  }

  MessageQueue(Session session, String topic, int id) {
    this.session = session;
    this.topic = topic;
    this.id = id;
  }

  String topic() {
    return topic;
  }

  int id() {
    return id;
  }

  /** Returns the messages that were read so far, by offset. */
  List<Message> log() {
    return log;
  }

  /** Returns the committed offsets by group. */
  Map<String, Long> offsets() {
    return offsets;
  }

  RequestBuilder request(String call) {
    return session.request(call).with("topic", topic).with("queue", id);
  }

  /** Notes that a message must come, and not before a time. */
  Arrival expect(Message sent, long dueMillis, RequestBuilder cause) {
    Arrival arrival = new Arrival(sent, dueMillis);
    arrival.repeated = cause.repeated();
    arrivals.put(key(sent), arrival);
    return arrival;
  }

  private static String key(Message message) {
    return message.id() + "/" + message.attempts();
  }

  /** Returns a message of this queue as it was sent. */
  Message sent(Message read) {
    return Objects.requireNonNull(arrivals.get(key(read))).sent;
  }

  /** Reads what is new, and returns the number of messages. */
  int catchUp() throws InterruptedException {
    while (true) {
      Response reply = request("pull").with("offset", log.size()).or(NO_MESSAGE_YET).ask();
      reply.read().forEach(this::accept);
      if (reply.messages().isEmpty() || reply.number("maxOffset") <= log.size()) {
        return log.size();
      }
    }
  }

  /** Checks the next message of the queue. */
  void accept(Message read) {
    String subject = read + " of " + topic;
    Arrival arrival = arrivals.get(key(read));
    if (arrival == null) {
      throw new Contradiction(subject + " was not sent there.");
    }
    arrival
        .sent
        .with("topic", topic)
        .with("queueId", id)
        .with("queueOffset", log.size())
        .with("bodyCrc", "right")
        .requireIn(read);
    require(arrival.dueMillis != NEVER, subject, "was recalled or not committed");
    require(
        read.storeMillis() >= arrival.dueMillis,
        subject,
        "came %d ms early".formatted(arrival.dueMillis - read.storeMillis()));
    require(arrival.last == null || mayComeAgain(arrival), subject, "is a duplicate");
    arrival.last = read;
    log.add(read);
  }

  private boolean mayComeAgain(Arrival arrival) {
    Message last = arrival.last;
    return arrival.repeated
        || (arrival.heldBack
            && last != null
            && session.disturbed(last.storeMillis(), last.storeMillis() + PROGRESS_MILLIS));
  }

  /** Returns the message at an offset that the broker has named. */
  Message at(long offset) throws InterruptedException {
    require(offset >= 0, this, "has no offset " + offset);
    awaitSize(offset + 1);
    return log.get((int) offset);
  }

  void awaitSize(long size) throws InterruptedException {
    session.await(
        () -> log.size() >= size || catchUp() >= size,
        () -> "%s has %d messages, not %d".formatted(this, log.size(), size));
  }

  /** Returns the messages that must come soon. */
  List<Message> missing() {
    return arrivals.values().stream()
        .filter(
            each ->
                each.required
                    && each.last == null
                    && each.dueMillis < Session.now() + HORIZON_MILLIS)
        .map(each -> each.sent)
        .toList();
  }

  void awaitAll() throws InterruptedException {
    session.await(
        () -> {
          catchUp();
          return missing().isEmpty();
        },
        () -> this + " lacks " + missing());
  }

  /** Forgets what the deletion of the topic removes. */
  void clear() {
    log.clear();
    offsets.clear();
  }

  @Override
  public String toString() {
    return "queue %d of %s".formatted(id, topic);
  }
}
