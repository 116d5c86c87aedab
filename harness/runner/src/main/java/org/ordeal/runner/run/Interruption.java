package org.ordeal.runner.run;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The request of a user (Ctrl-C) or a caller to end runs before they finish. What is known is kept,
 * and the verdict is {@code unknown}. Thread-safe.
 */
public final class Interruption {

  private volatile boolean asked;
  private final Set<Thread> runners = ConcurrentHashMap.newKeySet();

  /** Registers a thread that executes a run, to be interrupted. */
  public void runBy(Thread thread) {
    runners.add(thread);
    if (asked) {
      thread.interrupt();
    }
  }

  /** Stops interrupting a thread whose run has finished. */
  public void done(Thread thread) {
    runners.remove(thread);
  }

  /** Asks the run to stop as soon as it can. */
  public void stop() {
    asked = true;
    runners.forEach(Thread::interrupt);
  }

  /** Returns whether a stop was requested. */
  public boolean asked() {
    return asked;
  }
}
