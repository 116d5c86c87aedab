package org.ordeal.suite.release;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The moment by which one call of a gate is to end. Immutable. */
public record TimeLimit(InstantSource clock, Instant end) {

  public static TimeLimit fromNow(Duration time) {
    return new TimeLimit(InstantSource.system(), Instant.now().plus(time));
  }

  /** Returns whether work of some length would end in time if it began now. */
  boolean allows(Duration work) {
    return !clock.instant().plus(work).isAfter(end);
  }
}
