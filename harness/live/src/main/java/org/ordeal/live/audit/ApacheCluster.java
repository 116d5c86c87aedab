package org.ordeal.live.audit;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.ClusterInfo;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.control.Layout;

/**
 * A cluster that is asked over RocketMQ's protocol. Thread-safe.
 *
 * <p>A broker that is no longer registered is still expected, until its group is back to its
 * largest size: a restarted pod has a new address.
 */
final class ApacheCluster implements LiveCluster {

  private static final long ASK_MILLIS = 3_000;
  private static final long CHANGE_MILLIS = 10_000;
  private static final Duration OPEN_BOUND = Duration.ofSeconds(60);

  private final BrokerWire wire;
  private final List<String> nameServers;
  private final String name;
  private final RunClock clock;

  /** The brokers of each group at the time when the most of them answered. */
  private final Map<String, Set<String>> members = new TreeMap<>();

  private boolean sharedHosts;

  private ApacheCluster(BrokerWire wire, List<String> nameServers, String name, RunClock clock) {
    this.wire = wire;
    this.nameServers = nameServers;
    this.name = name;
    this.clock = clock;
  }

  /**
   * Finds a cluster.
   *
   * @param wire is closed with the cluster
   * @throws EnvironmentException where no NameServer answers, or none knows a broker
   * @throws UsageException where the cluster has to be named, or the NameServers are of several
   */
  static ApacheCluster open(BrokerWire wire, AuditRequest.Target target, RunClock clock)
      throws InterruptedException {
    Map<String, Set<String>> found = new LinkedHashMap<>();

    for (String nameServer : target.nameServers()) {
      found.put(nameServer, clusters(wire, nameServer, clock));
    }
    Set<Set<String>> views = Set.copyOf(found.values());
    if (views.size() > 1) {
      throw new UsageException(
          "The NameServers of --namesrv know different clusters: %s.".formatted(found));
    }
    Set<String> names = views.iterator().next();
    String wanted = target.cluster();
    if (wanted == null && names.size() > 1) {
      throw new UsageException(
          "The NameServers know several clusters; name one with --cluster: %s."
              .formatted(String.join(", ", names)));
    }
    if (wanted != null && !names.contains(wanted)) {
      throw UsageException.unknownName("cluster", wanted, List.copyOf(names));
    }
    return new ApacheCluster(
        wire, target.nameServers(), wanted == null ? names.iterator().next() : wanted, clock);
  }

  /**
   * Asks a NameServer for the names of its clusters until it knows one: the first request of a cold
   * client on a busy machine is slow, and a cluster that was just started needs time to register.
   */
  private static Set<String> clusters(BrokerWire wire, String nameServer, RunClock clock)
      throws InterruptedException {
    while (true) {
      String problems;
      try {
        Map<String, Set<String>> known =
            wire.cluster(nameServer, CHANGE_MILLIS).getClusterAddrTable();
        if (!known.isEmpty()) {
          return new TreeSet<>(known.keySet());
        }
        problems = "it knows no broker";
      } catch (RemotingConnectException | MQBrokerException e) {
        problems = text(e);
      } catch (RemotingException unanswered) {
        problems = text(unanswered) + "; if it requires TLS, add --tls";
      }
      if (clock.nanos() > OPEN_BOUND.toNanos()) {
        throw new EnvironmentException(
            "An audit begins with a cluster that works, and the NameServer %s tells of none: %s."
                .formatted(nameServer, problems));
      }
      clock.sleep(Duration.ofMillis(250));
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public synchronized ClusterSnapshot look() throws InterruptedException {
    long now = clock.nanos();
    Map<String, String> servers = new TreeMap<>();
    Map<String, Set<String>> candidates = new TreeMap<>();
    members.forEach((group, known) -> candidates.put(group, new TreeSet<>(known)));
    askAll(nameServers, server -> wire.cluster(server, ASK_MILLIS))
        .forEach(
            (server, reply) -> {
              servers.put(server, reply.silence());
              if (reply.value() != null) {
                register(reply.value(), candidates);
              }
            });
    Map<String, Reply<ClusterSnapshot.Answer>> answers =
        askAll(candidates.values().stream().flatMap(Set::stream).toList(), this::ask);
    if (members.isEmpty()) {
      List<String> hosts = answers.keySet().stream().map(ClientEnvironment::nodeAt).toList();
      sharedHosts = Set.copyOf(hosts).size() < hosts.size();
    }
    List<ClusterSnapshot.Broker> brokers = new ArrayList<>();
    candidates.forEach(
        (group, addresses) -> {
          Set<String> answering = new TreeSet<>(addresses);
          answering.removeIf(address -> replyIn(group, answers, address).value() == null);
          // A silent broker counts as missing only if no other broker has replaced it.
          int wanted = Math.max(1, members.getOrDefault(group, Set.of()).size());
          Set<String> there = answering.size() >= wanted ? answering : addresses;
          if (answering.size() >= wanted) {
            members.put(group, answering);
          }
          there.forEach(
              address -> brokers.add(broker(group, address, replyIn(group, answers, address))));
        });
    return new ClusterSnapshot(now, servers, brokers);
  }

  private static Reply<ClusterSnapshot.Answer> replyIn(
      String group, Map<String, Reply<ClusterSnapshot.Answer>> answers, String address) {
    Reply<ClusterSnapshot.Answer> reply = replyOf(answers, address);
    return reply.value() == null || reply.value().mayBeOf(group)
        ? reply
        : new Reply<>(null, "a broker of another group has its address");
  }

  private void register(ClusterInfo told, Map<String, Set<String>> candidates) {
    Set<String> groups = told.getClusterAddrTable().getOrDefault(name, Set.of());
    told.getBrokerAddrTable()
        .forEach(
            (group, data) -> {
              if (groups.contains(group)) {
                candidates
                    .computeIfAbsent(group, any -> new TreeSet<>())
                    .addAll(data.getBrokerAddrs().values());
              }
            });
  }

  private ClusterSnapshot.Broker broker(
      String group, String address, Reply<ClusterSnapshot.Answer> reply) {
    return new ClusterSnapshot.Broker(
        sharedHosts ? address : ClientEnvironment.nodeAt(address),
        group,
        address,
        reply.value(),
        reply.silence());
  }

  private ClusterSnapshot.Answer ask(String address)
      throws RemotingException, MQBrokerException, InterruptedException {
    Properties settings = wire.brokerConfig(address, ASK_MILLIS);
    String boot = wire.runtimeInfo(address, ASK_MILLIS).getOrDefault("bootTimestamp", "");
    return new ClusterSnapshot.Answer(
        settings, boot.matches("\\d{1,18}") ? Long.parseLong(boot) : 0);
  }

  @Override
  public Map<String, Integer> queues(String topic) throws IOException, InterruptedException {
    return routed(topic, QueueData::getWriteQueueNums);
  }

  @Override
  public Map<String, Integer> storedQueues(String topic) throws IOException, InterruptedException {
    return routed(topic, data -> Math.max(data.getReadQueueNums(), data.getWriteQueueNums()));
  }

  private Map<String, Integer> routed(String topic, ToIntFunction<QueueData> count)
      throws IOException, InterruptedException {
    Map<String, Integer> queues = new TreeMap<>();
    IOException unheard = new IOException("No NameServer told where the topic " + topic + " is.");
    boolean told = false;
    for (String server : nameServers) {
      try {
        for (QueueData data : wire.route(server, topic, CHANGE_MILLIS).getQueueDatas()) {
          queues.merge(data.getBrokerName(), count.applyAsInt(data), Math::max);
        }
        told = true;
      } catch (MQBrokerException unknown) {
        told |= unknown.getResponseCode() == ResponseCode.TOPIC_NOT_EXIST;
        unheard.addSuppressed(unknown);
      } catch (RemotingException silent) {
        unheard.addSuppressed(silent);
      }
    }
    if (!told) {
      throw unheard;
    }
    return queues;
  }

  @Override
  public long messages(String topic, Map<String, Integer> queues)
      throws IOException, InterruptedException {
    LongAdder messages = new LongAdder();
    onMasters(
        "tell the ends of " + topic,
        queues::containsKey,
        (group, master) -> {
          for (int id = 0; id < queues.getOrDefault(group, 0); id++) {
            Layout.Queue queue = new Layout.Queue(topic, group, id);
            messages.add(Math.max(0, wire.maxOffset(master, queue, CHANGE_MILLIS)));
          }
        });
    return messages.sum();
  }

  @Override
  public List<String> unawareOf(String topic, Collection<String> groups)
      throws InterruptedException {
    List<ClusterSnapshot.Broker> brokers =
        look().brokers().stream().filter(broker -> groups.contains(broker.group())).toList();
    Map<String, Reply<Boolean>> knows =
        askAll(
            brokers.stream().map(ClusterSnapshot.Broker::address).toList(),
            address -> wire.topics(address, CHANGE_MILLIS).contains(topic));
    return brokers.stream()
        .filter(broker -> !Boolean.TRUE.equals(replyOf(knows, broker.address()).value()))
        .map(ClusterSnapshot.Broker::name)
        .toList();
  }

  @Override
  public Properties controllers() throws InterruptedException {
    List<String> addresses = new ArrayList<>();
    for (ClusterSnapshot.Broker broker : look().brokers()) {
      ClusterSnapshot.Answer answer = broker.answer();
      if (answer != null && "true".equals(answer.settings().getProperty("enableControllerMode"))) {
        addresses.addAll(
            List.of(answer.settings().getProperty("controllerAddr", "").strip().split("[;,]")));
      }
    }
    addresses.removeIf(String::isBlank);
    return askAll(
            addresses.stream().distinct().toList(),
            address -> wire.controllerConfig(address, CHANGE_MILLIS))
        .values()
        .stream()
        .map(Reply::value)
        .filter(Objects::nonNull)
        .max(Comparator.comparing(ApacheCluster::electsUncleanly)) // Any of them may lead.
        .orElseGet(Properties::new);
  }

  private static boolean electsUncleanly(Properties controller) {
    return Boolean.parseBoolean(controller.getProperty("enableElectUncleanMaster"));
  }

  @Override
  public void createTopic(String topic, int queues, Collection<String> groups)
      throws IOException, InterruptedException {
    onMasters(
        "create the topic " + topic,
        groups::contains,
        (group, master) -> wire.createTopic(master, topic, queues, CHANGE_MILLIS));
  }

  @Override
  public void createGroup(String consumers, Collection<String> groups)
      throws IOException, InterruptedException {
    onMasters(
        "create the consumer group " + consumers,
        groups::contains,
        (group, master) -> {
          if (!wire.groups(master, CHANGE_MILLIS).contains(consumers)) {
            wire.createGroup(master, consumers, CHANGE_MILLIS);
          }
        });
  }

  private interface Change {
    void at(String group, String master)
        throws RemotingException, MQBrokerException, InterruptedException;
  }

  private void onMasters(String what, Predicate<String> groups, Change change)
      throws IOException, InterruptedException {
    ClusterSnapshot look = look();
    for (String group : look.groups().stream().filter(groups).toList()) {
      ClusterSnapshot.Broker master =
          look.leader(group)
              .orElseThrow(
                  () ->
                      new IOException(
                          "No broker of %s claims to be its master, so none could %s."
                              .formatted(group, what)));
      try {
        change.at(group, master.address());
      } catch (RemotingException | MQBrokerException e) {
        throw new IOException(
            "Broker %s did not %s: %s".formatted(master.name(), what, text(e)), e);
      }
    }
  }

  private interface Question<T> {
    T ask(String address) throws RemotingException, MQBrokerException, InterruptedException;
  }

  /** Answer of an address: a value, or the reason why there is none. */
  private record Reply<T>(@Nullable T value, String silence) {}

  private static <T> Reply<T> replyOf(Map<String, Reply<T>> replies, String address) {
    return replies.getOrDefault(address, new Reply<>(null, "it was not asked"));
  }

  /** Asks all addresses in parallel, since each may take as long as a time-out. */
  private static <T> Map<String, Reply<T>> askAll(List<String> addresses, Question<T> question)
      throws InterruptedException {
    List<Callable<T>> calls =
        addresses.stream().<Callable<T>>map(address -> () -> question.ask(address)).toList();
    Map<String, Reply<T>> replies = new HashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Iterator<String> asked = addresses.iterator();
      for (Future<T> call : threads.invokeAll(calls)) {
        boolean answered = call.state() == Future.State.SUCCESS;
        replies.put(
            asked.next(),
            answered
                ? new Reply<>(call.resultNow(), "")
                : new Reply<>(null, text(call.exceptionNow())));
      }
    }
    return replies;
  }

  private static String text(Throwable e) {
    String words =
        e instanceof MQBrokerException refused
            ? "code %d, %s".formatted(refused.getResponseCode(), refused.getErrorMessage())
            : String.valueOf(e.getMessage());
    return words.replaceFirst("\\.$", "");
  }

  @Override
  public void close() {
    wire.close();
  }
}
