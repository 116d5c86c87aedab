package org.ordeal.simulation.kernel;

import java.util.HashSet;
import java.util.Set;

/**
 * Slows a thread that loops without ever waiting. Code takes no virtual time, so a loop that spins
 * until another thread acts, or until a time comes, would otherwise never end.
 *
 * <p>A long piece of work looks the same from outside, and a brake on it would hide its effects.
 * The two differ in how they end: a spinning loop leaves right after a pause, since only then has
 * anything changed; work leaves wherever it is done. Work that was braked for long spoils the
 * trial.
 */
final class SpinBrake {

  /** Rounds after which a loop is braked that is known to spin. */
  static final int KNOWN_ROUNDS = 1_000;

  /** Rounds after which any loop is braked: what a real processor does in seconds. */
  private static final int MAX_ROUNDS = 5_000_000;

  /** Rounds between two pauses; a prime, so that it meets each of several nested loops. */
  private static final int SLICE_ROUNDS = 61;

  /** The same for a loop that may be work: hardly any work ends so soon after such a pause. */
  private static final int LONG_SLICE_ROUNDS = 17 * SLICE_ROUNDS;

  private static final long PAUSE_NANOS = 8_000_000;

  /** Rounds of its last slice that a spinning loop may need to notice a change. */
  private static final int ROUNDS_TO_NOTICE = 8;

  private static final long HARMLESS_NANOS = 1_000_000_000;

  private final Kernel kernel;
  private final Set<String> spinning;

  /** A brake that is on. */
  static final class Braking {
    private String loop;
    private final long sinceNanos;
    private final int sliceRounds;
    private int roundsInSlice;

    Braking(String loop, long sinceNanos, int sliceRounds) {
      this.sliceRounds = sliceRounds;
      this.loop = loop;
      this.sinceNanos = sinceNanos;
    }
  }

  SpinBrake(Kernel kernel, Set<String> spinning) {
    this.kernel = kernel;
    this.spinning = new HashSet<>(spinning);
  }

  /** Takes a round of a thread that has made more than {@link #KNOWN_ROUNDS} without a wait. */
  void round(SimulatedThread thread, String loop) {
    Braking braking = thread.braking;
    if (braking != null && braking.loop.equals(loop)) {
      braking.roundsInSlice++;
    }
    if (thread.loopRounds % SLICE_ROUNDS != 0) {
      return;
    }
    boolean spins =
        thread.loopRounds - thread.storedInRound > KNOWN_ROUNDS && spinning.contains(loop);
    if (braking == null && (spins || thread.loopRounds > MAX_ROUNDS)) {
      braking = new Braking(loop, kernel.nanos(), spins ? SLICE_ROUNDS : LONG_SLICE_ROUNDS);
      thread.braking = braking;
    }
    if (braking != null && thread.loopRounds % braking.sliceRounds == 0) {
      if (braking.roundsInSlice == 0 && !spinning.contains(braking.loop)) {
        braking.loop = loop; // The work has moved on.
      }
      thread.delay(kernel.dice().delay(thread.family, kernel.nanos(), PAUSE_NANOS));
      braking.roundsInSlice = 0;
    }
  }

  /** Notes that a thread stores something: a loop that is known to spin has found work. */
  void stored(SimulatedThread thread) {
    thread.storedInRound = thread.loopRounds;
    Braking braking = thread.braking;
    if (braking != null && thread.loopRounds <= MAX_ROUNDS) {
      release(thread, braking);
    }
  }

  /** Takes the brake off a thread that waits of its own accord, or has ended. */
  void release(SimulatedThread thread, Braking braking) {
    thread.braking = null;
    if (braking.roundsInSlice <= ROUNDS_TO_NOTICE) {
      spinning.add(braking.loop);
    } else {
      doubt(thread, braking);
    }
  }

  /** Takes a thread that is killed. Whether its loop was work can no longer be seen. */
  void killed(SimulatedThread thread) {
    Braking braking = thread.braking;
    if (braking != null && !spinning.contains(braking.loop)) {
      doubt(thread, braking);
    }
  }

  private void doubt(SimulatedThread thread, Braking braking) {
    long brakedNanos = kernel.nanos() - braking.sinceNanos;
    if (brakedNanos > HARMLESS_NANOS) {
      kernel.doubt(
          "The simulator took a long loop in %s of %s for a spinning one, and held it back for %d s."
              .formatted(braking.loop, thread.process.name(), brakedNanos / 1_000_000_000));
    }
  }
}
