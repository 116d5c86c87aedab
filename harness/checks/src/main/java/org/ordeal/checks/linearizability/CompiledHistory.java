package org.ordeal.checks.linearizability;

import com.carrotsearch.hppc.LongArrayList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Cells;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.checks.linearizability.search.Partition.OperationRow;
import org.ordeal.checks.linearizability.search.RemainingBudget;
import org.ordeal.checks.linearizability.search.ValueTable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;

/**
 * A history as one partition per key. Linearizability is local (Herlihy and Wing, 1990): the
 * history is linearizable just if each partition is.
 *
 * @param partitions in order of their first operation
 * @param operations how many operations clients invoked
 * @param truncated how the file was cut off, if it was
 */
record CompiledHistory(List<Partition> partitions, long operations, Optional<String> truncated) {

  /** Few, since what lies before an event may be 64 MiB long. */
  private static final int EVENTS_BETWEEN_CHECKS = 1 << 6;

  /** Name that Jepsen's tests give to a transaction of several reads and writes. */
  private static final String TRANSACTION = "txn";

  /**
   * Reads a history to its end.
   *
   * @throws RemainingBudget.Exceeded if the time does not suffice for that
   */
  static CompiledHistory compile(
      OperationStream stream, ObjectModel model, RemainingBudget limits) {
    Compiler compiler = new Compiler(model);
    for (long position = 0; stream.hasNext(); position++) {
      compiler.take(stream.next(), position);
      if ((position + 1) % EVENTS_BETWEEN_CHECKS == 0) {
        limits.checkTime();
      }
    }
    return compiler.finish(stream.truncated());
  }

  /** Returns whether any operation completed in a way that says something. */
  boolean saysSomething() {
    return partitions.stream().anyMatch(Partition::anyCompleted);
  }

  /** One operation; its completion is filled in when it comes. */
  private static final class CompiledRow {
    private final Builder object;
    private final Cells cells;
    private final int call;
    private int ret = Partition.NEVER;

    /** True if it failed and says nothing. */
    private boolean dropped;

    CompiledRow(Builder object, Cells cells, int call) {
      this.object = object;
      this.cells = cells;
      this.call = call;
    }
  }

  /** The operations on one object while they are read. */
  private static final class Builder {
    private final ValueTable values = new ValueTable();
    private final List<CompiledRow> rows = new ArrayList<>();
    private final LongArrayList events = new LongArrayList();

    /** Adds the event at a position of the history, and returns its position in the object. */
    int event(long position) {
      events.add(position);
      return events.size() - 1;
    }

    /** Leaves out the rows that were dropped, and those that never completed and have no effect. */
    Partition finish(@Nullable String key, ObjectModel model) {
      List<OperationRow> kept = new ArrayList<>(rows.size());
      for (CompiledRow row : rows) {
        if (!row.dropped && (row.ret != Partition.NEVER || model.forget(row.cells))) {
          kept.add(new OperationRow(kept.size(), row.cells, row.call, row.ret));
        }
      }
      return new Partition(key, model, values, events, events.size(), kept);
    }
  }

  /** Takes operations in order. */
  private static final class Compiler {
    private final ObjectModel model;
    private final Map<@Nullable String, Builder> byKey = new LinkedHashMap<>();
    private final Map<Integer, CompiledRow> openByProcess = new HashMap<>();
    private long operations;

    Compiler(ObjectModel model) {
      this.model = model;
    }

    void take(Operation operation, long position) {
      if (operation.byNemesis() || model.ignores(operation.f())) {
        return;
      }
      CompiledRow open = openByProcess.remove(operation.process());
      byte code = code(operation);
      try {
        if (operation.type() == OperationType.INVOKE) {
          invoke(operation, code, position);
        } else if (open != null) {
          complete(operation, open, position);
        }
      } catch (ModelMismatchException e) {
        throw new ModelMismatchException(e.getMessage() + " (index " + operation.index() + ")");
      }
    }

    private void invoke(Operation operation, byte code, long position) {
      operations++;
      Builder object = byKey.computeIfAbsent(operation.key(), absent -> new Builder());
      CompiledRow row =
          new CompiledRow(
              object,
              new Cells(code, Partition.UNKNOWN, Partition.UNKNOWN),
              object.event(position));
      model.invoked(row.cells, operation.value(), object.values);
      object.rows.add(row);
      openByProcess.put(operation.process(), row);
    }

    private void complete(Operation operation, CompiledRow row, long position) {
      int ret = row.object.event(position);
      if (operation.type() == OperationType.OK) {
        model.completed(row.cells, operation.value(), row.object.values);
      }
      row.dropped = operation.type() == OperationType.FAIL && !model.failed(row.cells);
      row.ret = operation.type() == OperationType.INFO ? Partition.NEVER : ret;
    }

    private byte code(Operation operation) {
      String f = operation.f();
      int code = model.code(f);
      if (code < 0) {
        throw new ModelMismatchException(
            "model %s has no operation %s (index %d), only %s; %s belongs to %s"
                .formatted(
                    model.name(),
                    f,
                    operation.index(),
                    String.join(", ", model.operations()),
                    f,
                    belongsTo(f, Models.with(f))));
      }
      return (byte) code;
    }

    private static String belongsTo(String f, List<String> models) {
      if (f.equals(TRANSACTION)) {
        return "no model here: Elle checks transactions";
      }
      return models.isEmpty() ? "no model" : String.join(", ", models);
    }

    CompiledHistory finish(Optional<String> truncated) {
      List<Partition> partitions = new ArrayList<>();
      byKey.forEach((key, object) -> partitions.add(object.finish(key, model)));
      return new CompiledHistory(partitions, operations, truncated);
    }
  }
}
