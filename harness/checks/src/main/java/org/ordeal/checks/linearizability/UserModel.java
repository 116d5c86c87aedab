package org.ordeal.checks.linearizability;

import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Automaton.Kind;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;
import org.ordeal.checks.linearizability.search.Values;

/** Adapts a {@link SequentialModel}: cells are the numbers of its argument and result. */
final class UserModel extends ObjectModel {

  private final SequentialModel model;

  UserModel(SequentialModel model) {
    super(model.name(), model.operations());
    this.model = model;
    if (operations().size() > Byte.MAX_VALUE) {
      throw new IllegalArgumentException("model " + model.name() + " has too many operations");
    }
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    cells.a = values.idOf(value);
    cells.b = Partition.UNKNOWN;
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    cells.b = values.idOf(value);
  }

  @Override
  public boolean forget(Cells cells) {
    cells.b = Partition.UNKNOWN;
    return !observer(cells);
  }

  @Override
  public boolean observer(Cells cells) {
    return model.observer(operations().get(cells.f));
  }

  @Override
  public boolean related(Partition partition, int row, int other) {
    return true;
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    return new NumberingAutomaton<>(
        model.initial(),
        (state, kind) -> model.step(state, call(kind, partition.values)),
        state -> "the state is " + Values.show(state),
        limits);
  }

  private SequentialModel.Call call(Kind kind, ValueTable values) {
    boolean completed = kind.b() != Partition.UNKNOWN;
    return new SequentialModel.Call(
        operations().get(kind.f()),
        values.value(kind.a()),
        completed,
        completed ? values.value(kind.b()) : null);
  }
}
