package org.ordeal.live.audit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.runner.clock.RunClock;

/**
 * One group of three brokers that does what a test says. What happens, happens from the second look
 * after the load began, so that something was sent before.
 */
final class FakeLiveCluster implements LiveCluster {

  /** Events that befall the cluster. */
  enum Event {
    /** A broker is killed and started again. */
    RESTART,
    /** A broker is killed, and nobody starts it again. */
    STAYS_DOWN,
    /** Somebody deletes the topic. */
    TOPIC_DELETED,
    /** No broker leads, though all answer. */
    LEADERLESS,
    /** A broker without the topic is restarted. */
    RESTART_ELSEWHERE,
    /** A further group has the topic, and does not answer. */
    SILENT_NEW_GROUP,
    /** A broker without the topic is replaced by one with another name. */
    REPLACED_ELSEWHERE,
    /** The NameServer stops answering. */
    SILENT_NAMESERVER
  }

  final Set<Event> events = EnumSet.noneOf(Event.class);
  final Properties settings = new Properties();

  /** Number of the broker that is killed; 0 is the master. */
  int victim = 2;

  /** Messages by queue, in order of offset. */
  final Map<String, List<String>> log = new TreeMap<>();

  final Map<String, Integer> topics = new HashMap<>();
  boolean loaded;

  /** Steps of the set-up, in order. */
  final List<String> setUp = new ArrayList<>();

  List<String> createdIn = List.of();

  /** Number of times that a slave says that it does not know the topic. */
  int lateAnswers;

  /** Name of the only group. */
  String group = "g0";

  /** Group that has the topics, where it is another. */
  @Nullable String topicGroup;

  int size = 3;

  /** A broker that returns no message, where the others return all. */
  @Nullable String emptied;

  int readOnlyQueues;

  /** Refuses every message. */
  boolean refuses;

  /** Done when the load has ended. */
  Runnable beforeTheDrain = () -> {};

  final RunClock clock;
  private int looks;

  FakeLiveCluster(RunClock clock) {
    this.clock = clock;
    settings.putAll(
        Map.of("enableDLegerCommitLog", "true", "flushDiskType", "SYNC_FLUSH", "brokerId", "1"));
  }

  @Override
  public String name() {
    return "fake";
  }

  @Override
  public ClusterSnapshot look() {
    looks += loaded ? 1 : 0;
    boolean leaderless = loaded && events.contains(Event.LEADERLESS);
    List<ClusterSnapshot.Broker> brokers = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      boolean hit = i == victim && looks >= 2;
      boolean down = hit && (events.contains(Event.STAYS_DOWN) || (restarts() && looks == 2));
      Properties own = new Properties();
      own.putAll(settings);
      own.setProperty("brokerRole", i == 0 && !leaderless ? "SYNC_MASTER" : "SLAVE");
      own.setProperty("brokerId", Integer.toString(leaderless ? i + 1 : i));
      ClusterSnapshot.Answer answer =
          new ClusterSnapshot.Answer(own, hit && restarts() ? 2_000 : 1_000);
      brokers.add(
          new ClusterSnapshot.Broker(
              "b" + i, group, "b" + i + ":10911", down ? null : answer, down ? "refused" : ""));
    }
    if (events.contains(Event.RESTART_ELSEWHERE)) {
      Properties master = new Properties();
      master.putAll(Map.of("brokerRole", "ASYNC_MASTER", "brokerId", "0", "brokerPermission", "4"));
      ClusterSnapshot.Answer answer =
          new ClusterSnapshot.Answer(master, looks >= 2 ? 2_000 : 1_000);
      brokers.add(new ClusterSnapshot.Broker("e0", "elsewhere", "e0:10911", answer, ""));
    }
    if (events.contains(Event.REPLACED_ELSEWHERE)) {
      Properties master = new Properties();
      master.putAll(Map.of("brokerRole", "ASYNC_MASTER", "brokerId", "0"));
      String name = looks >= 3 ? "e1" : "e0";
      ClusterSnapshot.Answer answer = looks == 2 ? null : new ClusterSnapshot.Answer(master, 1_000);
      brokers.add(new ClusterSnapshot.Broker(name, "elsewhere", name + ":10911", answer, ""));
    }
    if (events.contains(Event.SILENT_NEW_GROUP)) {
      brokers.add(new ClusterSnapshot.Broker("s0", "new", "s0:10911", null, "refused"));
    }
    String silence = looks >= 2 && events.contains(Event.SILENT_NAMESERVER) ? "refused" : "";
    return new ClusterSnapshot(clock.nanos(), Map.of("ns:9876", silence), brokers);
  }

  private boolean restarts() {
    return events.contains(Event.RESTART);
  }

  @Override
  public Map<String, Integer> queues(String topic) {
    Integer queues = loaded && events.contains(Event.TOPIC_DELETED) ? null : topics.get(topic);
    return queues == null ? Map.of() : Map.of(topicGroup == null ? group : topicGroup, queues);
  }

  @Override
  public Map<String, Integer> storedQueues(String topic) {
    Map<String, Integer> stored = new TreeMap<>(queues(topic));
    stored.replaceAll((_, written) -> written + readOnlyQueues);
    if (events.contains(Event.SILENT_NEW_GROUP)) {
      stored.put("new", 1);
    }
    return stored;
  }

  @Override
  public long messages(String topic, Map<String, Integer> queues) {
    return log.values().stream().mapToLong(List::size).sum();
  }

  @Override
  public List<String> unawareOf(String topic, Collection<String> groups) {
    setUp.add("ask");
    return lateAnswers-- > 0 ? List.of("b1") : List.of();
  }

  @Override
  public Properties controllers() {
    return new Properties();
  }

  @Override
  public void createTopic(String topic, int queues, Collection<String> groups) {
    setUp.add("topic");
    createdIn = List.copyOf(groups);
    topics.put(topic, queues);
  }

  @Override
  public void createGroup(String name, Collection<String> groups) throws IOException {
    setUp.add("group");

    if (groups.contains("new")
        || (groups.contains(group) && loaded && events.contains(Event.LEADERLESS))) {
      throw new IOException("No broker claims to be the master.");
    }
  }

  @Override
  public void close() {}
}
