package org.ordeal.faults;

import java.util.Optional;

/** A wait for one thread of a node, which then fails or stands still. */
public interface ThreadTrap {
  /** The fate of the thread. */
  enum TrapEffect {
    ERROR,
    PAUSE
  }

  /** Returns the thread that was caught and its place, as a noun phrase; empty before. */
  Optional<String> caught();

  /** Lets a paused thread go on, and catches no thread any more. */
  void remove();
}
