package org.ordeal.checks.explanation;

import com.carrotsearch.hppc.LongArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** A union of closed intervals, in nanoseconds. Not thread-safe. */
public final class TimeSpans {
  /** The disjoint intervals, in order. */
  private final LongArrayList starts = new LongArrayList();

  private final LongArrayList ends = new LongArrayList();

  public void add(long from, long to) {

    long start = overlaps(from, from) ? starts.get(floor(from)) : from;
    long end = endOf(to);
    int first = firstLasting(from);
    int after = Math.max(first, floor(to) + 1);
    starts.removeRange(first, after);
    ends.removeRange(first, after);
    starts.insert(first, start);
    ends.insert(first, end);
  }

  void addAll(TimeSpans others) {
    IntStream.range(0, others.starts.size())
        .forEach(i -> add(others.starts.get(i), others.ends.get(i)));
  }

  /** Returns the index of the last interval that began by a time; -1 if there is none. */
  private int floor(long nanos) {
    int found = Arrays.binarySearch(starts.buffer, 0, starts.size(), nanos);
    return found >= 0 ? found : -found - 2;
  }

  /** Returns the index of the first interval that lasted until a time, or else their number. */
  private int firstLasting(long nanos) {
    return floor(nanos) + (overlaps(nanos, nanos) ? 0 : 1);
  }

  /** Returns whether an interval began by {@code to} and lasted until {@code from}. */
  public boolean overlaps(long from, long to) {
    int last = floor(to);
    return last >= 0 && ends.get(last) >= from;
  }

  /** Returns the end of the interval around a time; that time if it lies in none. */
  public long endOf(long nanos) {
    return overlaps(nanos, nanos) ? ends.get(floor(nanos)) : nanos;
  }

  /** Returns whether the intervals cover more than a quarter of a time. */
  public boolean coversQuarter(long from, long to) {
    long covered = 0;
    for (int i = firstLasting(from); i <= floor(to); i++) {
      covered += Math.min(to, ends.get(i)) - Math.max(from, starts.get(i));
    }
    return from < to && covered > (to - from) / 4;
  }

  /** Returns the last moment in an interval up to a time; 0 if there is none. */
  public long last(long until) {
    int last = floor(until);
    return last < 0 ? 0 : Math.min(until, ends.get(last));
  }

  /** Returns the first moment in an interval between two times; {@code to} if there is none. */
  public long first(long from, long to) {
    return overlaps(from, to) ? Math.max(from, starts.get(firstLasting(from))) : to;
  }

  /** Maps the start and the end of each span, in the order of time. */
  public <T> List<T> map(BiFunction<Long, Long, T> span) {
    return IntStream.range(0, starts.size())
        .mapToObj(i -> span.apply(starts.get(i), ends.get(i)))
        .toList();
  }
}
