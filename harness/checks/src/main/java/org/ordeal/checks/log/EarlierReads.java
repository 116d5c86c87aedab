package org.ordeal.checks.log;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.DerivedStream;
import org.ordeal.history.format.HistorySource;

/**
 * A history in which each {@code read} and {@code max-offset} began earlier than it did.
 *
 * <p>A system whose reads may miss what was acknowledged shortly before is right just if this
 * history is. What one read has returned no later one may miss: those that do begin when they did.
 * Each of these operations gets a process of its own, since it now overlaps others of its client;
 * indexes stay as they were, and no longer grow. Memory: the events of that time.
 */
public final class EarlierReads implements HistorySource {

  /** Processes of clients have smaller numbers. */
  private static final int FIRST_PROCESS = 1 << 30;

  private final HistorySource origin;
  private final long earlierNanos;

  /** Indexes at which reads begin that miss what was read before; null until it was looked for. */
  private @Nullable Set<Long> contradicting;

  /**
   * Makes such a history.
   *
   * @param earlier by how much a read may lag
   */
  public EarlierReads(HistorySource origin, Duration earlier) {
    this.origin = origin;
    this.earlierNanos = earlier.toNanos();
  }

  @Override
  public String name() {
    return origin.name();
  }

  @Override
  public OperationStream open() throws IOException {
    Set<Long> fixed = contradicting;
    if (fixed == null) {
      fixed = contradicting();
      contradicting = fixed;
    }
    return new Reordered(origin.open(), fixed);
  }

  /** An open read of a queue, and the end that others had proved when it began. */
  private record Open(long index, long provenEnd) {}

  private Set<Long> contradicting() throws IOException {
    Set<Long> found = new HashSet<>();
    Map<String, Long> ends = new HashMap<>();
    Map<Integer, Open> open = new HashMap<>();
    try (OperationStream operations = origin.open()) {
      while (operations.hasNext()) {
        Operation operation = operations.next();
        if (operation.byNemesis()) {
          continue;
        }
        String queue = String.valueOf(operation.key());
        if (operation.type() == OperationType.INVOKE) {
          open.put(operation.process(), new Open(operation.index(), ends.getOrDefault(queue, 0L)));
          continue;
        }
        Open begun = open.remove(operation.process());
        if (operation.type() == OperationType.OK) {
          if (begun != null && atMost(operation) < begun.provenEnd) {
            found.add(begun.index);
          }
          ends.merge(queue, atLeast(operation), Math::max);
        }
      }
    }
    return found;
  }

  /** Returns the offset from which on a read found nothing; the largest number for none. */
  private static long atMost(Operation read) {
    return switch (read.f()) {
      case LogOperations.MAX_OFFSET ->
          read.value() instanceof Number end ? end.longValue() : Long.MAX_VALUE;
      case LogOperations.READ ->
          read.value() instanceof List<?> pair
                  && pair.size() == 2
                  && pair.get(1) == null
                  && pair.get(0) instanceof Number offset
              ? offset.longValue()
              : Long.MAX_VALUE;
      default -> Long.MAX_VALUE;
    };
  }

  /** Returns the end of the queue that a read proves, 0 for none. */
  private static long atLeast(Operation read) {
    return switch (read.f()) {
      case LogOperations.MAX_OFFSET -> read.value() instanceof Number end ? end.longValue() : 0;
      case LogOperations.READ -> endOf(read.value());
      case LogOperations.POLL ->
          read.value() instanceof List<?> pairs
              ? pairs.stream().mapToLong(EarlierReads::endOf).max().orElse(0)
              : 0;
      default -> 0;
    };
  }

  private static long endOf(@Nullable Object message) {
    return message instanceof List<?> pair
            && pair.size() == 2
            && pair.get(1) != null
            && pair.get(0) instanceof Number offset
        ? offset.longValue() + 1
        : 0;
  }

  private final class Reordered extends DerivedStream {
    private final Set<Long> fixed;
    private final PriorityQueue<Operation> waiting =
        new PriorityQueue<>(
            Comparator.comparingLong(Operation::time).thenComparingLong(Operation::index));

    /** By client process: the number of the read that it has open. */
    private final Map<Integer, Integer> open = new HashMap<>();

    private int reads;
    private long readNanos = Long.MIN_VALUE;

    /**
     * Makes it.
     *
     * @param fixed indexes of invocations that stay where they are
     */
    Reordered(OperationStream operations, Set<Long> fixed) {
      super(operations);
      this.fixed = fixed;
    }

    /** Reads on until nothing that is to come can be earlier than the first that waits. */
    private void fill() {
      while (operations.hasNext()
          && (waiting.isEmpty() || waiting.peek().time() > readNanos - earlierNanos)) {
        Operation next = operations.next();
        readNanos = next.time();
        waiting.add(moved(next));
      }
    }

    private Operation moved(Operation operation) {
      if (!operation.f().equals(LogOperations.READ)
          && !operation.f().equals(LogOperations.MAX_OFFSET)) {
        return operation;
      }
      boolean begins = operation.type() == OperationType.INVOKE;
      if (begins && fixed.contains(operation.index())) {
        open.remove(operation.process());
        return operation;
      }
      if (begins) {
        open.put(operation.process(), FIRST_PROCESS + reads++);
      }
      Integer process = open.get(operation.process());
      return new Operation(
          operation.index(),
          begins ? Math.max(0, operation.time() - earlierNanos) : operation.time(),
          process == null ? operation.process() : process,
          operation.type(),
          operation.f(),
          operation.value(),
          operation.key(),
          operation.node(),
          operation.error());
    }

    @Override
    public boolean hasNext() {
      fill();
      return !waiting.isEmpty();
    }

    @Override
    public Operation next() {
      fill();
      return waiting.remove();
    }
  }
}
