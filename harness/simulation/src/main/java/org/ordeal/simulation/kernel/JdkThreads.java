package org.ordeal.simulation.kernel;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The private parts of the JDK's threads that the simulation uses. */
public final class JdkThreads {

  /** {@code VirtualThread.BLOCKED}: waits to enter a monitor. */
  static final int BLOCKED = 13;

  /** {@code VirtualThread.WAIT}: in {@code Object.wait()}. */
  static final int WAIT = 16;

  /** {@code VirtualThread.TIMED_WAIT}: in {@code Object.wait(millis)}. */
  static final int TIMED_WAIT = 18;

  /** {@code Thread.NO_INHERIT_THREAD_LOCALS}. */
  static final int NO_INHERITED_LOCALS = 1 << 2;

  private JdkThreads() {}

  /** Reads the one field that the patch adds to {@code Thread}. */
  @Reaches("java/lang/Thread.simulated")
  public static native @Nullable SimulatedThread simulated(Thread thread);

  @Reaches("java/lang/Thread.simulated")
  static native void setSimulated(Thread thread, SimulatedThread state);

  @Reaches("java/lang/Thread.start0")
  public static native void startReal(Thread thread);

  @Reaches("java/lang/Thread.currentCarrierThread")
  static native Thread currentCarrier();

  @Reaches("java/lang/Thread.dispatchUncaughtException")
  static native void dispatchUncaught(Thread thread, Throwable uncaught);

  @Reaches("java/lang/Thread.clearReferences")
  static native void clearReferences(Thread thread);

  @Reaches("java/lang/Thread.parkBlocker")
  static native void setParkBlocker(Thread thread, @Nullable Object blocker);

  @Reaches("java/lang/VirtualThread.timeoutTask")
  static native void setTimeout(Object virtual, @Nullable Object timeout);

  @Reaches("java/lang/Thread.inheritableThreadLocals")
  static native @Nullable Object inheritedLocals(Thread thread);

  @Reaches("java/lang/Thread.inheritableThreadLocals")
  static native void setInheritedLocals(Thread thread, @Nullable Object locals);

  @Reaches("java/lang/Thread.threadLocalRandomSeed")
  static native long randomSeed(Thread thread);

  @Reaches("java/lang/Thread.threadLocalRandomSeed")
  static native void setRandomSeed(Thread thread, long seed);

  @Reaches("java/lang/Thread.threadLocalRandomProbe")
  static native void setRandomProbe(Thread thread, int probe);

  @Reaches("java/lang/Thread.threadLocalRandomSecondarySeed")
  static native void setSecondRandomSeed(Thread thread, int seed);

  @Reaches("java/lang/VirtualThread.<init>")
  static native Thread newVirtual(Executor scheduler, String name, int flags, Runnable body);

  @Reaches("java/lang/VirtualThread.state")
  static native int state(Object virtual);

  @Reaches("java/lang/VirtualThread.cont")
  static native Object continuation(Object virtual);

  @Reaches("jdk/internal/vm/Continuation.tail")
  static native void setStack(Object continuation, @Nullable Object stack);

  @Reaches("java/lang/VirtualThread.onWaitingList")
  static native boolean mayEnterMonitor(Object virtual);

  @Reaches("java/lang/VirtualThread.onWaitingList")
  static native void setMayEnterMonitor(Object virtual, boolean may);

  /** Takes the threads whose monitors have become free; blocks if there is none. */
  @Reaches("java/lang/VirtualThread.takeVirtualThreadListToUnblock")
  static native Thread takeUnblocked();

  @Reaches("java/lang/VirtualThread.next")
  static native @Nullable Thread nextUnblocked(Object virtual);

  @Reaches("java/lang/VirtualThread.next")
  static native void setNextUnblocked(Object virtual, @Nullable Object next);

  @Reaches("java/lang/VirtualThread.unblock")
  static native void unblock(Object virtual);

  @Reaches("java/lang/ref/Reference.waitForReferencePendingList")
  public static native void awaitPendingReferences();

  /** Waits for the next step of the JVM's cleaners; returns false at once if they have no work. */
  @Reaches("java/lang/ref/Reference.waitForReferenceProcessing")
  public static native boolean awaitCleaning();

  @Reaches("java/util/concurrent/CompletableFuture$DelayedExecutor.nanoDelay")
  public static native long delayNanos(Object delayedExecutor);

  @Reaches("java/util/concurrent/CompletableFuture$DelayedExecutor.executor")
  public static native Executor baseExecutor(Object delayedExecutor);

  @Reaches("java/lang/VirtualThread.parkPermit")
  static native boolean hasParkPermit(Object virtual);

  @Reaches("java/lang/VirtualThread.parkPermit")
  static native void setHasParkPermit(Object virtual, boolean has);

  @Reaches("java/lang/VirtualThread.unpark")
  static native void unpark(Object virtual);

  @Reaches("java/lang/VirtualThread.sleepNanos")
  public static native void sleep(Object virtual, long nanos) throws InterruptedException;
}
