package org.ordeal.checks.linearizability;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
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

/**
 * A queue: {@code enqueue v} adds, {@code dequeue} removes and returns a value, or returns {@code
 * null} where the queue is empty. The {@code fifo-queue} gives the oldest value, the {@code
 * unordered-queue} any.
 *
 * <p>An enqueue that never completed may add its value at any later time. A dequeue that never
 * completed may remove a value, nobody knows which, at any later time. A failed one did neither; a
 * failed dequeue does not say that the queue was empty.
 */
final class QueueModel extends ObjectModel {

  static final byte ENQUEUE = 0;

  /** Cell {@code a}: the value, {@link ValueTable#NULL} for empty, or {@link Partition#UNKNOWN}. */
  static final byte DEQUEUE = 1;

  private static final int MAX_SHOWN = 12;

  final boolean fifo;

  QueueModel(String name, boolean fifo) {
    super(name, List.of("enqueue", "dequeue"));
    this.fifo = fifo;
  }

  @Override
  public void invoked(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == DEQUEUE) {
      takesNoTuple("dequeue", value);
      cells.a = Partition.UNKNOWN;
      return;
    }
    if (value == null) {
      throw wrongValue("enqueue", null, "something other than null, which stands for empty,");
    }
    cells.a = values.idOf(value);
  }

  @Override
  public void completed(Cells cells, @Nullable Object value, ValueTable values) {
    if (cells.f == DEQUEUE) {
      cells.a = values.idOf(value);
    }
  }

  @Override
  public boolean forget(Cells cells) {
    if (cells.f == DEQUEUE) {
      cells.a = Partition.UNKNOWN;
    }
    return true;
  }

  @Override
  public boolean observer(Cells cells) {
    return cells.f == DEQUEUE && cells.a == ValueTable.NULL;
  }

  @Override
  public Automaton automaton(Partition partition, RemainingBudget limits) {
    return new NumberingAutomaton<List<Integer>>(
        List.of(), this::step, queue -> show(queue, partition.values), limits);
  }

  /** A state is what is in the queue: in order of age, or in order of number if unordered. */
  private List<List<Integer>> step(List<Integer> queue, ModelInput kind) {
    if (kind.f() == ENQUEUE) {
      Stream<Integer> longer = Stream.concat(queue.stream(), Stream.of(kind.a()));
      return List.of((fifo ? longer : longer.sorted()).toList());
    }
    if (kind.a() == ValueTable.NULL) {
      return queue.isEmpty() ? List.of(queue) : List.of();
    }
    return queue.stream()
        .limit(fifo ? 1 : queue.size())
        .filter(value -> kind.a() == Partition.UNKNOWN || kind.a() == value)
        .distinct()
        .map(value -> without(queue, value))
        .toList();
  }

  private static List<Integer> without(List<Integer> queue, Integer value) {
    List<Integer> shorter = new ArrayList<>(queue);
    shorter.remove(/* element */ value);
    return shorter;
  }

  private String show(List<Integer> queue, ValueTable values) {
    if (queue.isEmpty()) {
      return "the queue is empty";
    }
    int more = Math.max(0, queue.size() - MAX_SHOWN);
    return (fifo ? "the queue holds, oldest first, " : "it holds ")
        + queue.stream().limit(queue.size() - more).map(values::show).collect(joining(", "))
        + (more == 0 ? "" : " and " + more + " more");
  }

  @Override
  public @Nullable Decision decide(Partition partition) {
    return QueueSweep.decide(partition, fifo);
  }
}
