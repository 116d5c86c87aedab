package org.ordeal.checks.log;

import org.ordeal.history.text.Labeled;

/**
 * The class in which an acknowledged message ends. Each is in exactly one. The label names its
 * count in a result.
 */
enum MessageClass implements Labeled {
  /** Every replica serves it. */
  SERVED,
  /** A replica serves it, and another does not or could not be read. */
  PARTLY_SERVED,
  /** A live log entry holds it, and no replica serves it, or served it before a restart. */
  UNREADABLE,
  /** No replica serves it, and no live log entry holds it. */
  LOST,
  /** Every replica has deleted it, and it was old enough. */
  EXPIRED,
  /** No replica that was read serves it, and one was not read to its end. */
  UNDECIDED
}
