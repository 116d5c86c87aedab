package org.ordeal.history.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;

/**
 * Reads operations as Jepsen prints them into its log and {@code history.txt}: a process, a type, a
 * function, a value and sometimes an error, such as {@code 3 :ok :read 5}. The prefix of a logger
 * may come before them.
 *
 * <p>A last line without line feed is left out: half of a number is a number too.
 */
final class JepsenLog extends HistoryReader.Decoder {

  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:.*?\\s)?(\\d{1,10}|:nemesis)\\s+:(invoke|ok|fail|info)\\s+:(\\S+)\\s+(.*)");

  private final LineSource lines;
  private final String name;

  JepsenLog(InputStream in, String name) {
    this.lines = new LineSource(in, name);
    this.name = name;
  }

  /** Returns whether a file that begins like this is such a log. */
  static boolean beginsWith(String head) {
    return OPERATION.matcher(head.lines().findFirst().orElse("") + " ").matches();
  }

  @Override
  public @Nullable Operation next(long nextIndex, long lastTime) throws IOException {
    if (!lines.advance()) {
      return null;
    }
    if (!lines.terminated()) {
      truncated = "line " + lines.line() + " has no line end, and was left out";
      return null;
    }
    String line = new String(lines.content(), StandardCharsets.UTF_8);
    Matcher operation = OPERATION.matcher(line);
    if (!operation.matches()) {
      throw new HistoryFormatException(
          name, lines.line(), "this is no operation of Jepsen's, such as: 3 :ok :read 5");
    }
    byte[] text = operation.group(4).getBytes(StandardCharsets.UTF_8);
    EdnInput rest = new EdnInput(new ByteArrayInputStream(text), name, lines.line(), text.length);
    Map<String, @Nullable Object> fields =
        new HashMap<>(
            Map.of(
                "process",
                process(operation.group(1)),
                "type",
                operation.group(2),
                "f",
                operation.group(3)));
    fields.put("value", EdnForms.read(rest));
    StringBuilder remainder = new StringBuilder();
    for (int c = rest.read(); c != EdnInput.END; c = rest.read()) {
      remainder.append((char) c);
    }
    String error = remainder.toString().strip();
    fields.put("error", error.isEmpty() ? null : error);
    return new OperationFields(fields, true, rest::error).operation(nextIndex, lastTime);
  }

  private static Object process(String text) {
    return text.startsWith(":") ? text.substring(1) : Long.valueOf(text);
  }

  @Override
  public long line() {
    return lines.line();
  }
}
