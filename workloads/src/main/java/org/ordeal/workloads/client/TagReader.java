package org.ordeal.workloads.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.workloads.client.BrokerWire.Pulled;

/**
 * Reads messages of one queue of one node again, as the consumers of their tags do. A broker
 * filters by the hash code in its consume queue, so a damaged entry hides a message from those
 * consumers only.
 *
 * @param source pulls from the node
 */
record TagReader(TagSource source) {

  /** Skipped messages that one call names at most; each costs two more pulls. */
  private static final int MAX_SKIPPED = 64;

  /** Pulls with a subscription; see {@link BrokerWire#pull}. */
  @FunctionalInterface
  interface TagSource {
    Pulled pull(String subscription, long offset, int messages)
        throws RemotingException, MQBrokerException, InterruptedException;
  }

  /**
   * Returns the offsets of those messages that the consumer of their tag does not get.
   *
   * @param messages what a consumer of all tags has just got
   */
  List<Long> skipped(List<MessageExt> messages)
      throws RemotingException, MQBrokerException, InterruptedException {
    List<Long> skipped = new ArrayList<>();
    for (String tag : WholeMessage.TAGS) {
      NavigableSet<Long> due = new TreeSet<>();
      messages.stream()
          .filter(message -> tag.equals(message.getTags()))
          .forEach(message -> due.add(message.getQueueOffset()));
      while (!due.isEmpty() && skipped.size() < MAX_SKIPPED) {
        long first = due.getFirst();
        source
            .pull(tag, first, Math.min(due.size(), BrokerWire.PULL_MESSAGES))
            .messages()
            .forEach(message -> due.remove(message.getQueueOffset()));
        // A message that has expired meanwhile, or a node that paused, has not been filtered.
        if (due.remove(first) && serves(BrokerWire.ALL_TAGS, first) && !serves(tag, first)) {
          skipped.add(first);
        }
      }
    }
    return skipped;
  }

  private boolean serves(String subscription, long offset)
      throws RemotingException, MQBrokerException, InterruptedException {
    return source.pull(subscription, offset, 1).at(offset).isPresent();
  }
}
