package org.ordeal.checks.log;

import org.ordeal.history.AnomalyKind;
import org.ordeal.history.MessageCounts;

/** The class in which an acknowledged message ends. Each is in exactly one. */
enum MessageClass {
  /** Every replica serves it. */
  SERVED("served"),
  /** A replica serves it, and another does not or could not be read. */
  PARTLY_SERVED(MessageCounts.PARTLY_SERVED),
  /** A live log entry holds it, and no replica serves it, or served it before a restart. */
  UNREADABLE(AnomalyKind.UNREADABLE.id()),
  /** No replica serves it, and no live log entry holds it. */
  LOST(AnomalyKind.LOST.id()),
  /** Every replica has deleted it, and it was old enough. */
  EXPIRED("expired"),
  /** No replica that was read serves it, and one was not read to its end. */
  UNDECIDED(MessageCounts.UNDECIDED);

  private final String count;

  MessageClass(String count) {
    this.count = count;
  }

  /** Returns the name of its count in a result. */
  String count() {
    return count;
  }
}
