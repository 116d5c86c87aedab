package org.ordeal.cluster;

/**
 * A cluster could not be started or stopped; the message is a sentence that says what happened, and
 * the last log lines of the node that failed.
 */
public class ClusterException extends Exception {

  private static final long serialVersionUID = 1L;

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
