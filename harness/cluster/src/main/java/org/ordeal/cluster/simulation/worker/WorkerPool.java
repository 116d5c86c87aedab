package org.ordeal.cluster.simulation.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.simulation.patch.JdkPatch;

/**
 * The warm JVMs that simulate, of which at most one for each processor works. They end with this
 * JVM, however it ends. Thread-safe.
 */
public final class WorkerPool implements AutoCloseable {

  /** The memory that one worker may keep between two trials. */
  public static final long MEBIBYTES = 2_048;

  /** Two builds with different releases of RocksDB cannot share a JVM, and both must stay warm. */
  private static final int WORKERS_PER_PROCESSOR = 2;

  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final WorkerPool SHARED = new WorkerPool(optionsOfUser());

  private final List<String> options;
  private final Semaphore processors = new Semaphore(PROCESSORS);
  private final Deque<SimulationWorker> idle = new ConcurrentLinkedDeque<>();

  /** Processor time of all trials so far. */
  private final AtomicLong spentNanos = new AtomicLong();

  private final AtomicInteger expectedTrials = new AtomicInteger();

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
   * Announces that a command is about to make at least so many trials. Long work then gets the
   * optimizing compiler from its first trial, and not only after minutes.
   */
  public void expect(int trials) {
    expectedTrials.accumulateAndGet(trials, Math::max);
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
    int atOnce = busiest.accumulateAndGet(PROCESSORS - processors.availablePermits(), Math::max);
    Compilers compilers =
        Compilers.of(
            Duration.ofNanos(spentNanos.get() / atOnce), expectedTrials.get() / PROCESSORS);
    return takeWarm(order, compilers).orElseGet(() -> start(compilers));
  }

  /** Ends the workers that are of no more use, and takes the last used one that fits an order. */
  private synchronized Optional<SimulationWorker> takeWarm(TrialOrder order, Compilers compilers) {
    for (SimulationWorker warm : List.copyOf(idle)) {
      // A further processor lowers the average, which is no reason to give up thorough code.
      if (warm.compilers().compareTo(compilers) < 0 || warm.isWornOut(order)) {
        end(warm);
      } else if (warm.canLoad(order) && idle.remove(warm)) {
        return Optional.of(warm);
      }
    }
    SimulationWorker oldest = idle.peekLast();
    int busy = PROCESSORS - processors.availablePermits();
    if (oldest != null && idle.size() + busy > WORKERS_PER_PROCESSOR * busiest.get()) {
      end(oldest);
    }
    return Optional.empty();
  }

  private void end(SimulationWorker warm) {
    if (idle.remove(warm)) {
      warm.end();
    }
  }

  private SimulationWorker start(Compilers compilers) {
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
