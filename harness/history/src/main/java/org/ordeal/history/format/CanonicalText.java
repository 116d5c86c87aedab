package org.ordeal.history.format;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A text that two values share just if they are equal: types are told apart, and the order in which
 * the keys of a map were written is not seen. It is EDN, in which null is the symbol {@code null}.
 */
public final class CanonicalText {

  private CanonicalText() {}

  /** Returns the text of plain data. */
  public static String of(@Nullable Object value) {
    if (value instanceof String text) {
      return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
    if (value instanceof List<?> list) {
      return list.stream().map(CanonicalText::of).collect(joining(" ", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      return new TreeMap<>(map)
          .entrySet().stream()
              .map(entry -> of(entry.getKey()) + " " + of(entry.getValue()))
              .collect(joining(" ", "{", "}"));
    }
    return String.valueOf(value);
  }

  /** A value as the name of something: scalars as they are, anything else canonically. */
  static String name(@Nullable Object value) {
    return value instanceof List<?> || value instanceof Map<?, ?>
        ? of(value)
        : String.valueOf(value);
  }

  /** The elements of a set, in the order of their texts; each is made once, as it can be long. */
  static List<@Nullable Object> sorted(List<@Nullable Object> set) {
    record Element(String text, @Nullable Object value) {}
    return set.stream()
        .map(value -> new Element(of(value), value))
        .sorted(Comparator.comparing(Element::text))
        .map(Element::value)
        .toList();
  }

  /** Returns a value for a message, in at most 60 characters. */
  static String brief(String text) {
    return text.length() <= 60 ? text : text.substring(0, 57) + "...";
  }
}
