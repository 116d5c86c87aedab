package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.campaigns.gate.Gate.GateResult;

/** The gate with the real judge. */
class StoredRunsTest {
  private static final Path RUNS =
      Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs");

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "faults: kill            | true",
        "faults: kill, trials: 2 | false",
        "faults: kill, nodes: 5  | false",
        "faults: partition       | false"
      })
  void shouldCountTheOneFailOverOfARealRun(String rule, boolean open) throws IOException {
    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> ""))
            .decide(policy(rule), List.of(RUNS.resolve("queue")), List.of(), List.of());

    assertThat(decision.open()).as("%s", decision.ruleResults()).isEqualTo(open);
  }

  /** Each of these runs once opened the gate. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "harmless-faults | kill       | the fault hit no leader",
        "harmless-faults | partition  | the leader was not replaced",
        "all-lost        | power-loss | Not accepted"
      })
  void shouldCloseForRunsThatProveNothingOrLoseMoreThanIsKnown(String run, String fault, String why)
      throws IOException {
    Path policy = policy("faults: " + fault);
    Path stored = Path.of("src/test/resources/org/ordeal/campaigns/gate", run);

    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> ""))
            .decide(policy, List.of(stored), List.of(), List.of());

    assertThat(decision.open()).isFalse();
    assertThat(decision.ruleResults()).anyMatch(one -> !one.held() && one.message().contains(why));
  }

  @Test
  void shouldCloseForAPassThatItsHistoryDoesNotBearOut() throws IOException {
    Path policy = policy("workload: durability");
    List<Path> run = List.of(new FakeRun().writeTo(scratch.resolve("store")));

    assertThat(FakeRun.gate().decide(policy, run, List.of(), List.of()).open()).isTrue();
    assertThat(
            new Gate(new Gate.Named(null, null, _ -> ""))
                .decide(policy, run, List.of(), List.of())
                .open())
        .isFalse();
  }

  private Path policy(String rule) throws IOException {
    return Files.writeString(scratch.resolve("policy.yaml"), "promises: [{" + rule + "}]");
  }
}
