package org.ordeal.selector;

/** Two values that have no order: the whole selector does not hold. */
final class IncomparableException extends RuntimeException {
  IncomparableException(Object left, Object right) {
    super(left + " cannot be compared with " + right, null, false, false);
  }
}
