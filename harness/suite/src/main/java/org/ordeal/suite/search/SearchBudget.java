package org.ordeal.suite.search;

import java.time.Duration;
import java.time.Instant;

/**
 * The end of one call of a search. Tries that have begun are finished.
 *
 * @param deadline after which no try begins
 * @param trials the number of the first trial that is not made
 * @param shrinks whether failures are shrunk
 */
public record SearchBudget(Instant deadline, int trials, boolean shrinks) {
  boolean hasTime() {
    return Instant.now().isBefore(deadline);
  }

  /** Returns the moment at which a quarter of the time from now on is left. */
  Instant lastQuarter() {
    return deadline.minus(Duration.between(Instant.now(), deadline).dividedBy(4));
  }
}
