package org.ordeal.suite.search;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The trials whose comparison has no quick answer. An intermittent symptom can need 72 tries, so
 * these trials take turns, and get one try for each try that a new trial gets. Not thread-safe.
 *
 * @param <T> a trial
 */
final class WaitingTrials<T> {
  /** Each keeps its run on the disk. */
  private static final int MAX_WAITING = 32;

  /** No two turns of a search have the same number. */
  private final Map<Integer, T> byTurn = new TreeMap<>();

  private int turns;
  private int owedTries;

  /** Puts a trial at the end of the queue. */
  void add(T trial) {
    byTurn.put(turns++, trial);
  }

  /** Removes the trial of a turn that begins. */
  T take(int turn) {
    owedTries = Math.max(0, owedTries - 1);
    return Objects.requireNonNull(byTurn.remove(turn));
  }

  /** Counts a try of a new trial. */
  void earn() {
    owedTries = byTurn.isEmpty() ? 0 : owedTries + 1;
  }

  /** Returns all turns in their order. */
  List<Integer> all() {
    return List.copyOf(byTurn.keySet());
  }

  /** Returns the turns that come before any new trial. */
  List<Integer> due() {
    return byTurn.size() >= MAX_WAITING ? all() : all().stream().limit(owedTries).toList();
  }
}
