package org.ordeal.reports.timeline;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.timeline.Chart.Curve;
import org.ordeal.reports.timeline.Chart.Level;

/**
 * The completions of one kind of operation a second, over time.
 *
 * @param peak the highest rate
 * @param clipped where rates are above the scale, as shares of the width
 */
public record RateChart(String kind, Chart chart, double peak, List<Double> clipped) {

  private static final double USUAL_QUANTILE = 0.9;

  /**
   * Fits the scale to the usual rate of successes where a burst is over three times as high.
   *
   * @param step share of the width for which each rate holds
   */
  static RateChart of(String kind, double[] ok, double[] bad, double step) {
    double peak = DoubleStream.concat(Arrays.stream(ok), Arrays.stream(bad)).reduce(1, Math::max);
    double[] busy = Arrays.stream(ok).filter(rate -> rate > 0).sorted().toArray();
    double usual = busy.length == 0 ? peak : busy[(int) ((busy.length - 1) * USUAL_QUANTILE)];
    double top =
        Chart.roundUp(peak > 3 * usual ? Math.max(1, 2 * usual) : peak, 1, 1.5, 2, 3, 4, 5, 6, 8);
    Chart chart =
        new Chart(
            List.of(
                Curve.steps("area ok", ok, step, top, true),
                Curve.steps("line ok", ok, step, top, false),
                Curve.steps("area bad", bad, step, top, true)),
            List.of(new Level(0.5, Figures.brief(top / 2)), new Level(1, Figures.brief(top))));
    return new RateChart(
        kind,
        chart,
        peak,
        IntStream.range(0, ok.length)
            .filter(i -> Math.max(ok[i], bad[i]) * 0.999 > top)
            .mapToObj(i -> (i + 0.5) * step)
            .toList());
  }
}
