package org.ordeal.simulation.kernel;

import java.io.PrintStream;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one trial. The trace and the break change nothing that happens in it.
 *
 * @param spinningLoops methods, as {@code a/b/Type.method}, that are known to spin while they wait
 * @param stepsPerSecond the budget of each pool of threads in a server, in virtual time
 * @param trace takes a line for each step of a thread; null for none
 * @param breakNanos virtual time at which {@link Kernel#breakpoint} is called; negative for never
 */
public record KernelSettings(
    long seed,
    Set<String> spinningLoops,
    long stepsPerSecond,
    @Nullable PrintStream trace,
    long breakNanos) {

  public KernelSettings {
    spinningLoops = Set.copyOf(spinningLoops);
  }

  /**
   * Returns the budget for a load of so many operations a second. A pool that polls each
   * millisecond stays within it, and so does one that takes a hundred steps for each operation.
   */
  public static long stepsPerSecondAt(long operationsPerSecond) {
    return 3_000 + 100 * operationsPerSecond;
  }

  public static KernelSettings of(long seed) {
    return new KernelSettings(seed, Set.of(), stepsPerSecondAt(0), null, -1);
  }
}
