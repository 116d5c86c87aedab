package org.ordeal.verdict.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;

/**
 * Sends simulated runs through the whole judge: no sound run fails, and no run that breaks a
 * guarantee passes. The seed of a run decides its bug and everything else.
 *
 * <p>{@code ordeal.seed} is the first seed, and {@code ordeal.histories} the number of runs. A test
 * that fails keeps its runs, for {@code ordeal check}.
 */
@Tag("generated")
class SimulationTest {
  /** Each bug once, and after every fourth a cluster without a bug. Seeds go round this list. */
  private static final List<Bug> CYCLE =
      Stream.of(Bug.values())
          .gather(Gatherers.windowFixed(4))
          .flatMap(bugs -> Stream.concat(bugs.stream(), Stream.of(Bug.NONE).limit(bugs.size() / 4)))
          .toList();

  private static final int EXHAUSTIVE = 1_000;
  private static final long FIRST_SEED = Long.getLong("ordeal.seed", 1);
  private static final int HISTORIES =
      Integer.getInteger(
          "ordeal.histories",
          Boolean.getBoolean("ordeal.exhaustive") ? EXHAUSTIVE : CYCLE.size() / 2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path store;

  private record Outcome(
      Scenario scenario,
      Map<Breach, String> breaches,
      Verdict verdict,
      boolean named,
      String reason) {

    boolean isSound() {
      return breaches.isEmpty();
    }

    boolean isRight() {
      return switch (verdict) {
        case PASS -> isSound();
        case FAIL -> named;
        case UNKNOWN -> breaches.keySet().stream().allMatch(one -> one.mayBeUnknownIn(scenario));
      };
    }
  }

  @Test
  void shouldFailExactlyTheRunsThatBreakAGuarantee() throws IOException {
    List<Outcome> all = new ArrayList<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      all.add(judge(Scenario.of(seed, bugOf(seed))));
      if (!all.getLast().isRight()) {
        System.out.println("Wrong: " + all.getLast());
      }
    }
    List<Outcome> sound = all.stream().filter(Outcome::isSound).toList();
    List<Outcome> broken = all.stream().filter(one -> !one.isSound()).toList();
    System.out.printf(
        "Sound runs: %s. Runs that break a guarantee: %s.%n", count(sound), count(broken));

    assertThat(broken)
        .as("the model itself: harmless clusters break nothing")
        .filteredOn(one -> one.scenario.bug().aim == null)
        .isEmpty();
    assertThat(all)
        .as("wrong verdicts, kept in %s", store)
        .filteredOn(one -> !one.isRight())
        .isEmpty();
    assertThat(sound)
        .as("sound runs without a pass")
        .filteredOn(one -> one.verdict != Verdict.PASS)
        .hasSizeLessThanOrEqualTo(Math.ceilDiv(sound.size(), 20));
    if (HISTORIES >= EXHAUSTIVE) {
      assertThat(broken)
          .as("the model itself: each bug breaks its guarantee in some run")
          .filteredOn(one -> one.breaches.containsKey(one.scenario.bug().aim))
          .extracting(one -> one.scenario.bug())
          .containsAll(CYCLE.stream().filter(bug -> bug.aim != null).toList());
    }
  }

  /** The follower misses its recovery, and then answers a starved client with short queues. */
  @Test
  void shouldLetNoStarvedClientExcuseAFollowerThatStoppedCopying() throws IOException {
    Outcome outcome = judge(Scenario.of(5_000_976, Bug.FOLLOWER_STOPS_COPYING));

    assertThat(outcome.verdict).as(outcome.reason).isEqualTo(Verdict.FAIL);
    assertThat(outcome.named).isTrue();
  }

  @Test
  void shouldWriteTheSameHistoryForTheSameSeed() throws IOException {
    RunDirectory first = new RunDirectory(store.resolve("first"));
    RunDirectory second = new RunDirectory(store.resolve("second"));

    Simulation.run(Scenario.of(FIRST_SEED, Bug.DROPS_RETRY), first);
    Simulation.run(Scenario.of(FIRST_SEED, Bug.DROPS_RETRY), second);

    assertThat(second.history()).hasSameBinaryContentAs(first.history());
  }

  /** Takes every other entry first, so that half a cycle has bugs of every sort. */
  private static Bug bugOf(long seed) {
    int twice = 2 * Math.floorMod(seed, CYCLE.size());
    return CYCLE.get(twice < CYCLE.size() ? twice : twice - ((CYCLE.size() - 1) | 1));
  }

  private Outcome judge(Scenario scenario) throws IOException {
    RunDirectory run = new RunDirectory(store.resolve(String.valueOf(scenario.seed())));
    Map<Breach, String> breaches = Simulation.run(scenario, run);
    Results results = Judge.of(run).judge(CheckBudget.standard());
    boolean named = breaches.keySet().stream().anyMatch(breach -> breach.isNamedIn(results));
    return new Outcome(
        scenario,
        breaches,
        results.verdict(),
        named,
        results.violations() + " " + results.reason());
  }

  private static Map<Verdict, Long> count(List<Outcome> outcomes) {
    return outcomes.stream()
        .collect(Collectors.groupingBy(Outcome::verdict, TreeMap::new, Collectors.counting()));
  }
}
