package org.ordeal.history;

import java.util.Map;

/**
 * Outcomes of the messages of a run.
 *
 * <p>Each acknowledged message is in one of five classes: served by every replica, served by some
 * of them, unreadable, lost or undecided.
 *
 * @param attempted sends that were invoked
 * @param acknowledged sends answered {@code SEND_OK}
 * @param weaker sends answered with a weaker acknowledgement ({@code FLUSH_DISK_TIMEOUT} and the
 *     like)
 * @param failed sends that certainly stored nothing
 * @param indeterminate sends of unknown outcome
 * @param partlyServed acknowledged messages that some replicas serve and others do not
 * @param lost acknowledged messages that no replica serves and no live log entry holds
 * @param unreadable acknowledged messages that a live log entry holds and no replica serves
 * @param undecided acknowledged messages of which the run cannot tell the class
 * @param duplicated messages at more than one offset
 * @param recovered indeterminate sends that turned up
 * @param unexpected messages read but never sent
 * @param divergent (queue, offset) pairs that two replicas serve differently after the final read
 */
public record MessageCounts(
    long attempted,
    long acknowledged,
    long weaker,
    long failed,
    long indeterminate,
    long partlyServed,
    long lost,
    long unreadable,
    long undecided,
    long duplicated,
    long recovered,
    long unexpected,
    long divergent) {

  /** Name of the count of acknowledged messages that only some replicas serve. */
  public static final String PARTLY_SERVED = "partly-served";

  /**
   * Name of the count of those {@linkplain #PARTLY_SERVED partly served} messages that the last
   * known leader of their group does not serve, so that its consumers do not get them.
   */
  public static final String FOLLOWER_ONLY = "follower-only";

  /** Name of the count of messages that a broker held back and then stored more than once. */
  public static final String SECOND_COPIES = "second-copies";

  /** Name of the count of acknowledged messages of unknown class. */
  public static final String UNDECIDED = "undecided";

  /**
   * Makes the counts that a check reports.
   *
   * @param counts the counts of a {@link CheckResult}, by name; one that is absent is 0
   */
  public static MessageCounts of(Map<String, Long> counts) {
    return new MessageCounts(
        counts.getOrDefault("attempted", 0L),
        counts.getOrDefault("acknowledged", 0L),
        counts.getOrDefault("weaker", 0L),
        counts.getOrDefault("failed", 0L),
        counts.getOrDefault("indeterminate", 0L),
        counts.getOrDefault(PARTLY_SERVED, 0L),
        counts.getOrDefault(AnomalyKind.LOST.id(), 0L),
        counts.getOrDefault(AnomalyKind.UNREADABLE.id(), 0L),
        counts.getOrDefault(UNDECIDED, 0L),
        Math.max(
            counts.getOrDefault(AnomalyKind.DUPLICATE.id(), 0L),
            counts.getOrDefault(SECOND_COPIES, 0L)),
        counts.getOrDefault("unseen-recovered", 0L),
        counts.getOrDefault(AnomalyKind.UNEXPECTED.id(), 0L),
        counts.getOrDefault(AnomalyKind.DIVERGENCE.id(), 0L));
  }

  /**
   * Returns how many acknowledged messages every replica serves; below 0 where the classes do not
   * add up.
   */
  public long served() {
    return acknowledged - partlyServed - lost - unreadable - undecided;
  }
}
