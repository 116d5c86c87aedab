package org.ordeal.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Verdict;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.Difference;
import org.ordeal.reports.ConformanceReport.Outcome;
import org.ordeal.reports.html.AtomicFile;
import org.ordeal.reports.html.Badges;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;
import org.ordeal.reports.html.ScrollingTables;

/** The page of a comparison with Apache RocketMQ: differences first, then each area. Stateless. */
public final class ConformancePage {
  private ConformancePage() {}

  /**
   * Writes the page.
   *
   * @param file where to
   * @return the file
   */
  public static Path write(ConformanceReport report, Path file) throws IOException {
    return AtomicFile.write(
        file,
        out ->
            Page.write(
                out, "Conformance: " + report.system(), Map.of(), html -> body(html, report)));
  }

  private static void body(Html html, ConformanceReport report) throws IOException {
    Verdict verdict = report.verdict();
    String headline =
        switch (verdict) {
          case PASS -> "Answers like Apache RocketMQ";
          case FAIL -> "Answers differ";
          case UNKNOWN ->
              report.with(Outcome.UNSTEADY).isEmpty()
                  ? "Not everything could be compared"
                  : "Answers differ now and then";
        };
    Badges.header(
        html, Figures.tone(verdict), "Conformance \u00b7 " + report.system(), verdict, headline);
    html.element("p", report.headline() + " " + report.versions(), "class", "reason");
    html.open("dl", "class", "facts");
    html.fact("Started", report.startedAt());
    html.fact("Took", Figures.duration(report.seconds() * 1e9));
    html.close("dl").close("div").close("header").open("main", "id", "main");
    cases(html, "Differences", report.with(Outcome.DIFFERENT));
    cases(html, "Unsteady", report.with(Outcome.UNSTEADY));
    cases(html, "Chosen differences", report.with(Outcome.CHOSEN));
    cases(html, "Nothing recorded", report.with(Outcome.UNRECORDED));
    areas(html, report);
    html.close("main");
  }

  private static void cases(Html html, String title, List<Case> cases) throws IOException {
    if (cases.isEmpty()) {
      return;
    }
    html.open("section").element("h2", title);
    for (Case each : cases) {
      html.open("details", "class", "card", "open", "open").open("summary");
      html.element("b", each.id()).element("span", each.shows()).close("summary");
      if (!each.comparison().note().isEmpty()) {
        html.element("p", each.comparison().note());
      }
      if (!each.comparison().differences().isEmpty()) {
        ScrollingTables.open(
            html, "Differences of " + each.id(), "Answer", "Value", "Apache RocketMQ", "System");
        for (Difference difference : each.comparison().differences()) {
          html.open("tr").element("td", Integer.toString(difference.answer()));
          html.element("td", difference.value(), "class", "mono");
          html.element("td", difference.expected(), "class", "mono");
          html.element("td", difference.actual(), "class", "mono").close("tr");
        }
        ScrollingTables.close(html);
      }
      html.close("details");
    }
    html.close("section");
  }

  private static void areas(Html html, ConformanceReport report) throws IOException {
    Map<String, List<Case>> areas = new LinkedHashMap<>();
    for (Case each : report.cases()) {
      areas.computeIfAbsent(each.area(), area -> new ArrayList<>()).add(each);
    }
    html.open("section").element("h2", "Areas").open("div", "class", "panel");
    ScrollingTables.open(
        html, "Areas", "Area", "Cases", "Same", "Chosen", "Unsteady", "Different", "Unrecorded");
    for (Map.Entry<String, List<Case>> area : areas.entrySet()) {
      html.open("tr").element("th", area.getKey(), "scope", "row");
      html.element("td", Integer.toString(area.getValue().size()));
      for (Outcome outcome : Outcome.values()) {
        long count =
            area.getValue().stream().filter(each -> each.comparison().outcome() == outcome).count();
        html.element("td", Long.toString(count));
      }
      html.close("tr");
    }
    ScrollingTables.close(html);
    html.close("div").close("section");
  }
}
