package org.ordeal.history.settings;

import static org.ordeal.history.NodeKind.BROKER;
import static org.ordeal.history.NodeKind.CLIENT;
import static org.ordeal.history.NodeKind.CONTROLLER;
import static org.ordeal.history.NodeKind.NAMESERVER;
import static org.ordeal.history.NodeKind.PROXY;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.history.NodeKind;

/**
 * The table of all that Ordeal changes in brokers, proxies and clients, beside addresses, ports and
 * paths. A setting is written {@code key: Apache's default -> our value}. A key with a blank names
 * a change for which RocketMQ has no property.
 *
 * <p>A setting that a run needs in order to pass is a finding, and needs an entry there.
 */
public enum HarnessSetting {
  COMMIT_LOG_FILES(
      BROKER,
      Need.MACHINE,
      "fault disks are small",
      "mappedFileSizeCommitLog: 1073741824 -> 67108864"),
  MEMORY_POOL(
      BROKER,
      Need.MACHINE,
      "all brokers lock their pools in one machine's memory",
      "mappedFileSizeCommitLog: 1073741824 -> 16777216",
      "transientStorePoolSize: 5 -> 5"),
  BROKER_HEAP(BROKER, Need.MACHINE, "all nodes share one machine", "JVM heap: yours -> 256m to 1g"),
  PROXY_HEAP(PROXY, Need.MACHINE, "all nodes share one machine", "JVM heap: yours -> 320m"),
  /** Standalone controllers have it too. */
  SERVER_HEAP(NAMESERVER, Need.MACHINE, "all nodes share one machine", "JVM heap: yours -> 64m"),
  CONTROLLER_FILES(
      CONTROLLER, Need.MACHINE, "disks are small", "mappedFileSize: 1073741824 -> 16777216"),
  DISK_RATIO(BROKER, Need.TUNING, "this disk may be 75 % full", "diskMaxUsedSpaceRatio: 75 -> 84"),
  SLAVE_READS(BROKER, Need.TUNING, "every replica is read", "slaveReadEnable: false -> true"),
  TRANSACTION_METRICS(
      BROKER,
      Need.TUNING,
      "a thread spins for this long after every start",
      "transactionMetricFlushInterval: 3000 -> 500"),
  /** Only for {@code application}: the workload {@code transactions} keeps the batches. */
  TRANSACTION_BATCHES(
      BROKER,
      Need.TUNING,
      "a thread spins whenever no transaction ends (finding idle-transactions)",
      "transactionOpBatchInterval: 3000 -> 86400000",
      "transactionOpMsgMaxSize: 4096 -> 1"),
  /** Only for {@code application}: the workload {@code timers} keeps the interval. */
  TIMER_FLUSH(
      BROKER,
      Need.TUNING,
      "each flush of the timer wheel compares 37 MB, byte by byte",
      "timerFlushIntervalMs: 1000 -> 3000"),
  /** Only with the feature {@code limits}. */
  TIMER_ROLL(
      BROKER,
      Need.TUNING,
      "long timers and the files of their log must roll within the run",
      "timerRollWindowSlot: 172800 -> 11",
      "mappedFileSizeTimerLog: 104857600 -> 131072"),
  /** Only for {@code application}: the workload {@code pop} keeps the number. */
  REVIVE_QUEUES(
      BROKER,
      Need.TUNING,
      "a clean stop waits up to 4 s for each of these queues",
      "reviveQueueNum: 8 -> 2"),
  /**
   * Only for {@code application} with a schedule of rounds: five heartbeats of {@link #CONSUMERS}.
   */
  CONSUMER_EXPIRY(
      BROKER,
      Need.TUNING,
      "a closed connection can keep its queues for so long (finding closed-consumer)",
      "channelExpiredTimeout: 120000 -> 15000"),
  DISK_CHECKS(
      BROKER,
      Need.TUNING,
      "a fault waits until the broker notices its disk",
      "cleanResourceInterval: 10000 -> 1000"),
  REGISTRATION_PERIOD(
      BROKER,
      Need.TUNING,
      "a slave that registers before its new master finds it only the next time",
      "registerNameServerPeriod: 30000 -> 10000"),
  REGISTRATION(
      BROKER,
      Need.TUNING,
      "a DLedger follower copies no offsets until it has registered (finding vanished-topic)",
      "registration after a recovery: within 30 s -> at once"),
  TIMER_WHEEL(BROKER, Need.TUNING, "an idle wheel costs time", "timerWheelEnable: true -> false"),
  FINAL_READ(BROKER, Need.CHECKS, "replicas are compared", "slave reads: off -> on for checks"),
  DELETES_FOR_ROOM(
      BROKER,
      Need.CHECKS,
      "deletions on a full disk would look like losses",
      "cleanFileForciblyEnable: true -> false"),
  UNDER_HOLDS(
      BROKER,
      Need.CHECKS,
      "the check of open half messages spins while the log is held",
      "transactionTimeOut: 6000 -> 3600000"),
  DELAY_LEVELS(
      BROKER,
      Need.CHECKS,
      "delays and retries must come due within the run",
      "messageDelayLevel: 18 levels -> 1s 5s 10s"),
  /** As by default, a decision is stored before the next check, which would repeat it. */
  TRANSACTIONS(
      BROKER,
      Need.CHECKS,
      "open transactions must be checked within the run",
      "transactionTimeOut: 6000 -> 3000",
      "transactionCheckInterval: 30000 -> 2000",
      "transactionOpBatchInterval: 3000 -> 1500",
      "transactionCheckMax: 15 -> 1000"),
  SQL_FILTERS(BROKER, Need.CHECKS, "a group filters by SQL", "enablePropertyFilter: false -> true"),
  MESSAGE_SIZE(BROKER, Need.CHECKS, "the load reaches it", "maxMessageSize: 4194304 -> 131072"),
  RECALLS(BROKER, Need.CHECKS, "the load recalls timers", "recallMessageEnable: false -> true"),
  ACCOUNTS(
      BROKER, Need.CHECKS, "a run keeps none of your secrets", "ACL accounts: yours -> an admin"),
  WHITELIST(
      BROKER,
      Need.CHECKS,
      "your list is assumed to have all brokers, unless it is empty",
      "ACL whitelist: your addresses -> the run's"),
  CERTIFICATES(
      BROKER,
      Need.CHECKS,
      "a run keeps none of your secrets",
      "TLS certificates: yours -> one for all nodes"),
  NO_TLS(
      BROKER,
      Need.MACHINE,
      "no node uses TLS, and making keys slows each start",
      "tls.server.mode: permissive -> disabled"),
  PROXY_HOST_NAMES(
      PROXY,
      Need.CHECKS,
      "an unpatched proxy drops the transaction checks of brokers with host names",
      "broker lookup: by address -> by name"),
  PROXY_KEPT_GROUPS(
      PROXY,
      Need.CHECKS,
      "a defect of Apache's proxy must not count against other brokers",
      "group cache: dropped -> kept"),
  PROXY_CHOSEN_GROUP(
      PROXY,
      Need.CHECKS,
      "a proxy does not tell where it has sent a message",
      "broker group: the proxy's choice -> the producer's choice"),
  PROXY_SIGNS(
      PROXY,
      Need.CHECKS,
      "brokers refuse an unsigned proxy in cluster mode",
      "enableAclRpcHookForClusterMode: false -> true"),
  PROXY_TLS(
      PROXY,
      Need.CHECKS,
      "it does not start otherwise where TLS is enforced",
      "tls.enable: false -> true"),
  PROXY_LEASES(
      PROXY,
      Need.CHECKS,
      "consumers ask for short invisible times",
      "minInvisibleTimeMillsForRecv: 10000 -> 1000"),
  PROXY_TIMES(
      PROXY,
      Need.TUNING,
      "a run would measure only the proxy's intervals",
      "topicRouteServiceCacheRefreshSeconds: 20 -> 1",
      "topicConfigCacheRefreshSeconds: 20 -> 1",
      "subscriptionGroupConfigCacheRefreshSeconds: 20 -> 1",
      "transactionHeartbeatPeriodSecond: 20 -> 1",
      "grpcClientConsumerMinLongPollingTimeoutMillis: 5000 -> 1000",
      "grpcClientConsumerMaxLongPollingTimeoutMillis: 20000 -> 3000",
      "defaultInvisibleTimeMills: 60000 -> 10000",
      "renewAheadTimeMillis: 10000 -> 2000",
      "renewSchedulePeriodMillis: 5000 -> 1000"),
  PROXY_RENEWAL(
      PROXY,
      Need.TUNING,
      "it is the remedy of the finding hidden-for-hours",
      "renewMaxTimeMillis: 10800000 -> 30000"),
  PRODUCERS(
      CLIENT,
      Need.CHECKS,
      "these producers record each attempt, and the outage of the cluster itself",
      "retryTimesWhenSendFailed: 2 -> 0",
      "pollNameServerInterval: 30000 -> 1000",
      "heartbeatBrokerInterval: 30000 -> 3000"),
  ORDERLY_EXIT(
      CLIENT,
      Need.CHECKS,
      "an orderly consumer that leaves would unlock queues on which it still works",
      "awaitTerminationMillisWhenShutdown: 0 -> 15000"),
  CONSUMERS(
      CLIENT,
      Need.TUNING,
      "consumer groups must settle between two faults",
      "rocketmq.client.rebalance.waitInterval: 20000 -> 3000",
      "pollNameServerInterval: 30000 -> 3000",
      "heartbeatBrokerInterval: 30000 -> 3000",
      "autoCommitIntervalMillis: 5000 -> 1000",
      "popInvisibleTime: 60000 -> 10000",
      "suspendCurrentQueueTimeMillis: 1000 -> 100"),
  CLOSED_CONNECTIONS(
      CLIENT,
      Need.TUNING,
      "a lost pull would stop a queue for 30 s",
      "requests on a closed connection: time out -> fail at once"),
  GRPC_ATTEMPTS(CLIENT, Need.CHECKS, "each attempt is recorded", "maxAttempts: 3 -> 1"),
  GRPC_BACKOFF(CLIENT, Need.TUNING, "gRPC would redial late", "gRPC back-off: up to 120 s -> 1 s"),
  SERVICES(
      "it needs your own services",
      "messageStorePlugIn|tiered.*|objectStore.*|metrics?[A-Z].*|socksProxyConfig"),
  DISK_LIMITS("it would measure this machine's disk", "diskSpace.*Ratio"),
  NATIVE_SOCKETS("such sockets bypass the network faults", "useEpollNativeSelector");

  /** The reasons for which a run has a setting. */
  public enum Need {
    /** An upper limit of a size, so that a cluster fits on one machine. A smaller size stays. */
    MACHINE,
    /** A check of the run cannot work without it. It never replaces a value of the user. */
    CHECKS,
    /** It saves time or shows more. Not with {@code --defaults}, nor on the user's servers. */
    TUNING,
    /** Keys that are taken out of the file of any server. */
    LEFT_OUT
  }

  private final NodeKind kind;
  private final Need need;
  private final String reason;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> lines;

  HarnessSetting(NodeKind kind, Need need, String reason, String... lines) {
    this.kind = kind;
    this.need = need;
    this.reason = reason;
    this.lines = List.of(lines);
  }

  HarnessSetting(String reason, String keyPattern) {
    this(BROKER, Need.LEFT_OUT, reason, keyPattern + ":  -> ");
  }

  /** Finds the row that takes a key out of the user's files. */
  public static Optional<HarnessSetting> leavingOut(String key) {
    return Stream.of(values())
        .filter(row -> row.need == Need.LEFT_OUT && key.matches(row.key()))
        .findFirst();
  }

  /** Finds the row that gives a value to a key. */
  public static Optional<HarnessSetting> setting(String key, String value) {
    return Stream.of(values()).filter(row -> value.equals(row.settings().get(key))).findFirst();
  }

  public NodeKind kind() {
    return kind;
  }

  public Need need() {
    return need;
  }

  /** Returns why the harness makes the change, as a clause. */
  public String reason() {
    return reason;
  }

  /** Returns our values by key, in the order of the table. */
  public Map<String, String> settings() {
    return column(2);
  }

  /** Returns the defaults of the newest Apache RocketMQ by key. */
  public Map<String, String> apacheDefaults() {
    return column(1);
  }

  /** Returns the first key. */
  public String key() {
    return settings().keySet().iterator().next();
  }

  /** Returns our value of the first key. */
  public String value() {
    return settings().values().iterator().next();
  }

  private Map<String, String> column(int index) {
    Map<String, String> column = new LinkedHashMap<>();
    lines.stream()
        .map(line -> line.split(": | -> ", -1))
        .forEach(cells -> column.put(cells[0], cells[index]));
    return column;
  }
}
