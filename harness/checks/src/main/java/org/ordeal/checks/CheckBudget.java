package org.ordeal.checks;

import java.time.Duration;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.ordeal.history.typed.History;

/**
 * Bounds on the time and memory of a check, beyond which its verdict is unknown.
 *
 * @param time wall-clock time, counted from the call; positive
 * @param bytes heap that the search itself may fill, beside the history; positive
 */
public record CheckBudget(Duration time, long bytes) {

  /** The time that is granted where nobody says otherwise. */
  public static final Duration DEFAULT_TIME = Duration.ofSeconds(30);

  /** Number of events between two looks at the clock and the memory. */
  private static final int CHECK_INTERVAL = 1 << 12;

  public CheckBudget {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("a budget needs a positive time, not " + time);
    }
    if (bytes <= 0) {
      throw new IllegalArgumentException("a budget needs positive memory, not " + bytes + " bytes");
    }
  }

  /** Thirty seconds and half of the heap. */
  public static CheckBudget standard() {
    return ofTime(DEFAULT_TIME);
  }

  /** The given time and half of the heap. */
  public static CheckBudget ofTime(Duration time) {
    return new CheckBudget(time, Runtime.getRuntime().maxMemory() / 2);
  }

  /**
   * Gives the positions of a history to a check, in order, while this budget lasts.
   *
   * @param startNanos when the check began, by {@link System#nanoTime}
   * @param usedBytes estimates the memory that the check has filled
   * @return why it stopped before the end, as a sentence; empty if it did not
   */
  public Optional<String> replay(
      History history, long startNanos, LongSupplier usedBytes, IntConsumer check) {
    PrimitiveIterator.OfInt positions = history.positions().iterator();
    for (long events = 1; positions.hasNext(); events++) {
      check.accept(positions.nextInt());
      if (events % CHECK_INTERVAL == 0 && System.nanoTime() - deadline(startNanos) > 0) {
        return Optional.of(timeIsUp());
      }
      if (events % CHECK_INTERVAL == 0 && usedBytes.getAsLong() > bytes) {
        return Optional.of(
            "After %d events the memory of %d bytes was used up.".formatted(events, bytes));
      }
    }
    return Optional.empty();
  }

  /** Returns the end of the time, at most 73 years after a start, so that no sum overflows. */
  public long deadline(long startNanos) {
    return startNanos + Math.min(TimeUnit.NANOSECONDS.convert(time), Long.MAX_VALUE / 4);
  }

  /** Returns the reason of a check that ran out of time. */
  public String timeIsUp() {
    return "The time of %s was used up.".formatted(time);
  }
}
