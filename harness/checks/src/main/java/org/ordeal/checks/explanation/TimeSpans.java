package org.ordeal.checks.explanation;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A union of closed intervals, in nanoseconds. Not thread-safe. */
public final class TimeSpans {
  /** The ends of disjoint intervals, by their starts. */
  private final TreeMap<Long, Long> ends = new TreeMap<>();

  void add(long from, long to) {
    NavigableMap<Long, Long> joined = overlapping(from, to);
    long start = joined.isEmpty() ? from : Math.min(from, joined.firstKey());
    long end = joined.isEmpty() ? to : Math.max(to, joined.lastEntry().getValue());
    joined.clear();
    ends.put(start, end);
  }

  void addAll(TimeSpans others) {
    others.ends.forEach(this::add);
  }

  private NavigableMap<Long, Long> overlapping(long from, long to) {
    Map.Entry<Long, Long> before = ends.floorEntry(from);
    long start = before != null && before.getValue() >= from ? before.getKey() : from;
    return start > to ? new TreeMap<>() : ends.subMap(start, true, to, true);
  }

  /** Returns whether an interval began by {@code to} and lasted until {@code from}. */
  public boolean overlaps(long from, long to) {
    return !overlapping(from, to).isEmpty();
  }

  /** Counts the intervals between two times, each once more for every full period of its length. */
  public long count(long from, long to, long period) {
    return overlapping(from, to).entrySet().stream()
        .mapToLong(span -> Math.min(to, span.getValue()) - Math.max(from, span.getKey()))
        .map(length -> 1 + Math.max(0, length) / period)
        .sum();
  }

  /** Returns the last moment in an interval up to a time; 0 if there is none. */
  public long last(long until) {
    Map.Entry<Long, Long> span = ends.floorEntry(until);
    return span == null ? 0 : Math.min(until, span.getValue());
  }

  /** Returns the first moment in an interval between two times; {@code to} if there is none. */
  public long first(long from, long to) {
    return overlaps(from, to) ? Math.max(from, overlapping(from, to).firstKey()) : to;
  }
}
