package org.ordeal.suite.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.Status;

/** The gate with the real judge. */
class StoredRunsTest {
  private static final Path RUNS =
      Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs");

  private static final Path CASES = Path.of("src/test/resources/org/ordeal/suite/gate");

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
            .decide(policy(rule), List.of(RUNS.resolve("queue")), List.of());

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
    Path stored = Path.of("src/test/resources/org/ordeal/suite/gate", run);

    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> "")).decide(policy, List.of(stored), List.of());

    assertThat(decision.open()).isFalse();
    assertThat(decision.ruleResults()).anyMatch(one -> !one.held() && one.message().contains(why));
  }

  @Test
  void shouldCloseForAPassThatItsHistoryDoesNotBearOut() throws IOException {
    Path policy = policy("workload: durability");
    List<Path> run = List.of(new FakeRun().writeTo(scratch.resolve("store")));

    assertThat(FakeRun.gate().decide(policy, run, List.of()).open()).isTrue();
    assertThat(new Gate(new Gate.Named(null, null, _ -> "")).decide(policy, run, List.of()).open())
        .isFalse();
  }

  private Path policy(String rule) throws IOException {
    return Files.writeString(scratch.resolve("policy.yaml"), "promises: [{" + rule + "}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "application-never-counts   | OK   | : 1 (1 required)",
        "baseline-other-bug         | FAIL | no evidence of the same cause",
        "explore-drops-broken-feature | FAIL | Even without a crash",
        "separated-master           | OK   | : 1 (1 required)",
        "known-swallows-new-bug     | FAIL | no known finding",
        "no-fail-over-is-no-failure | FAIL | A fail-over did not happen",
        "retry-until-green          | FAIL | starved-1"
      })
  void shouldDecideTheCasesThatWereOnceDecidedWrongly(String name, Status worst, String why) {
    Path folder = CASES.resolve(name);
    List<Path> baseline = Stream.of(folder.resolve("before")).filter(Files::exists).toList();

    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> ""))
            .decide(folder.resolve("policy.yaml"), List.of(folder.resolve("runs")), baseline);

    assertThat(decision.ruleResults())
        .anyMatch(one -> one.status() == worst && one.toString().contains(why));
    assertThat(decision.open()).as("%s", decision.ruleResults()).isEqualTo(worst == Status.OK);
  }

  /** The leader of this run was out for 5.6 s, and then took 2 s to start. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "evidence.json | ends-process | silences | true",
        "evidence.json | ends-process | slows-network | false",
        "run.json | (leaderTimeoutMillis\\W+)0 | $1 3000 | false",
        "run.json | dledger | controller | true",
        "run.json | dledger | sync-master | false"
      })
  void shouldMissAFailOverOnlyWhereOneWasDue(String file, String from, String to, boolean missed)
      throws IOException {
    for (String name : List.of("run.json", "evidence.json", "history.jsonl.gz")) {
      Files.copy(
          CASES.resolve("no-fail-over-is-no-failure/runs/stuck-1", name), scratch.resolve(name));
    }
    Files.writeString(
        scratch.resolve(file), Files.readString(scratch.resolve(file)).replaceAll(from, to));

    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> ""))
            .decide(policy(""), List.of(scratch), List.of());

    assertThat(decision.ruleResults())
        .filteredOn(one -> one.message().startsWith("A fail-over"))
        .hasSize(missed ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"8, 0", "12, 1"})
  void shouldMissAFailOverThatOnlyFollowedTheHealingOfALongFault(long seconds, int missed)
      throws IOException {
    Path run = CASES.resolve("no-fail-over-is-no-failure/runs/stuck-1");
    Files.copy(run.resolve("run.json"), scratch.resolve("run.json"));
    String start = Long.toString((32 - seconds) * 1_000_000_000L);
    Files.writeString(
        scratch.resolve("evidence.json"),
        Files.readString(run.resolve("evidence.json")).replace("26451970741", start));
    try (var in = new GZIPInputStream(Files.newInputStream(run.resolve("history.jsonl.gz")))) {
      // The first roles come earlier, and n1 wins the election after the healing.
      String history =
          new String(in.readAllBytes(), UTF_8)
              .replaceAll("(\"index\":[012],\"time\":)2", "$11")
              .replace(
                  "n0\",\"role\":\"leader\",\"term\":3", "n0\",\"role\":\"follower\",\"term\":3")
              .replace(
                  "n1\",\"role\":\"follower\",\"term\":3", "n1\",\"role\":\"leader\",\"term\":3");
      Files.writeString(scratch.resolve("history.jsonl"), history);
    }
    Gate gate = new Gate(new Gate.Named(null, null, _ -> ""));

    assertThat(gate.decide(policy("faults: kill"), List.of(scratch), List.of()).ruleResults())
        .filteredOn(one -> one.message().startsWith("A fail-over"))
        .hasSize(missed);
  }

  @ParameterizedTest
  @CsvSource({"60000, false", "100, true"})
  void shouldMissNoFailOverWhileBrokersWaitedForAProcessor(long waitedMillis, boolean missed)
      throws IOException {
    Path run = CASES.resolve("no-fail-over-is-no-failure/runs/stuck-1");
    Files.copy(run.resolve("run.json"), scratch.resolve("run.json"));
    List<String> lines;
    try (var in = new GZIPInputStream(Files.newInputStream(run.resolve("history.jsonl.gz")))) {
      lines = new ArrayList<>(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
    lines.add(
"""
{"index":4870,"time":66000000000,"process":"nemesis","type":"info","f":"processors",\
"value":{"count":2,"ms":%1$d,"ran_waited_longest_ms":{"n1":[1,%1$d,%1$d]}}}\
"""
            .formatted(waitedMillis));
    Files.write(scratch.resolve("history.jsonl"), lines);
    Files.copy(run.resolve("evidence.json"), scratch.resolve("evidence.json"));
    Gate gate = new Gate(new Gate.Named(null, null, _ -> ""));

    GateResult decision = gate.decide(policy("faults: kill"), List.of(scratch), List.of());

    assertThat(decision.open()).isFalse();
    assertThat(decision.ruleResults())
        .filteredOn(one -> one.message().startsWith("A fail-over"))
        .hasSize(missed ? 1 : 0);
  }

  /** A run of 5.5.1 with the defect separated-master, stopped before its final read. */
  @ParameterizedTest
  @CsvSource({"harness, UNMET", "not-healed, FAIL"})
  void shouldLetAKnownLossBeRepeatedIfAnInterruptHasLeftOnlyItsEffects(String kind, Status worst)
      throws IOException {
    for (String name : List.of("run.json", "evidence.json", "history.jsonl.gz")) {
      Files.copy(CASES.resolve("interrupted", name), scratch.resolve(name));
    }
    Path evidence = scratch.resolve("evidence.json");
    Files.writeString(
        evidence, Files.readString(evidence).replace("\"harness\"", '"' + kind + '"'));

    GateResult decision =
        new Gate(new Gate.Named(null, null, _ -> ""))
            .decide(policy(""), List.of(scratch), List.of());

    assertThat(decision.ruleResults().stream().map(Gate.RuleResult::status).max(Status::compareTo))
        .contains(worst);
  }
}
