package org.ordeal.workloads.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.ServingNode;

/**
 * The last message of each queue that a per-round read has seen. A log loses its end first: while
 * every replica still has that message, the next per-round read goes on behind it, and otherwise it
 * reads the whole queue again. Thread-safe.
 */
final class ReadMarks {

  private static final long REQUEST_MILLIS = 3_000;

  private record ReadMark(long offset, String value) {}

  private final Map<String, ReadMark> marks = new ConcurrentHashMap<>();
  private final Map<String, Long> starts = new ConcurrentHashMap<>();

  private volatile boolean old;

  /**
   * Begins a per-round read, which may have to read the old messages too, and returns the marks.
   */
  ReadMarks next(boolean withOld) {
    old = withOld;
    return this;
  }

  /** Decides where all nodes of a group are read from. */
  void begin(BrokerWire wire, List<Layout.Queue> queues, List<ServingNode> nodes)
      throws InterruptedException {
    for (Layout.Queue queue : queues) {
      ReadMark mark = old ? null : marks.get(queue.key());
      for (ServingNode node : nodes) {
        mark = mark != null && serves(wire, node, queue, mark) ? mark : null;
      }
      if (mark == null) {
        marks.remove(queue.key());
      }
      starts.put(queue.key(), mark == null ? 0 : mark.offset + 1);
    }
  }

  private static boolean serves(
      BrokerWire wire, ServingNode node, Layout.Queue queue, ReadMark mark)
      throws InterruptedException {
    try {
      return wire.pull(node.address(), queue, mark.offset, 1, REQUEST_MILLIS).messages().stream()
          .anyMatch(message -> mark.equals(mark(queue, message)));
    } catch (RemotingException | MQBrokerException unanswered) {
      return false;
    }
  }

  /** Returns the first offset that this round reads from a queue. */
  long start(Layout.Queue queue) {
    return starts.getOrDefault(queue.key(), 0L);
  }

  /** Notes messages that a node has returned, in order of offset. */
  void read(Layout.Queue queue, List<MessageExt> messages) {
    if (!messages.isEmpty()) {
      marks.merge(
          queue.key(), mark(queue, messages.getLast()), (a, b) -> a.offset > b.offset ? a : b);
    }
  }

  private static ReadMark mark(Layout.Queue queue, MessageExt message) {
    return new ReadMark(message.getQueueOffset(), WholeMessage.read(message, queue));
  }
}
