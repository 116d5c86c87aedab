package org.ordeal.campaigns;

import java.util.Arrays;

/** The median of few values. */
public final class Median {
  private Median() {}

  /** Returns the median of at least one value; of an even number, the mean of the middle two. */
  public static double of(double... values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
