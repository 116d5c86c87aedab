package org.ordeal.history.messaging;

import org.ordeal.history.text.Labeled;

/**
 * Valid but unusual messages, which {@link Feature#LIMITS} sends of every kind. The value of such a
 * message names its variant, as in {@code 7#2~untagged}, so every reader knows what to expect.
 */
public enum MessageVariant implements Labeled {
  /** Body and properties are at their limits, less the room for what clients and brokers add. */
  LARGEST,
  /** It has dozens of keys, among them repeated, empty and non-ASCII keys. */
  MANY_KEYS,
  UNTAGGED,
  /**
   * It uses the rare options of its kind: a delay level beyond the last and beside a timer, a timer
   * in seconds, or a transaction with its own timeout whose first check gets no decision.
   */
  RARE_OPTIONS;

  private final String mark = "~" + Labeled.spelling(name());

  /** Returns the text that follows the unique part of a value. */
  public String mark() {
    return mark;
  }

  /** Returns whether the message with a value is of this variant. */
  public boolean marks(String value) {
    return value.contains(mark);
  }

  /** Returns whether the message with a value is of any variant. */
  public static boolean isUnusual(String value) {
    return value.contains("~");
  }
}
