package org.ordeal.checks.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.typed.IndexedMessage;

/**
 * The state of each message as far as one {@link LogPass} has come, in parallel arrays by {@link
 * IndexedMessage#number}.
 */
final class ValueRecords {

  /** Bits of {@link #flags}. */
  static final int SENT = 1;

  static final int ACKNOWLEDGED = 1 << 1;
  static final int WEAKER = 1 << 2;
  static final int FAILED = 1 << 3;

  static final int CONSUMED = 1 << 5;
  static final int IN_FINAL_READ = 1 << 6;
  static final int IN_FILES = 1 << 7;
  static final int DUPLICATE = 1 << 8;
  static final int SENT_TWICE = 1 << 9;

  /** Neither served nor undecided at the end. */
  static final int GONE = 1 << 10;

  /** A node told of it after it had told of a message that leaves no place for this one. */
  static final int AGAINST_OWN_LOG = 1 << 11;

  static final int NONE = -1;

  final List<IndexedMessage> messages;

  final short[] flags;

  /** Number of the queue it was sent to. */
  final int[] queue;

  /** Position of its invocation. */
  final int[] sentAt;

  /** Position of its completion. */
  final int[] endedAt;

  /** Offset that its acknowledgement named. */
  final long[] ackOffset;

  /** Largest offset acknowledged in its queue before it was invoked. */
  final long[] after;

  /** Offset of the first read. */
  final long[] seenOffset;

  final int[] seenQueue;

  /** Position of that read. */
  final int[] seenAt;

  /** Position of the last read that returned it. */
  final int[] lastSeenAt;

  /** First round of final reads that returned it. */
  final int[] round;

  /** Position of the first event that shows it gone since it was last read. */
  final int[] missedAt;

  /** The nodes that acknowledged or returned it during the load, a bit for each. */
  private final long[] nodes;

  private final Map<String, Integer> nodeNumbers = new HashMap<>();

  ValueRecords(List<IndexedMessage> messages) {
    this.messages = messages;
    flags = new short[size()];
    nodes = new long[size()];
    queue = ints(NONE);
    sentAt = ints(NONE);
    endedAt = ints(NONE);
    seenQueue = ints(NONE);
    seenAt = ints(NONE);
    lastSeenAt = ints(NONE);
    round = ints(Integer.MAX_VALUE);
    missedAt = ints(Integer.MAX_VALUE);
    ackOffset = Arrays.stream(queue).asLongStream().toArray();
    after = ackOffset.clone();
    seenOffset = ackOffset.clone();
  }

  private int[] ints(int initial) {
    int[] column = new int[size()];
    Arrays.fill(column, initial);
    return column;
  }

  /**
   * Notes that a node acknowledged or returned a value. One without a name may be any.
   *
   * @param contradicted values that cannot stand in one log with it, or {@link OffsetTable#NOTHING}
   */
  void toldBy(int number, @Nullable String name, int... contradicted) {
    // Nodes beyond the 64th share bits, so that they are taken for one.
    long node =
        name == null ? -1 : 1L << nodeNumbers.computeIfAbsent(name, added -> nodeNumbers.size());
    nodes[number] |= node;
    for (int other : contradicted) {
      if (other != OffsetTable.NOTHING && other != number && (nodes[other] & node) != 0) {
        set(number, AGAINST_OWN_LOG);
      }
    }
  }

  /** Returns whether only nodes told of a value that had told of none which it contradicts. */
  boolean isOfAnotherLog(int number) {
    return nodes[number] != 0 && !has(number, AGAINST_OWN_LOG);
  }

  int size() {
    return messages.size();
  }

  /** The value with this number. */
  Object value(int number) {
    return messages.get(number).recorded();
  }

  boolean has(int number, int flag) {
    return (flags[number] & flag) != 0;
  }

  /** Returns whether any read returned it. */
  boolean seen(int number) {
    return (flags[number] & (CONSUMED | IN_FINAL_READ)) != 0;
  }

  void set(int number, int flag) {
    flags[number] |= (short) flag;
  }

  /** Bytes that the table takes, roughly. */
  long bytes() {
    return size() * 72L;
  }
}
