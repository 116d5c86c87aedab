package org.ordeal.checks.knossos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

class BlamedPartTest {
  private static final CheckBudget BUDGET = CheckBudget.ofTime(Duration.ofSeconds(60));
  private static final long MESSAGES = 500;
  private static final long SPOILED = 400;

  private final List<Operation> lines = new ArrayList<>();

  enum Defect {
    STALE_END,
    EMPTY_READ,
    OTHER_MESSAGE,
    SHARED_OFFSET
  }

  private void add(String key, String f, @Nullable Object argument, Object result) {
    for (OperationType type : List.of(OperationType.INVOKE, OperationType.OK)) {
      Object value = type == OperationType.OK ? result : argument;
      lines.add(
          new Operation(lines.size(), lines.size(), 0, type, f, value, null, null, null)
              .withKey(key));
    }
  }

  /** Returns two queues; only the second has the defect. */
  HistorySource history(@Nullable Defect defect) {
    for (long offset = 0; offset < MESSAGES; offset++) {
      for (String key : List.of("q0", "q1")) {
        Defect now = offset == SPOILED && key.equals("q1") ? defect : null;
        String message = key + "-" + offset;
        add(key, "send", message, List.of(offset, message));
        if (now == Defect.SHARED_OFFSET) {
          add(key, "send", "second", List.of(offset, "second"));
        }
        add(key, "max-offset", null, now == Defect.STALE_END ? offset - 20 : offset + 1);
        String read =
            now == Defect.EMPTY_READ ? null : now == Defect.OTHER_MESSAGE ? "other" : message;
        add(key, "read", Arrays.asList(offset, null), Arrays.asList(offset, read));
      }
    }
    return HistorySource.of("test", lines);
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepOnlyTheFewOperationsThatShowTheViolation(Defect defect) throws IOException {
    CheckResult part =
        new LinearizabilityCheck.Log().check(BlamedPart.of(history(defect), BUDGET), BUDGET);

    assertThat(part.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(part.operations()).isLessThan(8);
  }

  @Test
  void shouldLeaveALinearizableHistoryWhole() throws IOException {
    HistorySource whole = history(null);

    assertThat(BlamedPart.of(whole, BUDGET)).isSameAs(whole);
  }
}
