package org.ordeal.verdict.simulation;

/** A client that gets messages from the cluster. */
interface Reader {
  void tick();

  /** Returns whether the leader has nothing more for this client. */
  boolean isIdle();
}
