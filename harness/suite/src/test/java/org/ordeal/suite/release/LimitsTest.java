package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.model.failure.UsageException;

/** Latency and unavailability of many runs, which scatter as real ones do. */
@Tag("generated")
class LimitsTest {
  private static final int RUNS = 10;

  /** Standard deviation of the logarithm; of ten such runs the worst is 1.5 times the median. */
  private static final double SCATTER = 0.27;

  private static final String POLICY =
      """
      guarantees:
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
    assertThat(refusals(now, before)).anyMatch(why -> why.contains("before the first fault"));
  }

  @Test
  void shouldAskForOrdinaryTrialsBesideALimitOnSpeed() throws IOException {
    Path runs = write(new Random(1), 1, "runs");
    assertThat(unmet("p99: 1s")).singleElement().asString().contains("Too few trials");

    new FakeRun().seed(99).writeTo(runs);
    assertThat(unmet("p99: 1s")).isEmpty();
    assertThat(unmet("p99: 1s, trials: 2")).hasSize(1);
  }

  @Test
  void shouldLimitTheOutageOfRunsWithoutASteadyState() throws IOException {
    Path runs = directory.resolve("runs");
    new FakeRun().latency(10).writeTo(runs);
    new FakeRun().seed(2).outage(9_000).writeTo(runs);

    assertThat(unmet("p99: 1s, unavailability: 2s"))
        .singleElement()
        .asString()
        .contains("without a successful send");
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

    assertThat(refusals(slow, before))
        .anyMatch(
            why ->
                why.contains("before the first fault")
                    && why.contains("at full load is 10.00 times"));
  }

  @Test
  void shouldOpenForUnchangedRunsAndCloseForSlowerOnes() throws IOException {
    Random random = new Random(5);
    int refused = 0;
    int caught = 0;
    int trials = Boolean.getBoolean("ordeal.exhaustive") ? 20 : 2;
    for (int trial = 0; trial < trials; trial++) {
      Path before = write(random, 1, "before" + trial);
      refused += refusals(write(random, 1, "same" + trial), before).isEmpty() ? 0 : 1;
      caught += refusals(write(random, 2.5, "slow" + trial), before).isEmpty() ? 0 : 1;
    }
    assertThat(refused).as("unchanged, yet refused").isLessThanOrEqualTo(trials / 20);
    assertThat(caught).as("slower, and refused").isEqualTo(trials);
  }

  @Test
  void shouldCompareLikeRunsOnly() throws IOException {
    Path before = write(new Random(1), 1, "before");
    Path pause = directory.resolve("pause");
    new FakeRun().faults("pause").latency(10).writeTo(pause);

    assertThat(refusals(pause, before))
        .anyMatch(
            why ->
                why.contains(
                    "faults [pause], 2 processors, after a warm-up: the baseline has no such run"));
  }

  @Test
  void shouldNotCompareRunsWithThemselves() throws IOException {
    Path runs = write(new Random(1), 1, "runs");

    assertThatThrownBy(() -> refusals(runs, runs)).isInstanceOf(UsageException.class);
    Path sameBuild = directory.resolve("same");
    new FakeRun().seed(99).latency(100).outage(1000).writeTo(sameBuild);
    assertThat(refusals(runs, sameBuild)).anyMatch(why -> why.contains("another build"));
  }

  @Test
  void shouldCloseWhereTheSameLatencyWasReachedUnderHalfTheLoad() throws IOException {
    new FakeRun()
        .system("reference", "bb22", "2026-11-01T00:00:00Z")
        .latency(10)
        .rate(1_000)
        .writeTo(directory.resolve("at1000"));
    for (long rate : new long[] {900, 500}) {
      for (int seed = 0; seed < 5; seed++) {
        new FakeRun().seed(seed).latency(10).rate(rate).writeTo(directory.resolve("at" + rate));
      }
    }
    assertThat(refusals(directory.resolve("at900"), directory.resolve("at1000"))).isEmpty();
    assertThat(refusals(directory.resolve("at500"), directory.resolve("at1000"))).isNotEmpty();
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

    assertThat(refusals(now, before)).isEmpty();
    assertThat(refusals(now, coldBefore)).isNotEmpty();
    assertThat(refusals(cold, before)).anyMatch(why -> why.contains("no steady state"));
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

  private List<String> unmet(String keys) {
    return GateSetup.rule(keys).refusals(directory.resolve("runs"));
  }

  /** Adds the ordinary runs that the rule needs. */
  private static List<String> refusals(Path runs, Path baseline) throws IOException {
    for (int seed = 1_000; seed < 1_005; seed++) {
      new FakeRun().seed(seed).writeTo(runs);
    }
    return GateSetup.of(POLICY).against(baseline).refusals(runs);
  }
}
