package org.ordeal.workloads.application;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.workloads.application.ClientLibrary.Popped;
import org.ordeal.workloads.application.ClientLibrary.Received;

/**
 * A member of a FIFO group, as a gRPC client and its proxy are together: the broker hides a queue
 * until its popped messages are acknowledged. Apache's client of the remoting protocol has the
 * requests, but no such consumer.
 */
final class OrderedPops implements AutoCloseable {
  private static final long HIDDEN_MILLIS = Subscription.ORDERLY_HOLD_MILLIS;
  private static final long RETRY_MILLIS = 100;

  /** Long enough for several messages to gather, so that a part of a batch can fail. */
  private static final long PAUSE_MILLIS = 1_000;

  /** One topic of one broker group. */
  interface PopSource {
    /** Pops in order. An attempt that is repeated gets the messages that its lost answer had. */
    List<Popped> pop(String attempt, long hiddenMillis) throws Exception;
  }

  private final Predicate<Received> listener;
  private final List<Thread> threads;
  private volatile boolean closed;

  OrderedPops(List<PopSource> sources, Predicate<Received> listener) {
    this.listener = listener;
    this.threads = sources.stream().map(one -> Thread.startVirtualThread(() -> run(one))).toList();
  }

  private void run(PopSource source) {
    String attempt = UUID.randomUUID().toString();
    while (!closed) {
      try {
        Thread.sleep(PAUSE_MILLIS);
        List<Popped> popped = source.pop(attempt, HIDDEN_MILLIS);
        attempt = UUID.randomUUID().toString();
        consume(popped, listener, System.nanoTime() + HIDDEN_MILLIS / 2 * 1_000_000);
      } catch (Exception unanswered) {
        // What it holds comes again when its time is over.
      }
    }
  }

  /** Gives back a message that fails or is not begun by the deadline, and the rest of its queue. */
  static void consume(List<Popped> popped, Predicate<Received> listener, long deadlineNanos)
      throws Exception {
    Set<String> stopped = new HashSet<>();
    for (Popped one : popped) {
      Received message = one.message();
      if (!stopped.contains(message.place())
          && System.nanoTime() - deadlineNanos < 0
          && listener.test(message)) {
        one.acknowledge();
      } else {
        stopped.add(message.place());
        one.hide(RETRY_MILLIS);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}
