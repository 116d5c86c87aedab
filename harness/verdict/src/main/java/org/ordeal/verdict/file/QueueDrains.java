package org.ordeal.verdict.file;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.DerivedStream;
import org.ordeal.history.format.HistorySource;

/**
 * A history of a queue in which each {@code drain} of Jepsen's is as many dequeues as it has
 * values, then one that finds the queue empty.
 *
 * <p>These come one after the other where nothing else happened during the drain, as at the end of
 * a test. Otherwise they are concurrent, which is weaker: no order among them is known to the
 * moments of the others.
 *
 * @param history with drains
 */
record QueueDrains(HistorySource history) implements HistorySource {

  /** The models that have no drain of their own. */
  static final Set<String> MODELS = Set.of("fifo-queue", "unordered-queue");

  private static final String DRAIN = "drain";

  /** Process numbers of the dequeues that a drain is made of. */
  private static final int FIRST_PROCESS = 1 << 30;

  @Override
  public String name() {
    return history.name();
  }

  @Override
  public OperationStream open() throws IOException {
    return new Expanded(history.open());
  }

  private static final class Expanded extends DerivedStream {
    private final Deque<Operation> ahead = new ArrayDeque<>();
    private final Deque<Operation> ready = new ArrayDeque<>();

    /** By process of an open drain: the first process of its dequeues. */
    private final Map<Integer, Integer> open = new HashMap<>();

    private int nextProcess = FIRST_PROCESS;

    Expanded(OperationStream operations) {
      super(operations);
    }

    @Override
    public boolean hasNext() {
      while (ready.isEmpty() && (!ahead.isEmpty() || operations.hasNext())) {
        Operation operation = ahead.isEmpty() ? operations.next() : ahead.removeFirst();
        if (!operation.f().equals(DRAIN) || operation.byNemesis()) {
          ready.add(operation);
        } else if (operation.type() == OperationType.INVOKE) {
          begin(operation);
        } else {
          end(operation);
        }
      }
      return !ready.isEmpty();
    }

    private void begin(Operation invocation) {
      Deque<Operation> between = new ArrayDeque<>();
      Operation completion = null;
      while (completion == null && (!ahead.isEmpty() || operations.hasNext())) {
        Operation operation = ahead.isEmpty() ? operations.next() : ahead.removeFirst();
        between.add(operation);
        completion = operation.process() == invocation.process() ? operation : null;
      }
      if (completion == null || completion.type() == OperationType.INFO) {
        throw new ModelMismatchException(
            "the drain at index %d never completed, so that nobody knows how many values it took; leave it out together with what follows it"
                .formatted(invocation.index()));
      }
      between.descendingIterator().forEachRemaining(ahead::addFirst);
      if (completion.type() == OperationType.FAIL) {
        return;
      }
      List<@Nullable Object> values = values(completion);
      int first = nextProcess;
      nextProcess += values.size();
      if (between.size() == 1) {
        ahead.removeFirst();
        for (int i = 0; i < values.size(); i++) {
          ready.add(dequeue(invocation, OperationType.INVOKE, first + i, null));
          ready.add(dequeue(completion, OperationType.OK, first + i, values.get(i)));
        }
        return;
      }
      open.put(invocation.process(), first);
      for (int i = 0; i < values.size(); i++) {
        ready.add(dequeue(invocation, OperationType.INVOKE, first + i, null));
      }
    }

    private void end(Operation completion) {
      Integer first = open.remove(completion.process());
      if (first != null) {
        List<@Nullable Object> values = values(completion);
        for (int i = 0; i < values.size(); i++) {
          ready.add(dequeue(completion, OperationType.OK, first + i, values.get(i)));
        }
      }
    }

    /** Returns the values of a drain, and null for the dequeue that found nothing. */
    private static List<@Nullable Object> values(Operation completion) {
      if (!(completion.value() instanceof List<?> list)) {
        throw new ModelMismatchException(
            "a drain returns a list of values, not %s (index %d)"
                .formatted(completion.value(), completion.index()));
      }
      List<@Nullable Object> values = new ArrayList<>(list);
      values.add(null);
      return values;
    }

    private static Operation dequeue(
        Operation drain, OperationType type, int process, @Nullable Object value) {
      return new Operation(
          drain.index(),
          drain.time(),
          process,
          type,
          "dequeue",
          value,
          drain.key(),
          drain.node(),
          null);
    }

    @Override
    public Operation next() {
      if (!hasNext()) {
        throw new NoSuchElementException("the history has no further operation");
      }
      return ready.removeFirst();
    }
  }
}
