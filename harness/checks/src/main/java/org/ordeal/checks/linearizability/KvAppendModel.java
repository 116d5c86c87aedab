package org.ordeal.checks.linearizability;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;

/**
 * A text per key: {@code put v} replaces it, {@code append v} adds to its end, {@code get} returns
 * it; at first it is empty, and a {@code get} may say so by {@code null} or by an empty text.
 *
 * <p>A get that never completed says nothing; a put or append that never completed may take effect
 * at any later time; a failed one had none.
 */
final class KvAppendModel extends ObjectModel {

  static final byte GET = 0;
  static final byte PUT = 1;
  static final byte APPEND = 2;

  KvAppendModel() {
    super("kv-append", List.of("get", "put", "append"));
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == GET) {
      takesNoTuple("get", value);
    }
    cells.a = cells.f == GET ? Partition.UNKNOWN : values.idOf(text(cells, value));
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == GET) {
      cells.a = values.idOf(value == null ? "" : text(cells, value));
    }
  }

  private String text(Cells cells, @Nullable Object value) {
    if (value instanceof String || value instanceof Long) {
      return value.toString();
    }
    throw wrongValue(operations().get(cells.f), value, "a string");
  }

  @Override
  public boolean forget(Cells cells) {
    return cells.f != GET;
  }

  @Override
  public boolean observer(Cells cells) {
    return cells.f == GET;
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    return new KvAppendAutomaton(partition, limits);
  }

  @Override
  public boolean related(Partition partition, int row, int other) {
    return partition.f[other] == GET
        && String.valueOf(partition.values.value(partition.a[other]))
            .contains(String.valueOf(partition.values.value(partition.a[row])));
  }
}
