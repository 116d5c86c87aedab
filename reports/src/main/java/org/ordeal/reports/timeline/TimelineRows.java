package org.ordeal.reports.timeline;

import java.io.IOException;
import java.math.BigDecimal;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Plot;

/**
 * The rows of a timeline and the one axis that they share. The windows of the faults run through
 * each of them as bands.
 */
final class TimelineRows {
  private final Results results;
  private final long startNanos;
  private final long endNanos;

  TimelineRows(Results results, HistorySummary history, LatencySummary latencies) {
    this.results = results;
    this.startNanos = history.startNanos();
    long end = Math.max(startNanos + 1_000_000_000L, history.endNanos());
    for (FaultRecord fault : results.faults()) {
      end = Math.max(end, fault.endNanos() == null ? fault.startNanos() : fault.endNanos());
    }
    for (String kind : latencies.kinds()) {
      for (LatencySummary.Point point : latencies.points(kind)) {
        end = Math.max(end, point.nanos());
      }
    }
    this.endNanos = end;
  }

  /** Returns the start of the axis: that of the load, in nanoseconds since the start of the run. */
  long startNanos() {
    return startNanos;
  }

  /** Returns the end of the axis: no less than a second after the start, in nanoseconds. */
  long endNanos() {
    return endNanos;
  }

  /** Returns when a fault ended; one that was never healed lasts to the end. */
  long end(FaultRecord fault) {
    return fault.endNanos() == null ? endNanos : fault.endNanos();
  }

  /** A time as a share of the axis, 0 to 1. */
  double share(long nanos) {
    return Math.clamp((double) (nanos - startNanos) / (endNanos - startNanos), 0, 1);
  }

  /** Returns the share of the width that a span of time takes; a short one stays visible. */
  double width(long fromNanos, long toNanos) {
    return Math.max(0.002, share(toNanos) - share(fromNanos));
  }

  /** Opens a row and its drawing, bands included. */
  void open(Html html, String name, String note, String kind, String height, String alt)
      throws IOException {
    html.open("div", "class", "row " + kind);
    html.open("div", "class", "label").element("b", name);
    if (!note.isEmpty()) {
      html.open("span").markup(note).close("span");
    }
    html.close("div");
    html.drawing("lane", height, "img", alt);
    for (FaultRecord fault : results.faults()) {
      String x = Figures.percent(share(fault.startNanos()));
      String width = Figures.percent(width(fault.startNanos(), end(fault)));
      html.empty("rect", "class", "band", "x", x, "y", "0", "height", "100%", "width", width);
    }
  }

  /** Ends what {@link #open} began. */
  static void close(Html html) throws IOException {
    html.markup("<line class=\"cursor\" x1=\"-9\" x2=\"-9\" y1=\"0\" y2=\"100%\"/>");
    html.close("svg").close("div");
  }

  /** The row that tells the seconds, counted from the start of the run as in the verdict. */
  void axis(Html html) throws IOException {
    html.open("div", "class", "row axis");
    html.open("div", "class", "label").element("span", "seconds into the run").close("div");
    html.open("svg", "class", "lane", "width", "100%", "height", "22", "aria-hidden", "true");
    long step = Math.round(Plot.step((endNanos - startNanos) / 1e9, 8) * 1e9);
    for (long at = Math.ceilDiv(startNanos, step) * step; at <= endNanos; at += step) {
      String anchor = share(at) < 0.02 ? "start" : share(at) > 0.96 ? "end" : "middle";
      html.element(
          "text",
          BigDecimal.valueOf(at, 9).stripTrailingZeros().toPlainString(),
          "x",
          Figures.percent(share(at)),
          "y",
          "15",
          "text-anchor",
          anchor,
          "class",
          "tick");
    }
    html.close("svg").close("div");
  }
}
