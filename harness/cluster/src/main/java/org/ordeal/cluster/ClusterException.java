package org.ordeal.cluster;

/**
 * A cluster could not be started or stopped; the message is a sentence that says what happened, and
 * the last log lines of the node that failed.
 */
public class ClusterException extends Exception {

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
