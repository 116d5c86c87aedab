package org.ordeal.reports.summary;

import java.util.List;
import java.util.stream.Stream;

/**
 * Further text of a {@link Summary}, under a heading. Immutable.
 *
 * @param table shown before the lines; its first row and column are headings; may be empty
 */
public record SummarySection(
    String title, SectionStyle style, List<String> lines, List<List<String>> table) {

  /** The way in which the lines are shown. */
  public enum SectionStyle {
    /** Sentences that a page shows beside the verdict. */
    ADVICE,
    LIST,
    /** A list of which a terminal shows only the beginning. */
    LONG_LIST,
    /** Lines that are aligned with spaces. */
    PREFORMATTED
  }

  public SummarySection {
    lines = List.copyOf(lines);
    table = table.stream().map(List::copyOf).toList();
  }

  /** Creates a section without a table. */
  public SummarySection(String title, SectionStyle style, List<String> lines) {
    this(title, style, lines, List.of());
  }

  /** Returns the table and the lines as plain text. */
  public List<String> plain() {
    return Stream.concat(SummaryWriter.aligned(table).stream(), lines.stream()).toList();
  }
}
