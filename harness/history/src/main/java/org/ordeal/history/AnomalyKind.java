package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.text.Labeled;

/**
 * Every anomaly that a check can report: its name in documents, its meaning, and the causes that
 * may waive single occurrences of it where a configuration does not guarantee to survive them.
 *
 * <p>An anomaly without a cause is a failure in every configuration. The names of the constants are
 * part of the stored formats.
 */
public enum AnomalyKind {
  LOST(
      "An acknowledged message that no replica serves and no live log entry holds.",
      LossCause.values()),
  UNREADABLE("An acknowledged message that a live log entry holds and no replica serves."),
  TRUNCATED(
      "A run of offsets that were acknowledged or read and that no replica serves any more.",
      LossCause.values()),
  CONSUMED_THEN_LOST(
      "A message that a consumer received and that is absent or different in the end.",
      LossCause.values()),
  INCONSISTENT_OFFSET("Two values at one offset of one queue.", LossCause.values()),
  NONMONOTONIC_OFFSET(
      "A message sent after another was acknowledged has the smaller offset.", LossCause.values()),
  STALE_READ(
      "A read finds nothing at an offset that had been acknowledged or read before it began.",
      LossCause.values()),
  END_OFFSET_REGRESSION(
      "The end of a queue is smaller than one that was named earlier.", LossCause.values()),
  OFFSET_GAP("An offset below the end of a queue at which no replica has a message."),
  DIVERGENCE("Two replicas serve different values at one offset after the final read."),
  DUPLICATE("One message at two offsets that the client sent once."),
  /** Reported, and no failure: the client itself sent the message more than once. */
  DUPLICATE_BY_CLIENT("One message at two offsets that was sent twice."),
  UNEXPECTED("A value that was read and never sent."),
  ABORTED_READ("A message that was read although its send certainly failed."),
  POLL_SKIP("A consumer skips messages of a queue."),
  NONMONOTONIC_POLL("A consumer's position in a queue goes back."),
  GROUP_OFFSET_REGRESSION(
      "The committed offset of a group went back, or is one that nobody committed.",
      LossCause.values()),
  NEVER_DELIVERED(
      "An acknowledged message that no consumer of a settled group received.", LossCause.values()),
  SKIPPED(
      "A stored message that a group passed over, or whose offset the group had passed before.",
      LossCause.values()),
  ORDER_VIOLATION("Messages of one sharding key delivered out of order."),
  DOUBLE_OWNERSHIP("Two consumers hold one queue under orderly consumption."),
  COMMITTED_MISSING(
      "A message of a committed transaction that is in no queue.", LossCause.values()),
  NEVER_ASKED(
      "An acknowledged half message that nobody decided and the broker never asked about.",
      LossCause.values()),
  UNCOMMITTED_VISIBLE("A message that was read before its transaction was committed."),
  ROLLED_BACK_VISIBLE("A message that was read although its transaction was rolled back."),
  RECALLED_VISIBLE("A timer that was delivered although it was recalled.", LossCause.values()),
  EARLY_DELIVERY("A delayed message or a retry delivered before its time."),

  NOT_LINEARIZABLE("No order of the operations explains what was returned.", LossCause.values()),
  VANISHED(
      "A topic or consumer group that was created and never deleted, and that the leader does not"
          + " know.",
      LossCause.values()),
  RESURRECTED(
      "A topic or consumer group that was deleted and that the leader knows again.",
      LossCause.values()),
  TORN_BATCH(
      "An acknowledged batch of which a queue has only a part, or not in one piece.",
      LossCause.values()),
  UNSERVED_READS("No replica of a group served reads for long while its master was down."),
  /** Looked for in every workload. */
  SKIPPED_BY_TAG(
      "An acknowledged message that a replica serves, but not to the consumer of its tag."),
  NOT_FOUND("A message that a replica serves, but does not find by its id or time."),
  NOT_FOUND_BY_KEY("A message that a replica serves, but does not find by its key."),
  WRONG_ROUTE("A route that gives a topic other queues or permissions than its leader has."),
  GONE_AFTER_RESTART(
      "A message that a replica served in the final read, and not after the closing restart."),
  FORGOTTEN(
      "A setting, an offset or the end of a queue that nobody changed is gone from a replica."),
  /** Looked for in every workload. */
  GARBLED_ANSWER("An answer of a broker or a NameServer that a client cannot decode."),
  /** Found by the verdict itself, in every run whose faults amount to a hold. */
  ACKNOWLEDGED_UNDER_HOLD(
      "A request that was invoked and acknowledged while a disk or a replica that its guarantee needs was held."),

  /** Found by the verdict itself, in every workload. */
  NOT_SERVING("With no fault active, sends were refused for long, or a server ended."),
  /** Found by the verdict itself, in every run on fault disks, and in explorations. */
  NOT_DURABLE(
      "A message that was acknowledged before it was on the disks that its guarantee needs."),

  /** Found in the files that the brokers of Apache RocketMQ leave. */
  DAMAGED_STORE("The files of a broker contradict each other, and no start repairs that."),
  /** Found in crash images only, as are the next two. */
  DOES_NOT_START("A broker ends when it is started on a crash image."),
  HANGS("A broker that was started on a crash image does not answer."),
  /** No fault of the broker's recovery: the images are not its whole store. */
  STORED_ELSEWHERE("A broker on a crash image serves a message that was sent after the crash."),
  /** The first of the anomalies {@linkplain #isOfProgram of a user's program}. */
  CONFLICTING_MEMBERS("Members of a program's group differ in subscriptions, or share an id."),
  UNPROCESSED("A message that a program committed and never processed."),
  UNFINISHED("A message that a program received, and did not finish within the wait."),
  UNCONSUMED("A stored message that a program's group never asked for."),
  DROPPED("A key that a program accepted and never processed."),
  UNACCEPTED("A key that a program processed and never accepted."),
  REPEATED_EFFECT("An effect that must be unique, and that a program had twice for one key."),
  OUT_OF_ORDER("A message that a program processed after a later message of its sequence."),
  CHECK_FAILED("The user's check of a program's data has failed."),

  /** An anomaly of a check that is no part of Ordeal; its summary says what it is. */
  OTHER("An anomaly of a plug-in's own.");

  private final String id;
  private final String meaning;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<LossCause> causes;

  AnomalyKind(String meaning, LossCause... causes) {
    this.id = Labeled.spelling(name());
    this.meaning = meaning;
    this.causes = Set.of(causes);
  }

  /** Returns the name in documents and on the command line, such as {@code lost}. */
  @JsonValue
  public String id() {
    return id;
  }

  /** Returns one sentence: what was seen. */
  public String meaning() {
    return meaning;
  }

  /** Returns the causes that may waive an occurrence; empty where nothing does. */
  public Set<LossCause> causes() {
    return causes;
  }

  /** Returns whether its cause lies in a user's program or its client library, and in no broker. */
  public boolean isOfProgram() {
    return compareTo(CONFLICTING_MEMBERS) >= 0 && this != OTHER;
  }

  /** Returns whether the check of this name, one of Ordeal's own, can report the anomaly. */
  public boolean isReportedBy(String check) {
    boolean log = check.equals("log") || check.equals("durability");
    boolean groups = Set.of("deliveries", "ordered-delivery", "pops").contains(check);
    boolean consumers = groups || check.equals("delay");
    boolean finalReads = log || consumers || check.equals("transactions");
    return switch (this) {
      case LOST -> log || check.equals("ledger");
      case UNREADABLE,
          TRUNCATED,
          NONMONOTONIC_OFFSET,
          STALE_READ,
          END_OFFSET_REGRESSION,
          DUPLICATE_BY_CLIENT ->
          log;
      case DUPLICATE -> log || check.equals("inspection") || check.equals("transactions");
      case CONSUMED_THEN_LOST, ABORTED_READ -> finalReads;
      case INCONSISTENT_OFFSET, OFFSET_GAP, DIVERGENCE ->
          finalReads || check.equals("displacement");
      case UNEXPECTED -> finalReads || check.startsWith("linearizable-");
      case POLL_SKIP, NONMONOTONIC_POLL, GROUP_OFFSET_REGRESSION -> check.equals("consumption");
      case NEVER_DELIVERED -> consumers;

      case SKIPPED -> groups;
      case ORDER_VIOLATION, DOUBLE_OWNERSHIP -> check.equals("ordered-delivery");
      case COMMITTED_MISSING, NEVER_ASKED, UNCOMMITTED_VISIBLE, ROLLED_BACK_VISIBLE ->
          check.equals("transactions");
      case RECALLED_VISIBLE -> check.equals("delay");
      case EARLY_DELIVERY -> List.of("delay", "deliveries").contains(check);
      case NOT_LINEARIZABLE -> check.startsWith("linearizable-");
      case VANISHED, RESURRECTED -> check.equals("existence");
      case ACKNOWLEDGED_UNDER_HOLD -> check.equals("acknowledgements");
      case TORN_BATCH -> check.equals("batches");
      case UNSERVED_READS -> check.equals("read-availability");
      case NOT_DURABLE -> check.equals("exposure");
      case DAMAGED_STORE -> check.equals("stores");
      case SKIPPED_BY_TAG -> check.equals("tags");
      case GARBLED_ANSWER -> check.equals("answers");
      case NOT_FOUND, NOT_FOUND_BY_KEY, WRONG_ROUTE, GONE_AFTER_RESTART, FORGOTTEN ->
          check.equals("inspection");
      case NOT_SERVING, DOES_NOT_START, HANGS, STORED_ELSEWHERE, OTHER -> false;
      case CONFLICTING_MEMBERS, UNPROCESSED, UNFINISHED, UNCONSUMED -> false;
      case DROPPED, UNACCEPTED, REPEATED_EFFECT, OUT_OF_ORDER, CHECK_FAILED -> false;
    };
  }

  /** Finds an anomaly by its name in documents. */
  public static Optional<AnomalyKind> named(String id) {
    return Arrays.stream(values()).filter(kind -> kind.id.equals(id)).findFirst();
  }

  /** Reads a name in a document; that of a plug-in's anomaly is {@link #OTHER}. */
  @JsonCreator
  static AnomalyKind read(String id) {
    return named(id).orElse(OTHER);
  }
}
