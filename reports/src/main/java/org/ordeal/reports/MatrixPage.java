package org.ordeal.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.AtomicFile;
import org.ordeal.reports.html.Badges;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.FileLinks;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;
import org.ordeal.reports.html.ScrollingTables;

/** The page of a matrix: one row per configuration, one column per fault. Stateless. */
public final class MatrixPage {
  private MatrixPage() {}

  /** Writes the page, and returns the file. */
  public static Path write(MatrixReport matrix, Path file) throws IOException {
    String title = "Matrix: " + matrix.system();
    return AtomicFile.write(
        file, out -> Page.write(out, title, Map.of(), html -> body(html, matrix)));
  }

  private static void body(Html html, MatrixReport matrix) throws IOException {
    int broken = count(matrix, MatrixReport.Outcome.BROKEN);
    int open = count(matrix, MatrixReport.Outcome.INCONCLUSIVE);
    int weak = count(matrix, MatrixReport.Outcome.NOT_SHOWN);
    Verdict verdict = matrix.verdict();
    String headline =
        switch (verdict) {
          case PASS -> "Every promise held";
          case FAIL -> "Promises were broken";
          case UNKNOWN ->
              open + weak > 0 ? "No promise broken, but not all is shown" : "Nothing was run";
        };
    Badges.header(
        html,
        Figures.tone(verdict),
        "Durability matrix \u00b7 " + matrix.system(),
        verdict,
        headline);
    html.element(
        "p",
        sentence(broken, "cell breaks its promise", "cells break their promise")
            + "; "
            + sentence(open, "is inconclusive", "are inconclusive")
            + "; in "
            + weak
            + " a permitted loss was never shown, so that the harness was too weak there.",
        "class",
        "reason");
    html.open("dl", "class", "facts");
    html.fact("Started", matrix.startedAt());
    html.fact("Took", Figures.duration(matrix.seconds() * 1e9));
    html.fact("Command", matrix.command());
    html.close("dl").close("div").close("header");
    html.open("main", "id", "main").open("section", "aria-labelledby", "grid");
    html.element("h2", "Promised and measured", "id", "grid");
    grid(html, matrix);
    html.close("section");
    legend(html);
    html.close("main");
  }

  private static String sentence(int count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }

  private static int count(MatrixReport matrix, MatrixReport.Outcome outcome) {
    return (int)
        matrix.rows().stream()
            .flatMap(row -> row.cells().stream())
            .filter(cell -> cell.outcome() == outcome)
            .count();
  }

  private static void grid(Html html, MatrixReport matrix) throws IOException {
    String[] headings = new String[matrix.faults().size() + 1];
    headings[0] = "Topology, flush";
    for (int i = 1; i < headings.length; i++) {
      headings[i] = matrix.faults().get(i - 1);
    }
    html.open("div", "class", "panel");
    ScrollingTables.open(html, "Matrix", headings);
    for (MatrixReport.Row row : matrix.rows()) {
      html.open("tr").open("th", "scope", "row").text(row.topology());
      html.element("div", row.flush() + " flush", "class", "muted").close("th");
      for (MatrixReport.Cell cell : row.cells()) {
        cell(html, cell);
      }
      html.close("tr");
    }
    ScrollingTables.close(html);
    html.close("div");
  }

  private static void cell(Html html, MatrixReport.Cell cell) throws IOException {
    html.open("td", "class", "grid-cell").open("div", "class", tone(cell));
    html.open("b");
    switch (cell.outcome()) {
      case HELD -> Badges.icon(html, Verdict.PASS);
      case BROKEN -> Badges.icon(html, Verdict.FAIL);
      case NOT_SHOWN, INCONCLUSIVE -> Badges.icon(html, Verdict.UNKNOWN);
      case LOSS_SHOWN, SKIPPED -> {}
    }
    html.text(cell.outcome().words()).close("b");
    html.element("span", "documented: " + cell.promise().words(), "class", "muted");
    if (cell.runs() + cell.inconclusive() > 0) {
      html.element(
          "span",
          cell.runsWithLoss()
              + " of "
              + cell.runs()
              + " runs lost or did not come back"
              + (cell.inconclusive() > 0 ? ", " + cell.inconclusive() + " inconclusive" : ""));
      html.element(
          "span",
          Figures.count(cell.lost()) + " of " + Figures.count(cell.acknowledged()) + " lost");
      if (cell.unrecovered() > 0) {
        html.element("span", cell.unrecovered() + " never came back");
      }
      html.element(
          "span",
          "runs that lose: at most " + Figures.brief(cell.lossRateUpperBound() * 100) + " % (95 %)",
          "class",
          "muted");
    }
    MatrixReport.Cost cost = cell.cost();
    if (cost != null) {
      html.element(
          "span",
          (cost.carriedPerSecond() > 0
                  ? "carries " + Figures.count(Math.round(cost.carriedPerSecond())) + "/s, "
                  : "")
              + (cost.sendP99Millis() > 0
                  ? "99 % of sends within " + Figures.duration(cost.sendP99Millis() * 1e6) + ", "
                  : "")
              + "longest outage "
              + Figures.duration(cost.outageMillis() * 1e6));
    }
    if (!cell.note().isEmpty()) {
      html.element("span", Figures.brief(cell.note(), 600), "class", "muted");
    }
    for (int i = 0; i < Math.min(10, cell.reports().size()); i++) {
      html.element("a", "run " + (i + 1), "href", FileLinks.relative(cell.reports().get(i)))
          .text(" ");
    }
    html.close("div").close("td");
  }

  /**
   * Returns the colour of a cell. One in which messages were lost is never green: whoever chooses a
   * configuration must see that they are gone, also where that is permitted.
   */
  private static String tone(MatrixReport.Cell cell) {
    boolean lost = cell.lost() > 0 || cell.runsWithLoss() > 0;
    return switch (cell.outcome()) {
      case HELD -> lost ? "loss" : "good";
      case BROKEN -> "bad";
      case LOSS_SHOWN -> "loss";
      case NOT_SHOWN, INCONCLUSIVE -> "unsure";
      case SKIPPED -> "plain";
    };
  }

  private static void legend(Html html) throws IOException {
    html.section("legend", "How to read it");
    html.open("dl", "class", "facts wide");
    html.fact(MatrixReport.Outcome.HELD.words(), "every message is promised to survive, and did");
    html.fact(
        MatrixReport.Outcome.BROKEN.words(),
        "a run lost what is promised, never came back, or showed what no loss explains");
    html.fact(
        MatrixReport.Outcome.LOSS_SHOWN.words(),
        "this configuration loses acknowledged messages under this fault; its documentation permits"
            + " that");
    html.fact(
        MatrixReport.Outcome.NOT_SHOWN.words(),
        "messages may be lost, but no run lost one: the fault did not hit hard enough to tell");
    html.fact(
        MatrixReport.Outcome.INCONCLUSIVE.words(),
        "runs without evidence of their fault, or with too little load, or planned and not carried"
            + " out");
    html.close("dl").close("section");
  }
}
