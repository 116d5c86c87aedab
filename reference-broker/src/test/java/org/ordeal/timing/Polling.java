package org.ordeal.timing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility without its pauses of 100 ms, and with a limit that a busy machine keeps. */
public final class Polling {
  private Polling() {}

  public static ConditionFactory await() {
    return await("the condition");
  }

  /** Waits for a condition; failures of other threads, which may be other tests', do not count. */
  public static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofSeconds(60));
  }
}
