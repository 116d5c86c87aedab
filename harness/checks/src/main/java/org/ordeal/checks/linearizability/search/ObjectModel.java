package org.ordeal.checks.linearizability.search;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;

/**
 * A sequential object: which operations it has, how their values become numbers, and how it can be
 * decided whether a history of it is linearizable. Immutable, thread-safe.
 */
public abstract class ObjectModel {

  private static final List<String> FINAL_READS =
      List.of(LogOperations.FINAL_READ, LogOperations.FINAL_READ_END, LogOperations.FOUND_IN_FILES);

  private final String name;
  private final List<String> operations;

  /**
   * Makes a model.
   *
   * @param operations names of its operations, each at the index that is its code
   */
  public ObjectModel(String name, List<String> operations) {
    this.name = name;
    this.operations = List.copyOf(operations);
  }

  /** Name on the command line. */
  public final String name() {
    return name;
  }

  /** The names of the operations. */
  public final List<String> operations() {
    return operations;
  }

  /** The code of an operation, or -1 if the object has no such operation. */
  public int code(String f) {
    return operations.indexOf(f);
  }

  /**
   * Returns whether operations of this name are no business of the model's, though of the same
   * history.
   */
  public boolean ignores(String f) {
    return FINAL_READS.contains(f)
        || LogOperations.inspects(f)
        || f.equals(LogOperations.GARBLED_ANSWER);
  }

  /**
   * Takes an invocation.
   *
   * @param cells in: the code; out: the cells as far as they are known
   * @throws ModelMismatchException if the value has not the shape that the model asks for
   */
  public abstract void invoked(Cells cells, @Nullable Object value, ValueTable values);

  /** Takes an {@code ok} completion; {@code cells} are those of the invocation. */
  public abstract void completed(Cells cells, @Nullable Object value, ValueTable values);

  /**
   * Takes a {@code fail} completion. It certainly had no effect, so most models leave it out.
   *
   * @return whether the operation says something all the same and is kept
   */
  public boolean failed(Cells cells) {
    return false;
  }

  /**
   * Takes the news that an operation never completed: its result becomes unknown.
   *
   * @return whether it can have an effect; if not, it is left out
   */
  public abstract boolean forget(Cells cells);

  /** Returns whether the operation never changes the state. */
  public abstract boolean observer(Cells cells);

  /** The object as the general engine needs it. */
  public abstract Automaton automaton(Partition partition, RemainingBudget limits);

  /**
   * The special algorithm for this model.
   *
   * @return its decision, or null where it does not apply to this partition
   */
  public abstract @Nullable Decision decide(Partition partition);

  /** Returns whether two operations have to do with each other, so that one explains the other. */
  public boolean related(Partition partition, int row, int other) {
    return partition.a[row] == partition.a[other];
  }

  /**
   * Refuses {@code [key null]} as the argument of an operation that takes none: it looks like a
   * tuple of Jepsen's {@code independent}, and to take all keys for one object would be a false
   * alarm.
   */
  public final void takesNoTuple(String f, @Nullable Object value) {
    if (value instanceof List<?> tuple && tuple.size() == 2 && tuple.get(1) == null) {
      throw new ModelMismatchException(
          "model %s: %s takes no argument, but has %s; if these are the tuples [key value] of Jepsen's independent, give --independent"
              .formatted(name, f, value));
    }
  }

  public final ModelMismatchException wrongValue(String f, @Nullable Object value, String wanted) {
    return new ModelMismatchException(
        "model " + name + ": " + f + " wants " + wanted + " as its value, not " + value);
  }
}
