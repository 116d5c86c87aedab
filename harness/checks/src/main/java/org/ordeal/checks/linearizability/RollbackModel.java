package org.ordeal.checks.linearizability;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;

/** A register that faults can have set back to values which it held shortly before them. */
final class RollbackModel extends ObjectModel {

  /** A loss; the first cell is the number of the window. */
  static final byte LOSS = 10;

  private final RegisterModel register;

  /** By window: the values that the register can be set back to. */
  private final int[][] restored;

  RollbackModel(RegisterModel register, int[][] restored) {
    super(register.name(), register.operations());
    this.register = register;
    this.restored = Arrays.stream(restored).map(int[]::clone).toArray(int[][]::new);
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    register.invoked(cells, value, values);
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    register.completed(cells, value, values);
  }

  @Override
  public boolean forget(Cells cells) {
    return cells.f == LOSS || register.forget(cells);
  }

  @Override
  public boolean observer(Cells cells) {
    return cells.f != LOSS && register.observer(cells);
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    Automaton automaton = register.automaton(partition, limits);
    int unread = partition.values.size();
    return new Automaton() {
      @Override
      public int initial() {
        return automaton.initial();
      }

      @Override
      public int next(int state, Kind kind, int n) {
        if (kind.f() != LOSS) {
          return automaton.next(state, kind, n);
        }
        int[] values = restored[kind.a()];
        if (n == 0) {
          return state; // The fault took nothing.
        }
        // A value that nobody reads afterwards stands for all others like it.
        return n <= values.length ? values[n - 1] : n == values.length + 1 ? unread : NONE;
      }

      @Override
      public String show(int state) {
        return state == unread ? "the register holds an old value" : automaton.show(state);
      }
    };
  }
}
