package org.ordeal.model.configuration;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.ordeal.history.AnomalyKind;

/**
 * The table of what Apache RocketMQ does not promise, although the reference broker does. An
 * anomaly that stands here is reported and fails no run of a system whose {@link SystemTraits} name
 * it, unless {@code --require keeps} asks for everything.
 */
public enum Unpromised {
  /** Offsets of consumer groups as registers. */
  GROUP_OFFSETS(
      Set.of("linearizable-register"),
      EnumSet.of(AnomalyKind.NOT_LINEARIZABLE),
      When.ALWAYS,
      Duration.ZERO,
      "Apache RocketMQ keeps the offsets of groups in its broker's memory and writes and copies"
          + " them every few seconds: it never promised that they are linearizable."),
  /** Order and exclusive ownership when a broker fails. */
  ORDER_ACROSS_FAULTS(
      Set.of("ordered-delivery"),
      EnumSet.of(AnomalyKind.ORDER_VIOLATION, AnomalyKind.DOUBLE_OWNERSHIP),
      When.AFTER_FAULTS,
      Duration.ofSeconds(60), // REBALANCE_LOCK_MAX_LIVE_TIME
      "Apache RocketMQ keeps the locks of queues in its broker's memory: it promises order for as"
          + " long as no broker fails."),
  /** Offsets and pops when a broker fails. */
  POPS_ACROSS_FAULTS(
      Set.of("deliveries", "ordered-delivery", "pops"),
      EnumSet.of(AnomalyKind.REDELIVERED),
      When.AFTER_FAULTS,
      Duration.ofSeconds(150), // repeats wait behind the backlog of a group
      "Apache RocketMQ keeps how far a group has come in its broker's memory and writes it every"
          + " few seconds: after a failure, messages may come again."),
  /** The progress of delayed messages when a broker fails. */
  DELAYS_ACROSS_FAULTS(
      Set.of("delay"),
      EnumSet.of(AnomalyKind.DUPLICATE),
      When.AFTER_FAULTS,
      Duration.ofSeconds(60), // slaves may copy the progress once a minute
      "Apache RocketMQ writes and copies the progress of delayed messages at intervals: after a failure, they may come again."),

  /** A transaction that is ended twice. */
  SECOND_COMMITS(
      Set.of("transactions"),
      EnumSet.of(AnomalyKind.DUPLICATE),
      When.ALWAYS,
      Duration.ZERO,
      "Apache RocketMQ notes the end of a transaction some seconds late, may ask about it meanwhile, and stores the message for each commit."),

  /** Reads at offsets when leaders change. */
  READS_ACROSS_FAULTS(
      Set.of("log", "linearizable-log"),
      EnumSet.of(
          AnomalyKind.STALE_READ, AnomalyKind.END_OFFSET_REGRESSION, AnomalyKind.NOT_LINEARIZABLE),
      When.AFTER_FAULTS,
      Duration.ofSeconds(30), // a controller forgets a silent master after 10 s, then elects
      "Apache RocketMQ does not promise that a read finds every acknowledged message, or the end of a"
          + " queue, while a master is replaced: one that was deposed may go on answering."),
  /** Lookups by key, once a broker has crashed or has cut its log. */
  KEYS_AFTER_FAULTS(
      Set.of("inspection"),
      EnumSet.of(AnomalyKind.NOT_FOUND_BY_KEY),
      When.AFTER_FAULTS,
      Duration.ofDays(365), // nothing mends the index later
      "Apache RocketMQ does not sync its index of keys, and after a crash rebuilds only its end:"
          + " a key may then find nothing."),

  /** Reads of messages that are not in the index of their queue yet. */
  READS_BEFORE_INDEXING(
      Set.of("log", "linearizable-log"),
      EnumSet.of(
          AnomalyKind.STALE_READ, AnomalyKind.END_OFFSET_REGRESSION, AnomalyKind.NOT_LINEARIZABLE),
      When.AFTER_ACKNOWLEDGEMENT,
      Duration.ofSeconds(1),
      "Apache RocketMQ enters a message into its queue after it has acknowledged it, usually within"
          + " milliseconds: until then, reads do not find it.");

  /** The times at which an anomaly breaks no promise. At any other time it breaks one. */
  public enum When {
    /** At any time. */
    ALWAYS,
    /** During a fault, and for the window after its end. */
    AFTER_FAULTS,
    /** For the window after the acknowledgement of the message that a read misses. */
    AFTER_ACKNOWLEDGEMENT
  }

  @SuppressWarnings("ImmutableEnumChecker") // never changed after construction
  private final Set<String> checks;

  @SuppressWarnings("ImmutableEnumChecker") // never changed after construction
  private final Set<AnomalyKind> anomalies;

  private final When when;
  private final Duration window;
  private final String reason;

  Unpromised(
      Set<String> checks, Set<AnomalyKind> anomalies, When when, Duration window, String reason) {
    this.checks = checks;
    this.anomalies = anomalies;
    this.when = when;
    this.window = window;
    this.reason = reason;
  }

  /** Returns the names of the checks whose findings are meant. */
  public Set<String> checks() {
    return checks;
  }

  /** Returns the anomalies that break no promise. */
  public Set<AnomalyKind> anomalies() {
    return Set.copyOf(anomalies);
  }

  public When when() {
    return when;
  }

  /** Returns the length of the time that {@link #when} names. */
  public Duration window() {
    return window;
  }

  /** Returns why, in a sentence. */
  public String reason() {
    return reason;
  }
}
