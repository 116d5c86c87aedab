package org.ordeal.cluster.runtime;

import java.util.ArrayDeque;
import java.util.Deque;

/** Releases what a launch has acquired, last first and each once. Thread-safe. */
public final class Teardown {

  private final Deque<Runnable> steps = new ArrayDeque<>();

  /** Adds a step, which will run before all that were added earlier. */
  public synchronized void add(Runnable step) {
    steps.push(step);
  }

  /** Runs the remaining steps, also those behind a step that throws. */
  public synchronized void run() {
    Runnable step = steps.poll();
    if (step != null) {
      try {
        step.run();
      } finally {
        run();
      }
    }
  }
}
