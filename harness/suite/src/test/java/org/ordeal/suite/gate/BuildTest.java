package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Verdict;
import org.ordeal.suite.gate.Gate.GateResult;

/** Runs of several builds before one gate. */
class BuildTest {
  private static final String POLICY =
      """
      name: three
      promises:
        - workload: durability
          runs: 3
          seeds: 3
      """;

  @TempDir Path directory;

  @BeforeEach
  void writeOneRunOfEachOfThreeBuilds() throws IOException {
    write("aa11", "2026-12-01T10:00:00Z", 1, Verdict.PASS);
    write("cc33", "2026-12-03T10:00:00Z", 3, Verdict.PASS);
    write("bb22", "2026-12-02T10:00:00Z", 2, Verdict.PASS);
  }

  private void write(String digest, String started, long seed, Verdict verdict) throws IOException {
    new FakeRun()
        .system("rocketmq:5.5.0", digest, started)
        .seed(seed)
        .verdict(verdict, 0)
        .writeTo(directory.resolve("store"));
  }

  @Test
  void shouldNotAddUpTheRunsOfSeveralBuilds() throws IOException {
    GateResult decision = decide();

    assertThat(decision.open()).isFalse();
    assertThat(decision.runs()).isEqualTo(1);
    assertThat(decision.ruleResults())
        .anySatisfy(f -> assertThat(f.message()).contains("such a trial: 1 (3 required)"));
    assertThat(decision.judged())
        .singleElement()
        .satisfies(
            build ->
                assertThat(build.describe())
                    .isEqualTo("rocketmq:5.5.0 (build cc33), 1 run of 2026-12-03"));
    assertThat(decision.leftOut()).extracting(Build::digest).containsExactly("bb22", "aa11");
  }

  @Test
  void shouldNotBeClosedByFailuresOfAnEarlierBuild() throws IOException {
    write("aa11", "2026-12-01T12:00:00Z", 9, Verdict.FAIL);
    for (int seed = 4; seed < 6; seed++) {
      write("cc33", "2026-12-03T11:00:00Z", seed, Verdict.PASS);
    }

    assertThat(decide().open()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "unknown-1234"})
  void shouldStayClosedForABuildWhoseFilesAreNotKnown(String digest) throws IOException {
    for (int seed = 4; seed < 7; seed++) {
      write(digest, "2026-12-04T11:00:00Z", seed, Verdict.PASS);
    }

    assertThat(decide().ruleResults())
        .filteredOn(result -> !result.held())
        .singleElement()
        .satisfies(result -> assertThat(result.message()).contains("exec:build=DIR"));
  }

  @Test
  void shouldNameTheSystemsThatThereAreIfADemandFitsNone() throws IOException {
    Path policy = Files.writeString(directory.resolve("dist.yaml"), "promises: [{system: dist}]");

    assertThat(FakeRun.gate().decide(policy, List.of(directory), List.of()).ruleResults())
        .singleElement()
        .matches(f -> !f.held() && f.message().contains("There are: rocketmq:5.5.0"));
  }

  @Test
  void shouldTellSystemsWithoutADigestApartByName() throws IOException {
    Path store = directory.resolve("nameless");
    for (String system : List.of("rocketmq:5.1.0", "rocketmq:5.5.0")) {
      new FakeRun().system(system, "", "2026-12-01T10:00:00Z").writeTo(store);
    }
    assertThat(Build.all(ResultStore.below(List.of(store)), _ -> true))
        .extracting(Build::system)
        .containsExactlyInAnyOrder("rocketmq:5.1.0", "rocketmq:5.5.0");
  }

  @Test
  void shouldJudgeEachSystemThatThePolicyNamesByItsOwnBuild() throws IOException {
    new FakeRun()
        .system("reference", "ee55", "2026-11-01T10:00:00Z")
        .writeTo(directory.resolve("store"));
    Path policy =
        Files.writeString(
            directory.resolve("policy.yaml"),
            """
            promises:
              - system: rocketmq
              - system: reference
            """);

    GateResult decision =
        FakeRun.gate().decide(policy, List.of(directory.resolve("store")), List.of());
    assertThat(decision.open()).isTrue();
    assertThat(decision.judged()).extracting(Build::digest).containsExactly("cc33", "ee55");
  }

  private GateResult decide() throws IOException {
    Path policy = Files.writeString(directory.resolve("policy.yaml"), POLICY);
    return FakeRun.gate().decide(policy, List.of(directory.resolve("store")), List.of());
  }
}
