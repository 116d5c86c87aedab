package org.ordeal.checks.linearizability.search;

import org.jspecify.annotations.Nullable;

/** Values as text, short enough for one line. */
public final class ValueText {

  private static final int MAX_LENGTH = 80;

  private ValueText() {}

  public static String show(@Nullable Object value) {
    String text = value instanceof String string ? "\"" + string + "\"" : String.valueOf(value);
    return text.length() <= MAX_LENGTH
        ? text
        : text.substring(0, MAX_LENGTH / 2 - 2)
            + "..."
            + text.substring(text.length() - MAX_LENGTH / 2);
  }
}
