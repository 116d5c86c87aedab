package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.suite.gate.Gate.GateResult;

/** Latency and unavailability of many runs, which scatter as real ones do. */
@Tag("generated")
class LimitsTest {
  private static final int RUNS = 10;

  /** Standard deviation of the logarithm; of ten such runs the worst is 1.5 times the median. */
  private static final double SCATTER = 0.27;

  private static final String POLICY =
      """
      promises:
        - workload: durability
          unavailability: 1500ms
          slowdown: 1.5
      """;

  @TempDir Path directory;

  @Test
  void shouldNotOpenIfTooFewSendsPrecedeTheFirstFault() throws IOException {
    Path before = directory.resolve("before");
    new FakeRun()
        .system("reference", "bb22", "2026-11-01T00:00:00Z")
        .latency(10)
        .rate(50)
        .writeTo(before);
    Path now = directory.resolve("now");
    new FakeRun().latency(10).rate(50).writeTo(now);
    assertThat(decide(now, before).ruleResults())
        .anyMatch(result -> !result.held() && result.message().contains("before the first fault"));
  }

  @Test
  void shouldAskForASteadyStateInEachKindOfRun() throws IOException {
    Path runs = directory.resolve("runs");
    new FakeRun().latency(10).writeTo(runs);
    new FakeRun().seed(2).writeTo(runs);
    assertThat(unmet("p99: 1s")).isEmpty();

    new FakeRun().seed(3).faults("pause").latency(10).cold().writeTo(runs);
    assertThat(unmet("p99: 1s")).anyMatch(why -> why.contains("no run reached a steady state"));
  }

  @Test
  void shouldAskForOrdinaryTrialsBesideALimitOnSpeed() throws IOException {
    Path runs = write(new Random(1), 1, "runs");
    assertThat(unmet("p99: 1s")).singleElement().asString().contains(": 0 (1 required)");

    new FakeRun().seed(99).writeTo(runs);
    assertThat(unmet("p99: 1s")).isEmpty();
    assertThat(unmet("p99: 1s, trials: 2, bound: 0.5")).hasSize(2);
  }

  @Test
  void shouldLimitTheOutageOfRunsWithoutASteadyState() throws IOException {
    Path runs = directory.resolve("runs");
    new FakeRun().latency(10).writeTo(runs);
    new FakeRun().seed(2).outage(9_000).writeTo(runs);
    assertThat(unmet("p99: 1s, unavailability: 2s")).hasSize(1);

    new FakeRun().seed(3).latency(10).cold().outage(9_000).writeTo(runs);
    assertThat(unmet("p99: 1s, unavailability: 2s"))
        .hasSize(2)
        .allMatch(why -> why.contains("without a successful send"));
  }

  @Test
  void shouldHaveNoPercentileIfSendsWereSkipped() throws IOException {
    new FakeRun().latency(10).note(NoteKind.LOAD_SHORT).writeTo(directory.resolve("runs"));
    assertThat(unmet("p99: 1s")).anyMatch(why -> why.contains("skipped none"));
  }

  @Test
  void shouldCloseForASlowerBuildWithTheSameOutage() throws IOException {
    Path before = write(new Random(1), 1, "before");
    Path slow = directory.resolve("slow");
    new FakeRun().latency(100).beforeFaults(50, 200).writeTo(slow);

    assertThat(decide(slow, before).ruleResults())
        .filteredOn(result -> !result.held())
        .extracting(Gate.RuleResult::message)
        .satisfiesExactly(
            why -> assertThat(why).contains("before the first fault"),
            why -> assertThat(why).contains("at full load is 10.00 times"));
  }

  @Test
  void shouldOpenForUnchangedRunsAndCloseForSlowerOnes() throws IOException {
    Random random = new Random(5);
    int refused = 0;
    int caught = 0;
    int trials = Boolean.getBoolean("ordeal.exhaustive") ? 20 : 2;
    for (int trial = 0; trial < trials; trial++) {
      Path before = write(random, 1, "before" + trial);
      refused += decide(write(random, 1, "same" + trial), before).open() ? 0 : 1;
      caught += decide(write(random, 2.5, "slow" + trial), before).open() ? 0 : 1;
    }
    assertThat(refused).as("unchanged, yet refused").isLessThanOrEqualTo(trials / 20);
    assertThat(caught).as("slower, and refused").isEqualTo(trials);
  }

  @Test
  void shouldCompareLikeRunsOnly() throws IOException {
    Path before = write(new Random(1), 1, "before");
    Path pause = directory.resolve("pause");
    new FakeRun().faults("pause").latency(10).writeTo(pause);

    assertThat(decide(pause, before).ruleResults())
        .filteredOn(result -> !result.held())
        .singleElement()
        .satisfies(
            result -> {
              assertThat(result.line()).isEqualTo(4);
              assertThat(result.message())
                  .startsWith(
                      "durability dledger sync process, faults [pause], 2 processors, after a warm-up: the baseline has no such run");
            });
  }

  @Test
  void shouldNotCompareRunsWithThemselves() throws IOException {
    Path runs = write(new Random(1), 1, "runs");

    assertThat(decide(runs, runs).open()).isFalse();
    Path sameBuild = directory.resolve("same");
    new FakeRun().seed(99).latency(100).outage(1000).writeTo(sameBuild);
    assertThat(decide(runs, sameBuild).ruleResults())
        .anyMatch(result -> !result.held() && result.message().contains("another build"));
  }

  @Test
  void shouldCompareWithTheEarlierBuildIfTheBaselineHasRunsOfTheReleaseToo() throws IOException {
    Path kept = directory.resolve("kept");
    new FakeRun().system("reference", "bb22", "2026-11-01T00:00:00Z").latency(10).writeTo(kept);
    new FakeRun().seed(2).latency(100).writeTo(kept);
    new FakeRun().latency(100).writeTo(directory.resolve("now"));

    assertThat(decide(directory.resolve("now"), kept).open()).isFalse();
  }

  @Test
  void shouldCloseWhereTheSameLatencyWasReachedUnderHalfTheLoad() throws IOException {
    new FakeRun()
        .system("reference", "bb22", "2026-11-01T00:00:00Z")
        .latency(10)
        .rate(1_000)
        .writeTo(directory.resolve("at1000"));
    for (long rate : new long[] {900, 500}) {
      new FakeRun().latency(10).rate(rate).writeTo(directory.resolve("at" + rate));
    }
    assertThat(decide(directory.resolve("at900"), directory.resolve("at1000")).open()).isTrue();
    assertThat(decide(directory.resolve("at500"), directory.resolve("at1000")).open()).isFalse();
  }

  @Test
  void shouldCompareOnlySteadyStates() throws IOException {
    Path before = write(new Random(1), 1, "before");
    Path now = write(new Random(1), 1, "now");
    Path cold = directory.resolve("cold");
    Path coldBefore = directory.resolve("cold-before");
    new FakeRun().latency(100).cold().writeTo(cold);
    new FakeRun()
        .system("reference", "bb22", "2026-11-01T00:00:00Z")
        .latency(100)
        .cold()
        .writeTo(coldBefore);

    assertThat(decide(now, before).open()).isTrue();
    assertThat(decide(now, coldBefore).open()).isFalse();
    assertThat(decide(cold, before).ruleResults())
        .anyMatch(result -> !result.held() && result.message().contains("no steady state"));
  }

  @Test
  void shouldNotTakeARunWithLightClientsForATrialOfAnotherRule() throws IOException {
    Path policy =
        Files.writeString(directory.resolve("other.yaml"), "promises: [{workload: durability}]");
    Path runs = directory.resolve("runs");
    new FakeRun().latency(10).writeTo(runs);
    assertThat(FakeRun.gate().decide(policy, List.of(runs), List.of()).ruleResults())
        .anyMatch(result -> !result.held() && result.message().contains("measured speed"));
  }

  private Path write(Random random, double factor, String name) throws IOException {
    Path store = directory.resolve(name);
    String started = name.startsWith("before") ? "2026-11-01T00:00:00Z" : "2026-12-01T00:00:00Z";
    for (int seed = 0; seed < RUNS; seed++) {
      double scatter = Math.exp(SCATTER * random.nextGaussian());
      new FakeRun()
          .system("reference", name.startsWith("before") ? "bb22" : "aa11", started)
          .seed(seed)
          .latency(Math.round(100 * factor * scatter))
          .outage(1000 * scatter)
          .writeTo(store);
    }
    return store;
  }

  private List<String> unmet(String keys) throws IOException {
    Path policy = Files.writeString(directory.resolve("own.yaml"), "promises: [{" + keys + "}]");
    return FakeRun.gate()
        .decide(policy, List.of(directory.resolve("runs")), List.of())
        .ruleResults()
        .stream()
        .filter(result -> !result.held())
        .map(Gate.RuleResult::message)
        .toList();
  }

  /** Adds the ordinary run that every rule needs. */
  private GateResult decide(Path runs, Path baseline) throws IOException {
    new FakeRun().seed(1_000).writeTo(runs);
    Path policy = Files.writeString(directory.resolve("policy.yaml"), POLICY);
    return FakeRun.gate().decide(policy, List.of(runs), List.of(baseline));
  }
}
