package org.ordeal.workloads;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.Readers;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.GroupCatchUp;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Producers, and one consumer for each queue that commits how far it has come and now and then
 * starts afresh from what it committed: delivery at least once, in order, without gaps.
 */
public final class QueueWorkload extends DescribedWorkload {

  /** The consumer group whose offsets are committed. */
  static final String GROUP = "ordeal-queue";

  /**
   * Option: after how many polls a consumer forgets its position and asks for the committed one.
   */
  static final String RESTART_AFTER = "restartAfterPolls";

  private static final int DEFAULT_RESTART_AFTER = 50;
  private static final int SETTLE_TIMEOUT_MILLIS = 3_000;
  private static final long IDLE_MILLIS = 50;

  /** Time for the consumers to come to the end of what was sent. */
  private static final long SETTLE_MILLIS = 60_000;

  public QueueWorkload() {
    super(
        "queue",
        "Sends, and consumes each queue with committed offsets: every acknowledged message is"
            + " delivered at least once, in order.",
        new LoadDefaults(1_000, 2, 1, 4, 8),
        List.of("durability", "consumption", "availability"));
  }

  /** A group's offsets count as written 10 s after their first commit. */
  @Override
  public Duration beforeFaults() {
    return Duration.ofSeconds(13);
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
        return new ProducersAndConsumers(environment, load, random);
      }

      // The consumers read back what the group had committed and go on from there to the end: a
      // group that forgot its offsets, or is served no more, shows itself here.
      @Override
      public void settle(Request.Drain drain) throws InterruptedException {
        Operations operations =
            new Operations(environment, MessageSizes.exactly(1), SETTLE_TIMEOUT_MILLIS);
        List<Layout.Queue> queues = drain.layout().queues();
        try (Readers _ =
            Readers.ofQueues(
                environment.recorder(),
                queues,
                queue ->
                    process ->
                        consume(
                            operations,
                            environment.leaders(),
                            process,
                            queue,
                            DEFAULT_RESTART_AFTER))) {
          GroupCatchUp.await(environment, GROUP, queues, SETTLE_MILLIS);
        }
      }
    };
  }

  /**
   * Consumes from the committed offset. Ends the round, to start afresh, now and then, after every
   * failure, and with every new master: a commit would hide what a broker has forgotten.
   */
  private static void consume(
      Operations operations,
      ClientEnvironment.Masters masters,
      RecordedProcess process,
      Layout.Queue queue,
      int restartAfter)
      throws InterruptedException {
    String master = masters.of(queue.group());
    long offset = operations.committed(process, queue, GROUP);
    if (offset < 0) {
      Thread.sleep(IDLE_MILLIS);
      return;
    }
    for (int polls = 0; polls < restartAfter; polls++) {
      long next = operations.tryPoll(process, queue, offset);
      if (next < 0
          || !Objects.equals(master, masters.of(queue.group()))
          || (next > offset && !operations.commit(process, queue, GROUP, next))) {
        Thread.sleep(IDLE_MILLIS);
        break;
      }
      if (next == offset) {
        Thread.sleep(IDLE_MILLIS);
      }
      offset = next;
    }
  }

  private static final class ProducersAndConsumers extends SendTraffic {
    private final int restartAfter;

    ProducersAndConsumers(
        ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
      this.restartAfter = options.whole(RESTART_AFTER, DEFAULT_RESTART_AFTER);
    }

    @Override
    public Map<String, ClientProgram.Background> background() {
      return oneReaderPerQueue(
          "consume",
          queue ->
              process -> consume(operations, environment.leaders(), process, queue, restartAfter));
    }
  }
}
