package org.ordeal.reports.summary;

import java.util.List;

/** Further text of a {@link Summary}, under a heading. Immutable. */
public record SummarySection(String title, SectionStyle style, List<String> lines) {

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
  }
}
