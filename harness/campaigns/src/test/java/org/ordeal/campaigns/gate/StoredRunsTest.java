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
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/** The gate gives a run with a history the verdict that {@code ordeal check} gives it. */
class StoredRunsTest {

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource({
    "vacuous-consumption, UNKNOWN",
    "end-went-back, FAIL",
    "cas-broken-before, FAIL",
    "async-everything-lost, FAIL",
    "copy-lost-concurrent, FAIL",
    "copy-lost-concurrent-quiet, FAIL",
    "tx-cut, UNKNOWN"
  })
  void shouldJudgeTheRunsOfEarlierVersionsAsCheckDoes(String name, Verdict verdict) {
    Path runs =
        Path.of(
            System.getProperty("ordeal.home"),
            "harness/verdict/src/test/resources/org/ordeal/verdict/runs");
    RunDirectory run = RunDirectory.existing(runs.resolve(name));

    StoredRun stored = new StoredRun(run.path(), run.info(), run.readResults());

    assertThat(stored.judged().results().verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldCloseForAPassThatItsHistoryDoesNotBearOut() throws IOException {
    Path policy =
        Files.writeString(
            scratch.resolve("policy.yaml"), "name: release\npromises:\n  - workload: durability\n");
    Path run = new FakeRun().writeTo(scratch.resolve("store"));
    assertThat(new Gate().decide(policy, List.of(run), List.of(), List.of()).open()).isTrue();

    Files.writeString(run.resolve("history.jsonl"), "");

    assertThat(new Gate().decide(policy, List.of(run), List.of(), List.of()).open()).isFalse();
  }
}
