package org.ordeal.selector;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.selector.Expression.Constant;
import org.ordeal.selector.Expression.Negative;
import org.ordeal.selector.Expression.Property;

/**
 * Reads a selector by recursive descent; {@link Selector} has the grammar. What follows a complete
 * condition is ignored, as by Apache's parser. Not thread-safe.
 */
final class SelectorParser {
  /** Deeper nesting is refused, so that no client can exhaust the stack. */
  private static final int MAX_DEPTH = 200;

  private static final Pattern SKIPPED =
      Pattern.compile("(?:[ \\t\\n\\r\\f]|--[^\\n\\r]*[\\n\\r]|/\\*(?s:.*?)\\*/)*+");
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          (?x) (?<text> ' (?: '' | [^'] )*+ ' )
          | (?<decimal> (?: \\d+ \\. \\d* | \\. \\d+ ) (?: [eE] [+-]? \\d+ )? | \\d+ [eE] [+-]? \\d+ )
          | (?<integer> 0 | [1-9] \\d* [lL]? )
          | (?<word> [a-zA-Z_$] [a-zA-Z0-9_$]* )
          | <> | >= | <= | [=<>(),+-]
          """);
  private static final Set<String> RESERVED =
      Set.of(
          "NOT",
          "AND",
          "OR",
          "BETWEEN",
          "IN",
          "TRUE",
          "FALSE",
          "NULL",
          "IS",
          "CONTAINS",
          "STARTSWITH",
          "ENDSWITH");

  /** Operators that look for a part in a text. */
  private static final Map<String, BiPredicate<String, String>> TEXT_TESTS =
      Map.of(
          "CONTAINS", String::contains,
          "STARTSWITH", String::startsWith,
          "ENDSWITH", String::endsWith);

  private final String selector;
  private final Matcher token;
  private int depth;

  /** The token that is read next, in capitals where it is a reserved word; null at the end. */
  private @Nullable String next;

  SelectorParser(String selector) throws InvalidSelectorException {
    this.selector = selector;
    this.token = TOKEN.matcher(selector);
    advance(0);
  }

  private void advance(int from) throws InvalidSelectorException {
    Matcher skipped = SKIPPED.matcher(selector).region(from, selector.length());
    int begin = skipped.lookingAt() ? skipped.end() : from;
    if (begin == selector.length()) {
      next = null;
      return;
    }
    if (!token.region(begin, selector.length()).lookingAt()) {
      throw new InvalidSelectorException(
          "The selector has no word, number or text at character %d: %s"
              .formatted(begin + 1, selector.substring(begin)));
    }
    String word = token.group("word");
    String capitals = word == null ? "" : word.toUpperCase(Locale.ROOT);
    next = RESERVED.contains(capitals) ? capitals : token.group();
  }

  /** Goes on behind a token if it is the next one. */
  private boolean take(String wanted) throws InvalidSelectorException {
    if (!wanted.equals(next)) {
      return false;
    }
    advance(token.end());
    return true;
  }

  private void expect(String wanted) throws InvalidSelectorException {
    if (!take(wanted)) {
      throw unexpected(wanted);
    }
  }

  private InvalidSelectorException unexpected(String wanted) {
    return new InvalidSelectorException(
        "The selector needs %s %s: %s"
            .formatted(wanted, next == null ? "at its end" : "instead of " + next, selector));
  }

  /** Reads a condition. */
  Expression condition() throws InvalidSelectorException {
    return condition(or());
  }

  private Expression condition(Expression value) throws InvalidSelectorException {
    if (value instanceof Property property) {
      return Expression.truth(property);
    }
    if (!value.isCondition()) {
      throw new InvalidSelectorException("A part of the selector is no condition: " + selector);
    }
    return value;
  }

  private Expression or() throws InvalidSelectorException {
    Expression left = and();
    while (take("OR")) {
      left = Expression.junction(true, condition(left), condition(and()));
    }
    return left;
  }

  private Expression and() throws InvalidSelectorException {
    Expression left = equality();
    while (take("AND")) {
      left = Expression.junction(false, condition(left), condition(equality()));
    }
    return left;
  }

  private Expression equality() throws InvalidSelectorException {
    Expression left = comparison();
    while (true) {
      if (take("=")) {
        left = equal(left, comparison());
      } else if (take("<>")) {
        left = Expression.not(equal(left, comparison()));
      } else if (take("IS")) {
        boolean not = take("NOT");
        expect("NULL");
        Expression missing = Expression.equal(left, new Constant(null));
        left = not ? Expression.not(missing) : missing;
      } else {
        return left;
      }
    }
  }

  private Expression equal(Expression left, Expression right) throws InvalidSelectorException {
    for (Expression side : new Expression[] {left, right}) {
      if (side instanceof Constant(var value) && value == null) {
        throw new InvalidSelectorException("NULL needs IS, not = or <>: " + selector);
      }
    }
    if (left instanceof Constant && right instanceof Constant) {
      if (left.isCondition() && !right.isCondition()) {
        throw new InvalidSelectorException(
            "A truth cannot be compared with another value: " + selector);
      }
    }
    return Expression.equal(left, right);
  }

  private Expression comparison() throws InvalidSelectorException {
    Expression left = unary();
    while (true) {
      if (take(">")) {
        left = order(left, unary(), answer -> answer > 0);
      } else if (take(">=")) {
        left = order(left, unary(), answer -> answer >= 0);
      } else if (take("<")) {
        left = order(left, unary(), answer -> answer < 0);
      } else if (take("<=")) {
        left = order(left, unary(), answer -> answer <= 0);
      } else if (take("NOT")) {
        left = test(left, true);
      } else if ("BETWEEN".equals(next)
          || "IN".equals(next)
          || (next != null && TEXT_TESTS.containsKey(next))) {
        left = test(left, false);
      } else {
        return left;
      }
    }
  }

  private Expression order(Expression left, Expression right, IntPredicate holds)
      throws InvalidSelectorException {
    for (Expression side : new Expression[] {left, right}) {
      if (side.isCondition() || (side instanceof Constant(var value) && value instanceof String)) {
        throw new InvalidSelectorException("Only numbers have an order: " + selector);
      }
    }
    return Expression.order(left, right, holds);
  }

  /** Reads what may stand behind a value and NOT. */
  private Expression test(Expression left, boolean not) throws InvalidSelectorException {
    var place = next == null ? null : TEXT_TESTS.get(next);
    if (place != null) {
      advance(token.end());
      return Expression.part(left, place, text(), not);
    }
    if (take("IN")) {
      if (!(left instanceof Property property)) {
        throw new InvalidSelectorException("IN needs a property on its left: " + selector);
      }
      expect("(");
      Set<String> values = new HashSet<>();
      do {
        values.add(text());
      } while (take(","));
      expect(")");
      return Expression.in(property, Set.copyOf(values), not);
    }
    expect("BETWEEN");
    Expression low = unary();
    expect("AND");
    Expression high = unary();
    if (not) {
      return Expression.junction(
          true, order(left, low, answer -> answer < 0), order(left, high, answer -> answer > 0));
    }
    Expression range =
        Expression.junction(
            false,
            order(left, low, answer -> answer >= 0),
            order(left, high, answer -> answer <= 0));
    if (low instanceof Constant(var min)
        && high instanceof Constant(var max)
        && min != null
        && max != null
        && Values.compare(max, min) < 0) {
      throw new InvalidSelectorException("BETWEEN needs the lower value first: " + selector);
    }
    return range;
  }

  private Expression unary() throws InvalidSelectorException {
    depth++;
    if (depth > MAX_DEPTH) {
      throw new InvalidSelectorException("The selector is nested too deeply.");
    }
    try {
      if (take("+")) {
        return unary();
      }
      if (take("-")) {
        return new Negative(unary());
      }
      return take("NOT") ? Expression.not(condition(unary())) : primary();
    } finally {
      depth--;
    }
  }

  private Expression primary() throws InvalidSelectorException {
    if (take("(")) {
      Expression inner = or();
      expect(")");
      return inner;
    }
    if (take("TRUE")) {
      return new Constant(true);
    }
    if (take("FALSE")) {
      return new Constant(false);
    }
    if (take("NULL")) {
      return new Constant(null);
    }
    if (next == null) {
      throw unexpected("a value");
    }
    if (token.group("text") != null) {
      return new Constant(text());
    }
    if (token.group("word") != null && !RESERVED.contains(next)) {
      Expression property = new Property(next);
      advance(token.end());
      return property;
    }
    if (token.group("integer") == null && token.group("decimal") == null) {
      throw unexpected("a value");
    }
    Expression number = new Constant(number());
    advance(token.end());
    return number;
  }

  private Number number() throws InvalidSelectorException {
    String digits = token.group("integer");
    if (digits == null) {
      double value = Double.parseDouble(token.group());
      if (value < Double.MIN_VALUE || value > Double.MAX_VALUE) {
        throw new InvalidSelectorException(
            "The selector has a decimal that is 0 or too large: " + selector);
      }
      return value;
    }
    try {
      long value = Long.parseLong(digits.replaceAll("[lL]", ""));
      if (value == (int) value) {
        return (int) value;
      }
      return value;
    } catch (NumberFormatException e) {
      throw new InvalidSelectorException("The selector has a number that is too large: " + digits);
    }
  }

  private String text() throws InvalidSelectorException {
    if (next == null || token.group("text") == null) {
      throw unexpected("a text in single quotes");
    }
    String text = next.substring(1, next.length() - 1).replace("''", "'");
    advance(token.end());
    return text;
  }
}
