package org.ordeal.checks.linearizability.search;

import com.carrotsearch.hppc.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Multisets of kinds, numbered: how often a configuration used which crashed operations. Not
 * thread-safe.
 */
final class UsageVectors {

  /** The empty multiset. */
  static final int NONE = 0;

  private static final int BYTES_EACH = 120;

  private final List<int[]> vectors = new ArrayList<>();
  private final Map<IntArrayList, Integer> numbers = new HashMap<>();
  private final Map<Long, Integer> sums = new HashMap<>();
  private final RemainingBudget limits;

  UsageVectors(RemainingBudget limits) {
    this.limits = limits;
    vectors.add(new int[0]);
  }

  /** Returns how often a kind is in a multiset. */
  int count(int vector, int kind) {

    int count = 0;
    for (int member : vectors.get(vector)) {
      if (member == kind) {
        count++;
      }
    }
    return count;
  }

  /** The multiset with one more of a kind. */
  int plus(int vector, int kind) {
    Long request = ((long) vector << 32) | kind;
    Integer known = sums.get(request);
    if (known != null) {
      return known;
    }
    int[] old = vectors.get(vector);
    int[] sum = Arrays.copyOf(old, old.length + 1);
    sum[old.length] = kind;
    Arrays.sort(sum);
    int number = numbers.computeIfAbsent(IntArrayList.from(sum), added -> vectors.size());
    if (number == vectors.size()) {
      vectors.add(sum);
      limits.take(BYTES_EACH + 28L * sum.length);
    }
    limits.take(BYTES_EACH);

    sums.put(request, number);
    return number;
  }

  /** Returns whether the first multiset lies within the second. */
  boolean within(int small, int large) {
    if (small == large || small == NONE) {
      return true;
    }
    int[] few = vectors.get(small);
    int[] many = vectors.get(large);
    if (few.length >= many.length) {
      return false;
    }
    int at = 0;
    for (int member : few) {
      while (at < many.length && many[at] < member) {
        at++;
      }
      if (at == many.length || many[at] != member) {
        return false;
      }
      at++;
    }
    return true;
  }
}
