package org.ordeal.workloads.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.workloads.client.BrokerWire.Pulled;

/**
 * Reads one queue of one node, past offsets at which the node serves nothing.
 *
 * <p>A broker whose log was truncated can go on naming the old end of a queue: thousands of offsets
 * then have no message. Each of them is asked for, since a readable message may lie between two
 * that are not, but many at once and without a pause. Not thread-safe.
 */
public final class QueueReader {

  /** Pulls from the node; see {@link BrokerWire#pull}. */
  @FunctionalInterface
  public interface PullSource {
    /** Pulls at most so many messages, beginning at an offset. */
    Pulled pull(long offset, int messages)
        throws RemotingException, MQBrokerException, InterruptedException;
  }

  private static final int OFFSETS_AT_ONCE = 256;
  private static final int REQUESTS_AT_ONCE = 16;
  private static final int MAX_BYTES = 8 << 20;
  private static final long PAUSE_MILLIS = 50;

  private final PullSource source;

  /** Pauses left: a message that is being made readable gets this much time, once per queue. */
  private int pauses = 20;

  /** Reads from one node. */
  public QueueReader(PullSource source) {
    this.source = source;
  }

  /**
   * Appends messages to a list, in order of offset.
   *
   * @param end one past the last offset that is wanted
   * @param max stop once the list has so many messages, or 8 MiB of bodies were added
   * @return the offset at which to go on
   */
  public long read(List<MessageExt> into, long from, long end, int max)
      throws RemotingException, MQBrokerException, InterruptedException {
    long offset = from;
    long bytes = 0;
    while (offset < end && into.size() < max && bytes < MAX_BYTES) {
      long before = offset;
      for (MessageExt message : source.pull(offset, BrokerWire.PULL_MESSAGES).messages()) {
        // A batch that came twice must not look like a message that is stored twice.
        if (message.getQueueOffset() >= offset && message.getQueueOffset() < end) {
          into.add(message);
          bytes += message.getBody() == null ? 0 : message.getBody().length;
          offset = message.getQueueOffset() + 1;
        }
      }
      if (offset == before && pauses > 0) {
        pauses--;
        Thread.sleep(PAUSE_MILLIS);
      } else if (offset == before) {
        offset = firstServed(offset + 1, end);
      }
    }
    return offset;
  }

  /**
   * Returns one past the last message that the node serves, if what it does not serve is a tail of
   * the queue; found by bisection.
   */
  long servedEnd(long begin, long end)
      throws RemotingException, MQBrokerException, InterruptedException {
    if (begin >= end || serves(end - 1)) {
      return end;
    }
    long served = begin;
    long unserved = end - 1;
    while (served < unserved) {
      long middle = served + (unserved - served) / 2;
      if (serves(middle)) {
        served = middle + 1;
      } else {
        unserved = middle;
      }
    }
    return served;
  }

  private boolean serves(long offset)
      throws RemotingException, MQBrokerException, InterruptedException {
    return source.pull(offset, 1).at(offset).isPresent();
  }

  /** The first offset from here on at which the node serves a message; the end if there is none. */
  private long firstServed(long from, long end)
      throws RemotingException, MQBrokerException, InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(REQUESTS_AT_ONCE, Thread.ofVirtual().factory())) {
      for (long begin = from; begin < end; begin += OFFSETS_AT_ONCE) {
        List<Callable<Long>> asked = new ArrayList<>();
        for (long at = begin; at < Math.min(end, begin + OFFSETS_AT_ONCE); at++) {
          long offset = at;
          asked.add(() -> firstOf(source.pull(offset, 1), offset, end));
        }
        long first = end;
        for (Future<Long> answer : threads.invokeAll(asked)) {
          first = Math.min(first, result(answer));
        }
        if (first < end) {
          return first;
        }
      }
    }
    return end;
  }

  private static long firstOf(Pulled pulled, long from, long end) {
    return pulled.messages().stream()
        .mapToLong(MessageExt::getQueueOffset)
        .filter(offset -> offset >= from && offset < end)
        .min()
        .orElse(end);
  }

  private static long result(Future<Long> answer)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      return ExceptionUtils.rethrow(e.getCause()); // A pull throws only what is declared here.
    }
  }
}
