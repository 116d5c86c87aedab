package org.ordeal.simulation.kernel;

import java.util.ArrayList;
import java.util.List;

/**
 * The order in which threads get the processor. A thread rolls a rank when it becomes ready, and
 * the lowest rank runs first. So one more thread in a build leaves the order of the others alone.
 */
final class ReadyThreads {

  /**
   * A step takes no time. After so many in one instant, a thread is taken to wait for the clock.
   */
  private static final int MAX_STEPS_IN_INSTANT = 32;

  private static final long MIN_DELAY_NANOS = 1_000;

  /** A delay by chance is the minimum times a power of two below this one: up to 4 ms. */
  private static final int DELAY_DOUBLINGS = 13;

  /** One preemption in so many keeps the thread away for a time, and not only for one turn. */
  private static final int PREEMPTIONS_PER_DELAY = 8;

  private static final long WOKEN = Keys.of("woken");
  private static final long YIELDED = Keys.of("yielded");
  private static final long DELAYED = Keys.of("delayed");

  private final Kernel kernel;
  private final Dice dice;
  private final long pointsPerPreemption;
  private final List<SimulatedThread> ready = new ArrayList<>();

  ReadyThreads(Kernel kernel) {
    this.kernel = kernel;
    this.dice = kernel.dice();
    this.pointsPerPreemption = Dice.magnitude(dice.roll(Keys.of("preemptions")), 40, 400);
  }

  /** Takes a thread that has been woken, or that has just yielded. */
  void add(SimulatedThread thread) {
    long now = kernel.nanos();
    long delayNanos = Math.max(thread.delayNanos, waitForBudget(thread));
    if (delayNanos > 0) {
      addLater(thread, delayNanos);
    } else if (thread.steppedNanos == now && thread.stepsInInstant > MAX_STEPS_IN_INSTANT) {
      addLater(thread, MIN_DELAY_NANOS);
    } else if (thread.preempted) {
      ready.add(thread); // Its preemption has ranked it.
    } else if (thread.equals(kernel.stepping())) {
      rank(thread, YIELDED);
      ready.add(thread);
    } else {
      addWoken(thread);
    }
  }

  private long waitForBudget(SimulatedThread thread) {
    StepBudget budget = thread.budget;
    long waitNanos = budget == null ? 0 : budget.spend(kernel.nanos());
    if (budget != null && waitNanos > 0 && budget.exceedsFirst()) {
      kernel.overBudget(thread);
    }
    return waitNanos;
  }

  /** Now and then a thread starts late: or nobody could see a task on its way to a pool. */
  private void addWoken(SimulatedThread thread) {
    rank(thread, WOKEN);
    if (Dice.oneIn(Keys.of(thread.rank, 1), PREEMPTIONS_PER_DELAY * pointsPerPreemption)) {
      addLater(thread, delayOf(thread.rank));
    } else {
      ready.add(thread);
    }
  }

  private void addLater(SimulatedThread thread, long delayNanos) {
    kernel.after(
        delayNanos,
        () -> {
          rank(thread, DELAYED);
          ready.add(thread);
        });
  }

  private void rank(SimulatedThread thread, long reason) {
    thread.rank = dice.rollAt(thread.family + reason, kernel.nanos());
  }

  private static long delayOf(long roll) {
    return MIN_DELAY_NANOS << Dice.below(Keys.of(roll, 2), DELAY_DOUBLINGS);
  }

  /** Takes threads that keep their ranks. */
  void addAll(List<SimulatedThread> held) {
    ready.addAll(held);
  }

  /** Takes the processor from the running thread by chance, at a place of its code. */
  void mayPreempt(SimulatedThread thread, long place) {
    long roll = dice.rollAt(thread.family ^ place, kernel.nanos());
    if (Dice.oneIn(roll, pointsPerPreemption)) {
      thread.rank = Keys.of(roll, 0);
      thread.preempted = true;
      thread.delay(Dice.oneIn(Keys.of(roll, 1), PREEMPTIONS_PER_DELAY) ? delayOf(roll) : 0);
      thread.preempted = false;
    }
  }

  boolean isEmpty() {
    return ready.isEmpty();
  }

  /** Removes the thread that runs next; there must be one. */
  SimulatedThread take() {
    int first = 0;
    for (int i = 1; i < ready.size(); i++) {
      if (ready.get(i).rank < ready.get(first).rank) {
        first = i;
      }
    }
    return MonitorWaits.removeAt(ready, first);
  }

  void clear() {
    ready.clear();
  }
}
