package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Operation;

/**
 * Times in which a fault had set the wall clock of a node wrong. Brokers count by it when a message
 * is due, or no longer hidden: nothing is concluded from a time across such a fault, nor from the
 * time after it in which the clock may not have come to where it had been. Not thread-safe.
 */
final class WrongClocks {

  /** Offset of a fault that does not tell it: the default. */
  private static final long OFFSET_MILLIS = 60_000;

  private record Span(long fromNanos, long toNanos) {}

  private final List<Span> spans = new ArrayList<>();
  private int inForce;
  private long sinceNanos;
  private long offsetNanos;
  private double drift;

  /** Takes the next event of the fault runner. */
  void take(Operation event) {
    if (!(ClusterEvent.of(event) instanceof FaultChanged change)
        || !change.fault().traits().has(Trait.SHIFTS_CLOCK)) {
      return;
    }
    if (change.stage() == ClusterEvent.Stage.BEGINNING) {
      if (inForce == 0) {
        sinceNanos = event.time();
        offsetNanos = 0;
        drift = 0;
      }
      inForce++;
      Map<String, Object> attributes = change.fault().attributes();
      offsetNanos = Math.max(offsetNanos, offsetNanos(attributes));
      drift = Math.max(drift, drift(attributes));
    } else if (change.stage().over() && inForce > 0) {
      inForce--;
      if (inForce == 0) {
        long drifted = (long) ((event.time() - sinceNanos) * drift);
        spans.add(new Span(sinceNanos, event.time() + offsetNanos + drifted));
      }
    }
  }

  /** Returns by how much of the time that passes the clock goes wrong further. */
  private static double drift(Map<?, ?> attributes) {
    return attributes.get("drift_ppm") instanceof Number ppm
        ? Math.abs(ppm.doubleValue()) / 1e6
        : 0;
  }

  /** Returns how far the clock was ahead or behind at first. */
  private static long offsetNanos(Map<?, ?> attributes) {
    Object given = attributes.get("offset_ms"); // A schedule may give it as a text.
    long millis = given == null ? OFFSET_MILLIS : (long) Double.parseDouble(given.toString());
    return Math.min(Math.abs(millis), Long.MAX_VALUE / 4_000_000) * 1_000_000;
  }

  /** Returns whether a clock was wrong at any moment between two, as far as events were taken. */
  boolean between(long fromNanos, long toNanos) {
    return (inForce > 0 && sinceNanos <= toNanos)
        || spans.stream().anyMatch(span -> span.fromNanos <= toNanos && span.toNanos >= fromNanos);
  }
}
