package org.ordeal.workloads.client;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.workloads.client.BrokerWire.Pulled;
import org.ordeal.workloads.client.QueueReader.PullSource;

/**
 * Pulls from one queue of one node, and takes an offset that never answers for one without a
 * message. The final read then steps over it, and the checks report the gap with queue and offset.
 *
 * <p>An offset is dead if two pulls of it alone fail, and after each the node answers a pull beyond
 * the end of the same queue. A queue with more than a few is not readable. Thread-safe.
 */
final class DeadOffsets implements PullSource {

  private static final int MAX_DEAD = 3;
  private static final int TRIES = 2;
  private static final long BEYOND_ANY_END = 1L << 40;

  private final PullSource node;
  private final Set<Long> dead = ConcurrentHashMap.newKeySet();

  /** Offsets in front of this one are pulled one by one, since a batch of them has failed. */
  private volatile long singlyUntil;

  DeadOffsets(PullSource node) {
    this.node = node;
  }

  /** Returns whether an offset was found dead: a pull by tag would hang there too. */
  boolean any() {
    return !dead.isEmpty();
  }

  @Override
  public Pulled pull(long offset, int messages)
      throws RemotingException, MQBrokerException, InterruptedException {
    for (int failures = 0; !dead.contains(offset); ) {
      int asked = offset < singlyUntil ? 1 : messages;
      try {
        return node.pull(offset, asked);
      } catch (RemotingException | MQBrokerException failed) {
        node.pull(BEYOND_ANY_END, 1);
        if (dead.size() >= MAX_DEAD) {
          throw failed;
        } else if (asked > 1) {
          singlyUntil = offset + asked;
        } else if (++failures == TRIES) {
          dead.add(offset);
        }
      }
    }
    return new Pulled(0, offset + 1, 0, 0, List.of(), null);
  }
}
