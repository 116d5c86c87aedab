package org.ordeal.conformance;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.conformance.CaseFiles.CaseEntry;
import org.ordeal.history.format.TextFiles;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * The generated pages of {@code docs/protocol}, as Markdown. Their fixed text is in the resources
 * {@code pages/*.md}. Stateless.
 */
final class AreaPages {

  private AreaPages() {}

  /** Returns the pages by their path. */
  static Map<String, String> of(List<Area> areas) {
    Map<String, String> pages = new LinkedHashMap<>();
    StringBuilder index = new StringBuilder();
    for (Area area : areas) {
      pages.put("cases/" + area.name() + ".md", cases(area));
      index.append(row("[%s](%s.md)".formatted(area.title(), area.name()), area.cases().size()));
    }
    pages.put("cases/README.md", page("areas", index));
    pages.put("differences.md", differences());
    pages.put("requests.md", RequestsPage.of(areas));
    return pages;
  }

  /** Returns a template with its places filled in. */
  static String page(String template, Object... parts) {
    return TextFiles.resource(AreaPages.class, "pages/" + template + ".md").formatted(parts)
        + "<!-- Written by 'ordeal dev protocol docs/protocol'. Do not edit. -->\n";
  }

  /** Returns a row of a table whose cells are Markdown. */
  static String row(Object... cells) {
    return List.of(cells).stream()
        .map(cell -> cell.toString().replace("|", "\\|").replaceAll("\\p{Cntrl}", " "))
        .collect(joining(" | ", "| ", " |\n"));
  }

  private static String cases(Area area) {
    RecordedAnswers recorded = RecordedAnswers.of(area.name());
    StringBuilder rows = new StringBuilder();
    for (CaseEntry entry : area.entries()) {
      String shows = entry.shows().replaceAll("`?@([a-z]+)`?", "*$1*");
      rows.append(row(entry.name(), shows, expected(entry), others(entry, recorded)));
    }
    return page("area", area.title(), area.demands(), area.name(), rows);
  }

  private static String expected(CaseEntry entry) {
    StringJoiner lines = new StringJoiner("<br>");
    for (var outcome : entry.expected().entrySet()) {
      String rows = outcome.getKey().equals("*") ? "" : code(outcome.getKey()) + ": ";
      lines.add(rows + String.join(", ", CaseFiles.list(outcome.getValue(), AreaPages::code)));
    }
    return lines.toString();
  }

  /** Returns the first difference of each broker that answers in another way. */
  private static String others(CaseEntry entry, RecordedAnswers recorded) {
    Map<String, String> first = new TreeMap<>();
    for (ConformanceCase each : entry.cases()) {
      for (var other : recorded.of(each).entrySet()) {
        var differences = recorded.specified(each).differences(other.getValue(), String::equals);
        for (Difference one : Difference.essentials(differences)) {
          first.putIfAbsent(other.getKey(), other.getKey() + ": " + code(one.text()));
        }
      }
    }
    return String.join("<br>", first.values());
  }

  private static String differences() {
    StringBuilder rows = new StringBuilder();
    for (var reason : CaseFiles.document("differences.yaml").entrySet()) {
      Map<String, Object> about = CaseFiles.map(reason.getValue());
      String cases = String.join(", ", CaseFiles.list(about.get("cases"), AreaPages::code));
      rows.append(row(reason.getKey(), String.valueOf(about.get("apache")), cases));
    }
    return page("differences", rows);
  }

  /** Returns a text as code, so that a broker's words cannot become markup. */
  static String code(Object text) {
    return "`" + text.toString().replace('`', '\'') + "`";
  }
}
