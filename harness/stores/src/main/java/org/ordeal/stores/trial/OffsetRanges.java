package org.ordeal.stores.trial;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of offsets, in memory that grows only with its gaps. For one thread. */
public final class OffsetRanges {
  /** The open end of each range, by its first offset. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  /** Returns the set that {@link #toString} has described. */
  public static OffsetRanges parse(String text) {
    OffsetRanges parsed = new OffsetRanges();
    for (String range : text.split(" ", -1)) {
      int dash = range.indexOf('-');
      if (dash > 0) {
        parsed.ranges.put(
            Long.valueOf(range.substring(0, dash)), Long.valueOf(range.substring(dash + 1)));
      }
    }
    return parsed;
  }

  /** Returns whether the set has an offset. */
  public boolean contains(long offset) {
    Map.Entry<Long, Long> range = ranges.floorEntry(offset);
    return range != null && offset < range.getValue();
  }

  /** Returns the number of offsets. */
  public long size() {
    return ranges.entrySet().stream().mapToLong(range -> range.getValue() - range.getKey()).sum();
  }

  void add(long offset) {
    Map.Entry<Long, Long> below = ranges.floorEntry(offset);
    if (below == null || below.getValue() <= offset) {
      Long above = ranges.remove(offset + 1);
      ranges.put(
          below != null && below.getValue() == offset ? below.getKey() : offset,
          above == null ? offset + 1 : above);
    }
  }

  @Override
  public String toString() {
    return ranges.entrySet().stream()
        .map(range -> range.getKey() + "-" + range.getValue())
        .collect(joining(" "));
  }
}
