package org.ordeal.checks.availability;

import java.util.List;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;

/**
 * Progress of the consumers of one queue. Ends are one past the highest offset. For use by one
 * thread.
 */
final class QueueConsumption {

  /**
   * Longest time between the last poll and the last acknowledgement of a queue that is consumed
   * until the load ends. Longer than a poll that times out.
   */
  private static final long SILENCE_NANOS = 5 * LivenessCheck.SECOND;

  /** End by the last acknowledgement: lower after a loss, 0 where messages are held back. */
  private long acknowledgedEnd;

  private long servedEnd = -1;

  /** The offset from which the consumer goes on. */
  private long position;

  private long acknowledgedNanos;
  private long polledNanos = Long.MIN_VALUE / 2;

  /** The last poll that followed a delivery, or at which no message was owed. */
  private long fedNanos;

  private boolean empty;

  /** Takes the next operation that has completed. */
  void take(Op op) {
    if (op instanceof SendOp send && op.ok()) {
      acknowledgedEnd = send.offset() + 1;
      acknowledgedNanos = op.endNanos();
    } else if (op instanceof ScanOp scan && scan.isFinalRead() && op.ok()) {
      servedEnd = Math.max(servedEnd, end(op.sightings()));
    } else if (op instanceof ScanEndOp end && end.isFinalRead() && op.ok()) {
      servedEnd = Math.max(servedEnd, new OffsetRange(0, 0).equals(end.served()) ? 0 : -1);
    } else if (op instanceof PollOp poll) {
      polled(poll);
    }
  }

  private void polled(PollOp poll) {
    polledNanos = poll.startNanos();
    boolean owed = acknowledgedEnd == 0 || acknowledgedEnd > poll.from();
    fedNanos = empty && owed ? fedNanos : polledNanos;
    empty = poll.ok() ? poll.sightings().isEmpty() : empty;
    position = poll.sightings().isEmpty() ? poll.from() : end(poll.sightings());
  }

  private static long end(List<Sighting> read) {
    return read.isEmpty() ? 0 : read.get(read.size() - 1).offset() + 1;
  }

  /**
   * Returns how many messages consumers never received though they could have: their polls were
   * empty for the last second. A few held messages may have come just after the last poll.
   *
   * @param consumed whether consumers must also ask until the load ends, and get at least half
   */
  long missing(boolean consumed) {
    long left = (servedEnd < 0 ? acknowledgedEnd : servedEnd) - position;
    boolean several = left >= LivenessCheck.ATTEMPTS / 4;
    boolean starved =
        empty && polledNanos - fedNanos >= LivenessCheck.SECOND && (several || acknowledgedEnd > 0);
    boolean behind =
        acknowledgedNanos - polledNanos > SILENCE_NANOS || (several && left >= position);
    return starved || (consumed && behind) ? Math.max(0, left) : 0;
  }
}
