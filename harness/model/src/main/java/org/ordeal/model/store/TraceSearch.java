package org.ordeal.model.store;

import static java.util.Comparator.comparingInt;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The search for one trace in the lines of logs. For one thread. */
final class TraceSearch {
  static final int MAX_MATCHES = 1000;

  /** An optional or repeated character, or any other syntax that ends a plain text. */
  private static final Pattern SYNTAX = Pattern.compile(".(?:[?*]|\\{.*?})|[.+?^$]");

  /** Flags, and escapes that are longer than two characters. */
  private static final Pattern UNUSUAL = Pattern.compile("\\(\\?[a-zA-Z-]|\\\\[0cxukpPNQ]");

  private static final Pattern ESCAPE_OR_CLASS = Pattern.compile("\\\\.|\\[(?:\\\\.|[^]])+]");
  private static final Pattern INNER_GROUP = Pattern.compile("\\([^()]*\\)");

  private final Matcher trace;
  private final String words;
  private final int wanted;
  private final Set<String> matches = new HashSet<>();

  TraceSearch(Pattern trace) {
    this.trace = trace.matcher("");
    this.words = requiredText(trace.pattern());
    this.wanted = trace.namedGroups().isEmpty() ? 1 : MAX_MATCHES;
  }

  /**
   * Returns the longest plain text that every match of an expression contains; it may be empty.
   * Looking for it is many times faster than matching each line.
   */
  static String requiredText(String expression) {
    String outer = ESCAPE_OR_CLASS.matcher(expression).replaceAll(".");
    while (INNER_GROUP.matcher(outer).find()) {
      outer = INNER_GROUP.matcher(outer).replaceAll(".");
    }
    if (outer.contains("|") || UNUSUAL.matcher(expression).find()) {
      return "";
    }
    return SYNTAX.splitAsStream(outer).max(comparingInt(String::length)).orElse("");
  }

  /**
   * Keeps the matches in some lines.
   *
   * @param text all these lines
   */
  void read(List<String> lines, String text) {
    if (matches.size() < wanted && text.contains(words)) {
      for (String line : lines) {
        if (matches.size() < wanted && line.contains(words) && trace.reset(line).find()) {
          matches.add(trace.group());
        }
      }
    }
  }

  Stream<String> matches() {
    return matches.stream();
  }
}
