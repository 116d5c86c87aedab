package org.ordeal.workloads.recorder;

import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.workloads.control.Reply.LoadProgress;

/** Counts operations by how they ended. Thread-safe. */
public final class Tally {
  private long attempted;
  private long ok;
  private long acknowledged;
  private long outstanding;

  synchronized void count(OperationType type, String f) {
    attempted += type == OperationType.INVOKE ? 1 : 0;
    outstanding += type == OperationType.INVOKE ? 1 : -1;
    ok += type == OperationType.OK ? 1 : 0;
    if (type == OperationType.OK && LogOperations.writes(f)) {
      acknowledged++;
    }
  }

  /** Returns the counts of one moment, with those parts of a progress that only the load knows. */
  public synchronized LoadProgress progress(boolean running, long waiting, long skipped) {
    return new LoadProgress(running, attempted, ok, acknowledged, outstanding, waiting, skipped);
  }
}
