package org.ordeal.verdict.evidence;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * Progress of the consumers of one queue. Ends are one past the highest offset. For use by one
 * thread.
 */
final class QueueConsumption {

  /**
   * Longest time between the last poll and the last acknowledgement of a queue that is consumed
   * until the load ends. Longer than a poll that times out.
   */
  private static final long SILENCE_NANOS = 5 * Proofs.SECOND;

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

  void take(Operation operation) {
    boolean ok = operation.type() == OperationType.OK;
    List<?> value = ok && operation.value() instanceof List<?> list ? list : List.of();
    if (ok && LogOperations.appends(operation.f())) {
      acknowledgedEnd = end(value);
      acknowledgedNanos = operation.time();
    } else if (operation.f().equals(LogOperations.DRAIN) && ok) {
      servedEnd = Math.max(servedEnd, value.isEmpty() ? 0 : end(value.getLast()));
    } else if (operation.f().equals(LogOperations.DRAIN_END) && value.equals(List.of(0L, 0L))) {
      servedEnd = Math.max(servedEnd, 0);
    } else if (operation.f().equals(LogOperations.POLL) && ok) {
      empty = value.isEmpty();
      position = empty ? position : end(value.getLast());
    } else if (operation.f().equals(LogOperations.POLL)
        && operation.type() == OperationType.INVOKE) {
      position = operation.value() instanceof Number from ? from.longValue() : position;
      polledNanos = operation.time();
      boolean owed = acknowledgedEnd == 0 || acknowledgedEnd > position;
      fedNanos = empty && owed ? fedNanos : polledNanos;
    }
  }

  private static long end(@Nullable Object message) {
    return message instanceof List<?> pair
            && !pair.isEmpty()
            && pair.getFirst() instanceof Number offset
        ? offset.longValue() + 1
        : 0;
  }

  /**
   * Returns how many messages consumers never received though they could have: their polls were
   * empty for the last second. A few held messages may have come just after the last poll.
   *
   * @param consumed whether consumers must also ask until the load ends, and get at least half
   */
  long missing(boolean consumed) {
    long left = (servedEnd < 0 ? acknowledgedEnd : servedEnd) - position;
    boolean several = left >= Service.ATTEMPTS / 4;
    boolean starved =
        empty && polledNanos - fedNanos >= Proofs.SECOND && (several || acknowledgedEnd > 0);
    boolean behind =
        acknowledgedNanos - polledNanos > SILENCE_NANOS || (several && left >= position);
    return starved || (consumed && behind) ? Math.max(0, left) : 0;
  }
}
