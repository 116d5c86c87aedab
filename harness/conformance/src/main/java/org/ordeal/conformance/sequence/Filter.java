package org.ordeal.conformance.sequence;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** A subscription, and the messages that it selects. */
record Filter(String type, String expression, Predicate<Message> selects) {

  static final Filter ALL = new Filter("TAG", "*", _ -> true);

  static Filter drawTags(Dice dice) {
    List<String> tags = Message.TAGS.stream().filter(_ -> dice.oneIn(2)).toList();
    return tags.isEmpty() || dice.oneIn(3)
        ? ALL
        : new Filter(
            "TAG",
            String.join(dice.of("||", " || "), tags),
            each -> tags.contains(each.property("TAGS")));
  }

  /** Generates a selector with up to so many levels of AND and OR. */
  static Filter drawSelector(Dice dice, int depth) {
    if (depth > 0 && dice.oneIn(2)) {
      Filter left = drawSelector(dice, depth - 1);
      Filter right = drawSelector(dice, depth - 1);
      return dice.oneIn(2)
          ? selector(
              "(%s AND %s)".formatted(left.expression, right.expression),
              left.selects.and(right.selects))
          : selector(
              "(%s OR %s)".formatted(left.expression, right.expression),
              left.selects.or(right.selects));
    }
    int bound = dice.below(12);
    return dice.of(
        number("n > " + bound, n -> n > bound),
        number("n <= " + bound, n -> n <= bound),
        number("n = " + bound, n -> n == bound),
        number("n BETWEEN 0 AND " + bound, n -> n >= 0 && n <= bound),
        selector("n IS NULL", each -> each.property("n").isEmpty()),
        selector("TAGS IN ('a', 'b')", each -> each.property("TAGS").equals("a")));
  }

  private static Filter number(String expression, IntPredicate holds) {
    return selector(
        expression,
        each -> !each.property("n").isEmpty() && holds.test(Integer.parseInt(each.property("n"))));
  }

  private static Filter selector(String expression, Predicate<Message> selects) {
    return new Filter("SQL92", expression, selects);
  }
}
