package org.ordeal.suite.search;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The trials whose comparison has no quick answer. An intermittent symptom can need dozens of
 * tries, so these trials take turns, and together get as much time as new trials. Not thread-safe.
 *
 * @param <T> a trial
 */
final class WaitingTrials<T> {
  /** Each keeps its run on the disk. */
  private static final int MAX_WAITING = 32;

  /** No two turns of a search have the same number. */
  private final Map<Integer, T> byTurn = new TreeMap<>();

  private int turns;
  private Duration owed = Duration.ZERO;

  /** Puts a trial at the end of the queue. */
  void add(T trial) {
    byTurn.put(turns++, trial);
  }

  /** Removes the trial of a turn that begins. */
  T take(int turn) {
    return Objects.requireNonNull(byTurn.remove(turn));
  }

  /** Counts the time that a new trial has taken. */
  void earn(Duration time) {
    owed = byTurn.isEmpty() ? Duration.ZERO : owed.plus(time);
  }

  /** Counts the time of a turn. */
  void spend(Duration time) {
    owed = owed.minus(time);
  }

  /** Returns all turns in their order. */
  List<Integer> all() {
    return List.copyOf(byTurn.keySet());
  }

  /** Returns the turns that come before any new trial. */
  List<Integer> due() {
    return byTurn.size() >= MAX_WAITING || owed.isPositive() ? all() : List.of();
  }
}
