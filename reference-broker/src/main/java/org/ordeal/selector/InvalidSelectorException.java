package org.ordeal.selector;

/** A selector that cannot be read; the message says where and why. */
public final class InvalidSelectorException extends Exception {
  InvalidSelectorException(String message) {
    super(message);
  }
}
