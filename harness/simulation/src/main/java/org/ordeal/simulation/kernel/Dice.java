package org.ordeal.simulation.kernel;

import java.util.HashMap;
import java.util.Map;

/**
 * The random decisions of one trial. A roll is a hash of the seed and of a key that means the same
 * in every build, such as a process, a link or a place in the code. There is no stream, so one more
 * roll in a build moves no roll of another key, and those of its own key only for a moment. For the
 * kernel's thread only.
 */
public final class Dice {

  /** A key's rolls are counted anew in each window of 2^22 ns, which is 4 ms. */
  private static final int WINDOW_BITS = 22;

  private final long seed;
  private final WindowCounts inWindow = new WindowCounts();
  private final Map<Long, Long> inTrial = new HashMap<>();

  public Dice(long seed) {
    this.seed = Keys.of(seed, 0);
  }

  /** Returns the one roll of a key: the same at each call. */
  public long roll(long key) {
    return Keys.of(seed, key);
  }

  /** Returns the roll of a key at a position, such as an offset or a period of time. */
  public long roll(long key, long position) {
    return Keys.of(roll(key), position);
  }

  /**
   * Returns a new roll of a key that is seldom used: its n-th call gives the same in each build.
   */
  public long rollNext(long key) {
    long count = inTrial.getOrDefault(key, 0L);
    inTrial.put(key, count + 1);
    return roll(key, count);
  }

  /** Returns a new roll of a key that is often used; the time must never go back. */
  public long rollAt(long key, long nanos) {
    long window = nanos >> WINDOW_BITS;
    return Keys.of(roll(key, window), inWindow.next(key, window));
  }

  /**
   * Returns the first point of a key's grid that is not before a time. The grid has one point at a
   * random place in each cell. Waits end at such points, so that two runs which have drifted apart
   * by less than a cell meet again.
   */
  public long nextPoint(long key, long earliestNanos, long cellNanos) {
    long grid = Keys.of(key, cellNanos);
    long cell = earliestNanos / cellNanos;
    long point = cell * cellNanos + below(roll(grid, cell), cellNanos);
    return point >= earliestNanos
        ? point
        : (cell + 1) * cellNanos + below(roll(grid, cell + 1), cellNanos);
  }

  /** Returns a delay that ends on a key's grid: at least half of a mean, and that on average. */
  public long delay(long key, long fromNanos, long meanNanos) {
    // The next point is 7/12 of a cell away, on average.
    long cellNanos = Math.max(1, meanNanos * 6 / 7);
    return nextPoint(key, fromNanos + meanNanos / 2, cellNanos) - fromNanos;
  }

  /** Turns a roll into a number from 0 to {@code bound - 1}; the bound is at least 1. */
  public static long below(long roll, long bound) {
    return Math.unsignedMultiplyHigh(roll, bound);
  }

  public static boolean oneIn(long roll, long cases) {
    return below(roll, cases) == 0;
  }

  /** Turns a roll into a number between two bounds, with each order of magnitude equally likely. */
  public static long magnitude(long roll, long min, long max) {
    return (long) (min * StrictMath.pow((double) max / min, (roll >>> 11) * 0x1.0p-53));
  }
}
