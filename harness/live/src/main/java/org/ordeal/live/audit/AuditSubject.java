package org.ordeal.live.audit;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.HistoryFile;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.RunningLoad;

/**
 * A cluster as an {@link Audit} reaches it: through its brokers, or through an endpoint alone. The
 * audit's thread calls the methods in the order of their declaration. They throw {@link
 * IOException} if the audit's own client or directory fails.
 */
interface AuditSubject extends Closeable {
  /** The state of the cluster at one observation. */
  enum AuditedState {
    HEALTHY,
    DISTURBED,
    /** Every broker answers, but a master is back without the topic: sends cannot succeed. */
    EMPTIED
  }

  /**
   * The end of the load.
   *
   * @param nanos since the start of the audit
   * @param acknowledged sends that the client counted as acknowledged
   * @param timedOut whether the cluster had not recovered, or the breaker command still ran
   * @param breakerFailure the message of a breaker command that failed; else empty
   */
  record LoadEnd(long nanos, long acknowledged, boolean timedOut, String breakerFailure) {
    static final LoadEnd INTERRUPTED = new LoadEnd(Long.MAX_VALUE, 0, false, "");
  }

  /** The input of the judge. */
  record AuditRecord(HistoryFile history, RunEvidence evidence) {}

  RunDirectory directory();

  /** Writes {@code run.json}, opens the client and starts the load. */
  RunningLoad start() throws IOException, InterruptedException;

  /** Observes the cluster once, just after the load had these counts. */
  AuditedState observe(LoadProgress counts) throws IOException, InterruptedException;

  /** Notes that the breaker command is about to start. */
  default void breakerStarts() {}

  /**
   * Begins the next of the audit's own faults, if it is due and the cluster has recovered.
   *
   * @return whether a fault is active or still to come
   */
  default boolean advanceFaults(Duration elapsed, boolean recovered) {
    return false;
  }

  /** Reads the messages back into the client's operation log. */
  void finalRead() throws IOException, InterruptedException;

  /** Records why messages were not read back, which makes the audit inconclusive. */
  void notRead(String reason);

  /** Returns everything that was observed. */
  AuditRecord conclude(LoadEnd end) throws IOException;
}
