package org.ordeal.conformance.sequence;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** A subscription, and the messages that it selects. */
record Selector(String type, String expression, Predicate<Message> selects) {

  static final Selector ALL = new Selector("TAG", "*", _ -> true);

  static Selector randomTags(RandomSource random) {
    List<String> tags = Message.TAGS.stream().filter(_ -> random.oneIn(2)).toList();
    return tags.isEmpty() || random.oneIn(3)
        ? ALL
        : new Selector(
            "TAG",
            String.join(random.of("||", " || "), tags),
            each -> tags.contains(each.property("TAGS")));
  }

  /** Generates a selector with up to so many levels of AND and OR. */
  static Selector randomSelector(RandomSource random, int depth) {
    if (depth > 0 && random.oneIn(2)) {
      Selector left = randomSelector(random, depth - 1);
      Selector right = randomSelector(random, depth - 1);
      return random.oneIn(2)
          ? selector(
              "(%s AND %s)".formatted(left.expression, right.expression),
              left.selects.and(right.selects))
          : selector(
              "(%s OR %s)".formatted(left.expression, right.expression),
              left.selects.or(right.selects));
    }
    int bound = random.below(12);
    return random.of(
        number("n > " + bound, n -> n > bound),
        number("n <= " + bound, n -> n <= bound),
        number("n = " + bound, n -> n == bound),
        number("n BETWEEN 0 AND " + bound, n -> n >= 0 && n <= bound),
        selector("n IS NULL", each -> each.property("n").isEmpty()),
        selector("TAGS IN ('a', 'b')", each -> each.property("TAGS").equals("a")));
  }

  private static Selector number(String expression, IntPredicate holds) {
    return selector(
        expression,
        each -> !each.property("n").isEmpty() && holds.test(Integer.parseInt(each.property("n"))));
  }

  private static Selector selector(String expression, Predicate<Message> selects) {
    return new Selector("SQL92", expression, selects);
  }
}
