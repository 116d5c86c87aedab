package org.ordeal.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * The words for operations on queues seen as logs; see the package description for their values.
 */
public final class LogOperations {

  /** Append a value; ok value {@code [offset, value]}. {@code append} means the same. */
  public static final String SEND = "send";

  /**
   * A send of a producer with Apache's defaults. Only its times count; no check reads its message.
   */
  public static final String DEFAULT_SEND = "default-send";

  /** Other name of {@link #SEND}. */
  public static final String APPEND = "append";

  /** Read one offset of the leader; ok value {@code [offset, value]}, null beyond the end. */
  public static final String READ = "read";

  /** Ask the leader for the end; ok value one past the last offset. */
  public static final String MAX_OFFSET = "max-offset";

  /** Read on from an offset; ok value a list of {@code [offset, value]}, maybe empty. */
  public static final String POLL = "poll";

  /** Commit a consumer group's offset. */
  public static final String COMMIT = "commit";

  /** Ask for a consumer group's offset; ok value the offset, or null where none was committed. */
  public static final String COMMITTED = "committed";

  /** Read on from an offset of one node, at the end; ok value a list of {@code [offset, value]}. */
  public static final String FINAL_READ = "drain";

  /**
   * One node was read to its end. Invocation value {@code [min, end]} as the node names them, or
   * null; ok value {@code [min, end]} as it serves them. A {@code fail} with an error that begins
   * with {@link #ENDS_SHORT} was read to its end as well.
   */
  public static final String FINAL_READ_END = "drain-end";

  /**
   * As {@link #FINAL_READ}, between two faults of a series, where it may begin at the end of the
   * last one; or after the closing restart of all brokers.
   */
  public static final String ROUND_READ = "review";

  /**
   * As {@link #FINAL_READ_END}, of a {@link #ROUND_READ}; {@code min} is the offset at which it
   * began.
   */
  public static final String ROUND_READ_END = "review-end";

  /**
   * Ask a NameServer for the route of every topic, until each leads to the leaders. The error of a
   * {@code fail} says which one does not, or begins with {@link #UNANSWERED}. The ok value lists
   * the topics whose routes still had other queues or permissions than their leader; null for none.
   */
  public static final String ROUTES = "routes";

  /**
   * Look for the message at an offset of one node by another path; ok value {@code [path, wanted,
   * found]}, see {@link Lookup}. The error of a {@code fail} begins with {@link #UNANSWERED}.
   */
  public static final String LOOKUP = "lookup";

  /**
   * Ask one node for state that no client changes; ok value: texts by what they describe. The error
   * of a {@code fail} begins with {@link #UNANSWERED}.
   */
  public static final String IDLE_STATE = "idle-state";

  /**
   * Key of an {@link #IDLE_STATE} that has the committed offsets, by {@code TOPIC@GROUP/QUEUE}. A
   * run asks once the idle cluster has had the time to store and copy its progress, and again after
   * the closing restart.
   */
  public static final String PROGRESS = "progress";

  /**
   * Follows the id in the value of a damaged message, before the parts that its reader found wrong.
   */
  public static final String DIFFERS_IN = AnomalyDetails.DIFFERS_IN;

  /** Topic of the old messages with which a log begins, and the group that had read some. */
  public static final String PAST = "ordeal-past";

  /** Pull from a follower beyond its end; ok value {@code [asked, offset to go on at]}. */
  public static final String PULL_AHEAD = "pull-ahead";

  /**
   * Consumption from an expired offset; ok value {@code [request, oldest offset, offset of the
   * first message or -1]}.
   */
  public static final String READ_BEHIND = "read-behind";

  /**
   * The record of an answer that a client could not decode, beside the operation that asked for it.
   * The key is the queue and the value the offset, where they are known. It ends with {@code fail},
   * whose error names the request and the damage.
   */
  public static final String GARBLED_ANSWER = "garbled-answer";

  private static final Set<String> INSPECTIONS =
      Set.of(ROUTES, LOOKUP, IDLE_STATE, PULL_AHEAD, READ_BEHIND);

  /** The error, also of an {@code ok}, of a poll that only compares a follower begins with this. */
  public static final String BESIDE_MASTER = "beside the master";

  /** The error of an inspection that learned nothing begins with this. */
  public static final String UNANSWERED = "unanswered: ";

  /** Paths to a message. Wanted is its value, and found a list of values, unless said otherwise. */
  public enum Lookup {
    /** A key that the application has set. */
    KEY,
    /** The id that the client has made. */
    UNIQUE_KEY,
    /** The id that the broker has made, which is a position in its log. */
    ID,
    /**
     * Wanted is its store time in milliseconds; found are those of the message before the offset
     * that the node names, and of the one at it, each -1 where there is none.
     */
    TIME;

    /** Returns whether a broker needs its index of keys for it. */
    public boolean usesKeyIndex() {
      return this == KEY || this == UNIQUE_KEY;
    }

    /** Returns the path as part of a sentence. */
    public String describe() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Values that a node's log holds, as its files show; ok value a list of them. */
  public static final String FOUND_IN_FILES = "found-in-files";

  /**
   * The error of a {@code drain-end} begins with this where the node answered, and its queue ends
   * before that of another replica: the node has nothing more, and is not a whole replica.
   */
  public static final String ENDS_SHORT = "ends short: ";

  /**
   * The error of an {@code ok} final read begins with this where the node served messages, but not
   * to the consumers of their tags. Their offsets follow, separated by spaces.
   */
  public static final String SKIPPED_BY_TAG = "skipped by tag: ";

  /** The error of an {@code info} send that was acknowledged weakly begins with this. */
  public static final String WEAKER = "weaker acknowledgement: ";

  /**
   * Returns whether an operation of this name belongs to a per-round read, which checks do not see.
   */
  public static boolean isRoundRead(String f) {
    return f.equals(ROUND_READ) || f.equals(ROUND_READ_END);
  }

  /** Returns whether an operation of this name belongs to a per-round read or to an inspection. */
  public static boolean inspects(String f) {
    return isRoundRead(f) || INSPECTIONS.contains(f);
  }

  /** Returns whether an operation of this name appends. */
  public static boolean appends(String f) {
    return f.equals(SEND) || f.equals(APPEND);
  }

  /**
   * Returns whether an operation of this name succeeds just if the object can be written: not cas.
   */
  public static boolean writes(String f) {
    return appends(f) || f.equals("write");
  }

  /**
   * Finds the broker group of a queue, whose key is {@code TOPIC-GROUP-NUMBER}. Names of topics and
   * groups may have hyphens, and may contain one another.
   *
   * @param groups names of all groups
   * @return empty where the key names none of them
   */
  public static Optional<String> groupOf(String key, Collection<String> groups) {
    String named = "-" + key.replaceFirst("-\\d+$", "");
    Comparator<String> byLength = Comparator.comparingInt(String::length);
    return groups.stream()
        .filter(group -> key.equals(group) || named.endsWith("-" + group))
        .max(byLength)
        .or(() -> groups.stream().filter(group -> key.contains("-" + group + "-")).max(byLength));
  }

  private LogOperations() {}
}
