package org.ordeal.verdict.evidence;

import java.util.ArrayDeque;
import java.util.Deque;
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

  /** Number of last polls whose view does not count: a broker shows a message a moment later. */
  private static final int LATE_POLLS = 2;

  /**
   * Longest time between the last poll and the last acknowledgement of a queue that is consumed
   * until the load ends. Longer than a poll that times out.
   */
  static final long SILENCE_NANOS = 5_000_000_000L;

  private final Deque<Long> endsAtLastPolls = new ArrayDeque<>();
  private long acknowledgedEnd;
  private long receivedEnd;
  private long servedEnd = -1;
  private long lastAcknowledgedNanos;
  private long lastPolledNanos;
  private boolean polled;
  private boolean lastPollEmpty;

  void take(Operation operation) {
    boolean ok = operation.type() == OperationType.OK;
    switch (operation.f()) {
      case LogOperations.SEND, LogOperations.APPEND -> {
        if (ok) {
          acknowledgedEnd = Math.max(acknowledgedEnd, end(operation.value()));
          lastAcknowledgedNanos = operation.time();
        }
      }
      case LogOperations.POLL -> {
        if (operation.type() == OperationType.INVOKE) {
          polled = true;
          lastPolledNanos = operation.time();
          endsAtLastPolls.addLast(acknowledgedEnd);
          if (endsAtLastPolls.size() > LATE_POLLS + 1) {
            endsAtLastPolls.removeFirst();
          }
        } else if (ok && operation.value() instanceof List<?> messages) {
          lastPollEmpty = messages.isEmpty();
          receivedEnd = Math.max(receivedEnd, endOfAll(messages));
        }
      }
      case LogOperations.DRAIN -> {
        if (ok && operation.value() instanceof List<?> messages) {
          servedEnd = Math.max(servedEnd, endOfAll(messages));
        }
      }
      default -> {}
    }
  }

  private static long endOfAll(List<?> messages) {
    long end = 0;
    for (Object message : messages) {
      end = Math.max(end, end(message));
    }
    return end;
  }

  private static long end(@Nullable Object message) {
    return message instanceof List<?> pair
            && !pair.isEmpty()
            && pair.getFirst() instanceof Number offset
        ? offset.longValue() + 1
        : 0;
  }

  /** Returns how many messages the drain found behind the last one that was received. */
  long ahead() {
    return polled ? Math.max(0, servedEnd - receivedEnd) : 0;
  }

  /** Returns whether consumers asked for messages until the load ended. */
  private boolean polledUntilEnd() {
    return polled && lastAcknowledgedNanos - lastPolledNanos <= SILENCE_NANOS;
  }

  /**
   * Returns the end that consumers could finally see; where they stopped asking, the end of the
   * queue. What a fault took from the queue afterwards is not counted.
   */
  long visibleEnd() {
    Long seen = polledUntilEnd() ? endsAtLastPolls.peekFirst() : Long.valueOf(acknowledgedEnd);
    long end = seen == null ? 0 : seen;
    return servedEnd < 0 ? end : Math.min(end, servedEnd);
  }

  /**
   * Returns how many messages consumers never received. One that was still receiving when the load
   * ended may be behind by as many as it had received.
   */
  long missing() {
    long missing = Math.max(0, visibleEnd() - receivedEnd);
    return polledUntilEnd() && !lastPollEmpty && missing < receivedEnd ? 0 : missing;
  }
}
