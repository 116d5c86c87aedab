package org.ordeal.simulation.kernel;

import java.io.PrintStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler and the clock of one trial. The seed chooses which ready thread runs next; when
 * none is ready, the clock jumps to the next alarm. A thread loses the processor when it waits, and
 * by chance at a lock, a compare-and-set or a look at the clock. Code takes no time, so one more
 * step in a build delays nobody.
 */
public final class Kernel {

  /** {@link System#nanoTime} at the start of each trial. */
  public static final long ORIGIN_NANOS = 1_000_000_000_000L;

  /** Wall-clock time at the start of each trial: 2026-01-01T12:00Z. */
  public static final long ORIGIN_MILLIS = 1_767_268_800_000L;

  /** A thread's own random numbers begin anew every 2^27 ns, which is 134 ms. */
  private static final int RESEED_BITS = 27;

  private static volatile @Nullable Kernel running;

  private final Dice dice;
  final SpinBrake brake;
  final MonitorWaits monitors = new MonitorWaits();

  /** Those of the JVM; a process does not inherit from the one that starts it. */
  final Properties systemProperties = System.getProperties();

  private final KernelSettings settings;
  private final Thread carrier = Thread.currentThread();
  private final Alarms alarms = new Alarms();
  private final ReadyThreads ready;
  private final Timeouts timeouts;
  private final Set<SimulatedProcess> processes = new LinkedHashSet<>();
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Set<KernelReport.HotThread> hotThreads = new LinkedHashSet<>();

  private @Nullable SimulatedThread stepping;
  private long nanos;
  private long steps;
  private long fingerprint;
  private int pids;
  private boolean finished;
  private volatile boolean stopped;

  public Kernel(KernelSettings settings) {
    this.settings = settings;
    this.dice = new Dice(settings.seed());
    this.brake = new SpinBrake(this, settings.spinningLoops());
    this.timeouts = new Timeouts(dice, alarms);
    this.ready = new ReadyThreads(this);
  }

  /** Returns the kernel of the trial that this JVM runs now; null between trials. */
  public static @Nullable Kernel running() {
    return running;
  }

  /** Runs a trial on the thread that has made this kernel, until the first process returns. */
  public KernelReport run(ProcessSetup first, SimulatedProcess.EntryPoint main) {
    running = this;
    if (settings.breakNanos() >= 0) {
      after(settings.breakNanos(), this::breakpoint);
    }
    start(first, () -> runFirst(main));
    try {
      while (!stopped) {
        if (ready.isEmpty()) {
          jump();
        }
        alarms.runDue(nanos);
        if (!ready.isEmpty()) {
          step(ready.take());
        }
      }
    } finally {
      running = null;
      ProcessStatics.useNobodys();
      // The JVM keeps each killed thread that waits on a monitor, and so this kernel.
      alarms.clear();
      ready.clear();
      monitors.clear();
    }
    return new KernelReport(
        finished, List.copyOf(doubts), List.copyOf(hotThreads), steps, nanos, fingerprint);
  }

  private void runFirst(SimulatedProcess.EntryPoint main) {
    try {
      main.run();
      finished = true;
    } catch (Exception | Error failure) {
      failure.printStackTrace();
      doubt("The simulated run broke off: " + failure + ".");
    }
    SimulatedProcess own = SimulatedThread.caller().process;
    List.copyOf(processes).stream().filter(one -> !one.equals(own)).forEach(SimulatedProcess::kill);
    stopped = true;
    own.kill();
  }

  private void jump() {
    if (alarms.nextNanos() >= Timeouts.NEVER_NANOS) {
      doubt("All simulated threads wait for ever.");
      stopped = true;
    } else {
      nanos = Math.max(nanos, alarms.nextNanos());
    }
  }

  private void step(SimulatedThread thread) {
    if (thread.ended || thread.process.holdsBack(thread)) {
      return;
    }
    if (thread.steppedNanos >> RESEED_BITS != nanos >> RESEED_BITS) {
      JdkThreads.setRandomSeed(thread.virtual, dice.roll(thread.id(), nanos >> RESEED_BITS) | 1);
    }
    thread.stepsInInstant = thread.steppedNanos == nanos ? thread.stepsInInstant + 1 : 0;
    thread.steppedNanos = nanos;
    steps++;
    fingerprint = (fingerprint ^ (nanos * 31 + thread.id())) * 0x9e3779b97f4a7c15L + 1;
    PrintStream trace = settings.trace();
    if (trace != null) {
      trace.println(nanos + " " + thread.process.name() + " " + thread.facade().getName());
    }
    stepping = thread;
    ProcessStatics.use(thread.process.statics);
    Objects.requireNonNull(thread.resumption).run();
    stepping = null;
    if (thread.once > 0) {
      doubt("A library waits in a class initializer, which cannot be simulated.");
      stopped = true;
    }
    if (thread.delayNanos < 0) {
      waited(thread);
    }
    monitors.afterStep(thread);
    if (thread.process.hasEnded()) {
      thread.bury();
    }
  }

  private void waited(SimulatedThread thread) {
    thread.loopRounds = 0;
    thread.storedInRound = 0;
    SpinBrake.Braking braking = thread.braking;
    if (braking != null) {
      brake.release(thread, braking);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  void wake(SimulatedThread thread) {
    if (JdkThreads.currentCarrier() != carrier) {
      doubt("A real thread has woken the simulated thread " + thread.facade().getName() + ".");
      stopped = true;
      return;
    }
    if (stepping != thread && thread.delayNanos < 0) {
      thread.cause = stepping == null ? null : stepping.cause;
    }
    ready.add(thread);
  }

  void resume(List<SimulatedThread> held) {
    ready.addAll(held);
  }

  /** Starts a process, whose first thread runs {@code main}. */
  public SimulatedProcess start(ProcessSetup setup, SimulatedProcess.EntryPoint main) {
    SimulatedProcess process = new SimulatedProcess(this, setup, 1_000 + pids++);
    processes.add(process);
    process.startMain(main);
    return process;
  }

  void ended(SimulatedProcess process) {
    processes.remove(process);
  }

  /** Starts a thread that a process has made. */
  public void start(SimulatedProcess process, Thread facade) {
    if (facade instanceof ForkJoinWorkerThread) {
      throw abort(process.name() + " forks tasks in a ForkJoinPool, which cannot be simulated.");
    }
    long family = Keys.of(process.key(), familyOf(facade));
    long id = 1 + (dice.rollNext(family) >>> 16);
    var thread = new SimulatedThread(this, process, facade, family, id);
    if (process.setup().server()) {
      thread.budget =
          process.budgets.computeIfAbsent(family, _ -> new StepBudget(settings.stepsPerSecond()));
    }
    process.threads.add(thread);
    thread.virtual.start();
  }

  /** Tells threads that the JDK has named apart by the class that starts them. */
  private static long familyOf(Thread facade) {
    String name = facade.getName();
    boolean nameless =
        name.startsWith("Thread-") || name.startsWith("pool-") || name.startsWith("Timer-");
    return Keys.of(Keys.withoutDigits(name), nameless ? Keys.ofCaller() : 0);
  }

  /** Returns the virtual time since the start. */
  public long nanos() {
    return nanos;
  }

  public Dice dice() {
    return dice;
  }

  /** Runs an action later, between two steps. It must not wait. */
  public void after(long delayNanos, Runnable action) {
    var _ = alarms.add(nanos + delayNanos, action);
  }

  /** Ends the timed wait of a thread, as {@link Timeouts} says. */
  public Future<?> timeout(SimulatedThread thread, long delayNanos, Runnable action) {
    return timeouts.add(thread, nanos, delayNanos, action);
  }

  /** Lets time pass for a thread that sleeps where it cannot give up the processor. */
  public void passTime(long delayNanos) {
    nanos += Math.max(0, delayNanos);
  }

  /**
   * Takes the processor from a thread by chance, mostly for one turn and rarely for 4 ms.
   *
   * @param place the key of the place in its code
   */
  public void mayPreempt(SimulatedThread thread, long place) {
    if (thread.undisturbed == 0) {
      ready.mayPreempt(thread, place);
    }
  }

  /** Counts a round of a loop, and brakes a thread that never waits. */
  public void looped(SimulatedThread thread, String loop) {
    if (thread.undisturbed == 0 && ++thread.loopRounds > SpinBrake.KNOWN_ROUNDS) {
      brake.round(thread, loop);
    }
  }

  /** Notes that a thread is about to notify a monitor. */
  public void notifying() {
    monitors.notified = true;
  }

  /** Records, in a sentence, that the simulator itself may have changed the outcome. */
  public void doubt(String sentence) {
    doubts.add(sentence);
  }

  /** Records that the pool of a thread has used up its {@link StepBudget}. */
  void overBudget(SimulatedThread thread) {
    String pool = thread.facade().getName().replaceAll("\\d+", "N");
    hotThreads.add(new KernelReport.HotThread(thread.process.name(), pool));
  }

  /** Ends the trial at once. Never returns; the result is for the caller's {@code throw}. */
  public Error abort(String sentence) {
    new IllegalStateException(sentence).printStackTrace();
    doubt(sentence);
    stopped = true;
    return parkForEver();
  }

  static Error parkForEver() {
    while (true) {
      Thread.interrupted();
      LockSupport.park();
    }
  }

  /** Returns how often a thread has got the processor; for a watchdog, so it may be stale. */
  public long steps() {
    return steps;
  }

  /** Returns the thread that has the processor; for a watchdog, so it may be stale. */
  public @Nullable SimulatedThread stepping() {
    return stepping;
  }

  /** Is called at the chosen moment, and does nothing: a debugger can stop here. */
  public void breakpoint() {}
}
