package org.ordeal.workloads;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.ordeal.checks.delivery.DeliveryOperations;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.Readers;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.PopConsumer;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Producers, and consumers of one group that pop from every queue side by side: most messages are
 * acknowledged, some are left to come again.
 */
public final class PopWorkload extends DescribedWorkload {

  private static final String GROUP = "ordeal-pop";
  private static final long HIDDEN_MILLIS = 3_000;

  /** The group has settled when nothing has come for so long: what was hidden would have. */
  private static final long QUIET_MILLIS = HIDDEN_MILLIS + 7_000;

  private static final long SETTLE_MILLIS = 90_000;
  private static final long IDLE_MILLIS = 100;

  public PopWorkload() {
    super(
        "pop",
        "Sends, and pops with several consumers from each queue: a message is hidden while one"
            + " has it, and comes again until it is acknowledged.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("pops", "durability", "availability"));
  }

  @Override
  public boolean needsTimers() {
    return true;
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ClientProgram() {
      @Override
      public List<String> consumerGroups() {
        return List.of(GROUP);
      }

      @Override
      public Traffic traffic(Request.Load load, RandomGenerator random) {
        return new ProducersAndPops(environment, load, random);
      }

      @Override
      public void settle(Request.Drain drain) throws InterruptedException {
        popUntilQuiet(environment, drain.layout().queues());
      }
    };
  }

  private static void popUntilQuiet(ClientEnvironment environment, List<Layout.Queue> queues)
      throws InterruptedException {
    AtomicLong lastNanos = new AtomicLong(System.nanoTime());
    RecordedProcess process = environment.recorder().newProcess();
    process.invoke(DeliveryOperations.SETTLE, null, null, GROUP);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SETTLE_MILLIS);
    long quiet = TimeUnit.MILLISECONDS.toNanos(QUIET_MILLIS);
    boolean settled;
    try (Readers _ =
        Readers.ofQueues(
            environment.recorder(), queues, queue -> popper(environment, queue, lastNanos))) {
      do {
        Thread.sleep(IDLE_MILLIS);
        settled = System.nanoTime() - lastNanos.get() > quiet;
      } while (!settled && System.nanoTime() < deadline);
    }
    if (settled) {
      process.ok(null, GROUP);
    } else {
      process.fail(null, GROUP, "gave up: messages went on coming, or nobody answered");
    }
  }

  /**
   * Returns a reader that pops from one queue.
   *
   * @param lastNanos when a message came last, or a pop was not answered
   */
  private static ClientProgram.Background popper(
      ClientEnvironment environment, Layout.Queue queue, AtomicLong lastNanos) {
    PopConsumer consumer = new PopConsumer(environment, GROUP, HIDDEN_MILLIS);
    return process -> {
      List<PopConsumer.Popped> messages = consumer.pop(process, queue);
      if (messages == null || !messages.isEmpty()) {
        lastNanos.set(System.nanoTime());
      }
      if (messages == null || messages.isEmpty()) {
        Thread.sleep(IDLE_MILLIS);
        return;
      }
      for (PopConsumer.Popped message : messages) {
        if (!message.leftToComeAgain()) {
          consumer.acknowledge(process, queue, message);
        }
      }
    };
  }

  private static final class ProducersAndPops extends SendTraffic {

    ProducersAndPops(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
    }

    /** One for every queue in each client node: several share a queue. */
    @Override
    public Map<String, ClientProgram.Background> background() {
      Map<String, ClientProgram.Background> poppers = new HashMap<>();
      for (Layout.Queue queue : queues) {
        poppers.put("pop-" + queue.key(), popper(environment, queue, new AtomicLong()));
      }
      return poppers;
    }
  }
}
