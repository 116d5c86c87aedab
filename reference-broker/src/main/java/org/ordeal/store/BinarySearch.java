package org.ordeal.store;

import java.io.IOException;

/** Binary search over entries that are read from files. */
public final class BinarySearch {
  /** A condition on the entry at an index: false up to some index, and true from there on. */
  public interface EntryCondition {
    boolean holds(long index) throws IOException;
  }

  private BinarySearch() {}

  /** Returns the first index in {@code [low, high)} where the condition holds, or {@code high}. */
  public static long first(long low, long high, EntryCondition condition) throws IOException {
    while (low < high) {
      var middle = (low + high) >>> 1;
      if (condition.holds(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
