package org.ordeal.workloads.recorder;

import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.workloads.control.Reply.LoadProgress;

/** Counts operations by how they ended. Thread-safe. */
public final class Tally {
  private long attempted;
  private long ok;
  private long acknowledged;
  private long failed;
  private long indeterminate;

  synchronized void count(OperationType type, String f) {
    switch (type) {
      case INVOKE -> attempted++;
      case OK -> ok++;
      case FAIL -> failed++;
      case INFO -> indeterminate++;
    }
    if (type == OperationType.OK && LogOperations.writes(f)) {
      acknowledged++;
    }
  }

  /** Returns the counts of one moment, with those parts of a progress that only the load knows. */
  public synchronized LoadProgress progress(boolean running, long waiting, long skipped) {
    long outstanding = attempted - ok - failed - indeterminate;
    return new LoadProgress(
        running, attempted, ok, acknowledged, failed, indeterminate, outstanding, waiting, skipped);
  }
}
