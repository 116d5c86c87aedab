package org.ordeal.checks.linearizability.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives each distinct value of a history a number, from 0 for {@code null}, without gaps. Not
 * thread-safe while values are added.
 */
public final class ValueTable {

  /** The number of {@code null}. */
  public static final int NULL = 0;

  private final List<@Nullable Object> values = new ArrayList<>();
  private final Map<@Nullable Object, Integer> numbers = new HashMap<>();

  public ValueTable() {
    idOf(null);
  }

  /** Returns how many distinct values there are, {@code null} included. */
  public int size() {
    return values.size();
  }

  /** The number of a value, a new one if it was not seen before. */
  public int idOf(@Nullable Object value) {
    Object plain = plain(value);
    Integer known = numbers.putIfAbsent(plain, values.size());
    if (known != null) {
      return known;
    }
    values.add(plain);
    return values.size() - 1;
  }

  /** Returns a value in the form in which equal values are equal objects. */
  private static @Nullable Object plain(@Nullable Object value) {
    if (value == null
        || value instanceof String
        || value instanceof Long
        || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Integer number) {
      return Long.valueOf(number);
    }
    if (value instanceof Double number) {
      return number + 0.0; // Minus zero is zero.
    }
    if (value instanceof List<?> list) {
      return list.stream().map(ValueTable::plain).toList();
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, @Nullable Object> sorted = new TreeMap<>();
      map.forEach((key, element) -> sorted.put(String.valueOf(key), plain(element)));
      return sorted;
    }
    throw new IllegalArgumentException("a value of " + value.getClass() + " is no plain data");
  }

  /** Returns the value with this id as a short text. */
  public String show(int id) {
    return ValueText.show(values.get(id));
  }
}
