package org.ordeal.reports.timeline;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ordeal.reports.html.Figures;

/**
 * Curves over a vertical scale. They live in a box of 1000 x 100 units that is stretched to the
 * chart's size (strokes are not); texts live outside that box, at percentages, so that they keep
 * their size on every screen.
 */
public record Chart(List<Curve> curves, List<Level> levels) {

  /** Share of the height that is kept free above the highest value. */
  private static final double HEADROOM = 0.15;

  /** A point, as shares of the width and of the scale. */
  record Point(double x, double share) {}

  /** An SVG path with its CSS classes. */
  public record Curve(String style, String path) {

    static Curve through(String style, List<Point> points) {
      return new Curve(
          style,
          points.stream()
              .map(
                  point ->
                      String.format(
                          Locale.ROOT,
                          "%.1f %.2f",
                          Math.clamp(point.x, 0, 1) * 1000,
                          height(point.share)))
              .collect(joining("L", "M", points.isEmpty() ? "0 0" : "")));
    }

    /**
     * Returns a staircase through values that each hold for a step; an area stands on the floor.
     */
    static Curve steps(String style, double[] values, double step, double top, boolean area) {
      List<Point> points = new ArrayList<>();
      for (int i = 0; i < values.length; i++) {
        if (i == 0 || values[i] != values[i - 1]) {
          points.add(new Point(i * step, values[i] / top));
        }
        if (i == values.length - 1 || values[i] != values[i + 1]) {
          points.add(new Point((i + 1) * step, values[i] / top));
        }
      }
      if (area) {
        points.addFirst(new Point(0, 0));
        points.add(new Point(values.length * step, 0));
      }
      return through(style, points);
    }
  }

  /** A line across the chart at a share of its scale. */
  public record Level(double share, String label) {
    /** Returns its distance from the top, as a percentage. */
    public String y() {
      return String.format(Locale.ROOT, "%.2f%%", height(share));
    }
  }

  /** A logarithmic scale of nanoseconds, from one power of ten to another. */
  record LogScale(int from, int to) {

    /** Returns a scale that begins at a microsecond or later. */
    static LogScale over(LongStream values) {
      LongSummaryStatistics range = values.map(value -> Math.max(1_000, value)).summaryStatistics();
      double max = Math.max(1_000, range.getMax());
      int from = (int) Math.floor(Math.log10(Math.min((double) range.getMin(), max)));
      return new LogScale(from, Math.max(from + 1, (int) Math.ceil(Math.log10(max) - 0.001)));
    }

    Point point(double x, long nanos) {
      return new Point(x, (Math.log10((double) Math.max(1, nanos)) - from) / (to - from));
    }

    List<Level> levels() {
      return IntStream.rangeClosed(from + 1, to)
          .mapToObj(
              power ->
                  new Level(
                      (double) (power - from) / (to - from), Figures.duration(Math.pow(10, power))))
          .toList();
    }
  }

  /** Returns the height in the box of a share of the scale, 0 at the top. */
  private static double height(double share) {
    return 100 - Math.clamp(share, 0, 1) * 100 * (1 - HEADROOM);
  }

  /** Returns the first of some factors times a power of ten that is at least so large. */
  static double roundUp(double value, double... factors) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    return power
        * Arrays.stream(factors)
            .filter(factor -> factor * power >= value * 0.999)
            .findFirst()
            .orElse(10);
  }
}
