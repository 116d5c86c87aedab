package org.ordeal.cluster.simulation.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.simulation.patch.JdkPatch;

/**
 * The warm JVMs that simulate, at most one for each processor. They end with this JVM, however it
 * ends. Thread-safe.
 */
public final class WorkerPool implements AutoCloseable {

  /** The memory that one worker may keep between two trials. */
  public static final long MEBIBYTES = 2_048;

  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final WorkerPool SHARED = new WorkerPool(optionsOfUser());

  private final List<String> options;
  private final Semaphore processors = new Semaphore(PROCESSORS);
  private final Deque<SimulationWorker> idle = new ConcurrentLinkedDeque<>();

  /** Processor time of all trials so far. */
  private final AtomicLong spentNanos = new AtomicLong();

  /** The most trials that have run at once. */
  private final AtomicInteger busiest = new AtomicInteger();

  /** Makes a pool whose JVMs get further options. */
  public WorkerPool(List<String> options) {
    this.options = List.copyOf(options);
  }

  /** Returns the pool of this JVM. */
  public static WorkerPool shared() {
    return SHARED;
  }

  private static List<String> optionsOfUser() {
    String options = System.getenv().getOrDefault(SimulationWorker.OPTIONS, "").strip();
    return options.isEmpty() ? List.of() : List.of(options.split("\\s+"));
  }

  /**
   * Runs a trial as soon as a processor is free. An interrupt ends the trial at once.
   *
   * @param listener takes the events of the trial's driver, by kind and text
   * @throws EnvironmentException if this JDK or machine cannot simulate
   */
  public TrialEnd run(TrialOrder order, BiConsumer<String, String> listener)
      throws InterruptedException {
    processors.acquire();
    try {
      SimulationWorker worker = workerFor(order);
      boolean reusable = false;
      try {
        Duration before = worker.processorTime();
        TrialEnd end = worker.run(order, listener);
        spentNanos.addAndGet(Math.max(0, worker.processorTime().minus(before).toNanos()));
        reusable = end.finished();
        return end;
      } finally {
        if (reusable) {
          idle.push(worker);
        } else {
          worker.end();
        }
      }
    } finally {
      processors.release();
    }
  }

  private SimulationWorker workerFor(TrialOrder order) {
    Compilers compilers =
        Compilers.after(
            Duration.ofNanos(
                spentNanos.get()
                    / busiest.accumulateAndGet(
                        PROCESSORS - processors.availablePermits(), Math::max)));
    for (SimulationWorker warm = idle.poll(); warm != null; warm = idle.poll()) {
      // A further processor lowers the average, which is no reason to give up thorough code.
      if (warm.compilers().compareTo(compilers) >= 0 && warm.accepts(order)) {
        return warm;
      }
      warm.end();
    }
    try {
      return new SimulationWorker(patch(), compilers, options);
    } catch (JdkPatch.UnknownJdkException unknown) {
      throw new EnvironmentException(String.valueOf(unknown.getMessage()), unknown);
    } catch (IOException failed) {
      throw new EnvironmentException(
          "The simulation could not be started: " + failed + ".", failed);
    }
  }

  private synchronized JdkPatch patch() throws IOException {
    return JdkPatch.cachedIn(Machine.cache("simulation"));
  }

  /** Ends the idle workers. */
  @Override
  public void close() {
    for (SimulationWorker warm = idle.poll(); warm != null; warm = idle.poll()) {
      warm.end();
    }
  }
}
