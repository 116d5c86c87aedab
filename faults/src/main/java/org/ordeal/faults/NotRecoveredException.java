package org.ordeal.faults;

import java.util.List;

/**
 * A fault is over, but a node that it hit did not come back: the system under test has failed, not
 * the harness.
 */
public final class NotRecoveredException extends FaultException {

  private final transient List<String> nodes;

  public NotRecoveredException(List<String> nodes, String message) {
    super(message);
    this.nodes = List.copyOf(nodes);
  }

  /** Returns the nodes that did not come back, or the group that has no leader. */
  public List<String> nodes() {
    return nodes;
  }
}
