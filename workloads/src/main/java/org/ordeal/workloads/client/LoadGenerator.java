package org.ordeal.workloads.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.ClientProgram.LoadStep;
import org.ordeal.workloads.client.ClientProgram.Traffic;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;
import org.ordeal.workloads.recorder.Tally;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts an open load on the system: the n-th operation is due at start + n / rate, whatever became
 * of those before it.
 *
 * <p>Each lane has a fixed number of processes, one virtual thread each. An operation that is due
 * while all processes of its lane are busy waits for one; its latency counts from when it was due,
 * so a stall shows in every operation that it delayed and not only in those that were under way.
 * What is overdue by more than {@link #OVERDUE_MILLIS} is skipped and counted: a load that fell
 * short says by how much.
 *
 * <p>A warm-up or a burst is a closed load instead: each process begins its next operation when its
 * last one has ended, so that what ends in a second is what the system carries.
 */
public final class LoadGenerator {

  /** Bound on the delay with which an operation may begin. */
  static final long OVERDUE_MILLIS = 10_000;

  private static final Logger log = LoggerFactory.getLogger(LoadGenerator.class);

  /** A step, and its number within the load. */
  private record Due(LoadStep step, long atNanos, long turn) {}

  /** Wakes a process that waits for an operation, at the end of the load. */
  private static final Due END = new Due(_ -> {}, 0, 0);

  private final Recorder recorder;
  private final Request.Load load;
  private final Traffic traffic;
  private final boolean closed;

  /** Begins the values of this load's steps. */
  private final int owner;

  /** Steps that the pacer has handed out. */
  private long turns;

  /** Operations that a closed load has yet to hand to its processes. */
  private long remaining = Long.MAX_VALUE;

  private final Tally tally = new Tally();
  private final LongAdder skipped = new LongAdder();
  private final List<BlockingQueue<Due>> lanes = new ArrayList<>();
  private final List<Thread> workers = new ArrayList<>();
  private @Nullable Readers readers;
  private final Thread pacer;
  private volatile boolean pacing = true;
  private volatile boolean stopped;
  private volatile boolean held;
  private volatile double ratePerSecond;

  private LoadGenerator(Recorder recorder, Request.Load load, Traffic traffic, boolean closed) {
    this.recorder = recorder;
    this.load = load;
    this.ratePerSecond = load.ratePerSecond();
    this.traffic = traffic;
    this.closed = closed;
    this.owner = recorder.takeNumber();
    this.pacer =
        Thread.ofPlatform().daemon().name("pacer").unstarted(closed ? this::keepBusy : this::pace);
  }

  /** Starts a load at its rate. */
  public static LoadGenerator start(Recorder recorder, Request.Load load, Traffic traffic) {
    return start(new LoadGenerator(recorder, load, traffic, false));
  }

  /** Starts a load that goes as fast as the system carries it. */
  static LoadGenerator startWarmUp(Recorder recorder, Request.Load load, Traffic traffic) {
    return start(new LoadGenerator(recorder, load, traffic, true));
  }

  /**
   * Runs a number of operations as fast as the system carries them, and returns their counts. The
   * load's rate is ignored.
   */
  public static LoadProgress burst(
      Recorder recorder, Request.Load load, Traffic traffic, int operations)
      throws InterruptedException {
    LoadGenerator generator = new LoadGenerator(recorder, load, traffic, true);
    generator.remaining = operations;
    try {
      start(generator).pacer.join();
      for (int lane = 0; lane < generator.lanes.size(); lane++) {
        for (int i = 0; i < traffic.lanes().get(lane); i++) {
          generator.lanes.get(lane).put(END);
        }
      }
      for (Thread worker : generator.workers) {
        worker.join();
      }
      return generator.progress();
    } finally {
      generator.end();
    }
  }

  private static LoadGenerator start(LoadGenerator generator) {
    Traffic traffic = generator.traffic;
    List<Integer> processes = traffic.lanes();
    for (int lane = 0; lane < processes.size(); lane++) {
      BlockingQueue<Due> queue =
          generator.closed
              ? new LinkedBlockingQueue<>(processes.get(lane))
              : new LinkedBlockingQueue<>();
      generator.lanes.add(queue);
      for (int i = 0; i < processes.get(lane); i++) {
        generator.workers.add(
            Thread.ofVirtual()
                .name("process-" + lane + "-" + i)
                .start(() -> generator.work(queue)));
      }
    }
    generator.readers = new Readers(generator.recorder, traffic.background());
    generator.pacer.start();
    return generator;
  }

  private void pace() {
    long start = Math.max(load.startNanos(), recorder.now());
    long end = start + TimeUnit.MILLISECONDS.toNanos(load.durationMillis());
    for (double nanos = 0; !stopped; nanos += 1e9 / ratePerSecond) {
      long due = start + Math.round(nanos);
      if (due >= end) {
        break;
      }
      for (long left; !stopped && (left = due - recorder.now()) > 0; ) {
        LockSupport.parkNanos(left);
      }
      LaneStep next = traffic.next();
      if (!stopped) {
        lanes.get(next.lane()).add(new Due(next.step(), due, turns++));
      }
    }
    pacing = false;
  }

  /** Keeps a step ready for each process. */
  private void keepBusy() {
    long end = recorder.now() + TimeUnit.MILLISECONDS.toNanos(load.durationMillis());
    try {
      while (!stopped && recorder.now() < end && remaining-- > 0) {
        LaneStep next = traffic.next();
        boolean taken = false;
        while (!stopped && !taken) {
          taken =
              lanes
                  .get(next.lane())
                  .offer(new Due(next.step(), recorder.now(), turns++), 100, TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    pacing = false;
  }

  private void work(BlockingQueue<Due> lane) {
    RecordedProcess process = recorder.newProcess(tally);
    while (!stopped) {
      Due due;
      try {
        due = lane.take();
      } catch (InterruptedException e) {
        return;
      }
      if (due.equals(END)) {
        return;
      }
      if (held) {
        continue;
      }
      if (recorder.now() - due.atNanos > TimeUnit.MILLISECONDS.toNanos(OVERDUE_MILLIS)) {
        skipped.increment();
        continue;
      }
      process.due(due.atNanos);
      process.nameNextValue(owner, due.turn);
      if (!attempt(due.step, process)) {
        return;
      }
    }
  }

  /** Runs a step; returns whether to go on. An operation left open has an unknown outcome. */
  static boolean attempt(LoadStep step, RecordedProcess process) {
    boolean goOn = true;
    String failure = "the step returned without an outcome";
    try {
      step.run(process);
    } catch (InterruptedException e) {
      failure = "interrupted";
      goOn = false;
    } catch (RuntimeException | Error e) {
      // An Error too: a client version that lacks a method must show in the history.
      log.error("A step of the load failed", e);
      failure = Outcomes.text(e);
    }
    if (process.isOpen()) {
      process.info(null, null, failure);
    }
    return goOn && !Thread.currentThread().isInterrupted();
  }

  /** Leaves out the operations that are due from now on, or stops doing so. */
  void hold(boolean wanted) {
    held = wanted;
  }

  /** Also skips the operations that wait, which would count against the new rate. */
  void setRate(double perSecond) {
    ratePerSecond = perSecond;
    lanes.forEach(lane -> skipped.add(lane.drainTo(new ArrayList<>())));
  }

  void sweep() {
    traffic.sweep();
  }

  /** Returns the counts of its operations so far. */
  public LoadProgress progress() {
    long waiting = lanes.stream().mapToLong(BlockingQueue::size).sum();
    return tally.progress(pacing, waiting, skipped.sum());
  }

  /**
   * Begins no more operations, waits for those under way, and returns the final counts.
   *
   * @param graceMillis how long to wait; what has not ended then stays open
   */
  public LoadProgress stop(long graceMillis) throws InterruptedException {
    stopped = true;
    LockSupport.unpark(pacer);
    pacer.join();
    for (int lane = 0; lane < lanes.size(); lane++) {
      skipped.add(lanes.get(lane).drainTo(new ArrayList<>()));
      lanes.get(lane).addAll(Collections.nCopies(traffic.lanes().get(lane), END));
    }
    Objects.requireNonNull(readers).stop();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(graceMillis);
    for (Thread worker : workers) {
      worker.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
    }
    readers.await(deadline);
    lanes.forEach(BlockingQueue::clear);
    return progress();
  }

  /** Stops at once and frees what the traffic holds. */
  public void end() throws InterruptedException {
    stop(0);
    workers.forEach(Thread::interrupt);
    traffic.close();
  }
}
