package org.ordeal.suite.release;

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
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.trial.JudgedRun;
import org.ordeal.suite.trial.JudgedRuns;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.suite.trial.RunScenario;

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
    assertThat(GateSetup.rule(rule).decide(RUNS.resolve("queue")).open()).isEqualTo(open);
  }

  /** Each of these runs once opened the gate. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "harmless-faults | kill       | the fault hit no leader",
        "harmless-faults | partition  | the leader was not replaced",
        "all-lost        | power-loss | Lost"
      })
  void shouldCloseForRunsThatProveNothingOrLoseMessages(String run, String fault, String why)
      throws IOException {
    assertThat(GateSetup.rule("faults: " + fault).refusals(CASES.resolve(run)))
        .anyMatch(one -> one.contains(why));
  }

  @Test
  void shouldNameTheSettingThatPermitsALossWhichThePolicyForbids() throws IOException {
    GateSetup setup = GateSetup.rule("topology: single, flush: async, faults: power-loss");

    assertThat(setup.decide(RUNS.resolve("waived-power-loss")).rows())
        .anyMatch(
            row -> row.text().matches("Lost .* the policy does not\\. single with ASYNC_FLUSH .*"));
  }

  @ParameterizedTest
  @CsvSource({"kill, kill", "kill partition, none"})
  void shouldListAServerThatEndedUnderTheOnlyFaultOfItsTry(String faults, String row) {
    List<RequiredFault> asked =
        Stream.of(faults.split(" ")).map(word -> RequiredFault.parse(word, true)).toList();
    var id = new TryId("", "", 0, 1, "", CASES.resolve("harmless-faults").toString());

    TryResult result =
        RunScenario.inRounds(RunSpec.of("durability"), asked, 1, "")
            .read(id, new JudgedRuns(JudgedRun::of));

    assertThat(result.occurrences())
        .map(Occurrence::symptom)
        .filteredOn(symptom -> symptom.anomaly().equals("node-ended"))
        .map(Symptom::fault)
        .containsExactly(row);
  }

  @Test
  void shouldCloseForAPassThatItsHistoryDoesNotBearOut() throws IOException {
    Path run = new FakeRun().writeTo(scratch.resolve("store"));
    GateSetup setup = GateSetup.rule("workload: durability");
    assertThat(setup.decide(run).open()).isTrue();

    setup.judge = JudgedRun::of;

    assertThat(setup.decide(run).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "application-never-counts     | true  | Kept",
        "baseline-other-bug           | false | the baseline in 0 of",
        "explore-drops-broken-feature | false | without a crash",
        "separated-master             | false | Lost",
        "known-swallows-new-bug       | false | gone-after-restart",
        "no-fail-over-is-no-failure   | false | no-fail-over",
        "retry-until-green            | false | starved-1"
      })
  void shouldDecideTheCasesThatWereOnceDecidedWrongly(String name, boolean open, String why)
      throws IOException {
    Path folder = CASES.resolve(name);
    GateSetup setup = GateSetup.of(Files.readString(folder.resolve("policy.yaml")));
    Stream.of(folder.resolve("before")).filter(Files::exists).forEach(setup::against);

    GateReport report = setup.decide(folder.resolve("runs"));

    assertThat(report.rows().toString()).contains(why);
    assertThat(report.open()).as("%s", report.rows()).isEqualTo(open);
  }

  private boolean missesFailOver() {
    return GateSetup.rule("").refusals(scratch).stream()
        .anyMatch(row -> row.startsWith("fail") && row.contains("no-fail-over in"));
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

    assertThat(missesFailOver()).isEqualTo(missed);
  }

  /** As under disk-error or thread-error, which may end a process, and need not. */
  @Test
  void shouldMissNoFailOverFromALeaderThatStayedUp() throws IOException {
    Path run = CASES.resolve("no-fail-over-is-no-failure/runs/stuck-1");
    for (String name : List.of("run.json", "evidence.json")) {
      Files.copy(run.resolve(name), scratch.resolve(name));
    }
    try (var in = new GZIPInputStream(Files.newInputStream(run.resolve("history.jsonl.gz")))) {
      String history =
          new String(in.readAllBytes(), UTF_8)
              .replaceAll("(n0\",\"role\":\")(down|no-answer)", "$1leader");
      Files.writeString(scratch.resolve("history.jsonl"), history);
    }

    assertThat(missesFailOver()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"8, false", "12, true"})
  void shouldMissAFailOverThatOnlyFollowedTheHealingOfALongFault(long seconds, boolean missed)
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

    assertThat(missesFailOver()).isEqualTo(missed);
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

    assertThat(GateSetup.rule("faults: kill").decide(scratch).open()).isFalse();
    assertThat(missesFailOver()).isEqualTo(missed);
  }

  /** A run of 5.5.1 with the defect separated-master, stopped before its final read. */
  @Test
  void shouldCountALossOfAnInterruptedRun() {
    assertThat(GateSetup.rule("").refusals(CASES.resolve("interrupted")))
        .anyMatch(row -> row.startsWith("fail"));
  }
}
