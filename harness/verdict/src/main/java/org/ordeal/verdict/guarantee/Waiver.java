package org.ordeal.verdict.guarantee;

import static org.ordeal.checks.explanation.Disruption.BROKER_FAULT;
import static org.ordeal.checks.explanation.Disruption.BROKER_LOSS;
import static org.ordeal.checks.explanation.Disruption.CLOCK_SKEW;
import static org.ordeal.checks.explanation.Disruption.DATA_LOSS;
import static org.ordeal.checks.explanation.Disruption.DISK_FAILURE;
import static org.ordeal.checks.explanation.Disruption.DISK_LOSS;
import static org.ordeal.checks.explanation.Disruption.ELECTION;
import static org.ordeal.checks.explanation.Disruption.FILE_DAMAGE;
import static org.ordeal.checks.explanation.Disruption.MASTER_LOSS;
import static org.ordeal.checks.explanation.Disruption.REBALANCE;
import static org.ordeal.checks.explanation.Disruption.REFILLING;
import static org.ordeal.checks.explanation.Disruption.TIMER_CATCH_UP;
import static org.ordeal.checks.explanation.Disruption.UNDECLARED_FAULT;
import static org.ordeal.checks.explanation.Disruption.UNREACHABLE;
import static org.ordeal.checks.explanation.Disruption.UNRECOVERED;
import static org.ordeal.checks.explanation.Risk.ATTEMPT;
import static org.ordeal.checks.explanation.Risk.CONSUMER_BACKLOG;
import static org.ordeal.checks.explanation.Risk.DEAD_LETTER;
import static org.ordeal.checks.explanation.Risk.DELAY_PROGRESS;
import static org.ordeal.checks.explanation.Risk.EXPIRED_QUEUE;
import static org.ordeal.checks.explanation.Risk.FIRST_DELIVERY;
import static org.ordeal.checks.explanation.Risk.HELD_MESSAGE;
import static org.ordeal.checks.explanation.Risk.KEY_ENTRY;
import static org.ordeal.checks.explanation.Risk.KEY_INDEX_END;
import static org.ordeal.checks.explanation.Risk.OFFSET_FLUSH;
import static org.ordeal.checks.explanation.Risk.OFFSET_REPLICATION;
import static org.ordeal.checks.explanation.Risk.OFFSET_RESET;
import static org.ordeal.checks.explanation.Risk.ORDERLY_POP;
import static org.ordeal.checks.explanation.Risk.POP_CHECKPOINT;
import static org.ordeal.checks.explanation.Risk.PROCESS;
import static org.ordeal.checks.explanation.Risk.PULLED_BATCH;
import static org.ordeal.checks.explanation.Risk.QUEUE_LOCK;
import static org.ordeal.checks.explanation.Risk.QUEUE_ORDER;
import static org.ordeal.checks.explanation.Risk.REPEATED_COMMIT;
import static org.ordeal.checks.explanation.Risk.REPLICA_READ;
import static org.ordeal.checks.explanation.Risk.RETRY;
import static org.ordeal.checks.explanation.Risk.TIMER;
import static org.ordeal.checks.explanation.Risk.TIMER_BACKLOG;
import static org.ordeal.checks.explanation.Risk.TIME_INDEX;
import static org.ordeal.checks.explanation.Risk.TRANSACTION_COMMIT;
import static org.ordeal.checks.explanation.Risk.UNANSWERED_POP;
import static org.ordeal.checks.explanation.Risk.UNCOMMITTED_OFFSET;
import static org.ordeal.checks.explanation.Risk.WALL_CLOCK;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.model.configuration.Limitation;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.verdict.guarantee.WaiverCondition.Exposed;
import org.ordeal.verdict.guarantee.WaiverCondition.Inherent;
import org.ordeal.verdict.guarantee.WaiverCondition.Rare;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleReads;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleTime;
import org.ordeal.verdict.guarantee.WaiverCondition.Unguaranteed;

/**
 * The table of waivers: every reason for which an anomaly does not fail a run. Numbers are seconds.
 * The first row that matches counts the anomaly. {@code docs/developers/judge.md} shows the table.
 *
 * <p>{@link WaiverTally} applies the rows about a {@link Risk} while a check reports. {@link
 * Waivers} applies the other rows to the check's result, which keeps their witnesses.
 */
public enum Waiver {
  // No broker could do better, so these rows hold under --require keeps too.
  RECOVERING(
      by(UNRECOVERED, FIRST_DELIVERY, RETRY, DEAD_LETTER, CONSUMER_BACKLOG, TIMER, TIMER_BACKLOG),
      "Messages may wait until the cluster has recovered."),
  REBALANCING(by(REBALANCE, FIRST_DELIVERY), "The queue is changing its owner."),
  CUT_OFF_REPLICA(by(UNREACHABLE, REPLICA_READ), "Consumers cannot reach it."),
  EMPTIED_REPLICA(by(REFILLING, REPLICA_READ), "It may have nothing to serve."),
  FAILING_DISK(by(Set.of(DISK_FAILURE, DISK_LOSS), PROCESS), "A server is right to stop."),
  DAMAGED_FILES(by(FILE_DAMAGE, PROCESS), "A server is right to stop when it finds the damage."),
  REBALANCED_OFFSET(
      by(REBALANCE, UNCOMMITTED_OFFSET).within(12),
      "The new owner of a queue starts at the committed offset. A client commits within 10 s."),
  DROPPED_BATCH(
      by(Set.of(UNRECOVERED, REBALANCE), PULLED_BATCH).within(3).orOverload(),
      "A client drops the rest of a batch with its queue, and a reset then skips it."),
  LOST_COMMIT(
      by(UNRECOVERED, TRANSACTION_COMMIT).within(5).orOverload(),
      "A commit is one-way: nobody has acknowledged it."),
  SKEWED_CLOCK(by(CLOCK_SKEW, WALL_CLOCK), "The protocol states times by the wall clock."),

  // Delivery is at least once in every system. --require keeps disables all rows from here on.
  UNCOMMITTED(
      by(Set.of(UNRECOVERED, REBALANCE), UNCOMMITTED_OFFSET, OFFSET_RESET).within(12).orOverload(),
      "A group goes on from its committed offset. A client commits within 10 s."),
  LOST_RESPONSE(
      by(UNRECOVERED, UNANSWERED_POP, ATTEMPT).within(5).orOverload(),
      "A broker may work on a request after its client gave up."),
  LOST_POP_LOCK(
      by(UNRECOVERED, ORDERLY_POP).orOverload(), "An orderly POP hides its queue for a time only."),
  LOST_LOCK(by(DATA_LOSS, QUEUE_LOCK).andMasterLoss(), "A disk that loses data may lose a lock."),
  REDONE_DELIVERY(
      by(BROKER_FAULT, HELD_MESSAGE).within(5),
      "A broker delivers first, then stores its progress."),
  UNFLUSHED_OFFSET(
      by(UNRECOVERED, OFFSET_FLUSH).within(10).orOverload(),
      "A broker flushes offsets 10 s after its start, then every 5 s (`BrokerController`)."),
  UNCOPIED_OFFSET(
      by(UNRECOVERED, OFFSET_REPLICATION).within(13).orOverload(),
      "A slave copies offsets every 12 s (`SlaveSynchronize`)."),
  REBUILT_REPLICA(
      by(Set.of(FILE_DAMAGE, DISK_LOSS), EXPIRED_QUEUE),
      "A replica that is rebuilt from the log cannot know a queue whose messages have expired. Queues in RocksDB may be rebuilt whenever their broker ends."),
  STRAGGLERS(
      new Rare(Risk.STRAGGLER, 2),
      "A message may slip in before a long poll waits, and a commit may go with its connection."),
  UNORDERED_TIMES(
      by(Set.of(CLOCK_SKEW, UNDECLARED_FAULT), TIME_INDEX), "Store times may be out of order."),

  // Limitations that a system declares.
  GROUP_OFFSETS(
      Limitation.GROUP_OFFSETS,
      new StaleReads(StaleTime.UNTIL_RECOVERY, Set.of("linearizable-register")),
      "Apache RocketMQ keeps the offsets of groups in its broker's memory and writes and copies them every few seconds: it does not guarantee that they are linearizable."),
  ORDER_ACROSS_FAULTS(
      Limitation.ORDER_ACROSS_FAULTS,
      by(Set.of(MASTER_LOSS, CLOCK_SKEW), QUEUE_LOCK, QUEUE_ORDER),
      "Locks are in the master's memory only, and expire by its clock (`RebalanceLockManager`)."),
  OFFSETS_ACROSS_FAULTS(
      Limitation.POPS_ACROSS_FAULTS,
      by(MASTER_LOSS, UNCOMMITTED_OFFSET, OFFSET_RESET).within(25).orOverload(),
      "A client commits within 10 s; the offset is flushed and copied within 15 s more."),
  POPS_ACROSS_FAULTS(
      Limitation.POPS_ACROSS_FAULTS,
      by(MASTER_LOSS, POP_CHECKPOINT).within(18).orOverload(),
      "`PopReviveService` passes a POP 3 s after its invisible time; its offset is flushed and copied within 15 s more."),
  OVERTAKEN_ACKNOWLEDGEMENT(
      Limitation.POPS_ACROSS_FAULTS,
      by(Set.of(BROKER_FAULT, TIMER_CATCH_UP), POP_CHECKPOINT).within(3).orOverload(),
      "The acknowledgement of a POP is a timer message, for which `PopReviveService` waits 3 s."),
  DROPPED_OFFSETS(
      Limitation.POPS_ACROSS_FAULTS,
      by(DATA_LOSS, UNCOMMITTED_OFFSET, POP_CHECKPOINT).andMasterLoss(),
      "All offsets are in one file, which is rewritten all the time and can be lost as a whole."),
  DELAYS_ACROSS_FAULTS(
      Limitation.DELAYS_ACROSS_FAULTS,
      by(MASTER_LOSS, DELAY_PROGRESS).within(15).orOverload(),
      "The progress of delayed messages is flushed every 10 s (`flushDelayOffsetInterval`), and copied within 15 s."),
  DROPPED_PROGRESS(
      Limitation.DELAYS_ACROSS_FAULTS,
      by(DATA_LOSS, DELAY_PROGRESS).andMasterLoss(),
      "That progress is in one file too."),
  SECOND_COMMITS(
      Limitation.SECOND_COMMITS,
      new Inherent(REPEATED_COMMIT),
      "`EndTransactionProcessor` stores the message for each commit, and the broker may ask after the first."),
  KEYS_AFTER_FAULTS(
      Limitation.KEYS_AFTER_FAULTS,
      by(BROKER_LOSS, KEY_ENTRY),
      "After a crash, `IndexService` drops its last file, and rebuilds only the end of it."),
  KEYS_AFTER_TRUNCATION(
      Limitation.KEYS_AFTER_FAULTS,
      by(Set.of(ELECTION, DATA_LOSS), KEY_INDEX_END),
      "`IndexService` skips messages until a truncated log has its former length."),
  READS_ACROSS_FAULTS(
      Limitation.READS_ACROSS_FAULTS,
      new StaleReads(StaleTime.UNTIL_RECOVERY, Set.of("log", "linearizable-log")),
      "Apache RocketMQ does not guarantee that a read finds every acknowledged message, or the end of a queue, while a master is replaced: one that was deposed may go on answering."),
  READS_BEFORE_INDEXING(
      Limitation.READS_BEFORE_INDEXING,
      new StaleReads(StaleTime.UNTIL_INDEXED, Set.of("log", "linearizable-log")),
      "Apache RocketMQ enters a message into its queue after it has acknowledged it, usually within milliseconds: until then, reads do not find it."),

  // Losses against which the run has no guarantee.
  UNGUARANTEED_LOSS(
      new Unguaranteed(),
      "The configuration may lose data to the fault, and the replicas that it relies on lacked what is missing."),
  UNGUARANTEED_STATE(
      new Unguaranteed(),
      "A fault that may take messages may take settings too, if it damages files or the settings were not synced yet."),
  UNFLUSHED_AT_CRASH(
      new Unguaranteed(),
      "In `explore`: the broker flushes asynchronously, and had less than its flush interval and 5 s."),
  NOTHING_REQUIRED(new Unguaranteed(), "`--require none` waives missing messages.");

  @SuppressWarnings("ImmutableEnumChecker") // its sets are never changed
  final WaiverCondition condition;

  private final String reason;

  /**
   * The trait that a system must declare for the row to hold; null if it holds for every system.
   */
  final @Nullable Limitation limitation;

  Waiver(WaiverCondition condition, String reason) {
    this(null, condition, reason);
  }

  Waiver(@Nullable Limitation limitation, WaiverCondition condition, String reason) {
    this.limitation = limitation;
    this.condition = condition;
    this.reason = reason;
  }

  /** Returns the name of the row in results, such as {@code lost-lock}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns why the anomaly violates no guarantee, in a sentence. */
  public String reason() {
    return reason;
  }

  /** Returns whether the row holds for a system under a requirement. */
  boolean holds(SystemTraits system, Requirement required) {
    return (required != Requirement.KEEPS || compareTo(UNCOMMITTED) < 0)
        && (limitation == null || system.unguaranteed().contains(limitation));
  }

  private static Exposed by(Disruption cause, Risk... risks) {
    return by(Set.of(cause), risks);
  }

  private static Exposed by(Set<Disruption> causes, Risk... risks) {
    return new Exposed(causes, Exposed.NEVER, false, false, Set.of(risks));
  }
}
