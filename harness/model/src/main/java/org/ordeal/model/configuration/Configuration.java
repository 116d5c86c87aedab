package org.ordeal.model.configuration;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.verdict.promise.Excuses;

/**
 * The settings that a promise depends on.
 *
 * @param topology such as {@code dledger}
 * @param flush {@code sync} or {@code async}
 * @param properties properties that the brokers and controllers ran with; one that is absent has
 *     Apache's default
 */
public record Configuration(String topology, String flush, Map<String, String> properties) {

  /** Apache's DLedger waits for three heartbeats of 2 s. */
  private static final long DLEDGER_SILENCE_MILLIS = 6_000;

  /** Time for an election, and for the new leader to take some messages. */
  private static final long ELECTION_MILLIS = 4_000;

  /** Settings can turn a time-out off by a huge value, which no run should wait for. */
  private static final long LONGEST_REACTION_MILLIS = 300_000;

  public Configuration {
    properties = Map.copyOf(properties);
  }

  /** Returns whether controllers, if there are any, run apart from the name servers. */
  public static boolean standaloneControllers(Map<String, String> properties) {
    return "false".equals(properties.get("enableControllerInNamesrv"));
  }

  public boolean sync() {
    return flush.equals("sync");
  }

  public boolean on(String property) {
    return Boolean.parseBoolean(properties.get(property)); // as the broker reads it
  }

  /** Returns a whole number; the other one where the property is absent or none. */
  public int number(String property, int otherwise) {
    try {
      return Integer.parseInt(properties.getOrDefault(property, "").strip());
    } catch (NumberFormatException absent) {
      return otherwise;
    }
  }

  /**
   * Returns whether the master of a {@code sync-master} group waits for a slave. Only with {@code
   * enableSlaveActingMaster} can it go on alone when no slave keeps up.
   */
  public boolean waitsForSlave() {
    boolean degrades =
        on("enableSlaveActingMaster")
            && on("enableAutoInSyncReplicas")
            && number("minInSyncReplicas", 1) < 2;
    return number("inSyncReplicas", 1) > 1 && !degrades && !on("duplicationEnable");
  }

  /**
   * Returns whether each broker that a controller may elect has every acknowledged message. Apache
   * promises that of {@code allAckInSyncStateSet} with clean elections, and of nothing else: {@code
   * inSyncReplicas} counts any slave, and another one may be elected.
   */
  public boolean electsComplete() {
    return on("allAckInSyncStateSet")
        && !on("enableElectUncleanMaster")
        && !on("duplicationEnable");
  }

  /**
   * Returns whether a killed broker forgets what it had acknowledged: with {@code
   * transientStorePoolEnable} messages wait in the memory of the process, not in the page cache.
   */
  public boolean forgetsWhenKilled() {
    return !sync() && on("transientStorePoolEnable") && !topology.equals("dledger");
  }

  /** Returns whether slaves use the memory pool as the master does: only in controller mode. */
  public boolean slavesPool() {
    return topology.equals("controller");
  }

  /**
   * Returns the time in which Apache's brokers replace a leader, or give up on a slave, that has
   * fallen silent; at most five minutes.
   *
   * @param system such as {@code rocketmq:5.5.0}
   * @return empty where nobody is elected, and for other systems
   */
  public Optional<Duration> reactionToSilence(String system) {
    if (!system.startsWith("rocketmq:") && !system.startsWith("dist:")) {
      return Optional.empty();
    }
    long master =
        (long) number("controllerHeartBeatTimeoutMills", 10_000)
            + number("scanNotActiveBrokerInterval", 5_000);
    long slave =
        Math.max(
            (long) number("haMaxTimeSlaveNotCatchup", 15_000)
                + number("checkSyncStateSetPeriod", 5_000),
            number("haHousekeepingInterval", 20_000));
    return switch (topology) {
      case "dledger" -> Optional.of(Duration.ofMillis(DLEDGER_SILENCE_MILLIS + ELECTION_MILLIS));
      case "controller" ->
          Optional.of(
              Duration.ofMillis(
                  Math.min(LONGEST_REACTION_MILLIS, Math.max(master, slave) + ELECTION_MILLIS)));
      default -> Optional.empty();
    };
  }

  /**
   * Returns the longest time for which a broker leaves an acknowledged message unsynced, if the
   * settings make it longer than Apache's default.
   *
   * @param system such as {@code reference}; settings that it ignores do not count
   */
  public Optional<Duration> longerFlushInterval(String system) {
    int interval = number("flushIntervalCommitLog", 500);
    Duration longest =
        Duration.ofMillis(Excuses.isReference(system) ? interval : apacheFlushMillis(interval));
    return sync() || longest.compareTo(FaultTimeline.FLUSH_INTERVAL) <= 0
        ? Optional.empty()
        : Optional.of(longest);
  }

  /**
   * Apache's flush thread wakes once in an interval, and syncs less than a few pages only once in
   * the thorough interval. DLedger has a thread of its own, which heeds neither.
   */
  private long apacheFlushMillis(int intervalMillis) {
    if (topology.equals("dledger")) {
      return 0;
    }
    long pooled =
        forgetsWhenKilled()
            ? firstWakeUpSince(
                number("commitCommitLogThoroughInterval", 200),
                number("commitIntervalCommitLog", 200))
            : 0;
    return pooled
        + firstWakeUpSince(number("flushCommitLogThoroughInterval", 10_000), intervalMillis);
  }

  private static long firstWakeUpSince(long millis, long intervalMillis) {
    return intervalMillis <= 0
        ? millis
        : Math.max(1, Math.ceilDiv(millis, intervalMillis)) * intervalMillis;
  }
}
