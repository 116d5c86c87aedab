package org.ordeal.live.audit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;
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
    /** The restarted broker has another name. */
    NEW_NAME,
    /** The restarted broker has forgotten the topic. */
    TOPIC_FORGOTTEN,
    /** The restarted broker has no messages. */
    STORE_LOST,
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

  final List<String> createdIn = new ArrayList<>();

  /** Whether the account may still create topics once the load has begun. */
  boolean mayCreate = true;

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

  /** Whether the brokers have lost the topic, and nobody has created it again. */
  boolean forgot;

  /** What the brokers say of their system. */
  Map<String, String> figures = Map.of("brokerVersionDesc", "V5_5_0");

  /** Done before the look with this number, counted from the start of the load. */
  final Map<Integer, Runnable> atLook = new HashMap<>();

  /** Number of further restarts of the victim. */
  int restarts;

  FakeLiveCluster(RunClock clock) {
    this.clock = clock;
    settings.putAll(
        Map.of("enableDLegerCommitLog", "true", "flushDiskType", "SYNC_FLUSH", "brokerId", "1"));
  }

  @Override
  public String name() {
    return "fake";
  }

  String master() {
    return name(0);
  }

  private String name(int broker) {
    return (broker == victim && looks > 2 && events.contains(Event.NEW_NAME) ? "p" : "b") + broker;
  }

  @Override
  public ClusterSnapshot look(String topic) {
    looks += loaded ? 1 : 0;
    atLook.getOrDefault(looks, () -> {}).run();
    if (looks == 2) {
      forgot = events.contains(Event.TOPIC_FORGOTTEN);
      if (events.contains(Event.STORE_LOST)) {
        log.clear();
      }
    }
    boolean leaderless = loaded && events.contains(Event.LEADERLESS);
    boolean restart = events.contains(Event.RESTART);
    List<Broker> brokers = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      boolean hit = i == victim && looks >= 2;
      boolean down = hit && (events.contains(Event.STAYS_DOWN) || (restart && looks == 2));
      Properties own = new Properties();
      own.putAll(settings);
      own.setProperty("brokerRole", i == 0 && !leaderless ? "SYNC_MASTER" : "SLAVE");
      own.setProperty("brokerId", Integer.toString(leaderless ? i + 1 : i));
      int boot = hit && restart ? 2 + restarts : 1;
      brokers.add(broker(name(i), group, down ? null : answer(own, boot, group, topic)));
    }
    Properties master = new Properties();
    master.putAll(Map.of("brokerRole", "ASYNC_MASTER", "brokerId", "0"));
    if (events.contains(Event.RESTART_ELSEWHERE)) {
      master.setProperty("brokerPermission", "4");
      brokers.add(
          broker("e0", "elsewhere", answer(master, looks >= 2 ? 2 : 1, "elsewhere", topic)));
    }
    if (events.contains(Event.REPLACED_ELSEWHERE)) {
      BrokerStatus answer = looks == 2 ? null : answer(master, 1, "elsewhere", topic);
      brokers.add(broker(looks >= 3 ? "e1" : "e0", "elsewhere", answer));
    }
    if (events.contains(Event.SILENT_NEW_GROUP)) {
      brokers.add(broker("s0", "new", null));
    }
    String silence = looks >= 2 && events.contains(Event.SILENT_NAMESERVER) ? "refused" : "";
    return new ClusterSnapshot(clock.nanos(), Map.of("ns:9876", silence), brokers);
  }

  static Broker broker(String name, String group, @Nullable BrokerStatus answer) {
    return new Broker(name, group, name + ":10911", answer, answer == null ? "refused" : "", false);
  }

  private BrokerStatus answer(Properties own, int boot, String of, String topic) {
    Map<String, String> told = new HashMap<>(figures);
    told.put("bootTimestamp", Integer.toString(boot));
    int writable = routes(topic).getOrDefault(of, 0);
    List<Long> ends =
        IntStream.range(0, writable == 0 ? 0 : writable + readOnlyQueues)
            .mapToObj(id -> log.getOrDefault(topic + "-" + of + "-" + id, List.of()))
            .map(messages -> (long) messages.size())
            .toList();
    if (writable > 0 && !loaded && !"0".equals(own.get("brokerId")) && lateAnswers > 0) {
      lateAnswers--;
      return new BrokerStatus(own, told, List.of());
    }
    return new BrokerStatus(own, told, ends);
  }

  @Override
  public Map<String, Integer> routes(String topic) {
    boolean gone = forgot || (loaded && events.contains(Event.TOPIC_DELETED));
    Integer queues = gone ? null : topics.get(topic);
    return queues == null ? Map.of() : Map.of(topicGroup == null ? group : topicGroup, queues);
  }

  @Override
  public void createTopic(Broker master, String topic, int queues) throws IOException {
    if (loaded && !mayCreate) {
      throw new IOException("b0 did not create the topic: no permission.");
    }
    setUp.add("topic");
    createdIn.add(master.group());
    topics.put(topic, queues);
    forgot = false;
  }

  @Override
  public void createGroup(Broker master, String name) {
    setUp.add("group");
  }

  @Override
  public String brokerAt(String host) {
    return host;
  }
}
