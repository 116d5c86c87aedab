package org.ordeal.checks.log;

import static org.ordeal.checks.log.CompletionReader.whole;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;

/**
 * {@code consumption}: what a consumer of a queue is served by its {@code poll}s, and what the
 * group is told of its {@code committed} offset.
 *
 * <ul>
 *   <li>{@code nonmonotonic-poll}: within one poll, offsets do not rise, or one lies below the
 *       offset that was asked for;
 *   <li>{@code poll-skip}: a poll that found messages leaves out offsets, from the one asked for to
 *       the last that it returned;
 *   <li>{@code group-offset-regression}: the committed offset is one that nobody ever tried to
 *       commit, or it went back: without a fault, or behind one that had been stored (see {@link
 *       GroupOffsets}).
 * </ul>
 *
 * <p>A poll asks for offsets of its own choice, so a consumer that starts afresh where the group
 * had committed is no skip.
 */
public final class ConsumptionCheck extends DescribedCheck {

  public ConsumptionCheck() {
    super(
        "consumption",
        "Consumers receive every offset in order, and the offset of a group is one that it"
            + " committed.");
  }

  private static final Set<String> JUDGED =
      Set.of(LogOperations.POLL, LogOperations.COMMIT, LogOperations.COMMITTED);

  private record Open(String key, @Nullable Object asked, int position) {}

  /** Bytes that one offset in a set takes, roughly. */
  private static final long BYTES_PER_OFFSET = 64;

  private static final int BUDGET_EVERY = 1 << 12;

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    Pass pass = new Pass();
    Optional<String> undecided = Optional.empty();
    try (OperationStream operations = history.open()) {
      while (undecided.isEmpty() && operations.hasNext()) {
        pass.take(operations.next());
        if (pass.position % BUDGET_EVERY == 0) {
          long bytes = pass.offsets.size() * BYTES_PER_OFFSET;
          undecided = Optional.ofNullable(LogAnalysis.spent(pass.position, bytes, budget, start));
        }
      }
      if (undecided.isEmpty()) {
        undecided = operations.truncated().map(ConsumptionCheck::cutShort);
      }
    } catch (OutOfMemoryError e) {
      pass.offsets.clear();
      undecided = Optional.of("The heap of this process is too small for this history.");
    }
    return result(history, pass, undecided, start);
  }

  private static String cutShort(String told) {
    return "Nothing is wrong as far as the history goes, but it was cut short: " + told;
  }

  /** One reading of a history. */
  private static final class Pass {
    private final LogAnomalies findings = new LogAnomalies();
    private final Map<Integer, Open> open = new HashMap<>();

    private final GroupOffsets offsets = new GroupOffsets(findings);
    private long received;
    private int position;
    private long polls;
    private long answers;

    void take(Operation operation) {
      offsets.take(operation, position);
      if (!operation.byNemesis()) {
        if (operation.type() == OperationType.INVOKE) {
          invoked(operation);
        } else {
          Open invoked = open.remove(operation.process());
          if (invoked != null && operation.type() == OperationType.OK) {
            answered(operation, invoked);
          }
        }
      }
      position++;
    }

    private void invoked(Operation operation) {
      if (!JUDGED.contains(operation.f())) {
        return;
      }
      String key = LogPass.keyOf(operation);
      open.put(operation.process(), new Open(key, operation.value(), position));
      if (operation.f().equals(LogOperations.COMMIT)) {
        offsets.tried(key, whole(operation.value(), operation));
      }
    }

    private void answered(Operation operation, Open invoked) {
      if (operation.f().equals(LogOperations.POLL)) {
        polls++;
        received += polled(findings, invoked, operation, position);
      } else if (operation.f().equals(LogOperations.COMMITTED)) {
        answers++;
        long offset = operation.value() == null ? 0 : whole(operation.value(), operation);
        offsets.answered(invoked.key, offset, invoked.position, position, operation.node());
      } else if (operation.f().equals(LogOperations.COMMIT)) {
        offsets.acknowledged(
            invoked.key, whole(invoked.asked, operation), invoked.position, position, operation);
      }
    }
  }

  /** Returns how many messages a poll received. */
  private static int polled(
      LogAnomalies findings, Open invoked, Operation operation, int position) {
    String key = invoked.key;
    List<?> pairs = CompletionReader.list(operation.value(), operation);
    long expected = whole(invoked.asked, operation);
    for (Object entry : pairs) {
      long offset = CompletionReader.pair(entry, operation).offset();
      long wanted = expected;
      if (offset < wanted) {
        findings.add(
            AnomalyKind.NONMONOTONIC_POLL,
            key,
            AnomalyDetails.NONE.offset(offset).with("expected", wanted),
            () -> "A poll returned offset %d where %d was to come next.".formatted(offset, wanted),
            invoked.position,
            position);
      } else if (offset > wanted) {
        findings.add(
            AnomalyKind.POLL_SKIP,
            key,
            AnomalyDetails.NONE.offset(offset).with("expected", wanted),
            () ->
                "A poll returned offset %d where %d was to come next: %d were left out."
                    .formatted(offset, wanted, offset - wanted),
            invoked.position,
            position);
      }
      expected = offset + 1;
    }
    return pairs.size();
  }

  private CheckResult result(HistorySource history, Pass pass, Optional<String> cut, long start)
      throws IOException {
    Optional<String> undecided = cut.or(pass.offsets::doubt);
    LogAnomalies findings = pass.findings;
    long polls = pass.polls;
    long answers = pass.answers;
    boolean amiss = !findings.counts().isEmpty();
    boolean decided = undecided.isEmpty() && pass.received > 0;
    Verdict verdict = amiss ? Verdict.FAIL : decided ? Verdict.PASS : Verdict.UNKNOWN;
    String reason =
        switch (verdict) {
          case FAIL ->
              "Among %d polls and %d committed offsets: %s."
                  .formatted(polls, answers, findings.counts());
          case UNKNOWN ->
              undecided.orElse(
                  "Nothing was consumed, so nothing was tested: %d polls returned no message."
                      .formatted(polls));
          case PASS ->
              "%d polls returned every offset in order; %d committed offsets were ones that the group committed."
                  .formatted(polls, answers);
        };
    return new CheckResult(
        name(),
        verdict,
        reason,
        polls + answers,
        (System.nanoTime() - start) / 1e9,
        findings.counts(),
        findings.anomalies(history),
        Map.of(),
        findings.explanations(pass.offsets.faults()),
        findings.occurrences(),
        undecided.orElse(null),
        findings.endings);
  }
}
