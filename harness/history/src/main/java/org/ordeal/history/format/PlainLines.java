package org.ordeal.history.format;

import static java.util.stream.Collectors.toMap;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * Shortcut of {@link JsonLines} for the usual line of a client: fields in the order of {@link
 * HistoryWriter}, no blanks, ASCII without escapes, and no fractions or maps. It declines any other
 * line and reports no errors, so the JSON parser alone defines the format. Not thread-safe.
 */
final class PlainLines {
  private static final int MAX_DIGITS = 18;
  private static final int MAX_DEPTH = 3;
  private static final int MAX_TEXT_BYTES = 512;
  static final Map<String, OperationType> TYPES =
      Arrays.stream(OperationType.values()).collect(toMap(OperationType::label, type -> type));

  /** Recent texts by their hash. Names and values recur, and a decoded history keeps them all. */
  private final @Nullable String[] recent = new String[1 << 14];

  /** The current line twice: a text is faster to compare, and bytes are faster to scan. */
  private String line = "";

  private byte[] bytes = {};
  private int at;
  private boolean plain;

  /** Returns the operation of the current line; null if the line is not plain. */
  @Nullable Operation read(LineSource source) {
    bytes = source.content();
    line = new String(bytes, StandardCharsets.ISO_8859_1);
    at = 0;
    plain = true;
    long index = skip("{\"index\":") ? number() : -1;
    long time = skip(",\"time\":") ? number() : -1;
    long process = skip(",\"process\":") ? number() : -1;
    OperationType type = skip(",\"type\":\"") ? TYPES.get(text()) : null;
    String f = skip(",\"f\":\"") ? text() : null;
    Object value = skip(",\"value\":") && !skip("null") ? value() : null;
    String key = skip(",\"key\":\"") ? text() : null;
    String node = skip(",\"node\":\"") ? text() : null;
    String error = skip(",\"error\":\"") ? text() : null;
    boolean numbered = index >= 0 && time >= 0 && process >= 0 && process <= Integer.MAX_VALUE;
    return plain && numbered && type != null && f != null && skip('}') && at == bytes.length
        ? new Operation(index, time, (int) process, type, f, value, key, node, error)
        : null;
  }

  /** Moves past a text if it comes next. */
  private boolean skip(String next) {
    boolean found = line.startsWith(next, at);
    at += found ? next.length() : 0;
    return found;
  }

  private boolean skip(char next) {
    boolean found = at < bytes.length && bytes[at] == next;
    at += found ? 1 : 0;
    return found;
  }

  private Object value() {
    boolean yes = skip("true");
    return yes || skip("false") ? yes : value(0);
  }

  private Object value(int depth) {
    if (depth == MAX_DEPTH || !skip('[')) {
      return skip('"') ? text() : skip('-') ? -number() : number();
    }
    List<Object> list = new ArrayList<>();
    while (plain && !skip(']')) {
      plain = list.isEmpty() || skip(',');
      list.add(value(depth + 1));
    }
    return List.copyOf(list);
  }

  private long number() {
    int from = at;
    long number = 0;
    while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9') {
      number = 10 * number + bytes[at++] - '0';
    }
    plain &= at > from && at - from <= MAX_DIGITS && (at == from + 1 || bytes[from] != '0');
    return number;
  }

  /** Reads a text whose opening quotation mark has been skipped. */
  private String text() {
    int from = at;
    int last = Math.min(bytes.length, from + MAX_TEXT_BYTES);
    int hash = 0;
    while (at < last && bytes[at] >= ' ' && bytes[at] != '"' && bytes[at] != '\\') {
      hash = 31 * hash + bytes[at++];
    }
    int slot = hash & (recent.length - 1);
    String text = recent[slot];
    if (text == null || text.length() != at - from || !line.startsWith(text, from)) {
      text = line.substring(from, at);
      recent[slot] = text;
    }
    plain &= skip('"');
    return text;
  }
}
