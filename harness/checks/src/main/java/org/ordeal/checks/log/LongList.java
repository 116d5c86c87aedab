package org.ordeal.checks.log;

import java.util.Arrays;

/** Longs, as many as come. */
public final class LongList {

  private long[] items = new long[16];
  private int size;

  public void add(long item) {
    if (size == items.length) {
      items = Arrays.copyOf(items, Math.multiplyExact(size, 2));
    }
    items[size++] = item;
  }

  public long get(int i) {
    return items[i];
  }

  public int size() {
    return size;
  }

  /** Returns how many items are less than a value; the items must be strictly ascending. */
  public int countBelow(long value) {
    int at = Arrays.binarySearch(items, 0, size, value);
    return at < 0 ? -at - 1 : at;
  }
}
