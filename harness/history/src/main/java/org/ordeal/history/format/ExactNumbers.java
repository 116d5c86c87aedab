package org.ordeal.history.format;

import static org.ordeal.history.format.CanonicalText.brief;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Turns the text of a number into the value that a history keeps, or refuses it: two different
 * numbers that became one value would let a history pass that must fail.
 *
 * <p>A decimal is kept as a double where {@link Double#toString} gives the same number back.
 */
final class ExactNumbers {

  private ExactNumbers() {}

  /** Reason why a number cannot be kept, as a clause. */
  static final class NotKept extends Exception {

    NotKept(String problem) {
      super(problem, null, false, false);
    }
  }

  /** Returns an integer that fits into 64 bits. */
  static long integer(BigInteger number) throws NotKept {
    if (number.bitLength() >= Long.SIZE) {
      throw new NotKept("not a number of 64 bits: " + brief(number.toString()));
    }
    return number.longValue();
  }

  /**
   * Returns the double that stands for a decimal number and for no other; there is but one zero.
   */
  static double decimal(String text) throws NotKept {
    try {
      BigDecimal number = new BigDecimal(text);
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
