package org.ordeal.selector;

import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of a selector. Its value is a {@link String}, {@link Integer}, {@link Long}, {@link
 * Double} or {@link Boolean}, or null for unknown.
 */
interface Expression {

  /**
   * Returns the value for a message.
   *
   * @throws IllegalArgumentException where two values have no order
   */
  @Nullable Object evaluate(Map<String, String> properties);

  /** Returns whether the value is a truth or unknown, whatever the message. */
  default boolean isCondition() {
    return true;
  }

  /** A value that stands in the selector. */
  record Constant(@Nullable Object value) implements Expression {
    @Override
    public @Nullable Object evaluate(Map<String, String> properties) {
      return value;
    }

    @Override
    public boolean isCondition() {
      return value == null || value instanceof Boolean;
    }
  }

  /** A property of the message, as text. */
  record Property(String name) implements Expression {
    @Override
    public @Nullable Object evaluate(Map<String, String> properties) {
      return properties.get(name);
    }

    @Override
    public boolean isCondition() {
      return false;
    }
  }

  /** A property where a condition is wanted: false, since a text is no truth. */
  static Expression truth(Property property) {
    return properties -> property.evaluate(properties) == null ? null : false;
  }

  /** A number with the other sign; unknown for anything else. */
  record Negative(Expression of) implements Expression {
    @Override
    public @Nullable Object evaluate(Map<String, String> properties) {
      return switch (of.evaluate(properties)) {
        case Integer number -> -number;
        case Long number -> -number;
        case Double number -> -number;
        case null, default -> null;
      };
    }

    @Override
    public boolean isCondition() {
      return false;
    }
  }

  /** The opposite; unknown stays unknown. */
  static Expression not(Expression condition) {
    return properties -> {
      Object truth = condition.evaluate(properties);
      return truth == null ? null : !(Boolean) truth;
    };
  }

  /**
   * Two conditions, of which one may decide alone.
   *
   * @param decisive true for OR, false for AND
   */
  static Expression junction(boolean decisive, Expression left, Expression right) {
    return properties -> {
      Object first = left.evaluate(properties);
      if (first != null && (Boolean) first == decisive) {
        return decisive;
      }
      Object second = right.evaluate(properties);
      if (second != null && (Boolean) second == decisive) {
        return decisive;
      }
      return (first == null || second == null) ? null : !decisive;
    };
  }

  /** Two values that are the same, or both missing. Unknown where only the left one is missing. */
  static Expression equal(Expression left, Expression right) {
    return properties -> {
      Object first = left.evaluate(properties);
      Object second = right.evaluate(properties);
      if (first == null || second == null) {
        return first != null ? Boolean.FALSE : second == null ? Boolean.TRUE : null;
      }
      return Values.compare(first, second) == 0;
    };
  }

  /** An order of two numbers, or of texts that contain numbers. */
  static Expression order(Expression left, Expression right, IntPredicate holds) {
    return properties -> {
      Object first = left.evaluate(properties);
      Object second = first == null ? null : right.evaluate(properties);
      if (first == null || second == null) {
        return null;
      }
      return holds.test(
          first instanceof String text && second instanceof String other
              ? Double.valueOf(text).compareTo(Double.valueOf(other))
              : Values.compare(first, second));
    };
  }

  /** A property that has, or has not, one of some values. */
  static Expression in(Property property, Set<String> values, boolean not) {
    return properties -> {
      Object value = property.evaluate(properties);
      return value == null ? null : values.contains(value) != not;
    };
  }

  /** A text that has, or has not, another one in some place; false for what is no text. */
  static Expression part(
      Expression of, BiPredicate<String, String> place, String part, boolean not) {
    return properties ->
        !part.isEmpty()
            && of.evaluate(properties) instanceof String text
            && place.test(text, part) != not;
  }
}
