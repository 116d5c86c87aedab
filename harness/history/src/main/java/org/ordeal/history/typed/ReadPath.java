package org.ordeal.history.typed;

/** The ways in which a client gets to see a message. */
public enum ReadPath {
  /** A read of one offset from the leader. */
  READ,
  POLL,
  POP,
  /** A delivery to a consumer's listener. */
  CONSUME,
  /** The read of a replica after the load; {@code drain} in files. */
  FINAL_READ,
  /** The read of a replica after a round or after the closing restart; {@code review} in files. */
  ROUND_READ
}
