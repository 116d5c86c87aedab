package org.ordeal.cluster.systems;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in the code of a build that a simulated run can pass: the start of a line, or of a branch
 * within a line. Its text is {@code package/Class.method:line:branch}.
 *
 * @param type the internal name of a class, such as {@code org/apache/rocketmq/store/CommitLog$1}
 * @param line 0 for code without line numbers
 * @param branch counts the places of that line in that method, from 0
 */
public record CodePlace(String type, String method, int line, int branch) {
  private static final Pattern TEXT = Pattern.compile("([^.]+)\\.(.+):(\\d{1,9}):(\\d{1,9})");

  /**
   * Reads the text of a place.
   *
   * @throws IllegalArgumentException if it has another form
   */
  public static CodePlace parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("'%s' is no place in a class.".formatted(text));
    }
    return new CodePlace(
        parts.group(1),
        parts.group(2),
        Integer.parseInt(parts.group(3)),
        Integer.parseInt(parts.group(4)));
  }

  @Override
  public String toString() {
    return type + "." + method + ":" + line + ":" + branch;
  }
}
