package org.ordeal.history.messages;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A set of messages that stays small however many it has. A value such as {@code commit-3#17} names
 * a process and its sequence number, and the set keeps ranges of these numbers. So the messages of
 * one batch are one element. Any other value stands for itself. Not thread-safe.
 */
public final class MessageSet {

  private static final Pattern NUMBERED = Pattern.compile("(?<!\\d)(\\d+[#.])(\\d{1,8})(?!\\d)");

  private final Map<String, BitSet> numbers = new TreeMap<>();

  /** The element for a value; equal for the messages of one batch. */
  public record Id(String sender, int number) {

    /** Returns the element that stands for a value. */
    public static Id of(String value) {
      Matcher numbered = NUMBERED.matcher(value);
      return numbered.find()
          ? new Id(numbered.group(1), Integer.parseInt(numbered.group(2)))
          : new Id(value, 0);
    }
  }

  /** Returns the set of the messages with these values. */
  public static MessageSet of(Iterable<String> values) {
    MessageSet set = new MessageSet();
    values.forEach(value -> set.add(Id.of(value)));
    return set;
  }

  public void add(Id id) {
    bits(id.sender).set(id.number);
  }

  private BitSet bits(String sender) {
    return numbers.computeIfAbsent(sender, any -> new BitSet());
  }

  public boolean contains(Id id) {
    BitSet bits = numbers.get(id.sender);
    return bits != null && bits.get(id.number);
  }

  public void addAll(MessageSet other) {
    other.numbers.forEach((sender, bits) -> bits(sender).or(bits));
  }

  public void removeAll(MessageSet other) {
    other.numbers.forEach((sender, bits) -> bits(sender).andNot(bits));
    numbers.values().removeIf(BitSet::isEmpty);
  }

  /** Returns the form in a history: by sender, the first and the last number of each range. */
  public Map<String, Object> ranges() {
    Map<String, Object> ranges = new TreeMap<>();
    numbers.forEach(
        (sender, bits) -> {
          List<Long> ends = new ArrayList<>();
          int from = bits.nextSetBit(0);
          while (from >= 0) {
            int to = bits.nextClearBit(from);
            ends.addAll(List.of((long) from, to - 1L));
            from = bits.nextSetBit(to);
          }
          ranges.put(sender, ends);
        });
    return ranges;
  }

  /**
   * Reads the form of {@link #ranges}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static MessageSet ofRanges(Map<String, Object> ranges) {
    MessageSet set = new MessageSet();
    ranges.forEach(
        (sender, value) -> {
          if (!(value instanceof List<?> ends) || ends.size() % 2 != 0) {
            throw new IllegalArgumentException(sender);
          }
          for (int i = 0; i < ends.size(); i += 2) {
            if (!(ends.get(i) instanceof Long from && ends.get(i + 1) instanceof Long to)
                || from < 0
                || from > to
                || to > 99_999_999) {
              throw new IllegalArgumentException(sender);
            }
            set.bits(sender).set(from.intValue(), to.intValue() + 1);
          }
        });
    return set;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MessageSet set && numbers.equals(set.numbers);
  }

  @Override
  public int hashCode() {
    return numbers.hashCode();
  }
}
