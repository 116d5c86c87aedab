package org.ordeal.checks.linearizability.search;

import com.carrotsearch.hppc.LongHashSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;

/**
 * Looks for one linearization, depth first (Wing and Gong, 1993; Lowe, 2017).
 *
 * <p>The {@link FrontierEngine} keeps every order that is possible at a moment. Where operations
 * crashed early, these can be more than fit into memory, although almost any of them leads to the
 * end. This search follows one order at a time and turns back where it gets stuck. What it finds is
 * a linearization; that it finds none says nothing, since it compares configurations by their hash
 * alone.
 *
 * <p>One instance searches one partition. Not thread-safe.
 */
final class DepthFirstSearch {

  static final String NAME = "depth-first";

  private static final int STEPS_BETWEEN_CHECKS = 1 << 10;
  private static final int MAX_HASHES = 1 << 23;
  private static final int BYTES_PER_HASH = 16;
  private static final int END = 0;

  private final Partition partition;
  private final Automaton automaton;
  private final RemainingBudget limits;
  private final ModelInput[] kinds;

  /** Events in a ring, from 1; 0 is the begin and the end. An event that took effect is out. */
  private final int[] next;

  private final int[] previous;

  /** By event: twice the row, plus one for a completion. */
  private final int[] events;

  private final int[] callOf;
  private final int[] retOf;

  /** By row, a random number: the sum of those that took effect is the hash of their set. */
  private final long[] marks;

  private final LongHashSet seen = new LongHashSet();

  private DepthFirstSearch(Partition partition, RemainingBudget limits) {
    this.partition = partition;
    this.limits = limits;
    this.automaton = partition.model.automaton(partition, limits);
    int size = partition.size;
    this.kinds = new ModelInput[size];
    this.marks = new SplittableRandom(size).longs(size).toArray();
    this.callOf = new int[size];
    this.retOf = new int[size];
    this.events = new int[2 * size + 1];
    int count = 0;

    for (int row = 0; row < size; row++) {
      kinds[row] = partition.kind(row);
      if (partition.call[row] == Partition.ALWAYS) {
        events[++count] = 2 * row;
        callOf[row] = count;
      }
    }
    for (int event : partition.events()) {
      if (event >= 0) {
        events[++count] = event;
        ((event & 1) == 0 ? callOf : retOf)[event >> 1] = count;
      }
    }
    this.next = new int[count + 1];
    this.previous = new int[count + 1];
    for (int i = 0; i <= count; i++) {
      next[i] = i == count ? END : i + 1;
      previous[i] = i == 0 ? count : i - 1;
    }
  }

  /** Returns whether a linearization was found within the limits. */
  static boolean finds(Partition partition, RemainingBudget limits) {
    try {
      return new DepthFirstSearch(partition, limits).run();
    } catch (RemainingBudget.Exceeded e) {
      return false;
    }
  }

  private boolean run() {
    int size = partition.size;
    int[] rows = new int[size];
    int[] states = new int[size];
    int[] choices = new int[size];
    int depth = 0;
    int state = automaton.initial();
    long set = 0;
    long left = IntStream.range(0, size).filter(partition::completed).count();
    int event = next[END];
    int choice = 0;
    // Operations that completed are tried first: one that crashed need not take effect.
    boolean tryCrashed = false;
    for (long steps = 1; left > 0; steps++) {
      if (steps % STEPS_BETWEEN_CHECKS == 0) {
        limits.checkTime();
      }
      if (event == END || (events[event] & 1) == 1) {
        if (!tryCrashed) {
          tryCrashed = true;
          event = next[END];
          continue;
        }
        if (depth == 0 || seen.size() >= MAX_HASHES) {
          return false;
        }
        depth--;
        int row = rows[depth];
        putBack(row);
        left += partition.completed(row) ? 1 : 0;
        set -= marks[row];
        state = states[depth];
        choice = choices[depth] + 1;
        tryCrashed = !partition.completed(row);
        event = callOf[row];
        continue;
      }
      int row = events[event] >> 1;
      int reached =
          partition.completed(row) == tryCrashed
              ? Automaton.NONE
              : automaton.next(state, kinds[row], choice);
      if (reached < 0) {
        event = next[event];
        choice = 0;
      } else if (!isNew(set + marks[row], reached)) {
        choice++;
      } else {
        rows[depth] = row;
        states[depth] = state;
        choices[depth] = choice;
        depth++;
        takeOut(row);
        left -= partition.completed(row) ? 1 : 0;
        set += marks[row];
        state = reached;
        event = next[END];
        choice = 0;
        tryCrashed = false;
      }
    }
    return true;
  }

  private void takeOut(int row) {
    unlink(callOf[row]);
    if (partition.completed(row)) {
      unlink(retOf[row]);
    }
  }

  private void putBack(int row) {
    if (partition.completed(row)) {
      link(retOf[row]);
    }
    link(callOf[row]);
  }

  private void unlink(int event) {
    next[previous[event]] = next[event];
    previous[next[event]] = previous[event];
  }

  private void link(int event) {
    next[previous[event]] = event;
    previous[next[event]] = event;
  }

  /** Notes a configuration; false where one with the same hash was there before. */
  private boolean isNew(long set, int state) {
    if (!seen.add(set ^ (state + 1L) * 0x9E3779B97F4A7C15L)) {
      return false;
    }
    limits.take(BYTES_PER_HASH);

    return true;
  }
}
