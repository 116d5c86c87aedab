package org.ordeal.conformance;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Untyped trees, as YAML and JSON files give them. */
public final class Tree {

  private Tree() {}

  /** Returns a map with the names as text; an empty one for anything that is no map. */
  public static Map<String, Object> map(@Nullable Object source) {
    Map<String, Object> map = new LinkedHashMap<>();
    if (source instanceof Map<?, ?> given) {
      given.forEach(
          (name, value) -> map.put(String.valueOf(name), value == null ? Absent.VALUE : value));
    }
    return map;
  }

  /** Marks a value that a case removes: {@code null} in its file. */
  enum Absent {
    VALUE;

    @Override
    public String toString() {
      return "null";
    }
  }
}
