package org.ordeal.faults.disk.trace;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from numbers that are not negative, such as those of pages. It is a radix tree
 * with path copying (Driscoll et al., "Making Data Structures Persistent", 1989), so that thousands
 * of versions share their memory.
 */
@SuppressWarnings("unchecked") // leaves hold only values
public final class PageMap<T> {
  private static final int BITS = 4;
  private static final int WIDTH = 1 << BITS;

  private final @Nullable Object root;

  /** The number of bits of a key that the tree covers. */
  private final int height;

  /** An empty map. */
  public PageMap() {
    this(null, 0);
  }

  private PageMap(@Nullable Object root, int height) {
    this.root = root;
    this.height = height;
  }

  /** Returns the value of a key, or null. */
  public @Nullable T get(long key) {
    Object node = key >>> height == 0 ? root : null;
    for (int shift = height - BITS; shift >= 0 && node != null; shift -= BITS) {
      node = ((Object[]) node)[(int) (key >>> shift) & (WIDTH - 1)];
    }
    return (T) node;
  }

  /** Returns the map with another value of a key; null removes it. */
  public PageMap<T> with(long key, @Nullable T value) {
    return key >>> height == 0
        ? new PageMap<>(with(root, height, key, value), height)
        : new PageMap<T>(with(null, BITS, 0, root), height + BITS).with(key, value);
  }

  private static @Nullable Object with(
      @Nullable Object node, int height, long key, @Nullable Object value) {
    if (height == 0) {
      return value;
    }
    @Nullable Object[] copy = node == null ? new Object[WIDTH] : ((Object[]) node).clone();
    int index = (int) (key >>> (height - BITS)) & (WIDTH - 1);
    copy[index] = with(copy[index], height - BITS, key, value);
    return copy;
  }

  /** Returns a copy of the entries, in the order of their keys. */
  public Map<Long, T> entries() {
    Map<Long, T> entries = new LinkedHashMap<>();
    collect(root, height, 0, entries);
    return entries;
  }

  private void collect(@Nullable Object node, int bits, long key, Map<Long, T> entries) {
    if (node != null && bits == 0) {
      entries.put(key, (T) node);
    } else if (node != null) {
      for (int i = 0; i < WIDTH; i++) {
        collect(((Object[]) node)[i], bits - BITS, key << BITS | i, entries);
      }
    }
  }
}
