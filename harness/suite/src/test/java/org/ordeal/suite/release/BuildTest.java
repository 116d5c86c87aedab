package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.model.failure.UsageException;
import org.ordeal.suite.trial.BuildName;

/** Runs of several builds before one gate. */
class BuildTest {
  private static final String POLICY =
      """
      name: three
      guarantees:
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
        .verdict(verdict, verdict == Verdict.FAIL ? 3 : 0)
        .writeTo(directory.resolve("store"));
  }

  @Test
  void shouldNotAddUpTheRunsOfSeveralBuilds() throws IOException {
    GateReport decision = decide();

    assertThat(decision.open()).isFalse();
    assertThat(decision.rows().getFirst().text()).contains("Too few trials so far: 1");
    assertThat(decision.json().judged()).extracting(BuildName::digest).containsExactly("cc33");
    assertThat(decision.summary(_ -> "").sections().toString()).contains("bb22", "aa11");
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

    assertThat(GateSetup.of(POLICY).refusals(directory))
        .singleElement()
        .asString()
        .contains("exec:build=DIR");
  }

  @Test
  void shouldStayClosedForARuleOnASystemWithoutResults() {
    assertThat(GateSetup.rule("system: dist").decide(directory).open()).isFalse();
  }

  @Test
  void shouldFindAFailedRunHoweverDeepItIs() throws IOException {
    new FakeRun()
        .system("rocketmq:5.5.0", "cc33", "2026-12-01T10:00:00Z")
        .lost(3, 1)
        .writeTo(directory.resolve("a/b/c/d/e/f/g"));

    assertThat(GateSetup.rule("").refusals(directory))
        .singleElement()
        .asString()
        .contains("Lost 3 messages");
  }

  @Test
  void shouldCloseForAFailureThatNoRuleIsAbout() throws IOException {
    new FakeRun()
        .system("rocketmq:5.5.0", "cc33", "2026-12-01T10:00:00Z")
        .cluster("single", "sync")
        .lost(3, 1)
        .writeTo(directory.resolve("store"));

    assertThat(GateSetup.rule("topology: dledger").refusals(directory))
        .singleElement()
        .asString()
        .startsWith("fail other results");
  }

  @Test
  void shouldCloseForANoteUnlessThePolicyListsItsKind() throws IOException {
    new FakeRun()
        .note(NoteKind.SETTING)
        .system("rocketmq:5.5.0", "cc33", "2026-12-01T10:00:00Z")
        .writeTo(directory.resolve("store"));

    assertThat(GateSetup.rule("").refusals(directory))
        .singleElement()
        .asString()
        .contains("'notes: [setting]'");
    assertThat(GateSetup.of("guarantees: [{}]\nnotes: [setting]").refusals(directory)).isEmpty();
  }

  @Test
  void shouldTakeAHotThreadForASymptomThatThePolicyCanAccept() throws IOException {
    new FakeRun()
        .note(NoteKind.HOT_THREAD)
        .system("rocketmq:5.5.0", "cc33", "2026-12-01T10:00:00Z")
        .writeTo(directory.resolve("store"));

    assertThat(GateSetup.rule("").decide(directory).open()).isFalse();
    assertThat(GateSetup.rule("").refusals(directory)).noneMatch(why -> why.contains("'notes:"));
    assertThat(GateSetup.of("guarantees: [{}]\nnotes: [hot-thread]").refusals(directory)).isEmpty();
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
            guarantees:
              - system: rocketmq
              - system: reference
            """);

    GateReport decision = GateSetup.of(Files.readString(policy)).decide(directory);
    assertThat(decision.open()).isTrue();
    assertThat(decision.json().judged())
        .extracting(BuildName::digest)
        .containsExactly("cc33", "ee55");
  }

  @Test
  void shouldTakeNoRejectedBuildOfItsOwnStoreAsTheBaseline() throws IOException {
    Path store = directory.resolve("store");
    Path link = Files.createSymbolicLink(directory.resolve("link"), store);

    for (Path baseline :
        List.of(Path.of(""), Path.of(" "), directory, store, link, store.resolve("run0000"))) {
      assertThatThrownBy(() -> GateSetup.of(POLICY).against(baseline).decide(store))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining(baseline.isAbsolute() ? "is being judged" : "is empty");
    }
    assertThatThrownBy(() -> GateSetup.of("baseline: ''\n" + POLICY))
        .hasMessageStartingWith("policy.yaml:1: The baseline is empty");
  }

  @ParameterizedTest
  @CsvSource({"NOT_TESTED, false", "NO, true"})
  void shouldPassNoTableOfWhichNothingWasTested(Waits cell, boolean open) throws IOException {
    Path store = directory.resolve("table");
    new FakeRun().waits(cell, false).writeTo(store);

    assertThat(GateSetup.rule("workload: acknowledgements").decide(store).open()).isEqualTo(open);
  }

  @Test
  void shouldTakeNoCopyOfItsStoreAsTheBaseline(@TempDir Path copy) throws IOException {
    for (String digest : List.of("bb22", "cc33")) {
      new FakeRun().system("rocketmq:5.5.0", digest, "2026-12-01T10:00:00Z").writeTo(copy);
    }

    assertThatThrownBy(() -> GateSetup.of(POLICY).against(copy).decide(directory))
        .hasMessageContaining("must be one build");
  }

  private GateReport decide() {
    return GateSetup.of(POLICY).decide(directory);
  }
}
