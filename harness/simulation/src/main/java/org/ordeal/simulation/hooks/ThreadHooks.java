package org.ordeal.simulation.hooks;

import java.lang.ref.Cleaner;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.JdkThreads;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.SimulatedThread;
import org.ordeal.simulation.kernel.Tripwire;
import org.ordeal.simulation.kernel.VirtualFacade;

/** Makes the threads of simulated programs facades, and gives their waits to the kernel. */
public final class ThreadHooks {

  private ThreadHooks() {}

  private static SimulatedThread of(Thread thread) {
    return Objects.requireNonNull(JdkThreads.simulated(thread));
  }

  /** A thread that a library starts once in a JVM belongs to no trial, and is real. */
  @Intercepts("java/lang/Thread.start0")
  public static void start(Thread thread) {
    if (!Guards.inTrial() || thread.getClass().getName().endsWith(".InnocuousThread")) {
      JdkThreads.startReal(thread);
    } else if (Guards.isSimulated(thread)) {
      throw new IllegalThreadStateException();
    } else {
      SimulatedThread caller = SimulatedThread.caller();
      boolean interrupted = thread.isInterrupted();
      caller.kernel().start(caller.process(), thread);
      if (interrupted) {
        thread.interrupt();
      }
    }
  }

  @Diverts("java/lang/ThreadBuilders.newVirtualThread")
  public static Thread newVirtual(
      @Nullable Executor scheduler, @Nullable String name, int flags, Runnable body) {
    return new VirtualFacade(body, Objects.requireNonNullElse(name, "virtual"));
  }

  @Replaces("*.currentThread")
  @Intercepts(
      value = "java/lang/Thread.currentThread",
      within = {"java/lang/Thread.getStackTrace", "java/util/concurrent/ThreadPerTaskExecutor"})
  public static Thread currentThread() {
    SimulatedThread thread = SimulatedThread.current();
    return thread == null ? Thread.currentThread() : thread.facade();
  }

  @Replaces("java/lang/Thread.threadId")
  @Intercepts(
      value = "java/lang/Thread.threadId",
      within = {"java/lang/Thread.getId", "java/util/concurrent/ThreadLocalRandom"})
  public static long threadId(Thread thread) {
    SimulatedThread simulated = JdkThreads.simulated(thread);
    return simulated == null ? thread.threadId() : simulated.id();
  }

  @Diverts(value = "java/lang/Thread.interrupt", when = "isFacade")
  public static void interrupt(Thread facade) {
    if (of(facade).isAlive()) {
      of(facade).virtual().interrupt();
    }
  }

  @Diverts(value = "java/lang/Thread.isInterrupted", when = "isFacade")
  public static boolean isInterrupted(Thread facade) {
    return of(facade).virtual().isInterrupted();
  }

  @Diverts(value = "java/lang/Thread.alive", when = "isFacade")
  public static boolean isAlive(Thread facade) {
    return of(facade).isAlive();
  }

  @Diverts(value = "java/lang/Thread.threadState", when = "isFacade")
  public static Thread.State state(Thread facade) {
    return of(facade).isAlive() ? of(facade).virtual().getState() : Thread.State.TERMINATED;
  }

  @Diverts(value = "java/util/concurrent/locks/LockSupport.unpark", when = "isSimulated")
  public static void unpark(Thread thread) {
    of(thread).unpark();
  }

  @Diverts(value = "java/lang/VirtualThread.schedule", when = "isSimulated")
  public static Future<?> timeout(Thread virtual, Runnable action, long delay, TimeUnit unit) {
    return of(virtual).kernel().timeout(of(virtual), unit.toNanos(delay), action);
  }

  @Intercepts("java/lang/VirtualThread.sleepNanos")
  public static void sleep(Thread virtual, long nanos) throws InterruptedException {
    SimulatedThread thread = JdkThreads.simulated(virtual);
    if (thread == null) {
      JdkThreads.sleep(virtual, nanos);
    } else {
      thread.sleep(nanos);
    }
  }

  @Diverts(value = "java/lang/VirtualThread.parkOnCarrierThread", when = "isSimulated")
  public static void parkPinned(Thread virtual, boolean timed, long nanos) {
    if (!timed) {
      throw new IllegalStateException(
          "A simulated thread cannot wait inside a class initializer or native code.");
    }
    of(virtual).kernel().passTime(nanos);
  }

  /** Ends the JDK's unblocker thread: the kernel does its work. */
  @Diverts(value = "java/lang/VirtualThread.unblockVirtualThreads", when = "always")
  public static void unblockNobody() {}

  @Replaces("*.notify")
  @Intercepts("java/lang/Object.notify")
  public static void notifyOne(Object monitor) {
    notifying();
    monitor.notify();
  }

  @Replaces("*.notifyAll")
  @Intercepts("java/lang/Object.notifyAll")
  public static void notifyEach(Object monitor) {
    notifying();
    monitor.notifyAll();
  }

  private static void notifying() {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.kernel().notifying();
    }
  }

  /** Cleaners share locks with simulated threads, so they work only between trials. */
  @Intercepts("java/lang/ref/Reference.waitForReferencePendingList")
  public static void awaitPendingReferences() {
    JdkThreads.awaitPendingReferences();
    while (Kernel.running() != null) {
      LockSupport.parkNanos(10_000_000);
    }
  }

  /** A registered action, such as that of an executor, would keep a killed process alive. */
  @Diverts(value = "java/lang/ref/Cleaner.register", when = "cleansProgram")
  public static Cleaner.Cleanable cleanByHand(Cleaner cleaner, Object owner, Runnable action) {
    return new FutureTask<>(action, true)::run;
  }

  // Rewritten classes call the following.

  /** Precedes a lock, a compare-and-set or a look at the clock. */
  public static void mayPreempt(long place) {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      Tripwire.pass(thread);
      thread.kernel().mayPreempt(thread, place);
    }
  }

  /** Precedes the jump back in a loop that has no counter. */
  public static void looped(String method) {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.kernel().looped(thread, method);
    }
  }

  public static void beginOnce() {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.beginOnce();
    }
  }

  public static void endOnce() {
    SimulatedThread thread = SimulatedThread.current();
    if (thread != null) {
      thread.endOnce();
    }
  }
}
