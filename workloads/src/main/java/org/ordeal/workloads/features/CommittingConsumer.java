package org.ordeal.workloads.features;

import java.util.List;
import java.util.Objects;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.Readers;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * A consumer that commits how far it has come, and often starts again from what the broker says it
 * has committed. Apache's consumers remember their position, and so hide a forgotten offset.
 * Thread-safe.
 */
public record CommittingConsumer(ClientEnvironment environment, Operations operations) {
  private static final String GROUP = Feature.OFFSETS.group();
  private static final int POLLS = 12;
  private static final long IDLE_MILLIS = 250;

  private static final long PAUSE_MILLIS = 500;
  private static final long REQUEST_MILLIS = 2_000;

  /** Twice in a row, since more may come to light of what was read. */
  private static final int STEADY = 2;

  /** Returns the reader of one queue. */
  public Background of(Layout.Queue queue) {
    return process -> {
      consume(process, queue);
      Thread.sleep(IDLE_MILLIS);
    };
  }

  /** Ends after a failure, and with a new master: a commit would hide what that has forgotten. */
  private void consume(RecordedProcess process, Layout.Queue queue) throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    long offset = operations.committed(process, queue, GROUP);
    for (int polls = 0; offset >= 0 && polls < POLLS; polls++) {
      long next = operations.tryPoll(process, queue, offset);
      if (!Objects.equals(master, environment.leaders().of(queue.group()))
          || (next > offset && !operations.commit(process, queue, GROUP, next))) {
        return;
      }
      Thread.sleep(next - offset < BrokerWire.PULL_MESSAGES / 2 ? IDLE_MILLIS : 0);
      offset = next;
    }
  }

  /**
   * Consumes until the committed offset of each queue is its end. Records a failed {@code settle}
   * if the deadline comes first.
   */
  public void settle(List<Layout.Queue> queues, long deadlineNanos) throws InterruptedException {
    try (Readers _ = Readers.ofQueues(environment.recorder(), queues, this::of)) {
      awaitEnds(queues, deadlineNanos);
    }
  }

  private void awaitEnds(List<Layout.Queue> queues, long deadline) throws InterruptedException {
    for (int steady = 0; steady < STEADY; ) {
      String behind = behind(queues);
      steady = behind == null ? steady + 1 : 0;
      if (System.nanoTime() > deadline) {
        // A success is not recorded: checks would take it to mean that all groups have settled.
        RecordedProcess process = environment.recorder().newProcess();
        process.invoke(DeliveryOperations.SETTLE, null, null, GROUP);
        process.fail(null, GROUP, "gave up: " + behind);
        return;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private @Nullable String behind(List<Layout.Queue> queues) throws InterruptedException {
    for (Layout.Queue queue : queues) {
      try {
        String master = environment.leaders().require(queue.group());
        long end = environment.wire().maxOffset(master, queue, REQUEST_MILLIS);
        long committed =
            Math.max(0, environment.wire().consumerOffset(master, GROUP, queue, REQUEST_MILLIS));
        if (committed < end) {
          return "%s is at %d of %d in %s".formatted(GROUP, committed, end, queue.key());
        }
      } catch (RemotingException | MQBrokerException e) {
        return Outcomes.text(e);
      }
    }
    return null;
  }
}
