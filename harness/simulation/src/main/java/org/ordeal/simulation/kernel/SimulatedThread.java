package org.ordeal.simulation.kernel;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One thread of a simulated process. The {@code Thread} that its program has made is only a facade,
 * and never starts; a virtual thread runs its {@code run()}, whenever the {@link Kernel} says so.
 */
public final class SimulatedThread implements Executor {

  final Kernel kernel;
  final SimulatedProcess process;
  final Thread virtual;

  /** The key of its process and name. The threads of a pool share it: any may get a task. */
  final long family;

  private final long id;

  /** Null once it has ended: the JVM keeps a killed thread that waits on a monitor for ever. */
  private @Nullable Thread facade;

  @Nullable Runnable resumption;

  /** Its place among the ready threads. */
  long rank;

  boolean preempted;
  long steppedNanos = Long.MIN_VALUE;
  int stepsInInstant;
  boolean ended;
  boolean listedAsWaiting;
  boolean listedAsBlocked;

  /**
   * Time for which it stays away from the processor after its next yield; -1 if it has not asked.
   */
  long delayNanos = -1;

  /** Depth of the sections in which it must keep the processor. */
  int undisturbed;

  /** Depth of the code that runs once in a JVM. */
  int once;

  private long seedBeforeOnce;

  /** Rounds of loops since it last waited of its own accord. */
  int loopRounds;

  /** The round in which it last stored something. */
  int storedInRound;

  SpinBrake.@Nullable Braking braking;

  /** Time for which only timeouts have ended its waits, with nothing sent or stored. */
  long idleNanos;

  /** The thread whose timeout has led to this thread's present work; null if something else has. */
  @Nullable SimulatedThread cause;

  /** Set if its last timeout has led to a send or a store since it began to wait again. */
  boolean causedWork;

  Timeouts.@Nullable TimedWait timedWait;

  /** Null unless it belongs to a server. */
  @Nullable StepBudget budget;

  /** Whether it waits in {@code sleep}, which nobody ends when there is work. */
  boolean sleeping;

  /** Set if its next park must return at once, when it has slept. */
  private boolean permitAfterSleep;

  SimulatedThread(Kernel kernel, SimulatedProcess process, Thread facade, long family, long id) {
    this.kernel = kernel;
    this.process = process;
    this.facade = facade;
    this.family = family;
    this.id = id;
    this.virtual =
        JdkThreads.newVirtual(this, facade.getName(), JdkThreads.NO_INHERITED_LOCALS, this::run);
    JdkThreads.setSimulated(facade, this);
    JdkThreads.setSimulated(virtual, this);
    virtual.setContextClassLoader(facade.getContextClassLoader());
    JdkThreads.setInheritedLocals(virtual, JdkThreads.inheritedLocals(facade));
    JdkThreads.setRandomProbe(virtual, hashCode() | 1);
    JdkThreads.setSecondRandomSeed(virtual, hashCode() | 1);
  }

  /** Returns the caller's state; null for a thread outside the simulation. */
  public static @Nullable SimulatedThread current() {
    return JdkThreads.simulated(Thread.currentThread());
  }

  /** Returns the caller's state, and throws {@link IllegalStateException} outside a simulation. */
  public static SimulatedThread caller() {
    SimulatedThread thread = current();
    if (thread == null) {
      throw new IllegalStateException("Only a simulated thread may call this.");
    }
    return thread;
  }

  @SuppressWarnings("DoNotCall") // the facade never starts
  private void run() {
    Thread own = facade();
    try {
      own.run();
    } catch (Throwable uncaught) {
      JdkThreads.dispatchUncaught(own, uncaught);
    }
    synchronized (own) {
      process.threads.remove(this);
      ended = true;
      kernel.monitors.notified = true;
      own.notifyAll(); // Thread.join waits for this
    }
  }

  /** Takes the JDK's request to let the thread go on. */
  @Override
  public void execute(Runnable resume) {
    if (!ended) {
      resumption = resume;
      kernel.wake(this);
    }
  }

  /** Drops the stack of a killed thread, so that not even its {@code finally} blocks run. */
  void bury() {
    if (!ended) {
      kernel.brake.killed(this);
    }
    ended = true;
    facade = null;
    resumption = null;
    cause = null;
    timedWait = null;
    JdkThreads.setStack(JdkThreads.continuation(virtual), null);
    JdkThreads.clearReferences(virtual);
    JdkThreads.setParkBlocker(virtual, null);
    JdkThreads.setTimeout(virtual, null);
  }

  /** Gives up the processor for some time. Neither an interrupt nor an unpark ends that. */
  @SuppressWarnings("ThreadPriorityCheck") // the scheduler is ours
  public void delay(long nanos) {
    if (undisturbed == 0) {
      delayNanos = nanos;
      Thread.yield();
      delayNanos = -1;
    }
  }

  /**
   * Sleeps as a platform thread does. The JDK leaves a virtual thread a permit after each sleep, so
   * that its next park would return at once.
   */
  public void sleep(long nanos) throws InterruptedException {
    permitAfterSleep = JdkThreads.hasParkPermit(virtual);
    sleeping = true;
    try {
      JdkThreads.sleep(virtual, nanos);
    } finally {
      sleeping = false;
      JdkThreads.setHasParkPermit(virtual, permitAfterSleep);
    }
  }

  /** Ends its present or its next park, and no sleep. */
  public void unpark() {
    if (sleeping) {
      permitAfterSleep = true;
    } else {
      JdkThreads.unpark(virtual);
    }
  }

  /** Notes that it has written to a file or a direct buffer, for which another thread may poll. */
  public void didStore() {
    if (undisturbed == 0) {
      foundWork();
      process.pollers.hurry(kernel.nanos());
      kernel.brake.stored(this);
    }
  }

  /** Notes that it has sent something, and so is no idle poller. */
  public void didSend() {
    foundWork();
  }

  private void foundWork() {
    idleNanos = 0;
    SimulatedThread poller = cause;
    cause = null;
    if (poller != null) {
      poller.idleNanos = 0;
      poller.causedWork = true;
      if (poller.timedWait != null) {
        poller.timedWait.endOnTime();
      }
    }
  }

  /** Begins a section in which it is neither preempted nor braked. */
  public void beginUndisturbed() {
    undisturbed++;
  }

  public void endUndisturbed() {
    undisturbed--;
  }

  /**
   * Begins code that runs once in a JVM, such as a class initializer of a library. Only a JVM's
   * first trial runs it, so it must leave no trace in the trial: it gets random numbers, static
   * fields, properties and a time of its own.
   */
  public void beginOnce() {
    undisturbed++;
    if (once++ == 0) {
      seedBeforeOnce = JdkThreads.randomSeed(virtual);
      JdkThreads.setRandomSeed(virtual, 1);
      ProcessStatics.useNobodys();
    }
  }

  public void endOnce() {
    undisturbed--;
    if (--once == 0) {
      JdkThreads.setRandomSeed(virtual, seedBeforeOnce);
      ProcessStatics.use(process.statics);
    }
  }

  public boolean runsOnce() {
    return once > 0;
  }

  /** Returns the thread that its program knows. */
  public Thread facade() {
    return facade == null ? virtual : facade;
  }

  /** Returns the thread that the JDK's locks know. */
  public Thread virtual() {
    return virtual;
  }

  public SimulatedProcess process() {
    return process;
  }

  public Kernel kernel() {
    return kernel;
  }

  /** Returns a positive number that depends on the seed, its name and its turn in its pool. */
  public long id() {
    return id;
  }

  public boolean isAlive() {
    return !ended;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(id);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }
}
