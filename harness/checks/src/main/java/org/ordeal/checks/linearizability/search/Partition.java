package org.ordeal.checks.linearizability.search;

import java.util.Arrays;
import java.util.BitSet;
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

  private Partition(
      @Nullable String key, ObjectModel model, ValueTable values, int length, Rows rows) {
    this.key = key;
    this.model = model;
    this.values = values;
    this.size = rows.count;
    this.length = length;
    this.f = rows.f;
    this.a = rows.a;
    this.b = rows.b;
    this.call = rows.call;
    this.ret = rows.ret;
    this.origin = rows.origin;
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
    Rows selection = new Rows(size);
    for (int row = 0; row < size; row++) {
      if (call[row] > position) {
        continue;
      }
      Cells cells = cells(row);
      boolean open = ret[row] > position && ret[row] != NEVER;
      if (!open || model.forget(cells)) {
        selection.add(origin[row], cells, call[row], open ? NEVER : ret[row]);
      }
    }
    return selection.partition(key, model, values, position + 1);
  }

  /**
   * A weaker history: the given rows no longer constrain anything. Observers go; an operation with
   * an effect may have it at any time, or never. Where the weaker history is not linearizable, this
   * one is not either.
   */
  public Partition loosened(BitSet rows) {
    Rows selection = new Rows(size);
    for (int row = rows.nextSetBit(0); row >= 0 && row < size; row = rows.nextSetBit(row + 1)) {
      Cells cells = cells(row);
      if (!model.observer(cells)) {
        selection.add(origin[row], cells, ALWAYS, NEVER);
      }
    }
    for (int row = rows.nextClearBit(0); row < size; row = rows.nextClearBit(row + 1)) {
      selection.add(origin[row], cells(row), call[row], ret[row]);
    }
    return selection.partition(key, model, values, length);
  }

  /** Only the given rows. */
  public Partition only(BitSet rows) {
    Rows selection = new Rows(size);
    for (int row = rows.nextSetBit(0); row >= 0 && row < size; row = rows.nextSetBit(row + 1)) {
      selection.add(origin[row], cells(row), call[row], ret[row]);
    }
    return selection.partition(key, model, values, length);
  }

  /** Rows being gathered, in order of invocation. Not thread-safe. */
  public static final class Rows {
    private final byte[] f;
    private final int[] a;
    private final int[] b;
    private final int[] call;
    private final int[] ret;
    private final int[] origin;
    private int count;

    /** Makes room for at most so many rows. */
    public Rows(int capacity) {
      f = new byte[capacity];
      a = new int[capacity];
      b = new int[capacity];
      call = new int[capacity];
      ret = new int[capacity];
      origin = new int[capacity];
    }

    /** Adds an operation with the positions of its invocation and its completion. */
    public void add(Cells cells, int callAt, int retAt) {
      add(count, cells, callAt, retAt);
    }

    private void add(int from, Cells cells, int callAt, int retAt) {
      f[count] = cells.f;
      a[count] = cells.a;
      b[count] = cells.b;
      call[count] = callAt;
      ret[count] = retAt;
      origin[count++] = from;
    }

    /** Returns the rows as a partition whose positions are below {@code length}. */
    public Partition partition(
        @Nullable String key, ObjectModel model, ValueTable values, int length) {
      return new Partition(key, model, values, length, this);
    }
  }
}
