package org.ordeal.checks.linearizability;

import com.carrotsearch.hppc.LongArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.FaultTimeline.LossWindow;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.FrontierEngine;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.Partition.OperationRow;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.Verdict;

/**
 * Tells which objects that are not linearizable would be so if the faults of the history had taken
 * acknowledged writes.
 *
 * <p>A register is decided once more as one that each fault can have set back to a value which it
 * held within the fault's window. What happened between the begin of a fault and the recovery
 * counts no more; everything before and after still does, so that a stale read before the fault, a
 * value that nobody wrote, or a value that was long overwritten stays a failure. A log is explained
 * where it was linearizable before, between and after the faults, whatever they left of it: what it
 * may have lost is the business of the check {@code log}. Not thread-safe.
 */
record LossesOfObjects(FaultTimeline faults) {

  /** Returns the explanation of an object that failed; null for none. */
  @Nullable Explanation explain(Partition partition, RemainingBudget limits) {
    List<LossWindow> windows = faults.lossWindows(partition.key);
    List<LossWindow> needed = windows;
    if (windows.isEmpty() || !explained(partition, windows, limits)) {
      return null;
    }
    for (LossWindow window : windows) {
      List<LossWindow> others = new ArrayList<>(needed);
      others.remove(window);
      if (!others.isEmpty() && explained(partition, others, limits)) {
        needed = others;
      }
    }
    return faults.explanation(
        AnomalyKind.NOT_LINEARIZABLE, needed.stream().map(LossWindow::faults).toList());
  }

  /** Returns whether a log is linearizable before, between and after the windows. */
  private static boolean validWithoutFaults(
      Partition partition, List<EventRange> windows, RemainingBudget limits) {
    int settled = 0;
    for (EventRange window : windows) {
      if (!valid(partition, settled, window.began, limits)) {
        return false;
      }
      settled = window.settled;
    }
    return valid(partition, settled, partition.length, limits);
  }

  /**
   * Returns whether a stretch of events is linearizable, wherever the operations that began before
   * it took effect, if they did.
   */
  private static boolean valid(Partition partition, int from, int to, RemainingBudget limits) {
    if (from >= to) {
      return true;
    }
    Partition stretch = partition.prefix(to - 1);
    BitSet before = new BitSet();
    for (int row = 0; row < stretch.size; row++) {
      before.set(row, stretch.call[row] < from);
    }
    Partition alone = before.isEmpty() ? stretch : stretch.loosened(before);
    return FrontierEngine.decideBest(alone, limits).verdict() == Verdict.PASS;
  }

  private static boolean explained(
      Partition partition, List<LossWindow> windows, RemainingBudget limits) {
    LongArrayList positions = partition.positions;
    List<EventRange> own = new ArrayList<>();
    for (LossWindow window : windows) {
      int settled =
          window.settledAt() == Long.MAX_VALUE
              ? positions.size()
              : countBelow(positions, window.settledAt() + 1);
      own.add(
          new EventRange(
              countBelow(positions, window.reachesBackTo()),
              countBelow(positions, window.beganAt()),
              settled));
    }
    if (!(partition.model instanceof RegisterModel register)) {
      return validWithoutFaults(partition, own, limits);
    }
    Partition relaxed = new Relaxation(partition, register, own).relaxed();
    return FrontierEngine.decide(relaxed, limits).verdict() == Verdict.PASS;
  }

  /** A window, in events of one object: each number is that of the first event since then. */
  private record EventRange(int reachesBackTo, int began, int settled) {}

  /** The history of a register without what happened during faults, and with a loss for each. */
  private record Relaxation(Partition partition, RegisterModel register, List<EventRange> windows) {

    /** Room for a loss between any two events. */
    private static final int SPACE = 4;

    Partition relaxed() {
      List<OperationRow> rows = new ArrayList<>();

      for (int i = 0; i < windows.size(); i++) {
        EventRange window = windows.get(i);

        Cells loss = new Cells(RegisterModel.LOSS, i, 0);
        rows.add(new OperationRow(-1, loss, SPACE * window.began, SPACE * window.settled + 1));
      }
      for (int row = 0; row < partition.size; row++) {
        add(rows, row);
      }
      rows.sort(Comparator.comparingInt(OperationRow::call));
      var lossy = new RegisterModel(register, windows.stream().map(this::restored).toList());
      return partition.with(lossy, SPACE * partition.length + SPACE, rows);
    }

    private void add(List<OperationRow> rows, int row) {
      int ret = partition.ret[row];
      for (EventRange window : windows) {
        boolean during = partition.call[row] < window.settled && ret >= window.began;
        if (during && partition.completed(row)) {
          if (!effect(row) || ret < window.settled) {
            return; // The loss stands for it.
          }
          ret = Partition.NEVER;
        }
      }
      rows.add(
          new OperationRow(
              row,
              partition.cells(row),
              SPACE * partition.call[row] + 2,
              ret == Partition.NEVER ? ret : SPACE * ret + 2));
    }

    private boolean effect(int row) {
      return partition.f[row] == RegisterModel.WRITE || partition.f[row] == RegisterModel.CAS;
    }

    /** Returns whether a fault can have taken what an operation wrote. */
    private boolean undone(int row) {
      return windows.stream()
          .anyMatch(
              window ->
                  partition.ret[row] >= window.reachesBackTo
                      && partition.call[row] < window.settled);
    }

    /** Returns the values, read afterwards, that the register held or was given in a window. */
    private int[] restored(EventRange window) {
      int overwritten = -1;
      for (int row = 0; row < partition.size; row++) {
        if (effect(row) && partition.ret[row] < window.reachesBackTo && !undone(row)) {
          overwritten = Math.max(overwritten, partition.call[row]);
        }
      }
      BitSet held = new BitSet();
      if (overwritten < 0) {
        held.set(register.initialId(partition));
      }
      BitSet read = new BitSet();
      for (int row = 0; row < partition.size; row++) {
        if (effect(row)
            && partition.call[row] < window.settled
            && partition.ret[row] >= overwritten) {
          held.set(RegisterModel.wrote(partition, row));
        }
        if (partition.f[row] != RegisterModel.WRITE
            && partition.a[row] >= 0
            && partition.ret[row] >= window.settled) {
          read.set(partition.a[row]);
        }
      }
      held.and(read);
      return held.stream().toArray();
    }
  }

  /** Returns the number of positions below a given one; they are in rising order. */
  private static int countBelow(LongArrayList positions, long position) {
    int at = Arrays.binarySearch(positions.buffer, 0, positions.size(), position);
    return at < 0 ? -at - 1 : at;
  }
}
