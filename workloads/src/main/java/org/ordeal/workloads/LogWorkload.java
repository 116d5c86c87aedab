package org.ordeal.workloads;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Each queue as a log: send, read at an offset, ask for the end, all of the leader. The history of
 * each queue must be linearizable.
 *
 * <p>After a change of leaders some reads go on to the former leader, as those of a client do that
 * has not looked at its route since: nobody else would notice a deposed leader that answers.
 */
public final class LogWorkload extends DescribedWorkload {

  /** Share of operations that read one offset. */
  private static final double READS = 0.35;

  /**
   * Share of reads and of questions for the end that go to the former master, as long as there is
   * one.
   */
  private static final double OLD_ROUTES = 0.1;

  /** Share of operations that ask for the end. */
  private static final double ENDS = 0.15;

  public LogWorkload() {
    super(
        "log",
        "Sends, reads at offsets and asks for end offsets, all at the leader: each queue must be"
            + " a linearizable log. Also called linearizability.",
        new LoadDefaults(1_000, 2, 1, 4, 8),
        List.of("log", "linearizable-log", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new LogTraffic(environment, load, random);
  }

  private static final class LogTraffic extends QueueTraffic {
    private final Operations operations;
    private final AtomicLongArray ends;
    private final List<AtomicBoolean> oldRouteInUse;

    LogTraffic(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(load, random);
      this.operations = new Operations(environment, sizes(), load.sendTimeoutMillis());
      this.ends = new AtomicLongArray(queues.size());
      this.oldRouteInUse = queues.stream().map(_ -> new AtomicBoolean()).toList();
    }

    @Override
    public LaneStep next() {
      int lane = random.nextInt(queues.size());
      Layout.Queue queue = queues.get(lane);
      double kind = random.nextDouble();
      if (kind < ENDS) {
        return routed(lane, (process, old) -> operations.maxOffset(process, queue, old));
      }
      if (kind < ENDS + READS) {
        double where = random.nextDouble();
        boolean atTheEnd = random.nextBoolean();
        return routed(
            lane,
            (process, old) -> operations.read(process, queue, offset(lane, atTheEnd, where), old));
      }
      return new LaneStep(
          lane,
          process -> {
            Long offset = operations.send(process, queue);
            if (offset != null) {
              ends.accumulateAndGet(lane, offset + 1, Math::max);
            }
          });
    }

    private interface RoutedStep {
      void run(RecordedProcess process, boolean oldRoute) throws InterruptedException;
    }

    /** One request for a queue at a time goes the old way: one in vain holds up no others. */
    private LaneStep routed(int lane, RoutedStep step) {
      boolean wanted = random.nextDouble() < OLD_ROUTES;
      return new LaneStep(
          lane,
          process -> {
            boolean oldRoute = wanted && oldRouteInUse.get(lane).compareAndSet(false, true);
            try {
              step.run(process, oldRoute);
            } finally {
              if (oldRoute) {
                oldRouteInUse.get(lane).set(false);
              }
            }
          });
    }

    /** Half of the reads are within two of the end, where a stale answer would show. */
    private long offset(int lane, boolean atTheEnd, double where) {
      long end = ends.get(lane);
      return atTheEnd ? Math.max(0, end - 2 + (long) (where * 3)) : (long) (where * end);
    }
  }
}
