package org.ordeal.workloads.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/** A reader that polls a queue from its first offset on, until it is interrupted. */
public final class QueueFollower {

  private static final long IDLE_MILLIS = 100;

  private QueueFollower() {}

  /** A reader that asks the master of the queue's group. */
  public static Background of(Operations operations, Layout.Queue queue) {
    return following((process, offset) -> operations.poll(process, queue, offset));
  }

  /**
   * A reader that asks other replicas while the master does not answer. At the end of the queue it
   * reads an older message again: while no master takes messages, an empty answer would not show
   * that anybody serves the queue.
   */
  public static Background ofAnyReplica(Operations operations, Layout.Queue queue) {
    return following(
        (process, offset) -> {
          long next = operations.pollAnyReplica(process, queue, offset);
          if (next == offset && offset > 0) {
            operations.pollAnyReplica(process, queue, offset / 2);
          }
          return next;
        });
  }

  /**
   * Returns a reader that follows a queue on each replica but the master, also a deposed master.
   */
  public static Background ofFollowers(
      ClientEnvironment environment, Operations operations, Layout.Queue queue) {
    Map<String, Long> offsets = new ConcurrentHashMap<>();
    return process -> {
      for (String replica : environment.leaders().replicas(queue.group())) {
        if (!replica.equals(environment.leaders().of(queue.group()))) {
          long from = offsets.getOrDefault(replica, 0L);
          offsets.put(replica, operations.pollFollower(process, queue, from, replica));
        }
      }
      Thread.sleep(3 * IDLE_MILLIS);
    };
  }

  private interface Poll {
    long from(RecordedProcess process, long offset) throws InterruptedException;
  }

  private static Background following(Poll poll) {
    AtomicLong offset = new AtomicLong();
    return process -> {
      long next = poll.from(process, offset.get());
      if (offset.getAndSet(next) == next) {
        Thread.sleep(IDLE_MILLIS);
      }
    };
  }
}
