package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Topics: their creation, changes, routes and deletion. */
final class Topics extends ModelPart {

  private static final int READ = 4;
  private static final int WRITE = 2;
  private static final int NO_PERMISSION = 16;
  private static final int NO_TOPIC = 17;

  private final List<Topic> topics = new ArrayList<>();
  private final List<MessageQueue> queues = new ArrayList<>();

  /** A topic that an operator has created. Only some of its queues are used. */
  static final class Topic {
    final String name;
    final List<MessageQueue> queues = new ArrayList<>();

    /** Number of its deletions. */
    int generation;

    private int readQueues;
    private int writeQueues;

    private Topic(String name) {
      this.name = name;
    }

    boolean usesAllQueues() {
      return queues.size() == readQueues && readQueues == writeQueues;
    }

    List<MessageQueue> writable() {
      return queues.stream().filter(each -> each.id() < writeQueues).toList();
    }
  }

  /** Creates two topics, whose names are alike. */
  Topics(Session session, RandomSource random) throws InterruptedException {
    super(session, random);
    String name = session.transport().resolve("$topic");
    for (String end :
        random.of(
            List.of("", "-0"),
            List.of("", "0"),
            List.of("Aa", "BB"),
            List.of("x", "X"),
            List.of("|%", "_".repeat(70)))) {
      Topic topic = new Topic(name + end);
      topic.queues.add(queue(topic.name, 0));
      topics.add(topic);
      resize(topic);
    }
  }

  @Override
  List<ModelStep> operations() {
    return List.of(() -> resize(generate()), this::forbid, this::createAgain);
  }

  int deletions() {
    return topics.stream().mapToInt(each -> each.generation).sum();
  }

  Topic generate() {
    return random.among(topics);
  }

  MessageQueue randomWritable() {
    return random.among(generate().writable());
  }

  /** Picks any queue, now and then one of a topic that the broker has created. */
  MessageQueue randomQueue() {
    return random.among(random.oneIn(3) ? queues : generate().queues);
  }

  List<MessageQueue> queues() {
    return queues;
  }

  /** Returns a queue, which is known from now on. */
  MessageQueue queue(String topic, int id) {
    for (MessageQueue each : queues) {
      if (each.topic().equals(topic) && each.id() == id) {
        return each;
      }
    }
    queues.add(new MessageQueue(session, topic, id));
    return queues.getLast();
  }

  private void resize(Topic topic) throws InterruptedException {
    if (topic.queues.size() < 3 && random.oneIn(2)) {
      topic.queues.add(
          queue(topic.name, topic.queues.getLast().id() + random.of(1, 1, 2, 10, 128, 256)));
    }
    topic.readQueues = topic.queues.getLast().id() + random.of(1, 1, 3);
    topic.writeQueues = random.oneIn(4) ? 1 + random.below(topic.readQueues) : topic.readQueues;
    update(topic, READ | WRITE);
  }

  private void update(Topic topic, int permission) throws InterruptedException {
    session
        .request("topic")
        .with("name", topic.name)
        .with("read", topic.readQueues)
        .with("write", topic.writeQueues)
        .with("perm", permission)
        .ask();
  }

  private void forbid() throws InterruptedException {
    Topic topic = generate();
    compare(topic);
    update(topic, WRITE);
    Response reply =
        topic
            .queues
            .getFirst()
            .request("pull")
            .or(NO_PERMISSION, MessageQueue.NO_MESSAGE_YET)
            .ask();
    requireEqual("Code of a pull without permission", NO_PERMISSION, reply.code());
    update(topic, READ | WRITE);
  }

  private void createAgain() throws InterruptedException {
    Topic topic = generate();
    for (MessageQueue queue : topic.queues) {
      queue.catchUp();
      if (!queue.missing().isEmpty()) {
        return;
      }
    }
    if (random.oneIn(3)) {
      session.request("deleteTopic").with("topic", topic.name).ask();
      session.request("forgetTopic").with("topic", topic.name).ask();
      topic.queues.forEach(MessageQueue::clear);
      topic.generation++;
      resize(topic);
    }
  }

  private void compare(Topic topic) throws InterruptedException {
    requireEqual(
        "Settings of " + topic.name,
        settings(topic),
        settings(session.request("showTopic").with("topic", topic.name).ask()));
  }

  private static String settings(Topic topic) {
    return List.of(topic.readQueues, topic.writeQueues, READ | WRITE).toString();
  }

  private static String settings(Response reply) {
    return Stream.of("readQueueNums", "writeQueueNums", "perm")
        .flatMap(name -> reply.find(".*\\." + name).stream())
        .toList()
        .toString();
  }

  private Response route(String topic) throws InterruptedException {
    return session.request("route").with("topic", topic).or(NO_TOPIC).ask();
  }

  @Override
  void finish() throws InterruptedException {
    for (Topic topic : topics) {
      compare(topic);
      session.await(
          () -> settings(route(topic.name)).equals(settings(topic)),
          () -> "the route of %s lacks the settings %s".formatted(topic.name, settings(topic)));
    }
    for (MessageQueue queue : queues) {
      queue.awaitAll();
      session.await(() -> route(queue.topic()).code() == 0, () -> queue + " has no route");
    }
  }
}
