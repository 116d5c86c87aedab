package org.ordeal.simulation.kernel;

/** The wall clock of one host. It outlives the host's processes. */
public final class ProcessClock {

  private long offsetNanos;
  private long driftPerMillion;
  private long sinceNanos;
  private long shiftedReadings;

  /** Sets the clock apart from the true time, and lets it go faster or slower from now on. */
  public void shift(long offsetMillis, long newDriftPerMillion) {
    offsetNanos = offsetMillis * 1_000_000;
    driftPerMillion = newDriftPerMillion;
    sinceNanos = SimulatedThread.caller().kernel.nanos();
  }

  /** Returns how often it was read while it was wrong. */
  public long shiftedReadings() {
    return shiftedReadings;
  }

  /** Returns the nanoseconds since 1970 that it shows at a virtual time. */
  public long read(long nanos) {
    long right = Kernel.ORIGIN_MILLIS * 1_000_000 + nanos;
    if (offsetNanos == 0 && driftPerMillion == 0) {
      return right;
    }
    shiftedReadings++;
    return right + offsetNanos + (nanos - sinceNanos) / 1_000 * driftPerMillion / 1_000;
  }
}
