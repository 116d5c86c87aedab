package org.ordeal.checks.linearizability;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.Decision;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;

/**
 * A cell that holds one value: {@code write v}, {@code read}, and for {@code cas-register} also
 * {@code cas [from, to]}, which succeeds only where the cell holds {@code from}.
 *
 * <p>A read that never completed says nothing. A write or cas that never completed may take effect
 * at any time after its invocation; a cas then only if it meets its {@code from}. A failed write or
 * cas certainly had no effect and is left out; under the strict model a failed cas also says that
 * the cell did not hold {@code from} at some moment of its run, and a cas that never completed is
 * the same in both.
 */
final class RegisterModel extends ObjectModel {

  static final byte READ = 0;
  static final byte WRITE = 1;
  static final byte CAS = 2;

  /** A cas that failed since the cell did not hold {@code a}. */
  static final byte CAS_FAILED = 3;

  /** A fault that can have set the register back; the first cell is the number of its window. */
  static final byte LOSS = 4;

  /** By window of a fault: the values that the register can be set back to. */
  private final List<int[]> restored;

  private final boolean strict;
  private final @Nullable Object initial;

  RegisterModel(String name, boolean withCas, boolean strict, @Nullable Object initial) {
    super(name, withCas ? List.of("read", "write", "cas") : List.of("read", "write"));
    this.strict = strict;
    this.initial = initial;
    this.restored = List.of();
  }

  /** Makes the model of a register that faults can have set back to values which it once held. */
  RegisterModel(RegisterModel intact, List<int[]> restored) {
    super(intact.name(), intact.operations());
    this.strict = intact.strict;
    this.initial = intact.initial;
    this.restored = restored;
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    switch (cells.f) {
      case READ -> {
        takesNoTuple("read", value);
        cells.a = Partition.UNKNOWN;
      }
      case WRITE -> cells.a = values.idOf(value);
      default -> {
        if (!(value instanceof List<?> pair) || pair.size() != 2) {
          throw wrongValue("cas", value, "[from, to]");
        }
        cells.a = values.idOf(pair.get(0));
        cells.b = values.idOf(pair.get(1));
      }
    }
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == READ) {
      cells.a = values.idOf(value);
    }
  }

  @Override
  public boolean failed(Cells cells) {
    if (strict && cells.f == CAS) {
      cells.f = CAS_FAILED;
      return true;
    }
    return false;
  }

  @Override
  public boolean forget(Cells cells) {
    if (cells.f == CAS_FAILED) {
      cells.f = CAS;
    }
    return cells.f != READ;
  }

  @Override
  public boolean observer(Cells cells) {
    return cells.f == READ || cells.f == CAS_FAILED;
  }

  /**
   * Returns the partition without reads of {@code null}, where the register can never have held it;
   * null where there are none.
   */
  @Nullable Partition withoutNullReads(Partition partition) {
    BitSet others = new BitSet();
    for (int row = 0; row < partition.size; row++) {
      boolean isNull = wrote(partition, row) == ValueTable.NULL;
      if (isNull && partition.f[row] != READ) {
        return null;
      }
      others.set(row, !isNull);
    }
    return initial == null || others.cardinality() == partition.size
        ? null
        : partition.only(others);
  }

  /**
   * Returns a completed operation that found a value which nobody had begun to write, and which the
   * register did not hold at first; -1 where there is none. Reads of {@code null} do not count.
   */
  int invented(Partition partition) {
    Map<Integer, Integer> writtenAt = new HashMap<>();
    for (int row = 0; row < partition.size; row++) {
      if (partition.f[row] == WRITE || partition.f[row] == CAS) {
        writtenAt.merge(wrote(partition, row), partition.call[row], Math::min);
      }
    }
    int initialId = initialId(partition);
    for (int row = 0; row < partition.size; row++) {
      int found = partition.a[row];
      if ((partition.f[row] == READ || partition.f[row] == CAS)
          && partition.completed(row)
          && found > ValueTable.NULL
          && found != initialId
          && writtenAt.getOrDefault(found, Integer.MAX_VALUE) > partition.ret[row]) {
        return row;
      }
    }
    return -1;
  }

  int initialId(Partition partition) {
    return partition.values.idOf(initial);
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    int initialId = initialId(partition);
    int unread = partition.values.size();
    return new Automaton() {
      @Override
      public int initial() {
        return initialId;
      }

      @Override
      public int next(int state, ModelInput kind, int n) {
        if (kind.f() == LOSS && n > 0) {
          int[] values = restored.get(kind.a());
          // A value that nobody reads afterwards stands for all others like it.
          return n <= values.length ? values[n - 1] : n == values.length + 1 ? unread : NONE;
        }
        if (n > 0) {
          return NONE;
        }
        return switch (kind.f()) {
          case READ -> state == kind.a() ? state : NONE;
          case WRITE -> kind.a();
          case LOSS -> state; // The fault took nothing.

          case CAS -> state == kind.a() ? kind.b() : NONE;
          default -> state != kind.a() ? state : NONE;
        };
      }

      @Override
      public String show(int state) {
        return "the register holds "
            + (state == unread ? "an old value" : partition.values.show(state));
      }
    };
  }

  @Override
  public @Nullable Decision decide(Partition partition) {
    return RegisterZones.decide(partition, initialId(partition));
  }

  @Override
  public boolean related(Partition partition, int row, int other) {
    return wrote(partition, row) == partition.a[other];
  }

  static int wrote(Partition partition, int row) {
    return partition.f[row] == CAS ? partition.b[row] : partition.a[row];
  }
}
