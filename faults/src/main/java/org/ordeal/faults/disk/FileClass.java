package org.ordeal.faults.disk;

import org.ordeal.history.text.Labeled;

/** The purpose of a file in a broker's store; see {@link StoreLayout}. */
public enum FileClass implements Labeled {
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
  OTHER
}
