package org.ordeal.faults.disk;

import java.util.Locale;

/** The purpose of a file in a broker's store; see {@link StoreLayout}. */
public enum FileClass {
  COMMIT_LOG,
  /** Consume queues. */
  QUEUE,
  /** Indexes by key, or of a replicated log. */
  INDEX,
  /** The positions from which a recovery starts. */
  CHECKPOINT,
  /** Topics, groups and their offsets. */
  CONFIG,
  /** Epochs, terms, votes, and the identity of a member. */
  EPOCH,
  TIMER,
  OTHER;

  /** Returns the name on the command line, such as {@code commit-log}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
