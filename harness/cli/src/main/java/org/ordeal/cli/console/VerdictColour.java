package org.ordeal.cli.console;

import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;

/** Colours the name of a verdict where people read it on a terminal. */
public record VerdictColour(boolean coloured) {

  private static final String RESET = TerminalFilter.trusted("\u001b[0m");

  /**
   * Returns colours for a terminal whose user has not declined them.
   *
   * @param terminal whether the output goes to a terminal
   * @param noColour the variable {@code NO_COLOR}: any text declines
   * @param term the variable {@code TERM}
   */
  public static VerdictColour of(
      boolean terminal, @Nullable String noColour, @Nullable String term) {
    return new VerdictColour(
        terminal && (noColour == null || noColour.isEmpty()) && !"dumb".equals(term));
  }

  /** Returns the verdict in lower case. */
  public String name(Verdict verdict) {
    String name = verdict.label();
    if (!coloured) {
      return name;
    }
    return switch (verdict) {
          case PASS -> TerminalFilter.trusted("\u001b[1;32m");
          case FAIL -> TerminalFilter.trusted("\u001b[1;31m");
          case UNKNOWN -> TerminalFilter.trusted("\u001b[1;33m");
        }
        + name
        + RESET;
  }
}
