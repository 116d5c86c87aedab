package org.ordeal.verdict.guarantee;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Things that last from one time to another, both included. Finding those that overlap a time takes
 * a binary search and a step for each, as long as no interval spans many others. Immutable.
 */
final class Intervals<T> {
  private final List<T> byStart;
  private final long[] starts;
  private final long[] ends;

  /** The latest end up to each position. */
  private final long[] reach;

  Intervals(List<T> all, ToLongFunction<T> start, ToLongFunction<T> end) {
    byStart = all.stream().sorted(Comparator.comparingLong(start)).toList();
    starts = byStart.stream().mapToLong(start).toArray();
    ends = byStart.stream().mapToLong(end).toArray();
    reach = ends.clone();
    for (int i = 1; i < reach.length; i++) {
      reach[i] = Math.max(reach[i], reach[i - 1]);
    }
  }

  /** Returns those that have a moment in common with a time, in order of their starts. */
  List<T> overlapping(long from, long to) {
    int low = 0;
    for (int high = reach.length; low < high; ) {
      int middle = (low + high) >>> 1;
      if (reach[middle] < from) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    List<T> found = new ArrayList<>();
    for (int i = low; i < starts.length && starts[i] <= to; i++) {
      if (ends[i] >= from) {
        found.add(byStart.get(i));
      }
    }
    return found;
  }
}
