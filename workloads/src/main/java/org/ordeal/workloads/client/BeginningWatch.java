package org.ordeal.workloads.client;

import java.time.Duration;
import java.util.OptionalLong;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;

/**
 * Waits for a node to name the beginning of a queue at which it really serves it.
 *
 * <p>Apache's broker deletes expired log files in one task, and moves the first offsets of its
 * queues in another, every 10 s. In between, expired messages would look as if they were missing
 * within their queue. For one read of all queues. Thread-safe.
 */
final class BeginningWatch {

  /** More than one round of the task, with the default {@code cleanResourceInterval}. */
  static final Duration TIMEOUT = Duration.ofSeconds(12);

  private static final long POLLS = 24;

  /** Asks a node for the first offset of a queue. */
  interface FirstOffset {
    long ask() throws RemotingException, MQBrokerException, InterruptedException;
  }

  private final Duration timeout;

  private OptionalLong firstWaitNanos = OptionalLong.empty();

  BeginningWatch(Duration timeout) {
    this.timeout = timeout;
  }

  /** Returns once a node names an offset as the first of a queue, or the timeout has passed. */
  void await(FirstOffset named, long firstServed)
      throws RemotingException, MQBrokerException, InterruptedException {
    while (named.ask() < firstServed && hasTimeLeft()) {
      Thread.sleep(timeout.dividedBy(POLLS));
    }
  }

  /** One round of the task moves all queues, so they share the time from the first wait on. */
  private synchronized boolean hasTimeLeft() {
    long now = System.nanoTime();
    firstWaitNanos = OptionalLong.of(firstWaitNanos.orElse(now));
    return now - firstWaitNanos.getAsLong() < timeout.toNanos();
  }
}
