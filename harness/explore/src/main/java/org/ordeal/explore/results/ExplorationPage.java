package org.ordeal.explore.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.results.ExplorationResults.OperationClass;
import org.ordeal.explore.results.Timeline.Sign;
import org.ordeal.explore.results.Timeline.Tick;
import org.ordeal.history.Obligations;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.AtomicFile;
import org.ordeal.reports.html.Badges;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;
import org.ordeal.reports.html.ScrollingTables;

/** The page of an exploration. */
public final class ExplorationPage {

  private ExplorationPage() {}

  /**
   * Writes the page.
   *
   * @param command gives the command that repeats the image of a group
   */
  public static void write(
      Path file, ExplorationResults results, Function<FailureGroup, String> command)
      throws IOException {
    String title = Figures.verdict(results.verdict()) + ": crash images";
    Page.Body body =
        html -> {
          header(html, results);
          html.open("main", "id", "main");
          for (String note : results.notes()) {
            html.element("p", note, "class", "note");
          }
          if (!results.groups().isEmpty()) {
            html.section("groups", "What went wrong, by cause");
            for (FailureGroup group : results.groups()) {
              group(html, group, command.apply(group));
            }
            html.close("section");
          }
          obligations(html, results.effort().obligations());
          classes(html, results.effort().classes());
          html.close("main");
        };
    AtomicFile.write(file, out -> Page.write(out, title, Map.of(), body));
  }

  private static void header(Html html, ExplorationResults results) throws IOException {
    ExplorationSpec spec = results.subject().spec();
    Effort effort = results.effort();
    Verdict verdict = results.verdict();
    String eyebrow = "crash images · " + spec.system();
    Badges.header(html, Figures.tone(verdict), eyebrow, verdict, Figures.verdict(verdict));
    html.element("p", results.reason(), "class", "reason").open("dl", "class", "facts");
    html.fact("Member of", spec.configuration().topology().label());
    html.fact("Flush", spec.configuration().flush().property());
    html.fact("Disk", spec.metadata().label());
    html.fact("Distinct images", Figures.count(effort.images()));
    html.fact("Starts of a broker process", Figures.count(effort.byProcess()));
    html.fact("Time", Figures.duration(effort.millis() * 1_000_000));
    html.fact("Seed", Long.toString(spec.seed()));
    html.close("dl").close("div").close("header");
  }

  private static void group(Html html, FailureGroup group, String command) throws IOException {
    if (group.fails()) {
      html.open("details", "class", "card", "open", "").open("summary");
      Badges.verdict(html, Verdict.FAIL);
    } else {
      html.open("details", "class", "card").open("summary");
      Badges.sign(html, group.finding().permitted(), group.status());
    }
    html.element("b", group.sentence());
    html.element("span", "images: " + Figures.count(group.images()), "class", "muted");
    html.close("summary");
    html.element("p", group.finding().example() + " " + group.story().moment()).open("ul");
    for (String loss : group.story().losses()) {
      html.element("li", loss);
    }
    html.close("ul");
    html.lead(
        group.shrunk()
            ? "Every other write is in the image."
            : "The time did not suffice to shrink this image: some of these writes may not matter.");
    timeline(html, group.story().timeline());
    html.open("p").text("Repeat it: ").element("span", command, "class", "mono").close("p");
    html.close("details");
  }

  private static void timeline(Html html, Timeline timeline) throws IOException {
    html.open("div", "class", "timeline crash").open("p", "class", "row-heading");
    html.text(
        "The last %d ms, event by event; the power fails at the right edge"
            .formatted(timeline.millis()));
    html.empty("br");
    for (Sign sign : Sign.values()) {
      html.element("i", "", "class", "key " + style(sign)).element("span", sign.legend);
    }
    html.close("p");
    double events = Math.max(1, timeline.crash() - timeline.from());
    for (Timeline.Row row : timeline.rows()) {
      html.open("div", "class", "row chart").element("div", row.label(), "class", "label");
      html.open("svg", "class", "lane", "width", "100%", "height", "24", "aria-hidden", "true");
      for (Tick tick : row.ticks().stream().sorted(Comparator.comparing(Tick::sign)).toList()) {
        String x =
            String.format(
                Locale.ROOT, "%.2f%%", 99 * (tick.event() - timeline.from() + 0.5) / events);
        boolean tall = tick.sign() == Sign.SYNCED || tick.sign() == Sign.AFFECTED;
        html.empty(
            "line",
            "class",
            style(tick.sign()),
            "x1",
            x,
            "x2",
            x,
            "y1",
            tall ? "0" : "6",
            "y2",
            tall ? "24" : "18");
      }
      html.close("svg").close("div");
    }
    html.close("div");
  }

  private static String style(Sign sign) {
    return sign.name().toLowerCase(Locale.ROOT);
  }

  private static void obligations(Html html, Obligations obligations) throws IOException {
    html.section("obligations", "Obligations");
    html.lead(
        "Each image answers for every acknowledgement before its crash. These are the sums over"
            + " all images, also over those that only the helper JVM recovered.");
    ScrollingTables.open(
        html, "Obligations", "Acknowledged", "#Met", "#Broken", "#Waived", "#Expired", "#Untested");
    for (Obligations.Kind kind :
        obligations.counts().stream().map(Obligations.Count::kind).distinct().toList()) {
      html.open("tr").element("th", kind.label(), "scope", "row");
      for (Obligations.State state : Obligations.State.values()) {
        html.numberCell(Figures.count(obligations.only(c -> c.kind() == kind).count(state)));
      }
      html.close("tr");
    }
    ScrollingTables.close(html);
    html.close("section");
  }

  private static void classes(Html html, List<OperationClass> classes) throws IOException {
    html.section("classes", "Where the power failed");
    html.lead("Images resemble each other, so their number gives no confidence bound.");
    ScrollingTables.open(
        html, "Classes", "Operation", "#In the record", "#Images", "#Of these by a process");
    for (OperationClass each : classes) {
      html.open("tr").element("th", each.name(), "scope", "row");
      html.numberCell(Figures.count(each.events())).numberCell(Figures.count(each.images()));
      html.numberCell(Figures.count(each.byProcess())).close("tr");
    }
    ScrollingTables.close(html);
    html.close("section");
  }
}
