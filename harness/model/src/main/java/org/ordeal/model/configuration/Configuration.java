package org.ordeal.model.configuration;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings that a guarantee depends on.
 *
 * @param properties properties that the brokers and controllers ran with; one that is absent has
 *     Apache's default
 */
public record Configuration(Topology topology, Flush flush, Map<String, String> properties) {

  /** Property of NameServers; {@code false} gives each controller a process of its own. */
  public static final String EMBEDDED_CONTROLLERS = "enableControllerInNamesrv";

  /** Property of controllers that lets them elect a broker which may lack messages. */
  public static final String UNCLEAN_ELECTION = "enableElectUncleanMaster";

  /** Property of brokers that lets a slave do the waiting work of a master that is away. */
  public static final String ACTING_MASTER = "enableSlaveActingMaster";

  /** Property of the hours for which brokers keep messages. */
  public static final String RESERVED_HOURS = "fileReservedTime";

  /** Apache's default of {@link #RESERVED_HOURS}. */
  public static final Duration RETENTION = Duration.ofDays(3);

  /** The properties that a guarantee depends on. */
  public static final List<String> DURABILITY_KEYS =
      List.of(
          "brokerRole",
          "flushDiskType",
          "enableControllerMode",
          "enableDLegerCommitLog",
          "allAckInSyncStateSet",
          "inSyncReplicas",
          "minInSyncReplicas",
          "transientStorePoolEnable",
          ACTING_MASTER,
          "enableAutoInSyncReplicas",
          "duplicationEnable",
          "flushIntervalCommitLog",
          UNCLEAN_ELECTION);

  public Configuration {
    properties = Map.copyOf(properties);
  }

  /** Returns the configuration of a broker, with the flush mode that its properties name. */
  public static Configuration of(Topology topology, Map<String, String> properties) {
    boolean sync = Flush.SYNC.property().equals(properties.get("flushDiskType"));
    return new Configuration(topology, sync ? Flush.SYNC : Flush.ASYNC, properties);
  }

  /**
   * Derives the topology of a replication group.
   *
   * @param brokers the properties of its members, as far as they are known
   * @param alone whether the group is known to have one broker and no slave
   */
  public static Topology topologyOf(List<Map<String, String>> brokers, boolean alone) {
    if (brokers.stream().anyMatch(broker -> on(broker, "enableDLegerCommitLog"))) {
      return Topology.DLEDGER;
    }
    if (brokers.stream().anyMatch(broker -> on(broker, "enableControllerMode"))) {
      return Topology.CONTROLLER;
    }
    if (alone) {
      return Topology.SINGLE;
    }
    return brokers.stream().anyMatch(broker -> "SYNC_MASTER".equals(broker.get("brokerRole")))
        ? Topology.SYNC_MASTER
        : Topology.ASYNC_MASTER;
  }

  /** Returns whether controllers, if there are any, run apart from the name servers. */
  public static boolean standaloneControllers(Map<String, String> properties) {
    return "false".equals(properties.get(EMBEDDED_CONTROLLERS));
  }

  /** Returns whether a broker syncs before it acknowledges. */
  public boolean sync() {
    return flush == Flush.SYNC;
  }

  /** Returns whether a property is true, as the broker reads it. */
  public boolean on(String property) {
    return on(properties, property);
  }

  private static boolean on(Map<String, String> properties, String property) {
    return Boolean.parseBoolean(properties.get(property));
  }

  /** Returns a whole number; {@code otherwise} where the property is absent or no number. */
  public int number(String property, int otherwise) {
    try {
      return Integer.parseInt(properties.getOrDefault(property, "").strip());
    } catch (NumberFormatException absent) {
      return otherwise;
    }
  }

  /**
   * Returns the longest time for which a broker lets a send wait for a disk or a slave; 3 to 60 s.
   */
  public Duration storeTimeout() {
    int millis = Math.max(number("syncFlushTimeout", 5_000), number("slaveTimeout", 3_000));
    return Duration.ofMillis(Math.clamp(millis, 3_000, 60_000));
  }

  /** Returns the time for which a broker keeps messages. */
  public Duration retention() {
    return Retention.of(properties).kept();
  }

  /** Returns whether the broker may acknowledge messages: it is no slave, or its group elects. */
  public boolean mayLead() {
    return topology.elects() || !"SLAVE".equals(properties.get("brokerRole"));
  }

  /** Returns whether the master of a {@code sync-master} group always waits for a slave. */
  public boolean waitsForSlave() {
    return number("inSyncReplicas", 1) > 1 && !degradesToOneCopy() && !on("duplicationEnable");
  }

  /**
   * Returns whether the master of a {@code sync-master} group goes on alone when no slave keeps up.
   * Apache heeds {@code enableAutoInSyncReplicas} only with {@code enableSlaveActingMaster}.
   */
  public boolean degradesToOneCopy() {
    return degrades() && number("minInSyncReplicas", 1) < 2;
  }

  /** Returns whether such a master lowers {@code inSyncReplicas} to {@code minInSyncReplicas}. */
  public boolean degrades() {
    return on(ACTING_MASTER) && on("enableAutoInSyncReplicas");
  }

  /**
   * Returns whether each broker that a controller may elect has every acknowledged message. Apache
   * guarantees that of {@code allAckInSyncStateSet} with clean elections, and of nothing else:
   * {@code inSyncReplicas} counts any slave, and another one may be elected.
   */
  public boolean electsComplete() {
    return acknowledgesInAllReplicas() && !on(UNCLEAN_ELECTION) && !on("duplicationEnable");
  }

  /** Returns whether a master in controller mode waits for each replica that is in sync. */
  public boolean acknowledgesInAllReplicas() {
    return on("allAckInSyncStateSet");
  }

  /**
   * Returns whether a killed broker forgets what it had acknowledged: with {@code
   * transientStorePoolEnable} messages wait in the memory of the process, not in the page cache.
   */
  public boolean forgetsWhenKilled() {
    return !sync() && on("transientStorePoolEnable") && topology != Topology.DLEDGER;
  }

  /** Returns whether slaves use the memory pool as the master does: only in controller mode. */
  public boolean slavesPool() {
    return topology == Topology.CONTROLLER;
  }
}
