package org.ordeal.history.format;

import java.util.Map;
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
        switch (fields.get("f")) {
          case String f -> f;
          case null, default -> throw wrong("f", jepsen ? "a keyword" : "a string");
        },
        fields.get("value"),
        switch (fields.get("key")) {
          case null -> null;
          case String _, Long _ -> String.valueOf(fields.get("key"));
          default -> throw wrong("key", "a string or a number");
        },
        text("node"),
        text("error"));
  }

  private long number(String name, long absent) {
    return switch (fields.get(name)) {
      case null -> absent;
      case Long number -> number;
      default -> throw wrong(name, "an integer of 64 bits");
    };
  }

  private int process() {
    return switch (fields.get("process")) {
      case String name when name.equals("nemesis") -> Operation.NEMESIS;
      case Long number when number >= 0 && number <= Integer.MAX_VALUE -> number.intValue();
      case null, default -> throw wrong("process", "a number from 0 or " + spelled("nemesis"));
    };
  }

  private OperationType type() {
    return switch (String.valueOf(fields.get("type"))) {
      case "invoke" -> OperationType.INVOKE;
      case "ok" -> OperationType.OK;
      case "fail" -> OperationType.FAIL;
      case "info" -> OperationType.INFO;
      default -> throw wrong("type", "invoke, ok, fail or info");
    };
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
