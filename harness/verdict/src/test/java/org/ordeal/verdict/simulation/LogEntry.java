package org.ordeal.verdict.simulation;

import java.util.List;

/**
 * A record of a commit log.
 *
 * @param position in the log
 * @param term of the leader that wrote it
 * @param offset in the queue
 */
record LogEntry(
    int position, int term, String queue, int offset, Message message, long storedMillis) {

  LogEntry with(Message other) {
    return new LogEntry(position, term, queue, offset, other, storedMillis);
  }

  /** Returns the entry as a history has it. */
  List<Object> pair() {
    return List.of(offset, message.value());
  }
}
