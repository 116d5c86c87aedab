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
 * A lock: {@code acquire} needs it free, {@code release} needs it held. Who holds it is not part of
 * the model. One that never completed may take effect at any later time; a failed one had none.
 */
final class MutexModel extends ObjectModel {

  static final byte RELEASE = 1;

  MutexModel() {
    super("mutex", List.of("acquire", "release"));
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    takesNoTuple(operations().get(cells.f), value);
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    // Nor has it a result beyond having happened.
  }

  @Override
  public boolean forget(Cells cells) {
    return true;
  }

  @Override
  public boolean observer(Cells cells) {
    return false;
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    return new NumberingAutomaton<>(
        false,
        (held, kind) -> held == (kind.f() == RELEASE) ? List.of(!held) : List.of(),
        held -> held ? "the lock is held" : "the lock is free",
        limits);
  }
}
