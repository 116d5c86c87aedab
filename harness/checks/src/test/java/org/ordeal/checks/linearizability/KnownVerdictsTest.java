package org.ordeal.checks.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

class KnownVerdictsTest {

  @Test
  void shouldGiveEveryHistoryItsKnownVerdict() throws IOException {
    for (Histories.Known known : Histories.known()) {
      for (String model : models(known)) {
        CheckResult result =
            new LinearizabilityCheck(model)
                .check(HistorySource.of(known.file()), CheckBudget.standard());
        assertThat(result.verdict())
            .as("%s as %s: %s", known.file(), model, result.reason())
            .isEqualTo(known.linearizable() ? Verdict.PASS : Verdict.FAIL);
        if (!known.linearizable()) {
          assertThat(result.anomalies().get(0).details().data()).containsKey("failingIndex");
        }
      }
    }
  }

  private static List<String> models(Histories.Known known) {
    return known.model().equals("cas-register")
        ? List.of("cas-register", "cas-register-strict")
        : List.of(known.model());
  }

  @Test
  void shouldSayUnknownWithinItsBudgetWhereAHistoryWouldExplode() throws IOException {
    CheckBudget budget = new CheckBudget(Duration.ofSeconds(20), 4L << 20);

    CheckResult queue =
        new LinearizabilityCheck("fifo-queue")
            .check(HistorySource.of("queue", explodingQueue()), budget);
    assertThat(queue.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(queue.reason()).contains("budget");
    assertThat(queue.seconds()).isLessThan(60);
  }

  /** Values that are not unique, all enqueued at once: 30! orders, and none that ends well. */
  private static List<Operation> explodingQueue() {
    List<Operation> operations = new ArrayList<>();
    for (int process = 0; process < 30; process++) {
      operations.add(
          operation(operations, process, OperationType.INVOKE, "enqueue", "v" + process));
    }
    operations.add(operation(operations, 40, OperationType.INVOKE, "enqueue", "v0"));
    operations.add(operation(operations, 40, OperationType.OK, "enqueue", "v0"));
    for (int process = 0; process < 30; process++) {
      operations.add(operation(operations, process, OperationType.OK, "enqueue", "v" + process));
    }
    for (String value : List.of("v7", "v0", "v0", "v7")) {
      operations.add(operation(operations, 50, OperationType.INVOKE, "dequeue", null));
      operations.add(operation(operations, 50, OperationType.OK, "dequeue", value));
    }
    return operations;
  }

  private static Operation operation(
      List<Operation> before, int process, OperationType type, String f, @Nullable Object value) {
    return new Operation(before.size(), before.size(), process, type, f, value, null, null, null);
  }
}
