package org.ordeal.checks.linearizability.search;

import com.carrotsearch.hppc.LongArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;

/**
 * The operations on one object, as columns of numbers: what the engines work on.
 *
 * <p>Row {@code r} is an operation with code {@code f[r]} and cells {@code a[r]}, {@code b[r]},
 * whose meaning is the model's. It was invoked at position {@code call[r]} and completed at
 * position {@code ret[r]}; positions count the events of this object from 0, and no two events
 * share one. {@code ret} is {@link #NEVER} where nobody knows whether the operation took effect.
 * {@code call} is {@link #ALWAYS} for an operation that was loosened: it may take effect at any
 * time, or never ({@link #loosened}). Rows are in order of {@code call}. Immutable, thread-safe.
 */
public final class Partition {

  /** The {@code ret} of an operation that may take effect at any time later, or never. */
  public static final int NEVER = Integer.MAX_VALUE;

  /** The {@code call} of an operation that may take effect at any time. */
  public static final int ALWAYS = -1;

  /** In a cell: not known, since the operation never completed. */
  public static final int UNKNOWN = -1;

  /** In a cell: a result that no state of the object explains. */
  public static final int IMPOSSIBLE = -2;

  public final @Nullable String key;
  public final ObjectModel model;
  public final ValueTable values;

  /** Rows. */
  public final int size;

  /** Positions are below this. */
  public final int length;

  public final byte[] f;
  public final int[] a;
  public final int[] b;
  public final int[] call;
  public final int[] ret;

  /** By row, the row of the partition that this one was cut from. */
  private final int[] origin;

  /** Position of each of this object's events in the whole history. */
  public final LongArrayList positions;

  /**
   * One operation.
   *
   * @param origin its row in the partition that was compiled from the history
   */
  public record OperationRow(int origin, Cells cells, int call, int ret) {}

  /** Copies the rows, which must be in the order of their invocations, into columns. */
  public Partition(
      @Nullable String key,
      ObjectModel model,
      ValueTable values,
      LongArrayList positions,
      int length,
      List<OperationRow> rows) {
    this.key = key;
    this.model = model;
    this.values = values;
    this.positions = positions;
    this.size = rows.size();
    this.length = length;
    this.f = new byte[size];
    IntStream.range(0, size).forEach(row -> f[row] = rows.get(row).cells.f);
    this.a = rows.stream().mapToInt(row -> row.cells.a).toArray();
    this.b = rows.stream().mapToInt(row -> row.cells.b).toArray();
    this.call = rows.stream().mapToInt(OperationRow::call).toArray();
    this.ret = rows.stream().mapToInt(OperationRow::ret).toArray();
    this.origin = rows.stream().mapToInt(OperationRow::origin).toArray();
  }

  /** Returns other rows of the same object. */
  public Partition with(ObjectModel other, int events, List<OperationRow> rows) {
    return new Partition(key, other, values, positions, events, rows);
  }

  private OperationRow row(int row) {
    return new OperationRow(origin[row], cells(row), call[row], ret[row]);
  }

  /** Returns the code and the cells of a row, as a copy. */
  public Cells cells(int row) {
    return new Cells(f[row], a[row], b[row]);
  }

  ModelInput kind(int row) {
    return new ModelInput(f[row], a[row], b[row], model.observer(cells(row)));
  }

  public boolean completed(int row) {
    return ret[row] != NEVER;
  }

  public boolean anyCompleted() {
    return IntStream.range(0, size).anyMatch(this::completed);
  }

  /** The row of the original partition. */
  int originOf(int row) {
    return origin[row];
  }

  /**
   * By position: twice the row, plus one for a completion; -1 where nothing that counts happens.
   */
  public int[] events() {
    int[] events = new int[length];
    Arrays.fill(events, -1);
    for (int row = 0; row < size; row++) {
      if (call[row] >= 0) {
        events[call[row]] = 2 * row;
      }
      if (ret[row] != NEVER) {
        events[ret[row]] = 2 * row + 1;
      }
    }
    return events;
  }

  /** Returns the operations and completions known just after the event at the given position. */
  public Partition prefix(int position) {
    List<OperationRow> selection = new ArrayList<>();
    for (int row = 0; row < size; row++) {
      if (call[row] > position) {
        continue;
      }
      Cells cells = cells(row);
      boolean open = ret[row] > position && ret[row] != NEVER;
      if (!open || model.forget(cells)) {
        selection.add(new OperationRow(origin[row], cells, call[row], open ? NEVER : ret[row]));
      }
    }
    return with(model, position + 1, selection);
  }

  /**
   * A weaker history: the given rows no longer constrain anything. Observers go; an operation with
   * an effect may have it at any time, or never. Where the weaker history is not linearizable, this
   * one is not either.
   */
  public Partition loosened(BitSet rows) {
    List<OperationRow> selection = new ArrayList<>();
    for (int row = rows.nextSetBit(0); row >= 0 && row < size; row = rows.nextSetBit(row + 1)) {
      Cells cells = cells(row);
      if (!model.observer(cells)) {
        selection.add(new OperationRow(origin[row], cells, ALWAYS, NEVER));
      }
    }
    for (int row = rows.nextClearBit(0); row < size; row = rows.nextClearBit(row + 1)) {
      selection.add(row(row));
    }
    return with(model, length, selection);
  }

  /** Only the given rows. */
  public Partition only(BitSet rows) {
    return with(model, length, rows.get(0, size).stream().mapToObj(this::row).toList());
  }
}
