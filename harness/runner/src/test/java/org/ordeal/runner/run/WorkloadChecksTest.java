package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.verdict.WorkloadChecks;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/** Tests that a check which cannot judge, or had nothing to judge, passes nothing. */
class WorkloadChecksTest {

  private record Fake(Supplier<CheckResult> answer) implements HistoryCheck {
    @Override
    public String name() {
      return "fake";
    }

    @Override
    public String description() {
      return "It holds.";
    }

    @Override
    public CheckResult check(HistorySource history, CheckBudget budget) {
      return answer.get();
    }
  }

  static Stream<Workload> workloads() {
    return Workloads.all().stream();
  }

  private static CheckResult judged(Supplier<CheckResult> answer) {
    WorkloadChecks checks = new WorkloadChecks(List.of("fake"), Map.of("fake", new Fake(answer)));
    return Objects.requireNonNull(
        checks.judge(HistorySource.of("test", List.of()), CheckBudget.standard()).get("fake"));
  }

  private static CheckResult pass(long operations) {
    return new CheckResult(
        "fake", Verdict.PASS, "All is well.", operations, 0, Map.of(), List.of(), Map.of());
  }

  @Test
  void shouldNotPassByACheckThatBreaks() {
    for (Throwable broken :
        List.of(new NullPointerException("x"), new AssertionError("x"), new StackOverflowError())) {
      CheckResult result =
          judged(
              () -> {
                throw WorkloadChecksTest.<RuntimeException>thrown(broken);
              });
      assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(result.reason()).contains("The check itself broke");
    }
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // An Error is thrown as it is.
  private static <T extends Throwable> RuntimeException thrown(Throwable broken) throws T {
    throw (T) broken;
  }

  @Test
  void shouldNotPassWhatACheckNeverJudged() {
    assertThat(judged(() -> pass(0)).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judged(() -> pass(1)).verdict()).isEqualTo(Verdict.PASS);
  }

  /** The checks of every workload: nothing happened, or nothing succeeded. */
  @ParameterizedTest
  @MethodSource("workloads")
  void shouldNotPassAHistoryInWhichNothingSucceeded(Workload workload) {
    List<Operation> refused =
        List.of(
            new Operation(0, 1, 1, OperationType.INVOKE, "send", "a", "t0-g0-0", "n0", null),
            new Operation(1, 2, 1, OperationType.FAIL, "send", "a", "t0-g0-0", "n0", "refused"),
            new Operation(2, 3, 1, OperationType.INVOKE, "poll", 0L, "t0-g0-0", "n0", null),
            new Operation(3, 4, 1, OperationType.FAIL, "poll", 0L, "t0-g0-0", "n0", "refused"));
    WorkloadChecks checks = new WorkloadChecks(workload.checks(), HistoryChecks.byName());
    for (List<Operation> history : List.of(List.<Operation>of(), refused)) {
      assertThat(checks.judge(HistorySource.of("test", history), CheckBudget.standard()).values())
          .isNotEmpty()
          .allSatisfy(
              result -> assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.UNKNOWN));
    }
  }
}
