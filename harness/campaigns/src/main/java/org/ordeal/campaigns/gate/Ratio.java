package org.ordeal.campaigns.gate;

import java.util.Arrays;
import org.ordeal.campaigns.Median;

/**
 * Ratio of the times of one kind of run to those of another, with an interval that assumes no
 * distribution: the ratios of all pairs, between the ranks that the Mann-Whitney test gives (Hodges
 * and Lehmann, "Estimates of location based on rank tests", Annals of Mathematical Statistics
 * 1963).
 *
 * @param median the estimate
 * @param low lower end of the interval; 0 if there are too few values for one
 * @param high upper end of the interval; infinite if there are too few values for one
 */
record Ratio(double median, double low, double high) {

  /**
   * Compares measured times.
   *
   * @param before at least one value, all above 0
   * @param after the same
   * @param confidence of the two-sided interval, such as 0.95
   */
  static Ratio of(double[] before, double[] after, double confidence) {
    double[] ratios = new double[before.length * after.length];
    int next = 0;
    for (double later : after) {
      for (double earlier : before) {
        ratios[next++] = later / earlier;
      }
    }
    Arrays.sort(ratios);
    int outside = outside(before.length, after.length, (1 - confidence) / 2);
    return new Ratio(
        Median.of(ratios),
        outside == 0 ? 0 : ratios[outside - 1],
        outside == 0 ? Double.POSITIVE_INFINITY : ratios[ratios.length - outside]);
  }

  /** Returns the rank, from either end, of the ratio that bounds the interval; 0 if none does. */
  private static int outside(int before, int after, double tail) {
    double sum = 0;
    int rank = 0;
    for (double chance : chances(before, after)) {
      sum += chance;
      if (sum > tail) {
        return rank;
      }
      rank++;
    }
    return rank;
  }

  /**
   * Returns how likely each value of the Mann-Whitney statistic is if both kinds are alike: a
   * sequence of both kinds ends with one of the first or of the second.
   */
  private static double[] chances(int first, int second) {
    double[][] row = new double[second + 1][];
    for (int i = 0; i <= first; i++) {
      for (int j = 0; j <= second; j++) {
        double[] chances = new double[i * j + 1];
        if (i == 0 || j == 0) {
          chances[0] = 1;
        } else {
          add(chances, row[j], j, (double) i / (i + j));
          add(chances, row[j - 1], 0, (double) j / (i + j));
        }
        row[j] = chances;
      }
    }
    return row[second];
  }

  private static void add(double[] to, double[] from, int shift, double weight) {
    for (int k = 0; k < from.length; k++) {
      to[k + shift] += weight * from[k];
    }
  }
}
