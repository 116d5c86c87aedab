package org.ordeal.simulation.kernel;

/**
 * Counts the uses of each key in the present window of time. It is a table with open addressing,
 * whose entries of earlier windows count as free: each lock of a program passes here.
 */
final class WindowCounts {

  /** A slot has the key, the window plus one, and the count. */
  private static final int WORDS = 3;

  private long[] table = new long[WORDS << 10];
  private int mask = (1 << 10) - 1;
  private long stamp;
  private int used;

  /** Returns how often a key was used before in a window. Windows must come in their order. */
  long next(long key, long window) {
    if (stamp != window + 1) {
      stamp = window + 1;
      used = 0;
    }
    int slot = slotOf(key);
    if (table[slot + 1] == stamp) {
      return table[slot + 2]++;
    }
    put(slot, key, 1);
    if (2 * ++used > mask) {
      grow();
    }
    return 0;
  }

  private int slotOf(long key) {
    int index = Long.hashCode(key) & mask;
    while (table[WORDS * index + 1] == stamp && table[WORDS * index] != key) {
      index = (index + 1) & mask;
    }
    return WORDS * index;
  }

  private void put(int slot, long key, long count) {
    table[slot] = key;
    table[slot + 1] = stamp;
    table[slot + 2] = count;
  }

  private void grow() {
    long[] old = table;
    table = new long[2 * old.length];
    mask = 2 * mask + 1;
    for (int slot = 0; slot < old.length; slot += WORDS) {
      if (old[slot + 1] == stamp) {
        put(slotOf(old[slot]), old[slot], old[slot + 2]);
      }
    }
  }
}
