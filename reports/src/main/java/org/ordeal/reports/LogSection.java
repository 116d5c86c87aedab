package org.ordeal.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.FileLinks;
import org.ordeal.reports.html.Html;

/** The nodes' logs around the first anomaly. */
final class LogSection {
  private LogSection() {}

  static void write(Html html, RunFiles run) throws IOException {
    AnomalyMoment moment = AnomalyMoment.first(run.results()).orElse(null);
    if (moment == null || !Files.isDirectory(run.directory().resolve("nodes"))) {
      return;
    }
    Instant start;
    try {
      start = Instant.parse(run.info().startedAt());
    } catch (DateTimeParseException unknown) {
      return; // without it no line can be placed in the run
    }
    LogExcerpt excerpt = LogExcerpt.read(run.directory(), start.plusNanos(moment.nanos()));
    html.section("logs", "Logs around the first anomaly");
    html.open("p", "class", "lead");
    html.text(
        "The two seconds around %s, when %s. Times are by each node's own clock."
            .formatted(Figures.at(moment.nanos()), moment.event()));
    limits(html, excerpt);
    html.close("p");
    if (!excerpt.lines().isEmpty()) {
      html.open("ol", "class", "panel log mono", "tabindex", "0", "aria-label", "Log lines");
      for (LogExcerpt.Line line : excerpt.lines()) {
        long nanos = Duration.between(start, line.time()).toNanos();
        html.open("li", "class", line.warns() ? "warns" : "");
        html.element(
            "span",
            line.wholeSecond()
                ? String.format(Locale.ROOT, "%.1f\u2013%.1f s", nanos / 1e9, nanos / 1e9 + 1)
                : Figures.at(nanos),
            "class",
            "muted");
        html.element(
            "a",
            line.node() + " " + Path.of(line.file()).getFileName() + ":" + line.number(),
            "href",
            FileLinks.relative(line.file()));
        html.element("span", line.text()).close("li");
      }
      html.close("ol");
    }
    html.close("section");
  }

  private static void limits(Html html, LogExcerpt excerpt) throws IOException {
    if (excerpt.lines().isEmpty() && excerpt.omitted() == 0) {
      html.text(" No line of that time was found.");
    }
    if (excerpt.lines().stream().anyMatch(LogExcerpt.Line::wholeSecond)) {
      html.text(" These logs give whole seconds: within one, the order between files is unknown.");
    }
    if (excerpt.omitted() > 0) {
      html.text(
          " Left out as routine, repeated or for space: %s of %s lines."
              .formatted(
                  Figures.count(excerpt.omitted()),
                  Figures.count(excerpt.omitted() + excerpt.lines().size())));
    }
    if (!excerpt.unreadable().isEmpty()) {
      html.text(" Could not be read: " + String.join(", ", excerpt.unreadable()) + ".");
    }
  }
}
