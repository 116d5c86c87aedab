package org.ordeal.broker.node;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.settings.Bind;
import org.ordeal.settings.PropertyFile;
import org.ordeal.settings.ServerLauncher;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ServerClock;

/**
 * A broker's settings, under RocketMQ's names where RocketMQ has one.
 *
 * @param cluster brokerClusterName
 * @param brokerName what clients and NameServers know the group of brokers by
 * @param group dLegerGroup: what its members know each other by; the same without that key
 * @param host brokerIP1: what clients dial, a name or an address
 * @param port listenPort
 * @param listen where it really listens
 * @param nameServers namesrvAddr, each {@code host:port}
 * @param self this member's id in the group, such as {@code n0}
 * @param members the group; one member without enableDLegerCommitLog
 * @param permission brokerPermission, RocketMQ's bits
 * @param registerInterval at least so often does the broker register
 * @param unserved one message for each key that has no effect
 * @param effective the effective values, by key
 */
public record BrokerSettings(
    String cluster,
    String brokerName,
    String group,
    String host,
    int port,
    List<String> nameServers,
    String self,
    List<Member> members,
    Path root,
    Path commitLog,
    ReplicaConfig.Storage storage,
    int maxMessageBytes,
    ReplicaConfig.Elections elections,
    boolean autoCreateTopic,
    boolean autoCreateGroup,
    int defaultQueues,
    int permission,
    Duration registerInterval,
    Duration maxIdle,
    Polling polling,
    List<Duration> delayLevels,
    Timers timers,
    TransactionChecks transactions,
    List<String> unserved,
    InetSocketAddress listen,
    Map<String, String> effective)
    implements ServerLauncher.ServerSettings {

  /** Way in which a push consumer fetches the queues that the broker assigns to it. */
  public enum RequestMode {
    PULL,
    POP
  }

  /**
   * Settings of pulls and pops.
   *
   * @param selectors whether subscriptions may be selectors in SQL92
   * @param mode of groups for which none was set
   * @param sharedWith other clients whose queues a client pops too; 0 or less for all
   */
  public record Polling(
      boolean longPolling,
      Duration shortPolling,
      int maxBytes,
      int maxMessages,
      boolean selectors,
      RequestMode mode,
      int sharedWith) {}

  /** Settings of messages with an exact time: whether they are taken, and may be recalled. */
  public record Timers(boolean enabled, Duration maxDelay, boolean recall) {}

  /** Settings of the checks of half messages. */
  public record TransactionChecks(
      boolean refused, Duration timeout, Duration interval, int maxChecks) {}

  private enum FlushDiskType {
    SYNC_FLUSH,
    ASYNC_FLUSH
  }

  private enum BrokerRole {
    ASYNC_MASTER,
    SYNC_MASTER,
    SLAVE
  }

  /** Bytes by which compression may make a body larger than maxMessageSize. */
  public static final int COMPRESSION_SLACK_BYTES = 64 << 10;

  /** Bounds the search for messages of levels that are no longer configured. */
  public static final int MAX_DELAY_LEVELS = 10_000;

  private static final long PAGE_BYTES = 4096;

  public static BrokerSettings from(PropertyFile file, @Nullable String nameServerOption)
      throws SettingsException {
    var cluster = file.text("brokerClusterName", "DefaultCluster");
    var brokerName = file.text("brokerName", "DEFAULT_BROKER");
    int port = file.number("listenPort", 10911, 1, 65535);
    var host = file.text("brokerIP1");
    var bindAddress = file.text("bindAddress");
    var root =
        Path.of(
            file.text(
                "storePathRootDir",
                Path.of(System.getProperty("user.home", "."), "store").toString()));
    var commitLog = Path.of(file.text("storePathCommitLog", root.resolve("commitlog").toString()));
    var members = members(file);
    var self =
        members.size() == 1 && !file.has("dLegerSelfId")
            ? members.get(0).id()
            : self(file, members);
    rejectRoles(file);
    rejectAccessControl(file);
    return new BrokerSettings(
        cluster,
        brokerName,
        group(file, brokerName),
        host == null ? "127.0.0.1" : host,
        port,
        nameServers(file, nameServerOption),
        self,
        members,
        root,
        commitLog,
        storage(file),
        file.number("maxMessageSize", 4 << 20, 1024, 12 << 20),
        new ReplicaConfig.Elections(
            Duration.ofMillis(file.number("ordealElectionTimeoutMillis", 600, 50, 60_000)),
            Duration.ofSeconds(file.number("ordealPeerWaitSeconds", 30, 0, Integer.MAX_VALUE))),
        file.flag("autoCreateTopicEnable", true),
        file.flag("autoCreateSubscriptionGroup", true),
        file.number("defaultTopicQueueNums", 8, 1, 1024),
        file.number("brokerPermission", 6, 0, 7),
        Duration.ofMillis(file.number("registerNameServerPeriod", 30_000, 1000, 60_000)),
        Duration.ofSeconds(file.number("serverChannelMaxIdleTimeSeconds", 120, 1, 86_400)),
        new Polling(
            file.flag("longPollingEnable", true),
            Duration.ofMillis(file.number("shortPollingTimeMills", 1000, 1, 60_000)),
            file.number("maxTransferBytesOnMessageInMemory", 256 << 10, 1024, 8 << 20),
            file.number("maxTransferCountOnMessageInMemory", 32, 1, 1024),
            file.flag("enablePropertyFilter", false),
            file.choice("defaultMessageRequestMode", RequestMode.PULL),
            file.number("defaultPopShareQueueNum", -1, -1, 1024)),
        delayLevels(file),
        new Timers(
            file.flag("timerWheelEnable", true),
            Duration.ofSeconds(file.number("timerMaxDelaySec", 259_200, 1, 31_536_000)),
            file.flag("recallMessageEnable", false)),
        new TransactionChecks(
            file.flag("rejectTransactionMessage", false),
            Duration.ofMillis(file.large("transactionTimeOut", 6000, 1, 86_400_000)),
            Duration.ofMillis(file.large("transactionCheckInterval", 30_000, 10, 86_400_000)),
            file.number("transactionCheckMax", 15, 1, 1000)),
        file.finish(), // After the last key was read.
        Bind.address(bindAddress, host, port),
        file.effective());
  }

  private static ReplicaConfig.Storage storage(PropertyFile file) {
    return new ReplicaConfig.Storage(
        file.choice("flushDiskType", FlushDiskType.ASYNC_FLUSH) == FlushDiskType.SYNC_FLUSH
            ? ReplicaConfig.Flush.SYNC
            : ReplicaConfig.Flush.ASYNC,
        Duration.ofMillis(file.number("flushIntervalCommitLog", 500, 1, 60_000)),
        file.number("flushCommitLogLeastPages", 4, 0, 1_000_000) * PAGE_BYTES,
        fileSizes(file),
        Duration.ofHours(file.number("fileReservedTime", 72, 1, 1_000_000)),
        forcedDeletionRatio(file),
        Math.clamp(file.number("diskSpaceWarningLevelRatio", 90, 1, 100), 35, 95) / 100.0);
  }

  /** Apache's unit of a queue has 20 bytes. Our newest file of keys is in memory: 1 MiB at most. */
  private static ReplicaConfig.FileSizes fileSizes(PropertyFile file) {
    return new ReplicaConfig.FileSizes(
        file.large("mappedFileSizeCommitLog", 1L << 30, 1 << 16, 1L << 30),
        file.number("mappedFileSizeConsumeQueue", 6_000_000, 20, Integer.MAX_VALUE) / 20,
        Math.min(1 << 16, file.number("maxIndexNum", 20_000_000, 1, Integer.MAX_VALUE)));
  }

  /** Returns more than 1 where unexpired messages are never deleted for space. */
  private static double forcedDeletionRatio(PropertyFile file) {
    // Above this, Apache's broker no longer waits for deleteWhen to delete what has expired; this
    // one never waits.
    file.number("diskMaxUsedSpaceRatio", 75, 10, 95);
    var percent = Math.clamp(file.number("diskSpaceCleanForciblyRatio", 85, 1, 100), 30, 85);
    // Apache's default is true, with which a full disk costs acknowledged messages.
    return file.flag("cleanFileForciblyEnable", false) ? percent / 100.0 : 2;
  }

  private static void rejectRoles(PropertyFile file) {
    var role = file.choice("brokerRole", BrokerRole.ASYNC_MASTER);
    if (role == BrokerRole.SLAVE) {
      file.error(
          "brokerRole",
          "asks for a slave of RocketMQ's master-slave replication, which this broker does not"
              + " have: brokers here replicate as members of one group (enableDLegerCommitLog)");
    }
    if (file.flag("enableControllerMode", false)) {
      file.error(
          "enableControllerMode",
          "asks for the controller of Apache RocketMQ 5, which this broker does not have:"
              + " brokers here elect their leader among themselves (enableDLegerCommitLog)");
    }
  }

  /** A broker that ignored these keys would be open to all while its operator thinks it closed. */
  private static void rejectAccessControl(PropertyFile file) {
    for (var key : List.of("aclEnable", "authenticationEnabled", "authorizationEnabled")) {
      if (file.flag(key, false)) {
        file.error(key, "asks for access control (ACL), which this broker does not have");
      }
    }
  }

  private static List<String> nameServers(PropertyFile file, @Nullable String option) {
    var text = option != null ? option : file.text("namesrvAddr", "");
    var addresses = new ArrayList<String>();
    for (var each : text.split(";")) {
      if (!each.isBlank()) {
        try {
          RemotingClient.unresolved(each.strip());
          addresses.add(each.strip());
        } catch (IllegalArgumentException e) {
          file.error("namesrvAddr", "must be addresses host:port with ; between them");
        }
      }
    }
    return List.copyOf(addresses);
  }

  private static String group(PropertyFile file, String brokerName) {
    var group = file.text("dLegerGroup");
    return group == null || !file.flag("enableDLegerCommitLog", false) ? brokerName : group;
  }

  private static List<Member> members(PropertyFile file) {
    boolean replicated = file.flag("enableDLegerCommitLog", false);
    var peers = file.text("dLegerPeers");
    var alone = List.of(new Member("n0", "127.0.0.1", 0));
    if (!replicated) {
      return alone;
    }
    if (peers == null) {
      file.error("dLegerPeers", "is needed with enableDLegerCommitLog=true");
      return alone;
    }
    var members = new ArrayList<Member>();
    for (var peer : peers.split(";")) {
      int dash = peer.indexOf('-');
      try {
        var address = RemotingClient.unresolved(peer.substring(dash + 1).strip());
        members.add(
            new Member(
                peer.substring(0, dash).strip(), address.getHostString(), address.getPort()));
      } catch (IllegalArgumentException | StringIndexOutOfBoundsException e) {
        file.error("dLegerPeers", "must be members id-host:port with ; between them");
        return alone;
      }
    }
    return List.copyOf(members);
  }

  private static String self(PropertyFile file, List<Member> members) {
    var self = file.text("dLegerSelfId");
    if (self == null) {
      file.error("dLegerSelfId", "is needed with enableDLegerCommitLog=true");
      return members.get(0).id();
    }
    if (members.stream().noneMatch(each -> each.id().equals(self))) {
      file.error(
          "dLegerSelfId",
          "is none of the members of dLegerPeers, " + members.stream().map(Member::id).toList());
    }
    return self;
  }

  private static List<Duration> delayLevels(PropertyFile file) {
    var text =
        file.text(
            "messageDelayLevel", "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h");
    var levels = text.split(" +");
    if (levels.length > MAX_DELAY_LEVELS) {
      file.error("messageDelayLevel", "must have at most " + MAX_DELAY_LEVELS + " levels");
    }
    try {
      return Arrays.stream(levels).map(BrokerSettings::delay).toList();
    } catch (IllegalArgumentException e) {
      file.error("messageDelayLevel", "must be numbers with a unit s, m, h or d, such as 1s 5s 2h");
      return List.of();
    }
  }

  private static Duration delay(String text) {
    long number = Long.parseLong(text.substring(0, text.length() - 1));
    return switch (text.charAt(text.length() - 1)) {
      case 's' -> Duration.ofSeconds(number);
      case 'm' -> Duration.ofMinutes(number);
      case 'h' -> Duration.ofHours(number);
      case 'd' -> Duration.ofDays(number);
      default -> throw new IllegalArgumentException("unit");
    };
  }

  /** Returns the address that clients dial. */
  public String address() {
    return host + ":" + port;
  }

  /** This member's number, which is its brokerId less one while it follows. */
  int number() {
    return members.stream()
        .filter(each -> each.id().equals(self))
        .mapToInt(Member::number)
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the settings of the replica; the client address is resolved here, once, for the store
   * host.
   */
  public ReplicaConfig replica(ServerClock clock) throws SettingsException {
    var storeHost = new InetSocketAddress(host, port);
    if (storeHost.isUnresolved()) {
      throw new SettingsException("The name " + host + " (brokerIP1) cannot be resolved.");
    }
    return new ReplicaConfig(
        group, self, members, root, commitLog, storeHost, storage, elections, clock);
  }
}
