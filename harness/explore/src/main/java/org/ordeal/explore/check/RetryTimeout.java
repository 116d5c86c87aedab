package org.ordeal.explore.check;

import java.io.IOException;
import java.time.Duration;

/** Repeats requests that a broker refuses while it is still recovering or being elected. */
final class RetryTimeout {

  private static final long MAX_PAUSE_MILLIS = 100;

  /** A condition that takes requests to a broker. */
  interface BrokerCondition {
    boolean holds() throws IOException, InterruptedException;
  }

  private RetryTimeout() {}

  /** Polls a condition with growing pauses, and returns whether it held within the timeout. */
  static boolean until(Duration timeout, BrokerCondition condition)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long pause = 1; !condition.holds(); pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      Thread.sleep(pause);
    }
    return true;
  }

  /** Makes an attempt, and returns false if the broker refuses it. */
  static boolean accepted(BrokerCall attempt) throws IOException, InterruptedException {
    try {
      attempt.run();
      return true;
    } catch (MessageAccess.Refusal refusal) {
      return false;
    }
  }

  /**
   * Repeats an attempt, with growing pauses, until it is not refused.
   *
   * @throws MessageAccess.Refusal the last refusal, when the time is over
   */
  static void retry(Duration timeout, BrokerCall attempt) throws IOException, InterruptedException {
    if (!until(timeout, () -> accepted(attempt))) {
      attempt.run();
    }
  }
}
