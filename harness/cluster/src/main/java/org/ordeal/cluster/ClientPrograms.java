package org.ordeal.cluster;

import org.ordeal.faults.PlannedNode;

/** The programs of client nodes. */
@FunctionalInterface
public interface ClientPrograms {

  /** Returns the program of one client node. */
  NodeProgram program(PlannedNode client, Addresses addresses);

  /**
   * Returns whether client nodes stand for programs that the user starts: each then has its own
   * links to the cluster, and no process.
   */
  default boolean outside() {
    return false;
  }

  /** Returns client nodes that stand for programs of the user. */
  static ClientPrograms ofTheUser() {
    return new ClientPrograms() {
      @Override
      public NodeProgram program(PlannedNode client, Addresses addresses) {
        throw new IllegalStateException(
            "%s stands for programs that the user starts.".formatted(client.name()));
      }

      @Override
      public boolean outside() {
        return true;
      }
    };
  }
}
