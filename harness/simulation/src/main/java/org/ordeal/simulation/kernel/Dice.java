package org.ordeal.simulation.kernel;

import java.util.SplittableRandom;

/**
 * Random numbers for one purpose. Each part of the model has its own, so that a change in one part
 * does not move the choices of another.
 */
public final class Dice {

  private final SplittableRandom random;

  public Dice(long seed, String purpose) {
    random = new SplittableRandom(new SplittableRandom(seed).nextLong() ^ purpose.hashCode());
  }

  /** Returns a number from 0 to {@code bound - 1}; the bound is at least 1. */
  public long below(long bound) {
    return Math.unsignedMultiplyHigh(random.nextLong(), bound);
  }

  public boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  /** Returns a number between two bounds, with each order of magnitude equally likely. */
  public long magnitude(long min, long max) {
    return (long) (min * StrictMath.pow((double) max / min, random.nextDouble()));
  }

  /** Returns a number between half and one and a half of a mean. */
  public long around(long mean) {
    return mean / 2 + below(mean + 1);
  }

  public long any() {
    return random.nextLong();
  }
}
