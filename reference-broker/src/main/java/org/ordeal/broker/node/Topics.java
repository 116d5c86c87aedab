package org.ordeal.broker.node;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.node.ObjectNode;

/**
 * The topics of this broker: those that every broker has, and those that were created and
 * replicated. Thread-safe.
 */
public final class Topics {
  public static final int PERM_INHERIT = 1;
  public static final int PERM_WRITE = 2;
  public static final int PERM_READ = 4;

  public static final String AUTO_CREATE_KEY = "TBW102";
  public static final String SCHEDULE = HeldBack.DELAYED.topic();
  public static final String TIMER = Replica.TIMER_TOPIC;

  /** Marks of the timer queue. No client can send to it: no topic of theirs has a dot. */
  public static final String TIMER_ENDED = "timer.ended";

  public static final String HALF = HeldBack.HALF.topic();
  public static final String HALF_DONE = "RMQ_SYS_TRANS_OP_HALF_TOPIC";
  public static final String CHECKED_TOO_OFTEN = "TRANS_CHECK_MAX_TIME_TOPIC";
  public static final String RETRY_PREFIX = "%RETRY%";
  public static final String DEAD_LETTER_PREFIX = "%DLQ%";

  private static final int MAX_NAME = 127;
  private static final int MAX_GROUP_NAME = 255;
  static final Pattern NAME = Pattern.compile("^[%|a-zA-Z0-9_-]+$");
  private static final Set<String> NOT_FOR_CLIENTS =
      Set.of(
          SCHEDULE,
          TIMER,
          TIMER_ENDED,
          HALF,
          HALF_DONE,
          CHECKED_TOO_OFTEN,
          "SELF_TEST_TOPIC",
          "OFFSET_MOVED_EVENT");

  private final Replica replica;
  private final boolean autoCreate;
  private final Map<String, TopicConfig> builtIn;
  private final Set<String> systemNames;
  private final Map<String, CompletableFuture<AppendOutcome>> creating = new ConcurrentHashMap<>();

  public Topics(BrokerSettings settings, Replica replica) {
    this.replica = replica;
    this.autoCreate = settings.autoCreateTopic();
    this.builtIn = builtIn(settings);
    var names = new HashSet<>(builtIn.keySet());
    Collections.addAll(
        names,
        "CHECKPOINT_TOPIC",
        "RMQ_SYS_TRACE_TOPIC",
        "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
        "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
        "rmq_sys_REVIVE_LOG_" + settings.cluster(),
        "rmq_sys_SYNC_BROKER_MEMBER_" + settings.brokerName());
    this.systemNames = Set.copyOf(names);
  }

  private static Map<String, TopicConfig> builtIn(BrokerSettings settings) {
    var topics = new TreeMap<String, TopicConfig>();
    int all = PERM_READ | PERM_WRITE;
    int queues = settings.defaultQueues();
    if (settings.autoCreateTopic()) {
      add(topics, AUTO_CREATE_KEY, queues, all | PERM_INHERIT);
    }
    add(topics, "SELF_TEST_TOPIC", 1, all);
    add(topics, "BenchmarkTest", 1024, all);
    add(topics, settings.cluster(), 16, all | PERM_INHERIT);
    add(topics, settings.brokerName(), 1, all | PERM_INHERIT);
    add(topics, "OFFSET_MOVED_EVENT", 1, all);
    add(topics, SCHEDULE, Math.max(1, settings.delayLevels().size()), all);
    if (settings.timers().enabled()) {
      add(topics, TIMER, 1, all);
    }
    add(topics, HALF, 1, all);
    add(topics, HALF_DONE, 1, all);
    add(topics, CHECKED_TOO_OFTEN, 1, all);
    add(topics, settings.cluster() + "_REPLY_TOPIC", 1, all);
    return Map.copyOf(topics);
  }

  private static void add(Map<String, TopicConfig> topics, String name, int queues, int perm) {
    topics.put(name, simple(name, queues, perm));
  }

  private static TopicConfig simple(String name, int queues, int perm) {
    return new TopicConfig(name, queues, queues, perm, "SINGLE_TAG", 0, false, Map.of());
  }

  public @Nullable TopicConfig find(String name) {
    var created = replica.topics().get(name);
    return created != null ? created : builtIn.get(name);
  }

  public TopicConfig require(String name) throws BadRequestException {
    var topic = find(name);
    if (topic == null) {
      throw missing(name);
    }
    return topic;
  }

  private static BadRequestException missing(String name) {
    return new BadRequestException(
        ResponseCode.TOPIC_NOT_EXIST, "topic[" + name + "] not exist, apply first please!");
  }

  /** Returns the built-in topics, and the names that Apache RocketMQ reserves beside them. */
  public Set<String> systemNames() {
    return systemNames;
  }

  /** All topics by name. */
  public Map<String, TopicConfig> all() {
    var all = new TreeMap<>(builtIn);
    all.putAll(replica.topics());
    return all;
  }

  /** Returns why a client may not use a name for its topic, null where it may. */
  public @Nullable String objection(String name) {
    if (name.isBlank()) {
      return "The specified topic is blank.";
    }
    if (!NAME.matcher(name).matches()) {
      return "The specified topic contains illegal characters, allowing only ^[%|a-zA-Z0-9_-]+$";
    }
    boolean ofGroup = name.startsWith(RETRY_PREFIX) || name.startsWith(DEAD_LETTER_PREFIX);
    int max = ofGroup ? MAX_GROUP_NAME : MAX_NAME;
    if (name.length() > max) {
      return "The specified topic is longer than topic max length " + max + ".";
    }
    return null;
  }

  /** Refuses a name, derived from that of a group, which no stored message can carry. */
  public static void checkStorable(String name) throws BadRequestException {
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MessageDraft.MAX_TOPIC_BYTES) {
      throw new BadRequestException(
          "The name of the topic %s has %d bytes; at most %d are allowed. Use a shorter group name."
              .formatted(name, bytes, MessageDraft.MAX_TOPIC_BYTES));
    }
  }

  /** Returns whether clients may send to a topic by its name alone. */
  public boolean forClients(String name) {
    return !NOT_FOR_CLIENTS.contains(name);
  }

  /** Refuses a topic that clients may not send to. */
  public void checkSendable(String name) throws BadRequestException {
    var objection = objection(name);
    if (objection != null) {
      throw new BadRequestException(ResponseCode.INVALID_PARAMETER, objection);
    }
    if (!forClients(name)) {
      throw new BadRequestException(
          ResponseCode.NO_PERMISSION, "Sending message to topic[" + name + "] is forbidden.");
    }
  }

  /**
   * Returns the topic that a message to an unknown name creates.
   *
   * @param pattern topic that it is copied from
   * @param queues number of queues that the client wants, at most those of the pattern
   * @throws BadRequestException where it may not be created
   */
  public TopicConfig forMessage(String name, String pattern, int queues)
      throws BadRequestException {
    if (name.startsWith(RETRY_PREFIX)) {
      return simple(name, 1, PERM_READ | PERM_WRITE);
    }
    var copied = find(pattern);
    if (copied == null
        || (copied.perm() & PERM_INHERIT) == 0
        || (pattern.equals(AUTO_CREATE_KEY) && !autoCreate)) {
      throw missing(name);
    }
    int max = Math.max(1, Math.min(queues, copied.writeQueueNums()));
    return simple(name, max, copied.perm() & ~PERM_INHERIT);
  }

  /** Creates a readable and writable topic, unless it exists. */
  public CompletableFuture<AppendOutcome> ensure(String name, int queues) {
    return ensure(simple(name, queues, PERM_READ | PERM_WRITE));
  }

  /** Creates a topic that nobody asked for by name; calls for the same one share one entry. */
  public CompletableFuture<AppendOutcome> ensure(TopicConfig topic) {
    if (find(topic.topicName()) != null) {
      return CompletableFuture.completedFuture(AppendOutcome.DONE);
    }
    var mine = new CompletableFuture<AppendOutcome>();
    var running = creating.putIfAbsent(topic.topicName(), mine);
    if (running != null) {
      return running;
    }
    var _ =
        replica
            .putTopic(topic)
            .whenComplete(
                (outcome, failure) -> {
                  creating.remove(topic.topicName());
                  mine.complete(
                      failure == null ? outcome : new AppendOutcome.Unknown(failure.toString()));
                });
    return mine;
  }

  public static ObjectNode json(TopicConfig topic) {
    var node = Bodies.object();
    var attributes = node.putObject("attributes");
    topic.attributes().forEach(attributes::put);
    return node.put("order", topic.order())
        .put("perm", topic.perm())
        .put("readQueueNums", topic.readQueueNums())
        .put("topicFilterType", topic.topicFilterType())
        .put("topicName", topic.topicName())
        .put("topicSysFlag", topic.topicSysFlag())
        .put("writeQueueNums", topic.writeQueueNums());
  }
}
