package org.ordeal.checks.explanation;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** A union of closed intervals, in nanoseconds. Not thread-safe. */
public final class TimeSpans {
  /** The end of each disjoint interval, by its start. */
  private final NavigableMap<Long, Long> spans = new TreeMap<>();

  public void add(long from, long to) {

    long start = startOf(from);
    long end = endOf(to);
    spans.subMap(start, false, Math.max(start, to), true).clear();
    spans.merge(start, end, Math::max);
  }

  void addAll(TimeSpans others) {
    others.spans.forEach(this::add);
  }

  private long startOf(long nanos) {
    return overlaps(nanos, nanos) ? spans.floorKey(nanos) : nanos;
  }

  /** Returns whether an interval began by {@code to} and lasted until {@code from}. */
  public boolean overlaps(long from, long to) {
    var last = spans.floorEntry(to);
    return last != null && last.getValue() >= from;
  }

  /** Returns the end of the interval around a time; that time if it lies in none. */
  public long endOf(long nanos) {
    return overlaps(nanos, nanos) ? spans.floorEntry(nanos).getValue() : nanos;
  }

  /** Returns whether the intervals cover more than a quarter of a time. */
  public boolean coversQuarter(long from, long to) {
    long covered = 0;
    for (var span : spans.subMap(startOf(from), Math.max(from, to)).entrySet()) {
      covered += Math.min(to, span.getValue()) - Math.max(from, span.getKey());
    }
    return from < to && covered > (to - from) / 4;
  }

  /** Returns the last moment in an interval up to a time; 0 if there is none. */
  public long last(long until) {
    var last = spans.floorEntry(until);
    return last == null ? 0 : Math.min(until, last.getValue());
  }

  /** Returns the first moment in an interval between two times; {@code to} if there is none. */
  public long first(long from, long to) {
    return overlaps(from, to) ? Math.max(from, spans.ceilingKey(startOf(from))) : to;
  }

  /** Maps the start and the end of each span, in the order of time. */
  public <T> List<T> map(BiFunction<Long, Long, T> span) {
    return spans.entrySet().stream().map(one -> span.apply(one.getKey(), one.getValue())).toList();
  }
}
