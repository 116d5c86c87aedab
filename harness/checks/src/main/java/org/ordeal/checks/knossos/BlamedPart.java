package org.ordeal.checks.knossos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

/**
 * Cuts a {@link ReducedLog} down to the offsets of one queue at which Ordeal's engine finds a
 * violation. To refute a history, Knossos must exhaust every order of all that precedes the
 * violation, which takes minutes for a whole run.
 *
 * <p>A linearization of a log, restricted to the operations on a range of offsets, is a
 * linearization of a log that begins at that range. So if Knossos refutes the part, it has refuted
 * the whole history, whichever range was chosen. Two binary searches find a shortest range, in O(n
 * log² n).
 */
public final class BlamedPart {

  /** An operation that succeeded, and the offsets that it is about; {@code to} is exclusive. */
  private record OffsetOperation(Operation invocation, Operation completion, long from, long to) {}

  private final String name;
  private final List<OffsetOperation> queue;
  private final CheckBudget budget;

  private BlamedPart(String name, List<OffsetOperation> queue, CheckBudget budget) {
    this.name = name;
    this.queue = queue;
    this.budget = budget;
  }

  /**
   * Returns the part, with its offsets counted from 0; the whole history if no queue has a
   * violation.
   *
   * @param budget for each check by Ordeal's engine
   */
  public static HistorySource of(HistorySource reduced, CheckBudget budget) throws IOException {
    for (List<OffsetOperation> queue : queues(reduced)) {
      BlamedPart search = new BlamedPart(reduced.name(), queue, budget);
      if (search.fails(0, Long.MAX_VALUE)) {
        return search.shortest();
      }
    }
    return reduced;
  }

  private static Iterable<List<OffsetOperation>> queues(HistorySource history) throws IOException {
    Map<String, List<OffsetOperation>> queues = new LinkedHashMap<>();
    Map<Integer, Operation> pending = new HashMap<>();
    try (OperationStream lines = history.open()) {
      while (lines.hasNext()) {
        Operation line = lines.next();
        if (line.type() == OperationType.INVOKE) {
          pending.put(line.process(), line);
          continue;
        }
        Operation invocation = Objects.requireNonNull(pending.remove(line.process()));
        long from = offset(line.value());
        // The end of a log lies between two offsets.
        long to = line.value() instanceof List ? from + 1 : from;
        queues
            .computeIfAbsent(String.valueOf(invocation.key()), key -> new ArrayList<>())
            .add(new OffsetOperation(invocation, line, from, to));
      }
    }
    return queues.values();
  }

  private static long offset(@Nullable Object value) {
    Object offset = value instanceof List<?> pair ? pair.get(0) : value;
    return ((Number) Objects.requireNonNull(offset)).longValue();
  }

  private HistorySource shortest() throws IOException {
    long[] bounds =
        LongStream.concat(
                LongStream.of(0),
                queue.stream().flatMapToLong(one -> LongStream.of(one.from, one.to)))
            .filter(bound -> bound >= 0)
            .distinct()
            .sorted()
            .toArray();
    int top = bounds.length - 1;
    for (int passing = -1; top - passing > 1; ) {
      int middle = (passing + top) >>> 1;
      if (fails(0, bounds[middle])) {
        top = middle;
      } else {
        passing = middle;
      }
    }
    int base = 0;
    for (int passing = top + 1; passing - base > 1; ) {
      int middle = (base + passing) >>> 1;
      if (fails(bounds[middle], bounds[top])) {
        base = middle;
      } else {
        passing = middle;
      }
    }
    return range(bounds[base], bounds[top]);
  }

  private boolean fails(long base, long top) throws IOException {
    return new LinearizabilityCheck.Log().check(range(base, top), budget).verdict() == Verdict.FAIL;
  }

  private HistorySource range(long base, long top) {
    List<Operation> lines = new ArrayList<>();
    for (OffsetOperation one : queue) {
      // A negative offset is a violation of its own, and belongs to the first range.
      if ((base == 0 || one.from >= base) && one.to <= top) {
        boolean namesOffset = one.invocation.f().equals("read");
        lines.add(namesOffset ? lowered(one.invocation, base) : one.invocation);
        lines.add(lowered(one.completion, base));
      }
    }
    lines.sort(Comparator.comparingLong(Operation::index));
    return HistorySource.of(name, lines);
  }

  private static Operation lowered(Operation line, long base) {
    long offset = offset(line.value()) - base;
    if (line.value() instanceof List<?> pair) {
      List<@Nullable Object> value = new ArrayList<>(pair);
      value.set(0, offset);
      return line.withValue(value);
    }
    return line.withValue(offset);
  }
}
