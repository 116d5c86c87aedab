package org.ordeal.reports.timeline;

import java.util.List;

/**
 * One of the distributions that a figure shows side by side.
 *
 * @param colour position in the page's colours; a variant has the same one in all figures
 * @param outage the time without writes, in a few words; empty where the figure has none
 */
public record ChartSeries(String label, int colour, TimeChart chart, String outage) {

  /** Returns the sum of some charts, without a label yet. */
  public static ChartSeries of(List<TimeChart> charts, String outage) {
    return new ChartSeries(
        "", 0, charts.stream().reduce(TimeChart.empty(), TimeChart::plus), outage);
  }

  /** Returns the same figures with a label and a colour. */
  public ChartSeries as(String name, int position) {
    return new ChartSeries(name, position, chart, outage);
  }
}
