package org.ordeal.workloads.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.control.Layout;

/** A reader that polls a queue from its first offset on, until it is interrupted. */
public final class QueueFollower {

  private static final long IDLE_MILLIS = 100;

  /** The longest pause between two polls of a master that has nothing new. */
  private static final long MAX_IDLE_MILLIS = 400;

  private QueueFollower() {}

  /**
   * A reader that asks the master of the queue's group. It pauses once it is near the end, and
   * longer each time that nothing comes: its polls would otherwise be most of all requests.
   */
  public static Background of(Operations operations, Layout.Queue queue) {
    AtomicLong offset = new AtomicLong();
    AtomicLong pauseMillis = new AtomicLong(IDLE_MILLIS);
    return process -> {
      long from = offset.get();
      offset.set(operations.poll(process, queue, from));
      long messages = offset.get() - from;
      pauseMillis.set(
          messages > 0 ? IDLE_MILLIS : Math.min(2 * pauseMillis.get(), MAX_IDLE_MILLIS));
      if (messages < BrokerWire.PULL_MESSAGES / 4) {
        Thread.sleep(pauseMillis.get());
      }
    };
  }

  /**
   * A reader that asks other replicas while the master does not answer. At the end of the queue it
   * reads an older message again: while no master takes messages, an empty answer would not show
   * that anybody serves the queue.
   */
  public static Background ofAnyReplica(Operations operations, Layout.Queue queue) {
    AtomicLong offset = new AtomicLong();
    return process -> {
      long from = offset.get();
      offset.set(operations.pollAnyReplica(process, queue, from));
      if (offset.get() == from) {
        if (from > 0) {
          operations.pollAnyReplica(process, queue, from / 2);
        }
        Thread.sleep(IDLE_MILLIS);
      }
    };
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
}
