package org.ordeal.suite;

import com.google.common.math.Quantiles;
import java.util.Arrays;

/**
 * Ratio of the times of one kind of run to those of another, with a 95 % interval that assumes no
 * distribution: the ratios of all pairs, between the ranks that the Mann-Whitney test gives (Hodges
 * and Lehmann, "Estimates of location based on rank tests", Annals of Mathematical Statistics
 * 1963).
 *
 * @param median the estimate
 * @param low lower end of the interval; 0 if there are too few values for one
 * @param high upper end of the interval; infinite if there are too few values for one
 */
public record Ratio(double median, double low, double high) {

  /**
   * Compares measured times.
   *
   * @param before at least one value, all above 0
   * @param after the same
   */
  public static Ratio of(double[] before, double[] after) {
    double[] ratios = new double[before.length * after.length];
    int next = 0;
    for (double later : after) {
      for (double earlier : before) {
        ratios[next++] = later / earlier;
      }
    }
    Arrays.sort(ratios);
    // The normal approximation with a correction for continuity.
    double deviation = Math.sqrt(ratios.length * (before.length + after.length + 1.0) / 12);
    int outside = (int) Math.max(0, (ratios.length + 1) / 2.0 - 1.96 * deviation);
    return new Ratio(
        Quantiles.median().compute(ratios),
        outside == 0 ? 0 : ratios[outside - 1],
        outside == 0 ? Double.POSITIVE_INFINITY : ratios[ratios.length - outside]);
  }
}
