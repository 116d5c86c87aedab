package org.ordeal.model.configuration;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.history.holds.RequestKind;

/**
 * The behaviour that a system declares of itself. A run stores it, so that its verdict needs no
 * provider. Immutable.
 *
 * @param title the name for people, such as {@code Apache RocketMQ 5.5.0}
 * @param lineage the code that the system is built from
 * @param release version of Apache RocketMQ; empty where the system's name does not tell it
 * @param leaderTimeoutMillis time after which a Raft group replaces a silent leader; 0 where no
 *     fault has to be prolonged for that
 * @param behaviours properties that a run has to allow for
 * @param unguaranteed what the system does not guarantee
 * @param storeChoices settings from which a run chooses; with small files, brokers must take the
 *     age of a file from its modification time
 */
public record SystemTraits(
    String title,
    Lineage lineage,
    String release,
    long leaderTimeoutMillis,
    Set<Behaviour> behaviours,
    @JsonProperty("unpromised") Set<Limitation> unguaranteed,
    @JsonInclude(NON_EMPTY) List<StoreChoice> storeChoices) {

  /** The code that a system is built from. */
  public enum Lineage {
    /** Ordeal's reference broker, or a mutant of it. */
    REFERENCE,
    /** Apache RocketMQ, or a fork of it. */
    APACHE,
    /** Another broker, whose provider declares its traits. */
    OTHER,
    /** A broker of which nothing is known. */
    UNDECLARED
  }

  /** A property of a system that a run has to allow for. */
  public enum Behaviour {
    /** Controllers and masters notice silence only after Apache's configurable time-outs. */
    CONTROLLER_TIMEOUTS,
    /** A write of less than a few pages is synced only once in the "thorough" interval. */
    THOROUGH_FLUSH,
    /** The commit log may be written through memory maps, where a full disk raises SIGBUS. */
    MAPPED_LOG,
    /** Slaves of a fixed master ask for its topics only once a minute. */
    SLAVES_POLL_TOPICS
  }

  /** Apache's DLedger waits for three heartbeats of 2 s. */
  private static final long DLEDGER_TIMEOUT_MILLIS = 6_000;

  /** Time for an election, and for the new leader to take some messages. */
  private static final long ELECTION_MILLIS = 4_000;

  /** Settings can turn a time-out off by a huge value, which no run should wait for. */
  private static final long MAX_REACTION_MILLIS = 300_000;

  /** Apache's default, and the time that the checks assume unless a fault records another. */
  private static final int THOROUGH_FLUSH_MILLIS = 10_000;

  public SystemTraits {
    behaviours = Collections.unmodifiableSet(new TreeSet<>(behaviours));
    unguaranteed = Collections.unmodifiableSet(new TreeSet<>(unguaranteed));
    // A stored run omits an empty list.
    storeChoices = List.copyOf(Objects.requireNonNullElse(storeChoices, List.of()));
  }

  /** Returns the traits of the reference broker or a mutant: it guarantees everything. */
  public static SystemTraits reference(String title) {
    return new SystemTraits(
        title, Lineage.REFERENCE, "", 0, Set.of(), Set.of(), StoreChoice.reference());
  }

  /**
   * Returns the traits of Apache RocketMQ or a build of it.
   *
   * @param release such as {@code 5.1.0}; empty where it is not known
   */
  public static SystemTraits apache(String title, String release) {
    return new SystemTraits(
        title,
        Lineage.APACHE,
        release,
        DLEDGER_TIMEOUT_MILLIS,
        EnumSet.allOf(Behaviour.class),
        EnumSet.allOf(Limitation.class),
        StoreChoice.apache(release));
  }

  /**
   * Returns the traits of a broker that declares nothing. It gets no waiver, and no fault that a
   * fault disk imitates only for some brokers.
   */
  public static SystemTraits undeclared(String title) {
    return new SystemTraits(
        title, Lineage.UNDECLARED, "", 0, Set.of(Behaviour.MAPPED_LOG), Set.of(), List.of());
  }

  /** Returns whether brokers with these properties have the timer wheel, which pops need too. */
  public boolean hasTimers(Map<String, String> properties) {
    return lineage != Lineage.UNDECLARED
        && !release.startsWith("4.")
        && !"false".equals(properties.get("timerWheelEnable"));
  }

  /** Returns the kinds of request that the system serves in a configuration. */
  public List<RequestKind> requests(Configuration configuration) {
    return Stream.of(RequestKind.values())
        .filter(
            kind ->
                switch (kind) {
                  case TIMER_MESSAGE, POP_ACK -> hasTimers(configuration.properties());
                  case HALF_MESSAGE, TRANSACTION_COMMIT ->
                      !configuration.on("rejectTransactionMessage");
                  default -> true;
                })
        .toList();
  }

  /**
   * Returns the time in which an idle broker with these properties stores the offsets of groups and
   * the progress of delayed messages. Apache's broker first does so 10 s after its start.
   */
  public Duration timeToStoreProgress(Map<String, String> properties) {
    long longest =
        Stream.of("flushConsumerOffsetInterval", "flushDelayOffsetInterval", "timerFlushIntervalMs")
            .map(key -> properties.getOrDefault(key, ""))
            .filter(value -> value.matches("\\d{1,15}"))
            .mapToLong(Long::parseLong)
            .reduce(10_000, Math::max);
    return Duration.ofMillis(lineage == Lineage.REFERENCE ? 0 : longest).plusSeconds(2);
  }

  /** Returns the meaning of lines in the system's logs. */
  public LogFacts logFacts() {
    return lineage == Lineage.APACHE ? LogFacts.APACHE : LogFacts.NONE;
  }

  /** Returns whether the system is this release or a later one, or names no release. */
  public boolean isAtLeast(String first) {
    return !release.matches("\\d{1,4}(\\.\\d{1,4})*")
        || Version.parse(release).compareTo(Version.parse(first)) >= 0;
  }

  /** Returns whether the system declares a behaviour. */
  public boolean has(Behaviour behaviour) {
    return behaviours.contains(behaviour);
  }

  /**
   * Returns the time in which the system replaces a leader, or gives up on a slave, that has fallen
   * silent; at most five minutes. Empty where nobody is elected, or no such time is declared.
   */
  public Optional<Duration> reactionToSilence(Configuration configuration) {
    long timeoutMillis =
        switch (configuration.topology()) {
          case DLEDGER -> leaderTimeoutMillis;
          case CONTROLLER ->
              has(Behaviour.CONTROLLER_TIMEOUTS) ? controllerTimeoutMillis(configuration) : 0;
          case SINGLE, ASYNC_MASTER, SYNC_MASTER -> 0;
        };
    return timeoutMillis <= 0
        ? Optional.empty()
        : Optional.of(
            Duration.ofMillis(Math.min(MAX_REACTION_MILLIS, timeoutMillis + ELECTION_MILLIS)));
  }

  private static long controllerTimeoutMillis(Configuration configuration) {
    long master =
        (long) configuration.number("controllerHeartBeatTimeoutMills", 10_000)
            + configuration.number("scanNotActiveBrokerInterval", 5_000);
    long slave =
        Math.max(
            (long) configuration.number("haMaxTimeSlaveNotCatchup", 15_000)
                + configuration.number("checkSyncStateSetPeriod", 5_000),
            configuration.number("haHousekeepingInterval", 20_000));
    return Math.max(master, slave);
  }

  /**
   * Returns the longest time for which a broker leaves an acknowledged message unsynced, if the
   * settings make it longer than Apache's default. Settings that the system ignores do not count.
   */
  public Optional<Duration> longerFlushInterval(Configuration configuration) {
    int interval = configuration.number("flushIntervalCommitLog", 500);
    long longest =
        has(Behaviour.THOROUGH_FLUSH) ? thoroughFlushMillis(configuration, interval) : interval;
    return configuration.sync() || longest <= THOROUGH_FLUSH_MILLIS
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(longest));
  }

  /**
   * Apache's flush thread wakes once in an interval, and syncs less than a few pages only once in
   * the thorough interval. DLedger has a thread of its own, which heeds neither.
   */
  private static long thoroughFlushMillis(Configuration configuration, int intervalMillis) {
    if (configuration.topology() == Topology.DLEDGER) {
      return 0;
    }
    long pooled =
        configuration.forgetsWhenKilled()
            ? firstWakeUpSince(
                configuration.number("commitCommitLogThoroughInterval", 200),
                configuration.number("commitIntervalCommitLog", 200))
            : 0;
    int thorough = configuration.number("flushCommitLogThoroughInterval", THOROUGH_FLUSH_MILLIS);
    return pooled + firstWakeUpSince(thorough, intervalMillis);
  }

  private static long firstWakeUpSince(long millis, long intervalMillis) {
    return intervalMillis <= 0
        ? millis
        : Math.max(1, Math.ceilDiv(millis, intervalMillis)) * intervalMillis;
  }
}
