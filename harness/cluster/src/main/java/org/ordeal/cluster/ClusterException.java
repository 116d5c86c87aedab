package org.ordeal.cluster;

import org.ordeal.history.InconclusiveReason.Kind;

/**
 * A cluster could not be started or stopped; the message is a sentence that says what happened, and
 * the last log lines of the node that failed.
 */
public class ClusterException extends Exception {

  /** {@code NOT_SERVING} if the servers may be the cause; {@code HARNESS} otherwise. */
  public final Kind kind;

  public ClusterException(String message) {
    this(Kind.HARNESS, message);
  }

  public ClusterException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public ClusterException(String message, Throwable cause) {
    this(message);
    initCause(cause);
  }
}
