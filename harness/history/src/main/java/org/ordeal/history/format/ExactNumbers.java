package org.ordeal.history.format;

import static org.ordeal.history.format.CanonicalText.brief;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the text of a number into the value that a history keeps, or refuses it: two different
 * numbers that became one value would let a history pass that must fail.
 *
 * <p>A decimal is kept as a double where {@link Double#toString} gives the same number back.
 */
final class ExactNumbers {

  private static final Pattern WHOLE = Pattern.compile("([-+]?[0-9]+)N?");
  private static final Pattern HEXADECIMAL = Pattern.compile("([-+]?)0[xX]([0-9a-fA-F]+)N?");
  private static final Pattern RADIX = Pattern.compile("([-+]?)([1-9][0-9]?)[rR]([0-9a-zA-Z]+)N?");
  private static final Pattern RATIO = Pattern.compile("([-+]?[0-9]+)/([0-9]+)");
  private static final Pattern DECIMAL =
      Pattern.compile("([-+]?[0-9]+(?:\\.[0-9]*)?(?:[eE][-+]?[0-9]+)?)M?");
  private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0[0-9].*");

  private ExactNumbers() {}

  /** Reason why a number cannot be kept, as a clause. */
  static final class NotKept extends Exception {

    NotKept(String problem) {
      super(problem, null, false, false);
    }

    String problem() {
      return String.valueOf(getMessage());
    }
  }

  /**
   * The value of a number in EDN: a long, a double, or for a ratio its reduced text, since few
   * ratios are doubles.
   */
  static Object edn(String token) throws NotKept {
    if (LEADING_ZERO.matcher(token).matches()) {
      throw new NotKept(
          "the number " + brief(token) + " begins with a zero, which Clojure may read as octal");
    }
    Matcher whole = WHOLE.matcher(token);
    if (whole.matches()) {
      return whole(new BigInteger(whole.group(1)), token);
    }
    Matcher hexadecimal = HEXADECIMAL.matcher(token);
    if (hexadecimal.matches()) {
      return whole(new BigInteger(hexadecimal.group(1) + hexadecimal.group(2), 16), token);
    }
    Matcher radix = RADIX.matcher(token);
    if (radix.matches()) {
      return radix(radix.group(1) + radix.group(3), Integer.parseInt(radix.group(2)), token);
    }
    Matcher ratio = RATIO.matcher(token);
    if (ratio.matches()) {
      return ratio(new BigInteger(ratio.group(1)), new BigInteger(ratio.group(2)), token);
    }
    if (DECIMAL.matcher(token).matches()) {
      return decimal(token);
    }
    throw new NotKept("not a number: " + brief(token));
  }

  private static long whole(BigInteger number, String text) throws NotKept {
    if (number.bitLength() >= Long.SIZE) {
      throw new NotKept("not a number of 64 bits: " + brief(text));
    }
    return number.longValue();
  }

  private static long radix(String digits, int radix, String text) throws NotKept {
    if (radix < Character.MIN_RADIX || radix > Character.MAX_RADIX) {
      throw new NotKept("not a number: " + brief(text) + " (a radix is from 2 to 36)");
    }
    try {
      return whole(new BigInteger(digits, radix), text);
    } catch (NumberFormatException e) {
      throw new NotKept("not a number: " + brief(text) + " has a digit that its radix lacks");
    }
  }

  private static Object ratio(BigInteger numerator, BigInteger denominator, String text)
      throws NotKept {
    if (denominator.signum() == 0) {
      throw new NotKept("the ratio " + brief(text) + " divides by zero");
    }
    BigInteger divisor = numerator.gcd(denominator);
    BigInteger above = numerator.divide(divisor);
    BigInteger below = denominator.divide(divisor);
    return below.equals(BigInteger.ONE) ? (Object) whole(above, text) : above + "/" + below;
  }

  /**
   * Returns the double that stands for a decimal number and for no other; there is but one zero.
   */
  static double decimal(String text) throws NotKept {
    try {
      BigDecimal number = new BigDecimal(text.replace("M", ""));
      double nearest = number.doubleValue();
      if (BigDecimal.valueOf(nearest).compareTo(number) == 0) {
        return nearest + 0.0;
      }
    } catch (NumberFormatException infinite) {
      // It is refused like any other.
    }
    throw new NotKept(
        "the number "
            + brief(text)
            + " has more digits or a wider exponent than are kept; write it as a string");
  }
}
