package org.ordeal.history.messages;

import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The time for which acknowledged messages were not durable: the recovery point of a run. Times are
 * lower bounds, since an answer takes time to reach its client. Immutable.
 *
 * @param times to one durable copy and, in groups of several brokers, to a majority; empty if
 *     nothing was measured
 * @param notMeasured why some or all messages were not measured, as a clause; empty if all were
 * @param loadNanos from the first measured acknowledgement to the last. Disks write everything back
 *     when a run ends, so an exposure longer than the load can stay hidden
 */
public record MessageExposure(List<TimeToDurable> times, String notMeasured, long loadNanos) {
  /** The exposure of a run without fault disks. */
  public static final MessageExposure NONE =
      new MessageExposure(List.of(), "no fault disk has recorded this run", 0);

  /**
   * The times from the acknowledgements until some disks had the messages.
   *
   * @param copies the number of these disks
   * @param exposed messages that were acknowledged earlier, including {@code never}
   * @param never messages that never reached so many disks; the histogram does not have them
   * @param lostNanos the greatest age at which a fault took one of those messages
   * @param encoded the compressed HdrHistogram, in Base64
   */
  public record TimeToDurable(
      int copies, long exposed, long never, long lostNanos, String encoded) {
    /** Encodes a histogram of nanoseconds. */
    public static TimeToDurable of(int copies, long never, long lostNanos, Histogram nanos) {

      long exposed = never + nanos.getTotalCount() - nanos.getCountAtValue(0);
      return new TimeToDurable(copies, exposed, never, lostNanos, EncodedHistograms.encode(nanos));
    }

    /**
     * Returns a new histogram of the times in nanoseconds. A message that was durable when it was
     * acknowledged counts as 0.
     *
     * @throws IllegalArgumentException if the stored form is corrupt
     */
    public Histogram histogram() {
      return EncodedHistograms.decode(encoded);
    }

    /** Returns the number of all messages that were measured. */
    public long messages() {
      return never + histogram().getTotalCount();
    }

    /** Returns the disks in words. */
    public String disks() {
      return copies == 1 ? "one disk" : "a quorum of %d disks".formatted(copies);
    }
  }

  public MessageExposure {
    times = List.copyOf(times);
  }

  /** Returns the times to the first durable copy; empty if they were not measured. */
  public Optional<TimeToDurable> oneCopy() {
    return times.stream().findFirst();
  }

  /** Returns the times to a majority of the group, which is one copy for a single broker. */
  public Optional<TimeToDurable> quorum() {
    return times.stream().reduce((first, last) -> last);
  }
}
