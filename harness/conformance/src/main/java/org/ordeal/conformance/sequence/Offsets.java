package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.conformance.sequence.Session.RequestBuilder;
import org.ordeal.conformance.sequence.Topics.Topic;

/** Offsets of groups that pull: committed, reset, copied, and deleted with their group. */
final class Offsets extends ModelPart {

  private static final int OFFSET_MOVED = 21;

  /** Flags of a pull that names its subscription and commits. */
  private static final int COMMITTING = 5;

  private final Topics topics;
  private final List<String> groups;
  private final Map<String, Integer> retryLimits = new HashMap<>();

  Offsets(Session session, RandomSource random, Topics topics) throws InterruptedException {
    super(session, random);
    this.topics = topics;
    String name = session.transport().resolve("$group") + "-1";
    groups = List.of(name, name + "0", "x" + name);
    for (String group : groups) {
      configure(group);
    }
  }

  @Override
  List<ModelStep> operations() {
    return List.of(
        this::commit,
        this::commitByPull,
        this::reset,
        this::resetByTime,
        this::statistics,
        this::copy,
        this::createAgain,
        () -> configure(random.among(groups)),
        () -> compare(topics.randomQueue()));
  }

  private void configure(String group) throws InterruptedException {
    int limit = random.below(20);
    session.request("group").with("body", Map.of("groupName", group, "retryMaxTimes", limit)).ask();
    retryLimits.put(group, limit);
  }

  private void commit() throws InterruptedException {
    MessageQueue queue = topics.randomQueue();
    compare(queue);
    commit(queue, random.among(groups), random.below(queue.log().size() + 1));
  }

  private static void commit(MessageQueue queue, String group, long offset)
      throws InterruptedException {
    queue.request("commit").with("consumerGroup", group).with("offset", offset).ask();
    queue.offsets().put(group, offset);
  }

  /** Nothing confirms such a commit, so consumers repeat it with each pull. */
  private void commitByPull() throws InterruptedException {
    MessageQueue queue = topics.randomQueue();
    String group = random.among(groups);
    long end = queue.log().size();
    if (end > queue.offsets().getOrDefault(group, 0L)) {
      session.await(
          () -> {
            pull(queue, group)
                .with("sysFlag", COMMITTING)
                .with("commitOffset", end)
                .with("offset", end)
                .ask();
            return committed(queue, group) == end;
          },
          () -> "pulls have not committed the offset of %s in %s".formatted(group, queue));
      commit(queue, group, end - 1); // waits behind the commit of the last pull
    }
  }

  private static RequestBuilder pull(MessageQueue queue, String group) {
    return queue
        .request("pull")
        .with("consumerGroup", group)
        .with("most", 1)
        .or(MessageQueue.NO_MESSAGE_YET, MessageQueue.NO_MATCH, OFFSET_MOVED);
  }

  private void reset() throws InterruptedException {
    MessageQueue queue = topics.randomWritable();
    String group = random.among(groups);
    long offset = random.below(queue.log().size() + 1);
    resetTo(session, queue, group, offset);
    afterReset(queue, group, offset);
  }

  /** Resets all queues of a topic to their beginning, or to their end. */
  private void resetByTime() throws InterruptedException {
    Topic topic = topics.generate();
    String group = random.among(groups);
    boolean toEnd = random.oneIn(2);
    RequestBuilder reset =
        session
            .request("reset")
            .with("topic", topic.name)
            .with("group", group)
            .with("timestamp", toEnd ? -1 : 1);
    // Queues that the model does not know would get offsets too.
    if (topic.usesAllQueues()) {
      reset.ask();
      for (MessageQueue queue : topic.queues) {
        long offset = toEnd ? Math.max(queue.log().size(), committed(queue, group)) : 0;
        queue.awaitSize(offset);
        afterReset(queue, group, offset);
      }
    }
  }

  private void statistics() throws InterruptedException {
    MessageQueue queue = topics.randomWritable();
    String group = random.among(groups);
    Response reply =
        session
            .request("consumeStats")
            .with("topic", queue.topic())
            .with("consumerGroup", group)
            .ask();
    requireEqual(
        "Statistics of %s in %s".formatted(group, queue),
        List.of(queue.offsets().getOrDefault(group, 0L).toString()),
        reply.find(".*queueId=%d,.*consumerOffset".formatted(queue.id())));
  }

  private void afterReset(MessageQueue queue, String group, long offset)
      throws InterruptedException {
    queue.offsets().put(group, offset);
    compare(queue);
    // In Apache's broker a reset hides later commits, until a pull has told the consumer of it.
    pull(queue, group).with("offset", offset).ask();
    commit(queue, group, offset);
  }

  static void resetTo(Session session, MessageQueue queue, String group, long offset)
      throws InterruptedException {
    session
        .request("reset")
        .with("topic", queue.topic())
        .with("group", group)
        .with("queueId", queue.id())
        .with("offset", offset)
        .ask();
  }

  private void copy() throws InterruptedException {
    Topic topic = topics.generate();
    String from = groups.getFirst();
    String to = groups.get(1 + random.below(2));
    // Brokers differ in what becomes of an offset that only the destination has.
    for (MessageQueue queue : topic.queues) {
      if (!queue.offsets().containsKey(from)) {
        commit(queue, from, 0);
      }
    }
    session
        .request("cloneOffsets")
        .with("topic", topic.name)
        .with("srcGroup", from)
        .with("destGroup", to)
        .with("offline", true)
        .ask();
    topic.queues.forEach(each -> each.offsets().put(to, each.offsets().getOrDefault(from, 0L)));
  }

  private void createAgain() throws InterruptedException {
    String group = random.among(groups);
    boolean clean = random.oneIn(2);
    session.request("deleteGroup").with("groupName", group).with("cleanOffset", clean).ask();
    if (clean) {
      topics.queues().forEach(each -> each.offsets().remove(group));
    }
    configure(group);
  }

  private static long committed(MessageQueue queue, String group) throws InterruptedException {
    Response reply =
        queue
            .request("offset")
            .with("consumerGroup", group)
            .with("setZeroIfNotFound", false)
            .or(Reads.NOT_FOUND)
            .ask();
    return reply.code() == 0 ? reply.number("offset") : -1;
  }

  private void compare(MessageQueue queue) throws InterruptedException {
    for (String group : groups) {
      requireEqual(
          "Offset of %s in %s".formatted(group, queue),
          queue.offsets().getOrDefault(group, -1L),
          committed(queue, group));
    }
  }

  @Override
  void finish() throws InterruptedException {
    for (MessageQueue queue : topics.queues()) {
      compare(queue);
    }
    for (String group : groups) {
      requireEqual(
          "retryMaxTimes of " + group,
          List.of(String.valueOf(retryLimits.get(group))),
          session.request("showGroup").with("group", group).ask().find("body.retryMaxTimes"));
    }
  }
}
