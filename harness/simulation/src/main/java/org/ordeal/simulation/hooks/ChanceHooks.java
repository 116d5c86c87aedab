package org.ordeal.simulation.hooks;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * Replaces what would differ between two runs: clocks, random numbers and hash codes. Each thread's
 * {@link ThreadLocalRandom} is seeded by the kernel, and an option of the JVM makes all identity
 * hashes equal.
 */
public final class ChanceHooks {

  private ChanceHooks() {}

  @Replaces("java/lang/System.nanoTime")
  @Intercepts("java/lang/System.nanoTime")
  public static long nanoTime() {
    SimulatedThread thread = SimulatedThread.current();
    if (thread == null) {
      return System.nanoTime();
    }
    // A library keeps its first reading for all trials, and counts from it.
    return Kernel.ORIGIN_NANOS + (thread.runsOnce() ? 0 : thread.kernel().nanos());
  }

  @Replaces("java/lang/System.currentTimeMillis")
  @Intercepts("java/lang/System.currentTimeMillis")
  public static long currentTimeMillis() {
    SimulatedThread thread = SimulatedThread.current();
    return thread == null ? System.currentTimeMillis() : wallNanos(thread) / 1_000_000;
  }

  @Diverts(value = "java/time/Clock.currentInstant", when = "inside")
  public static Instant currentInstant() {
    return Instant.ofEpochSecond(0, wallNanos(SimulatedThread.caller()));
  }

  private static long wallNanos(SimulatedThread thread) {
    return thread.runsOnce()
        ? Kernel.ORIGIN_MILLIS * 1_000_000
        : thread.process().setup().clock().read(thread.kernel().nanos());
  }

  /** Fixes the order of {@code Set.of} and {@code Map.of}. */
  @Intercepts(value = "java/lang/System.nanoTime", within = "java/util/ImmutableCollections")
  public static long orderOfImmutableCollections() {
    return 1;
  }

  /** Spreads constants over hash tables, as {@link #hashOfClass} does. */
  @Intercepts(value = "java/lang/System.identityHashCode", within = "java/lang/Enum.")
  public static int hashOfConstant(Object constant) {
    return ((Enum<?>) constant).name().hashCode() | 1;
  }

  /**
   * Spreads classes over hash tables; with equal hashes, linking a lambda would take ever longer.
   */
  public static int hashOfClass(Class<?> type) {
    String name = type.getName();
    if (System.lineSeparator() != null) {
      return name.hashCode();
    }
    // The JVM is still booting. String.hashCode would initialize a class before its time.
    int hash = 0;
    for (int i = 0; i < name.length(); i++) {
      hash = 31 * hash + name.charAt(i);
    }
    return hash;
  }

  /** Seeds a {@link Random} by the class that makes it, whichever thread does so, and whenever. */
  @Diverts(value = "java/util/Random.seedUniquifier", when = "inside")
  public static long newSeed() {
    SimulatedThread thread = SimulatedThread.caller();
    if (thread.runsOnce()) {
      return ThreadLocalRandom.current().nextLong();
    }
    long seed = thread.kernel().dice().rollNext(Keys.of(thread.process().key(), Keys.ofCaller()));
    return seed ^ nanoTime(); // The constructor adds the time in the same way.
  }

  @Diverts(value = "java/lang/Math.random", when = "inside")
  public static double random() {
    return ThreadLocalRandom.current().nextDouble();
  }

  @Diverts(value = "java/util/Collections.shuffle", when = "inside")
  public static void shuffle(List<?> list) {
    Collections.shuffle(list, ThreadLocalRandom.current());
  }

  /** Nothing that a simulated process makes up is a secret. */
  @Diverts(value = "java/security/SecureRandom.nextBytes", when = "inside")
  public static void nextBytes(SecureRandom source, byte[] bytes) {
    new Random().nextBytes(bytes);
  }
}
