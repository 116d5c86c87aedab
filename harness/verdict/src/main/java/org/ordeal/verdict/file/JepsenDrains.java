package org.ordeal.verdict.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.OpSpan;

/**
 * A history of a queue in which each {@code drain} of Jepsen's is as many dequeues as it has
 * values, then one that finds the queue empty.
 *
 * <p>These come one after the other where nothing else happened during the drain, as at the end of
 * a test. Otherwise they are concurrent, which is weaker: no order among them is known to the
 * moments of the others.
 */
final class JepsenDrains {

  /** The models that have no drain of their own. */
  static final Set<String> MODELS = Set.of("fifo-queue", "unordered-queue");

  private static final String DRAIN = "drain";

  /** Process numbers of the dequeues that a drain is made of. */
  private static final int FIRST_PROCESS = 1 << 30;

  private final HistorySource history;

  /** By index of a drain's invocation: its two events. Read when the first drain is met. */
  private final Map<Long, OpSpan> drains = new HashMap<>();

  /** By process of an open drain: the completions of its dequeues. */
  private final Map<Integer, List<Operation>> pending = new HashMap<>();

  private int nextProcess = FIRST_PROCESS;

  private JepsenDrains(HistorySource history) {
    this.history = history;
  }

  /** Returns a history without drains. */
  static HistorySource expand(HistorySource history) {
    return new HistorySource() {
      @Override
      public String name() {
        return history.name();
      }

      @Override
      public OperationStream open() throws IOException {
        return history.open().flatMap(new JepsenDrains(history)::replace);
      }
    };
  }

  private List<Operation> replace(Operation line) {
    if (!line.f().equals(DRAIN) || line.byNemesis()) {
      return List.of(line);
    }
    if (line.type() != OperationType.INVOKE) {
      return Objects.requireNonNullElse(pending.remove(line.process()), List.of());
    }
    if (drains.isEmpty()) {
      findDrains();
    }
    OpSpan drain = drains.get(line.index());
    if (drain == null || drain.completion().type() == OperationType.INFO) {
      throw new ModelMismatchException(
          "the drain at index %d never completed, so that nobody knows how many values it took; leave it out together with what follows it"
              .formatted(line.index()));
    }
    List<Operation> now = new ArrayList<>();
    List<Operation> later = new ArrayList<>();
    for (Object value : values(drain.completion())) {
      now.add(dequeue(line, nextProcess, null));
      boolean alone = drain.completedAt() == drain.invokedAt() + 1;
      (alone ? now : later).add(dequeue(drain.completion(), nextProcess++, value));
    }
    pending.put(line.process(), later);
    return now;
  }

  private void findDrains() {
    Map<Integer, OpSpan> open = new HashMap<>();
    try (OperationStream lines = history.open()) {
      for (int at = 0; lines.hasNext(); at++) {
        Operation line = lines.next();
        if (open.remove(line.process()) instanceof OpSpan(var invocation, int invokedAt, _, _)) {
          drains.put(invocation.index(), new OpSpan(invocation, invokedAt, line, at));
        } else if (line.f().equals(DRAIN)) {
          open.put(line.process(), new OpSpan(line, at, line, at));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the values of a drain, and null for the dequeue that found nothing; none if it failed.
   */
  private static List<@Nullable Object> values(Operation completion) {
    List<@Nullable Object> values = new ArrayList<>();
    if (completion.type() == OperationType.OK) {
      if (!(completion.value() instanceof List<?> list)) {
        throw new ModelMismatchException(
            "a drain returns a list of values, not %s (index %d)"
                .formatted(completion.value(), completion.index()));
      }
      values.addAll(list);
      values.add(null);
    }
    return values;
  }

  private static Operation dequeue(Operation drain, int process, @Nullable Object value) {
    return new Operation(
        drain.index(),
        drain.time(),
        process,
        drain.type(),
        "dequeue",
        value,
        drain.key(),
        drain.node(),
        drain.error());
  }
}
