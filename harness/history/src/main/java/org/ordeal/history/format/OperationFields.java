package org.ordeal.history.format;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * The fields of one operation, as any format has given them.
 *
 * @param fields plain data, by name
 * @param jepsen whether Jepsen wrote them: then times may go back, and a node or an error may be
 *     any value
 * @param bad makes the exception for a problem, which is a clause
 */
record OperationFields(
    Map<?, ?> fields, boolean jepsen, Function<String, HistoryFormatException> bad) {

  /** Returns the operation; the arguments stand in for an index and a time that it lacks. */
  Operation operation(long nextIndex, long lastTime) {
    long time = number("time", lastTime);
    return new Operation(
        number("index", nextIndex),
        // Jepsen writes an invocation with the time it was scheduled for: the file's order counts.
        jepsen ? Math.max(lastTime, time) : time,
        process(),
        type(),
        f(),
        fields.get("value"),
        key(),
        text("node"),
        text("error"));
  }

  private String f() {
    if (fields.get("f") instanceof String f) {
      return f;
    }
    throw wrong("f", jepsen ? "a keyword" : "a string");
  }

  private @Nullable String key() {
    Object key = fields.get("key");
    if (key != null && !(key instanceof String || key instanceof Long)) {
      throw wrong("key", "a string or a number");
    }
    return key == null ? null : key.toString();
  }

  private long number(String name, long absent) {
    if (Objects.requireNonNullElse(fields.get(name), absent) instanceof Long number) {
      return number;
    }
    throw wrong(name, "an integer of 64 bits");
  }

  private int process() {
    Object process = fields.get("process");
    if (process instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    if ("nemesis".equals(process)) {
      return Operation.NEMESIS;
    }
    throw wrong("process", "a number from 0 or " + spelled("nemesis"));
  }

  private OperationType type() {
    return Optional.ofNullable(PlainLines.TYPES.get(String.valueOf(fields.get("type"))))
        .orElseThrow(() -> wrong("type", "invoke, ok, fail or info"));
  }

  private @Nullable String text(String name) {
    Object value = fields.get(name);
    if (value != null && !jepsen && !(value instanceof String)) {
      throw wrong(name, "a string");
    }
    return value == null ? null : value.toString();
  }

  private HistoryFormatException wrong(String name, String wanted) {
    Object value = fields.get(name);
    String shown = CanonicalText.brief(CanonicalText.of(value));
    return bad.apply(
        spelled(name) + (value == null ? " is missing" : " is " + shown + ", not " + wanted));
  }

  private String spelled(String name) {
    return jepsen ? ":" + name : '"' + name + '"';
  }
}
