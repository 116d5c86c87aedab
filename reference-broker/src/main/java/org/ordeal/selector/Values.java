package org.ordeal.selector;

/**
 * Order of the values of a selector: {@link String}, {@link Integer}, {@link Long}, {@link Double}
 * and {@link Boolean}. A text is converted to the type of the other value. Stateless.
 */
final class Values {
  /** Stands for "different" where two types have nothing in common. */
  private static final int DIFFERENT = -1;

  private Values() {}

  /**
   * Compares two values.
   *
   * @throws IllegalArgumentException where a text cannot be converted
   */
  static int compare(Object left, Object right) {
    return switch (left) {
      case String text ->
          right instanceof String other ? text.compareTo(other) : -compareText(right, text);
      case Boolean truth when right instanceof Boolean other -> truth.compareTo(other);
      case Boolean _ when right instanceof String ->
          throw new IllegalArgumentException("Not comparable: " + left);
      case Number number when right instanceof Number other -> compare(number, other);
      case Number _ when right instanceof String text -> compareText(left, text);
      default -> DIFFERENT;
    };
  }

  private static int compareText(Object value, String text) {
    return switch (value) {
      case Integer number -> number.compareTo(Integer.valueOf(text));
      case Long number -> number.compareTo(Long.valueOf(text));
      case Double number -> number.compareTo(Double.valueOf(text));
      case Boolean truth -> truth.compareTo(Boolean.valueOf(text));
      default -> throw new IllegalArgumentException("Not comparable: " + value);
    };
  }

  private static int compare(Number left, Number right) {
    return left instanceof Double || right instanceof Double
        ? Double.compare(left.doubleValue(), right.doubleValue())
        : Long.compare(left.longValue(), right.longValue());
  }
}
