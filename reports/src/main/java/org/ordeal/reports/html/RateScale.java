package org.ordeal.reports.html;

import java.util.Arrays;

/**
 * The vertical scale of a chart of rates, in operations a second.
 *
 * @param top end of the scale; higher rates are clipped
 * @param peak the highest rate
 */
public record RateScale(double top, double peak) {
  private static final double USUAL_QUANTILE = 0.9;

  /** Fits the scale to the usual rate of successes where a burst is over three times as high. */
  public static RateScale of(double[] ok, double[] bad) {
    double peak =
        Math.max(
            1, Math.max(Arrays.stream(ok).max().orElse(0), Arrays.stream(bad).max().orElse(0)));
    double[] busy = Arrays.stream(ok).filter(rate -> rate > 0).sorted().toArray();
    double usual = busy.length == 0 ? peak : busy[(int) ((busy.length - 1) * USUAL_QUANTILE)];
    return new RateScale(Plot.roundUp(peak > 3 * usual ? Math.max(1, 2 * usual) : peak), peak);
  }

  /** Returns whether a rate is above the scale by more than {@link Plot#roundUp} tolerates. */
  public boolean clips(double rate) {
    return rate * 0.999 > top;
  }
}
