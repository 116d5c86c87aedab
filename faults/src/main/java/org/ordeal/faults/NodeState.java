package org.ordeal.faults;

/** State of a node's process by the operating system, or of its container by the engine. */
public enum NodeState {
  /** Exists and may run. */
  RUNNING,
  /** Exists, frozen: state {@code T} in {@code /proc}, or a frozen control group. */
  PAUSED,
  /** Does not exist, or is a zombie that nobody has reaped yet. */
  GONE
}
