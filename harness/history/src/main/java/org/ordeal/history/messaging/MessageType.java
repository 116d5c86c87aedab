package org.ordeal.history.messaging;

import java.io.IOException;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationStream;
import org.ordeal.history.format.HistorySource;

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

  /** Returns a history without the topics whose messages are held back. */
  public static HistorySource withoutHeld(HistorySource history) {
    return part(history, key -> !of(key).isHeld());
  }

  /** Returns the topics of this type, without consumer groups; all of a history that has none. */
  public HistorySource in(HistorySource history) throws IOException {
    try (OperationStream operations = history.open()) {
      while (operations.hasNext()) {
        if (of(operations.next().key()) == this) {
          return part(history, key -> of(key) == this && key.indexOf('@') < 0);
        }
      }
    }
    return history;
  }

  private static HistorySource part(HistorySource history, Predicate<String> keys) {
    return history.only(
        event ->
            event.byNemesis()
                || event.key() == null
                || event.f().equals(LogOperations.FOUND_IN_FILES)
                || keys.test(event.key()));
  }
}
