package org.ordeal.workloads;

import java.util.Map;

/**
 * Reads a load's options, which are plain data that came through JSON.
 *
 * @param options by name
 */
public record LoadOptions(Map<String, Object> options) {

  public LoadOptions {
    options = Map.copyOf(options);
  }

  /**
   * A whole number.
   *
   * @throws IllegalArgumentException if the option is something else
   */
  public int integer(String name, int otherwise) {
    Object value = options.getOrDefault(name, otherwise);
    if (value instanceof Number number && number.doubleValue() == number.intValue()) {
      return number.intValue();
    }
    throw new IllegalArgumentException(
        "The option %s must be a whole number, not %s.".formatted(name, value));
  }
}
