package org.ordeal.checks.linearizability;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.Decision;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;
import org.ordeal.history.LogOperations;

/**
 * A log: {@code append v} adds at the end and returns {@code [offset, v]}, {@code read [offset,
 * null]} returns {@code [offset, v]} or, beyond the end, {@code [offset, null]}, {@code max-offset}
 * returns the offset that the next append will get. Offsets begin at a given number and leave no
 * gaps. {@code send} is another name for {@code append}.
 *
 * <p>An append that never completed may add its value at any later time, at the offset that is then
 * the next. Reads and max-offset reads that never completed or failed say nothing.
 */
final class LogModel extends ObjectModel {

  /** Cells: value, offset. */
  static final byte APPEND = 0;

  /** Cells: value or {@link ValueTable#NULL}, offset. */
  static final byte READ = 1;

  /** Cell {@code b}: the length. */
  static final byte MAX_OFFSET = 2;

  /** Offsets from here on are all the same: no history has that many appends. */
  private static final int FAR = 1 << 30;

  private static final int MAX_SHOWN = 8;

  private final long base;

  LogModel(long base) {
    super("log", List.of("append", "read", "max-offset"));
    this.base = base;
  }

  @Override
  public int code(String f) {
    return f.equals("send") ? APPEND : super.code(f);
  }

  /** Ignores reads by followers and consumers: the log checks judge them. */
  @Override
  public boolean ignores(String f) {
    return switch (f) {
      case LogOperations.POLL, LogOperations.COMMIT, LogOperations.COMMITTED -> true;
      default -> super.ignores(f);
    };
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    cells.a = Partition.UNKNOWN;
    cells.b = Partition.UNKNOWN;
    if (cells.f == APPEND) {
      if (value == null) {
        throw wrongValue("append", null, "something other than null, which stands for no message,");
      }
      cells.a = values.idOf(value);
    } else if (cells.f == READ) {
      Object offset = value instanceof List<?> list && !list.isEmpty() ? list.get(0) : value;
      if (!(offset instanceof Long number)) {
        throw wrongValue("read", value, "[offset, null]");
      }
      cells.b = relative(number);
      // So that the answer can be held against what was asked for.
      cells.a = cells.b == FAR ? values.idOf(number) : Partition.UNKNOWN;
    }
  }

  private int relative(long offset) {
    return offset < base ? Partition.IMPOSSIBLE : (int) Math.min(offset - base, FAR);
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == MAX_OFFSET) {
      if (!(value instanceof Long number)) {
        throw wrongValue("max-offset ok", value, "a number");
      }
      cells.b = relative(number);
      return;
    }
    if (!(value instanceof List<?> pair)
        || pair.size() != 2
        || !(pair.get(0) instanceof Long offset)) {
      throw wrongValue(operations().get(cells.f) + " ok", value, "[offset, value]");
    }
    if (cells.f == APPEND) {
      boolean same = values.idOf(pair.get(1)) == cells.a;
      cells.b = same ? relative(offset) : Partition.IMPOSSIBLE;
    } else {
      boolean asked =
          relative(offset) == cells.b && (cells.b != FAR || values.idOf(offset) == cells.a);
      cells.a = values.idOf(pair.get(1));
      if (!asked) {
        cells.b = Partition.IMPOSSIBLE;
      }
    }
  }

  @Override
  public boolean forget(Cells cells) {
    cells.b = Partition.UNKNOWN;
    return cells.f == APPEND;
  }

  @Override
  public boolean observer(Cells cells) {
    return cells.f != APPEND;
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    return new NumberingAutomaton<List<Integer>>(
        List.of(), LogModel::step, log -> show(log, partition.values), limits);
  }

  private static List<List<Integer>> step(List<Integer> log, ModelInput kind) {
    if (!fits(log, kind)) {
      return List.of();
    }
    return List.of(
        kind.f() == APPEND ? Stream.concat(log.stream(), Stream.of(kind.a())).toList() : log);
  }

  private static String show(List<Integer> log, ValueTable values) {
    var last = log.stream().skip(Math.max(0, log.size() - MAX_SHOWN)).map(values::show);
    return "the log has %s entries".formatted(log.size())
        + (log.isEmpty() ? "" : ", the last of them " + last.collect(joining(", ")));
  }

  private static boolean fits(List<Integer> log, ModelInput kind) {
    int offset = kind.b();
    return offset != Partition.IMPOSSIBLE
        && switch (kind.f()) {
          case APPEND -> offset == Partition.UNKNOWN || offset == log.size();
          case MAX_OFFSET -> offset == log.size();
          default -> kind.a() == (offset < log.size() ? log.get(offset) : ValueTable.NULL);
        };
  }

  @Override
  public @Nullable Decision decide(Partition partition) {
    return LogSweep.decide(partition);
  }

  @Override
  public boolean related(Partition partition, int row, int other) {
    return partition.b[row] == partition.b[other]
        || (partition.a[row] > ValueTable.NULL && partition.a[row] == partition.a[other]);
  }
}
