package org.ordeal.simulation.kernel;

import java.io.PrintStream;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one trial. Only the seed and the spinning loops change what happens in it.
 *
 * @param spinningLoops methods, as {@code a/b/Type.method}, that are known to spin while they wait
 * @param trace takes a line for each step of a thread; null for none
 * @param breakNanos virtual time at which {@link Kernel#breakpoint} is called; negative for never
 */
public record KernelSettings(
    long seed, Set<String> spinningLoops, @Nullable PrintStream trace, long breakNanos) {

  public KernelSettings {
    spinningLoops = Set.copyOf(spinningLoops);
  }

  public static KernelSettings of(long seed) {
    return new KernelSettings(seed, Set.of(), null, -1);
  }
}
