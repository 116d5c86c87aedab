package org.ordeal.explore.check;

import java.io.IOException;
import java.time.Duration;

/** Repeats requests that a broker refuses while it is still recovering or being elected. */
final class Patience {

  private static final long LONGEST_PAUSE_MILLIS = 100;

  /** Requests to a broker. */
  interface Attempt {
    void run() throws IOException, InterruptedException;
  }

  private Patience() {}

  /**
   * Repeats an attempt, with growing pauses, until it is not refused.
   *
   * @throws MessageAccess.Refusal the last refusal, when the time is over
   */
  static void retry(Duration atMost, Attempt attempt) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    for (long pause = 1; true; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
      try {
        attempt.run();
        return;
      } catch (MessageAccess.Refusal refusal) {
        if (System.nanoTime() - deadline >= 0) {
          throw refusal;
        }
      }
      Thread.sleep(pause);
    }
  }
}
