package org.ordeal.reports.summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Further text of a {@link Summary}, under a heading. Immutable.
 *
 * @param lines equal lines are kept once, unless they are preformatted
 * @param table shown before the lines; its first row and column are headings; may be empty
 */
public record SummarySection(
    String title, SectionStyle style, List<String> lines, List<List<String>> table) {

  /** The way in which the lines are shown. */
  public enum SectionStyle {
    /** Sentences that a page shows beside the verdict. */
    ADVICE,
    /** The settings that decide durability, a line for each cluster; on the first screen. */
    SETTINGS,
    /** Limits of the answer. The first screen has the first lines, and links to the others. */
    NOT_TESTED,
    /** The answers of Knossos, or why it gave none; on the first screen. */
    KNOSSOS,
    /** A table with a column for each variant of a cluster. It comes before all other results. */
    COMPARISON,
    LIST,
    /** A list of which a terminal shows only the beginning. */
    LONG_LIST,
    /** Lines that are aligned with spaces. */
    PREFORMATTED
  }

  public SummarySection {
    boolean aligned = style == SectionStyle.PREFORMATTED;
    lines = aligned ? List.copyOf(lines) : lines.stream().distinct().toList();
    table = table.stream().map(List::copyOf).toList();
  }

  /** Creates a section without a table. */
  public SummarySection(String title, SectionStyle style, List<String> lines) {
    this(title, style, lines, List.of());
  }

  /** Returns the table and the lines as plain text. Rows with equal cells share one line. */
  public List<String> plain() {
    if (style == SectionStyle.COMPARISON) {
      return Stream.concat(SummaryWriter.aligned(table).stream(), lines.stream()).toList();
    }
    Map<List<String>, List<String>> names = new LinkedHashMap<>();
    for (List<String> row : table) {
      names.computeIfAbsent(row.subList(1, row.size()), _ -> new ArrayList<>()).add(row.getFirst());
    }
    List<List<String>> rows = new ArrayList<>();
    names.forEach((cells, own) -> rows.add(SummaryWriter.headed(shortened(own), cells)));
    return Stream.concat(SummaryWriter.aligned(rows).stream(), lines.stream()).toList();
  }

  private static String shortened(List<String> all) {
    return all.size() > 4
        ? all.getFirst() + " and " + (all.size() - 1) + " more"
        : String.join(", ", all);
  }
}
