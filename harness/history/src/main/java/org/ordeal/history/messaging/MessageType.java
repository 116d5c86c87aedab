package org.ordeal.history.messaging;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The type of the messages of a topic, as RocketMQ 5 names it. A topic's name ends with its type,
 * so that each check finds its own part of a history that has several.
 */
public enum MessageType {
  NORMAL,
  FIFO,
  DELAY,
  TRANSACTION;

  private static final MessageType[] MARKED = {FIFO, DELAY, TRANSACTION};

  private final String mark = "__" + name().toLowerCase(Locale.ROOT);

  /** Returns the name of the topic of this type that goes with a normal one. */
  public String topic(String normal) {
    return this == NORMAL ? normal : normal + mark;
  }

  /** Returns the type of a topic, or of the topic in the key of an operation. */
  public static MessageType of(@Nullable String key) {
    for (MessageType type : MARKED) {
      if (key != null && key.contains(type.mark)) {
        return type;
      }
    }
    return NORMAL;
  }

  /** Returns whether a broker holds such messages back, and so acknowledges no offset. */
  public boolean isHeld() {
    return this == DELAY || this == TRANSACTION;
  }
}
