package org.ordeal.workloads.control;

import java.io.IOException;
import org.ordeal.workloads.control.Reply.LoadProgress;

/** A load that has started, in this process or in a client node. Used by one thread. */
public interface RunningLoad {
  /**
   * Returns the counts of its operations so far.
   *
   * @throws IOException if the client itself has failed
   */
  LoadProgress progress() throws IOException, InterruptedException;

  /**
   * Begins no more operations, waits for those under way, and returns the final counts.
   *
   * @param graceMillis how long to wait; what has not ended then stays open
   * @throws IOException if the client itself has failed
   */
  LoadProgress stop(long graceMillis) throws IOException, InterruptedException;
}
