package org.ordeal.replication;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.state.StateImage;

/**
 * Puts entries in order, commits them and has them applied: by Raft in a group ({@link RaftGroup}),
 * and directly in a broker without peers ({@link SoloSequencer}). Thread-safe.
 */
interface Sequencer {
  /**
   * Takes an entry, unless another term has begun. Does not wait.
   *
   * @throws IllegalStateException while it is shutting down
   */
  void submit(ByteBuffer entry, PendingAppend append, long term);

  /** Completes when all that was committed before the call is applied here. */
  CompletableFuture<ReadBarrier> caughtUp();

  long committedIndex();

  /** Forgets the entries up to a snapshot, and returns whether their files may be deleted. */
  boolean compact(StateImage snapshot);

  /** Stops; no entry is applied afterwards, unless the disk hangs. */
  void close();
}
