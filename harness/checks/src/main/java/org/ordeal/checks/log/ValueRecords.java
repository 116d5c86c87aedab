package org.ordeal.checks.log;

import com.carrotsearch.hppc.LongIntHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything known of each value, by number, in parallel arrays. Values of the form {@code
 * "process.sequence"} and whole numbers are kept as one long; others as they are.
 */
final class ValueRecords {

  /** Bits of {@link #flags}. */
  static final int SENT = 1;

  static final int ACKNOWLEDGED = 1 << 1;
  static final int WEAKER = 1 << 2;
  static final int FAILED = 1 << 3;
  static final int INFO = 1 << 4;
  static final int CONSUMED = 1 << 5;
  static final int DRAINED = 1 << 6;
  static final int IN_FILES = 1 << 7;
  static final int DUPLICATE = 1 << 8;
  static final int SENT_TWICE = 1 << 9;

  /** Neither served nor undecided at the end. */
  static final int GONE = 1 << 10;

  /** A node told of it after it had told of a message that leaves no place for this one. */
  static final int AGAINST_OWN_LOG = 1 << 11;

  static final int NONE = -1;

  /** Marks a value of a history before version 2, which has a dot between its numbers. */
  private static final long WITH_DOT = 1L << 62;

  private static final byte NUMBERED = 0;
  private static final byte WHOLE = 1;
  private static final byte OTHER = 2;

  private final LongIntHashMap numbered = new LongIntHashMap();
  private final LongIntHashMap whole = new LongIntHashMap();
  private final Map<Object, Integer> other = new HashMap<>();
  private final List<Object> others = new ArrayList<>();
  private int size;

  private byte[] kind = new byte[1024];
  private long[] key = new long[1024];
  short[] flags = new short[1024];

  /** Number of the queue it was sent to. */
  int[] queue = new int[1024];

  /** Position of its invocation. */
  int[] sentAt = new int[1024];

  /** Position of its completion. */
  int[] endedAt = new int[1024];

  /** Offset that its acknowledgement named. */
  long[] ackOffset = new long[1024];

  /** Largest offset acknowledged in its queue before it was invoked. */
  long[] after = new long[1024];

  /** Offset of the first read. */
  long[] seenOffset = new long[1024];

  int[] seenQueue = new int[1024];

  /** Position of that read. */
  int[] seenAt = new int[1024];

  /** Position of the last read that returned it. */
  int[] lastSeenAt = new int[1024];

  /** First round of drains that returned it. */
  byte[] round = new byte[1024];

  /** Position of the first event that shows it gone since it was last read. */
  int[] missedAt = new int[1024];

  /** The nodes that acknowledged or returned it during the load, a bit for each. */
  private long[] nodes = new long[1024];

  private final Map<String, Integer> nodeNumbers = new HashMap<>();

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
    return size;
  }

  /** The number of a value, given to it now if it is new. */
  int number(Object value) {
    byte itsKind = OTHER;
    long itsKey = 0;
    if (value instanceof Long number) {
      itsKind = WHOLE;
      itsKey = number;
    } else if (value instanceof String text) {
      itsKey = parse(text);
      itsKind = itsKey >= 0 ? NUMBERED : OTHER;
    }
    int found =
        switch (itsKind) {
          case NUMBERED -> numbered.getOrDefault(itsKey, NONE);
          case WHOLE -> whole.getOrDefault(itsKey, NONE);
          default -> other.getOrDefault(value, NONE);
        };
    if (found != NONE) {
      return found;
    }
    int number = add(itsKind, itsKey);
    switch (itsKind) {
      case NUMBERED -> numbered.put(itsKey, number);
      case WHOLE -> whole.put(itsKey, number);
      default -> {
        key[number] = others.size();
        others.add(value);
        other.put(value, number);
      }
    }
    return number;
  }

  /** {@code "process#sequence"} as one long, or -1 where the text is anything else. */
  private static long parse(String text) {
    int dot = Math.max(text.indexOf('#'), text.indexOf('.'));
    if (dot < 1 || dot > 9 || text.length() - dot < 2 || text.length() - dot > 10) {
      return -1;
    }
    long left = digits(text, 0, dot);
    long right = digits(text, dot + 1, text.length());
    long older = text.charAt(dot) == '.' ? WITH_DOT : 0;
    return left < 0 || right < 0 ? -1 : older | left << 32 | right;
  }

  private static long digits(String text, int from, int to) {
    if (text.charAt(from) == '0' && to > from + 1) {
      return -1;
    }
    long number = 0;
    for (int i = from; i < to; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      number = number * 10 + digit;
    }
    return number;
  }

  private int add(byte itsKind, long itsKey) {
    if (size == key.length) {
      int slots = Math.multiplyExact(size, 2);
      kind = Arrays.copyOf(kind, slots);
      key = Arrays.copyOf(key, slots);
      flags = Arrays.copyOf(flags, slots);
      queue = Arrays.copyOf(queue, slots);
      sentAt = Arrays.copyOf(sentAt, slots);
      endedAt = Arrays.copyOf(endedAt, slots);
      ackOffset = Arrays.copyOf(ackOffset, slots);
      after = Arrays.copyOf(after, slots);
      seenOffset = Arrays.copyOf(seenOffset, slots);
      seenQueue = Arrays.copyOf(seenQueue, slots);
      seenAt = Arrays.copyOf(seenAt, slots);
      lastSeenAt = Arrays.copyOf(lastSeenAt, slots);
      round = Arrays.copyOf(round, slots);
      missedAt = Arrays.copyOf(missedAt, slots);
      nodes = Arrays.copyOf(nodes, slots);
    }
    int number = size++;
    kind[number] = itsKind;
    key[number] = itsKey;
    queue[number] = NONE;
    sentAt[number] = NONE;
    endedAt[number] = NONE;
    ackOffset[number] = NONE;
    after[number] = NONE;
    seenOffset[number] = NONE;
    seenQueue[number] = NONE;
    seenAt[number] = NONE;
    lastSeenAt[number] = NONE;
    round[number] = Byte.MAX_VALUE;
    missedAt[number] = Integer.MAX_VALUE;
    return number;
  }

  /** The value with this number. */
  Object value(int number) {
    return switch (kind[number]) {
      case NUMBERED ->
          (key[number] % WITH_DOT >>> 32)
              + (key[number] < WITH_DOT ? "#" : ".")
              + (int) key[number];
      case WHOLE -> key[number];
      default -> others.get((int) key[number]);
    };
  }

  boolean has(int number, int flag) {
    return (flags[number] & flag) != 0;
  }

  /** Returns whether a read or a drain returned it. */
  boolean seen(int number) {
    return (flags[number] & (CONSUMED | DRAINED)) != 0;
  }

  void set(int number, int flag) {
    flags[number] |= (short) flag;
  }

  /** Bytes that the table takes, roughly. */
  long bytes() {
    return key.length * 72L + size * 24L + others.size() * 150L;
  }
}
