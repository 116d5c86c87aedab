package org.ordeal.live.audit;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.admin.TopicOffset;
import org.apache.rocketmq.remoting.protocol.body.ClusterInfo;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.client.BrokerCalls;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;

/**
 * A cluster that is asked over RocketMQ's protocol. Used by one thread.
 *
 * <p>A broker that is no longer registered is still expected, until its group is back to its
 * largest size: a restarted pod has a new address.
 */
final class ApacheCluster implements LiveCluster {

  private static final long ASK_MILLIS = 3_000;

  /** Bound of a question whose answer a look can do without. */
  private static final long ASIDE_MILLIS = 500;

  private static final long CHANGE_MILLIS = 10_000;
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(60);

  private final BrokerWire wire;
  private final List<String> nameServers;
  private final String name;
  private final BrokerNames platform;
  private final RunClock clock;

  /** The brokers of each group at the time when the most of them answered. */
  private final Map<String, Set<String>> members = new TreeMap<>();

  /** The start of the process that answered last at each address. */
  private final Map<String, String> boots = new HashMap<>();

  private boolean sharedHosts;

  /** Last word of the controllers on unclean elections; null until one has answered. */
  private @Nullable Boolean unclean;

  private ApacheCluster(
      BrokerWire wire,
      List<String> nameServers,
      String name,
      BrokerNames platform,
      RunClock clock) {
    this.wire = wire;
    this.nameServers = nameServers;
    this.name = name;
    this.platform = platform;
    this.clock = clock;
  }

  /**
   * Finds a cluster.
   *
   * @param platform names the brokers
   * @throws EnvironmentException where no NameServer answers, or none knows a broker
   * @throws UsageException where the cluster has to be named, or the NameServers are of several
   */
  static ApacheCluster open(
      BrokerWire wire, ClusterAddress target, BrokerNames platform, RunClock clock)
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
        wire,
        target.nameServers(),
        wanted == null ? names.iterator().next() : wanted,
        platform,
        clock);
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
      if (clock.nanos() > OPEN_TIMEOUT.toNanos()) {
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
  public String brokerAt(String host) {
    return platform.name(host);
  }

  @Override
  public ClusterSnapshot look(String topic) throws InterruptedException {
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
    Map<String, AdminReply<BrokerStatus>> answers =
        askAll(
            candidates.values().stream().flatMap(Set::stream).toList(),
            address -> ask(address, topic));
    askControllers(
        answers.values().stream().map(AdminReply::value).filter(Objects::nonNull).toList());
    if (members.isEmpty()) {
      List<String> hosts = answers.keySet().stream().map(ClientEnvironment::nodeAt).toList();
      sharedHosts = Set.copyOf(hosts).size() < hosts.size();
    }
    List<String> fresh = new ArrayList<>();
    answers.forEach(
        (address, reply) -> {
          BrokerStatus told = reply.value();
          if (told != null && !told.boot().equals(boots.put(address, told.boot()))) {
            fresh.add(ClientEnvironment.nodeAt(address));
          }
        });
    if (!fresh.isEmpty()) {
      platform.lookUp(fresh);
    }
    List<Broker> brokers = new ArrayList<>();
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
          // A pod that is back at a new address is not also missing at its former one.
          Map<String, Broker> named = new TreeMap<>();
          there.stream()
              .map(address -> broker(group, address, replyIn(group, answers, address)))
              .forEach(one -> named.merge(one.name(), one, (a, b) -> a.answers() ? a : b));
          brokers.addAll(named.values());
        });
    return new ClusterSnapshot(now, servers, brokers);
  }

  private static AdminReply<BrokerStatus> replyIn(
      String group, Map<String, AdminReply<BrokerStatus>> answers, String address) {
    AdminReply<BrokerStatus> reply = Objects.requireNonNull(answers.get(address));
    return reply.value() == null || reply.value().mayBeOf(group)
        ? reply
        : new AdminReply<>(null, "a broker of another group has its address", false);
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

  private Broker broker(String group, String address, AdminReply<BrokerStatus> reply) {
    return new Broker(
        sharedHosts ? address : platform.name(ClientEnvironment.nodeAt(address)),
        group,
        address,
        reply.value(),
        reply.silence(),
        reply.denied());
  }

  private BrokerStatus ask(String address, String topic)
      throws RemotingException, MQBrokerException, InterruptedException {
    Properties settings = wire.brokerConfig(address, ASK_MILLIS);
    List<Long> ends;
    try {
      ends =
          wire.ends(address, topic, ASIDE_MILLIS).values().stream()
              .map(TopicOffset::getMaxOffset)
              .toList();
    } catch (MQBrokerException refused) {
      if (refused.getResponseCode() == ResponseCode.NO_PERMISSION) {
        throw refused;
      }
      ends = refused.getResponseCode() == ResponseCode.TOPIC_NOT_EXIST ? List.of() : null;
    } catch (RemotingTimeoutException late) {
      ends = null;
    }
    // Last, so that no answer of a new process comes with the start time of the old one.
    return new BrokerStatus(settings, wire.runtimeInfo(address, ASK_MILLIS), ends);
  }

  /** Adds to the settings of brokers whether any of their controllers elects uncleanly. */
  private void askControllers(List<BrokerStatus> brokers) throws InterruptedException {
    List<String> addresses =
        brokers.stream()
            .map(BrokerStatus::settings)
            .filter(settings -> "true".equals(settings.getProperty("enableControllerMode")))
            .flatMap(
                settings ->
                    Stream.of(settings.getProperty("controllerAddr", "").strip().split("[;,]")))
            .filter(address -> !address.isBlank())
            .distinct()
            .toList();
    long millis = unclean == null ? ASK_MILLIS : ASIDE_MILLIS;
    askAll(addresses, address -> wire.controllerConfig(address, millis)).values().stream()
        .map(AdminReply::value)
        .filter(Objects::nonNull)
        .map(settings -> Boolean.valueOf(settings.getProperty(Configuration.UNCLEAN_ELECTION)))
        .reduce(Boolean::logicalOr)
        .ifPresent(told -> unclean = told);
    if (unclean != null) {
      brokers.forEach(
          one -> one.settings().put(Configuration.UNCLEAN_ELECTION, String.valueOf(unclean)));
    }
  }

  @Override
  public Map<String, Integer> routes(String topic) throws IOException, InterruptedException {
    Map<String, Integer> queues = new TreeMap<>();
    for (String server : nameServers) {
      try {
        for (QueueData data : wire.route(server, topic, CHANGE_MILLIS).getQueueDatas()) {
          queues.merge(data.getBrokerName(), data.getWriteQueueNums(), Math::max);
        }
      } catch (RemotingException | MQBrokerException e) {
        if (!BrokerWire.isRefusal(e, ResponseCode.TOPIC_NOT_EXIST)) {
          throw refusal(server, "tell where the topic %s is".formatted(topic), e);
        }
      }
    }
    return queues;
  }

  @Override
  public void createTopic(Broker master, String topic, int queues)
      throws IOException, InterruptedException {
    try {
      wire.createTopic(master.address(), topic, queues, CHANGE_MILLIS);
    } catch (RemotingException | MQBrokerException e) {
      throw refusal(master.name(), "create the topic " + topic, e);
    }
  }

  @Override
  public void createGroup(Broker master, String consumers)
      throws IOException, InterruptedException {
    try {
      if (!wire.groups(master.address(), CHANGE_MILLIS).containsKey(consumers)) {
        wire.createGroup(master.address(), consumers, CHANGE_MILLIS);
      }
    } catch (RemotingException | MQBrokerException e) {
      // An account with the least rights may not list groups. If its own is missing, reads fail.
      if (!BrokerWire.isRefusal(e, ResponseCode.NO_PERMISSION)) {
        throw refusal(master.name(), "create the consumer group " + consumers, e);
      }
    }
  }

  private static IOException refusal(String member, String what, Exception cause) {
    return new IOException("%s did not %s: %s.".formatted(member, what, text(cause)), cause);
  }

  private interface AdminQuery<T> {
    T ask(String address) throws RemotingException, MQBrokerException, InterruptedException;
  }

  /** Answer of an address: a value, or the reason why there is none. */
  private record AdminReply<T>(@Nullable T value, String silence, boolean denied) {}

  /** Asks all addresses in parallel, since each may take as long as a timeout. */
  private static <T> Map<String, AdminReply<T>> askAll(
      List<String> addresses, AdminQuery<T> question) throws InterruptedException {
    Map<String, AdminReply<T>> replies = new ConcurrentHashMap<>();
    BrokerCalls.inParallel(
        addresses,
        address -> {
          try {
            replies.put(address, new AdminReply<>(question.ask(address), "", false));
          } catch (Exception e) {
            replies.put(address, new AdminReply<>(null, text(e), deniesAccess(e)));
          }
        });
    return replies;
  }

  /** ACL 2.0 answers NO_PERMISSION, ACL 1.0 a system error that names its exception. */
  static boolean deniesAccess(Throwable e) {
    return BrokerWire.isRefusal(e, ResponseCode.NO_PERMISSION)
        || String.valueOf(e.getMessage()).contains("AclException");
  }

  private static String text(Throwable e) {
    String text =
        e instanceof MQBrokerException refused
            ? "code %d, %s".formatted(refused.getResponseCode(), refused.getErrorMessage())
            : String.valueOf(e.getMessage());
    return text.replaceFirst("\\.$", "");
  }
}
