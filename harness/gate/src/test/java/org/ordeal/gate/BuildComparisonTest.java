package org.ordeal.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.gate.FakeGate.FakeBuild;
import org.ordeal.gate.TrialKind.Repetition;

/**
 * Measures false closings and power on made-up rates. docs/how-to/gate-rules.md quotes the output.
 */
class BuildComparisonTest {

  private static final int GATES = Integer.getInteger("ordeal.gates", 100);
  private static final int KINDS = 10;

  /** Each kind has a defect that always shows, a common one, an occasional one and a rare one. */
  private static final double[] RATES = {1, 0.5, 0.1, 0.02};

  private static final Occurrence FAMILIAR = FakeGate.shown("familiar", Harm.VIOLATION, 1);

  private static long noisy(double median, Random random) {
    return Math.round(median * Math.exp(0.7 * random.nextGaussian()));
  }

  private static List<Occurrence> inherited(String kind, Random random) {
    List<Occurrence> shown = new ArrayList<>();
    for (double rate : RATES) {
      if (random.nextDouble() < rate) {
        shown.add(FakeGate.shown("rate " + rate, Harm.PLAIN_LOSS, noisy(40, random)));
      }
    }
    if (kind.equals("kind 5")) {
      shown.add(FAMILIAR);
    }
    return shown;
  }

  private static double closedShare(String title, int storedTries, FakeBuild candidate) {
    return closedShare(title, storedTries, Repetition.EXACT, candidate);
  }

  private static double closedShare(
      String title, int storedTries, Repetition repetition, FakeBuild candidate) {
    int closed = 0;
    long tries = 0;
    for (int seed = 0; seed < GATES; seed++) {
      FakeGate gate = new FakeGate(new SplittableRandom(seed).nextLong());
      IntStream.range(0, KINDS)
          .forEach(i -> gate.rule("kind " + i, repetition, repetition == Repetition.EXACT ? 2 : 1));
      gate.stored(BuildComparisonTest::inherited, storedTries);
      closed += gate.play(candidate, BuildComparisonTest::inherited).open() ? 0 : 1;
      tries += gate.candidate.size() + gate.baseline.size() - (long) KINDS * storedTries;
    }
    System.out.printf(
        "%s, %s, %d stored tries: %d of %d gates closed, after %d tries on average%n",
        title, repetition, storedTries, closed, GATES, tries / GATES);
    return (double) closed / GATES;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void shouldSeldomCloseForEqualBuildsWithFortyDefects(int storedTries) {
    assertThat(closedShare("equal builds", storedTries, BuildComparisonTest::inherited))
        .isLessThanOrEqualTo(0.05);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void shouldSeldomCloseForEqualBuildsOnRealClusters(int storedTries) {
    assertThat(
            closedShare(
                "equal builds", storedTries, Repetition.TIMED, BuildComparisonTest::inherited))
        .isLessThanOrEqualTo(0.05);
  }

  @ParameterizedTest
  @CsvSource({
    "EXACT, 1.0, 1.0",
    "EXACT, 0.5, 0.6",
    "EXACT, 0.25, 0.15",
    "TIMED, 1.0, 1.0",
    "TIMED, 0.5, 0.3"
  })
  void shouldFindANewSymptomAmongTheInheritedOnes(
      Repetition repetition, double rate, double power) {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (kind.equals("kind 3") && random.nextDouble() < rate) {
            shown.add(FakeGate.shown("new", Harm.VIOLATION, 1));
          }
          return shown;
        };

    assertThat(closedShare("a new symptom at the rate " + rate, 20, repetition, worse))
        .isGreaterThanOrEqualTo(power);
  }

  /** Both builds have the symptom in the kind 5, and only the worse one in the kind 3. */
  @ParameterizedTest
  @CsvSource({"EXACT, 1.0, 1.0", "EXACT, 0.5, 0.5", "TIMED, 1.0, 1.0", "TIMED, 0.5, 0.15"})
  void shouldFindASymptomThatTheBaselineHasInOtherTrials(
      Repetition repetition, double rate, double power) {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (kind.equals("kind 3") && random.nextDouble() < rate) {
            shown.add(FAMILIAR);
          }
          return shown;
        };
    assertThat(closedShare("a familiar symptom at the rate " + rate, 20, repetition, worse))
        .isGreaterThanOrEqualTo(power);
  }

  @ParameterizedTest
  @CsvSource({
    "VIOLATION, dledger sync, 2, INHERITED",
    "VIOLATION, dledger sync, 20, NEEDS_TRIALS",
    "VIOLATION, single sync, 2, NEEDS_TRIALS",
    "PLAIN_LOSS, dledger sync, 2, NEEDS_TRIALS"
  })
  void shouldTakeOnlyALikeSymptomOfALikeClusterAsAPrecedent(
      Harm harm, String cluster, long amount, Attribution answer) {
    Occurrence earlier = FakeGate.shown("skipped", harm, 1);
    FakeGate gate =
        new FakeGate(1).rule("other", Repetition.EXACT, 1).stored((_, _) -> List.of(earlier), 1);
    BuildComparison comparison =
        new BuildComparison(1, Repetition.EXACT)
            .knowing(earlier.symptom().under("pause"), cluster, gate.baseline);
    assertThat(comparison.attribute(new Samples(List.of(amount, 0L, 0L)), new Samples(List.of(0L))))
        .isEqualTo(answer);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void shouldFindAnInheritedLossThatIsTenTimesLarger(int storedTries) {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (kind.equals("kind 3")) {
            shown.set(0, new Occurrence(shown.getFirst().symptom(), noisy(400, random), ""));
          }
          return shown;
        };

    assertThat(closedShare("ten times the loss", storedTries, worse)).isGreaterThanOrEqualTo(0.9);
  }

  @ParameterizedTest
  @CsvSource({"0, 0.3, 0.9", "20, 0.15, 0.75"})
  void shouldAddUpANewSymptomThatIsRareUnderEachFault(int storedTries, double rate, double power) {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (random.nextDouble() < rate) {
            shown.add(FakeGate.shown("new", Harm.VIOLATION, 1));
          }
          return shown;
        };

    assertThat(closedShare("a new symptom everywhere at the rate " + rate, storedTries, worse))
        .isGreaterThanOrEqualTo(power);
  }

  @ParameterizedTest
  @CsvSource({"0, 0.8", "20, 0.95"})
  void shouldFindAnOccasionalLossThatHasBecomeTheRule(int storedTries, double power) {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (kind.equals("kind 3")) {
            Occurrence occasional = FakeGate.shown("rate 0.1", Harm.PLAIN_LOSS, noisy(40, random));
            shown.removeIf(one -> one.symptom().equals(occasional.symptom()));
            shown.add(occasional);
          }
          return shown;
        };

    assertThat(closedShare("a loss of one try in ten, in every try", storedTries, worse))
        .isGreaterThanOrEqualTo(power);
  }

  @Test
  void shouldSeldomCloseForASymptomOfABusyMachine() {
    FakeBuild busy =
        (_, random) ->
            random.nextDouble() < 0.6
                ? List.of(FakeGate.shown("not-serving", Harm.VIOLATION, 1))
                : List.of();

    long closed =
        IntStream.range(0, GATES)
            .mapToObj(seed -> new FakeGate(new SplittableRandom(seed).nextLong()))
            .map(gate -> gate.rule("real", Repetition.TIMED, 1).stored((_, _) -> List.of(), 20))
            .filter(gate -> !gate.play(busy, busy).open())
            .count();

    System.out.printf("equal builds on a busy machine: %d of %d gates closed%n", closed, GATES);
    assertThat(closed).isLessThanOrEqualTo(GATES / 10);
  }

  @Test
  void shouldSeldomCloseForAFirstLossThatBothBuildsHave() {
    FakeBuild both =
        (_, random) ->
            random.nextDouble() < 0.015
                ? List.of(FakeGate.shown("lost", Harm.PLAIN_LOSS, 1))
                : List.of();
    int closed = 0;
    for (int seed = 0; seed < GATES; seed++) {
      FakeGate gate = new FakeGate(new SplittableRandom(seed).nextLong());
      IntStream.range(0, KINDS).forEach(i -> gate.rule("kind " + i, Repetition.EXACT, 2));
      closed += gate.play(both, both).open() ? 0 : 1;
    }

    System.out.printf(
        "equal builds whose only loss is rare: %d of %d gates closed%n", closed, GATES);
    assertThat(closed).isLessThanOrEqualTo(GATES * 15 / 100);
  }

  /** The baseline is first tried only where the candidate has failed. */
  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void shouldSeldomCloseForOneFlakySymptomThatBothBuildsHaveUnderEachFault(int storedTries) {
    FakeBuild both = (_, random) -> random.nextDouble() < 0.3 ? List.of(FAMILIAR) : List.of();
    int closed = 0;
    for (int seed = 0; seed < GATES; seed++) {
      FakeGate gate = new FakeGate(new SplittableRandom(seed).nextLong());
      IntStream.range(0, KINDS).forEach(i -> gate.rule("kind " + i, Repetition.EXACT, 1));
      closed += gate.stored(both, storedTries).play(both, both).open() ? 0 : 1;
    }
    System.out.printf(
        "equal builds with one flaky symptom, %d stored tries: %d of %d gates closed%n",
        storedTries, closed, GATES);
    assertThat(closed).isLessThanOrEqualTo(GATES * 6 / 100);
  }

  @Test
  void shouldNotPoolKindsWithOtherRates() {
    var common = new SamplePair(new Samples(List.of(1L, 1L)), new Samples(List.of(0L)));
    var never =
        new SamplePair(new Samples(List.of(0L, 0L)), new Samples(Collections.nCopies(200, 0L)));

    assertThat(SamplePair.chance(List.of(common, never, common))).isCloseTo(1 / 9.0, within(1e-9));
  }

  @Test
  void shouldNotCallARareSymptomInheritedWhileEveryTryShowsIt() {
    BuildComparison comparison = new BuildComparison(1, Repetition.EXACT);
    Samples rare = new Samples(List.of(0L, 0L, 0L, 0L, 1L));

    assertThat(comparison.attribute(new Samples(List.of(1L)), rare))
        .isEqualTo(Attribution.NEEDS_TRIALS);
    assertThat(comparison.attribute(new Samples(List.of(1L, 0L)), rare))
        .isEqualTo(Attribution.INHERITED);
    assertThat(comparison.attribute(new Samples(List.of(1L, 0L)), hitting(2, 20)))
        .isEqualTo(Attribution.NEEDS_TRIALS);
  }

  @Test
  void shouldNotCallOneHugeLossInherited() {
    assertThat(
            new BuildComparison(1, Repetition.EXACT)
                .attribute(new Samples(List.of(5_000L, 0L, 0L, 0L, 0L, 0L)), hitting(1, 20)))
        .isEqualTo(Attribution.TOO_RARE);
  }

  @Test
  void shouldSometimesFindAnOccasionalLossThatShowsInEverySecondTry() {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (kind.equals("kind 3")
              && shown.stream().noneMatch(one -> one.symptom().anomaly().equals("rate 0.1"))
              && random.nextDouble() < 4 / 9.0) {
            shown.add(FakeGate.shown("rate 0.1", Harm.PLAIN_LOSS, noisy(40, random)));
          }
          return shown;
        };

    assertThat(closedShare("one try in ten became five", 20, worse)).isGreaterThanOrEqualTo(0.3);
  }

  @ParameterizedTest
  @CsvSource({"12, 7, NEEDS_TRIALS", "6, 0, NEEDS_TRIALS", "9, 9, INHERITED"})
  void shouldLeaveALargeDifferenceUndecidedAfterTheLastTry(
      int own, int earlier, Attribution answer) {
    Samples candidate = hitting(own, BuildComparison.MAX_CANDIDATE_TRIES);
    Samples baseline = hitting(earlier, BuildComparison.MAX_BASELINE_TRIES);

    assertThat(new BuildComparison(100, Repetition.EXACT).attribute(candidate, baseline))
        .isEqualTo(answer);
    assertThat(BuildComparison.isSpent(candidate, baseline)).isTrue();
  }

  private static Samples hitting(int hits, int tries) {
    return new Samples(IntStream.range(0, tries).mapToObj(i -> i < hits ? 1L : 0L).toList());
  }

  @Test
  void shouldAddUpAnInheritedSymptomThatHasGrownUnderEachFault() {
    FakeBuild worse =
        (kind, random) -> {
          List<Occurrence> shown = inherited(kind, random);
          if (shown.stream().noneMatch(one -> one.symptom().anomaly().equals("rate 0.1"))
              && random.nextDouble() < 1 / 3.0) {
            shown.add(FakeGate.shown("rate 0.1", Harm.PLAIN_LOSS, noisy(40, random)));
          }
          return shown;
        };

    assertThat(closedShare("one try in ten became four, everywhere", 20, worse))
        .isGreaterThanOrEqualTo(0.8);
  }

  @Test
  void shouldTakeOneMessageMoreForNoise() {
    Samples more = new Samples(List.of(406L));
    Samples fewer = new Samples(List.of(405L));

    assertThat(new BuildComparison(1, Repetition.EXACT).attribute(more, fewer))
        .isEqualTo(Attribution.INHERITED);
    assertThat(new BuildComparison(1, Repetition.EXACT).attribute(fewer, more))
        .isEqualTo(Attribution.INHERITED);
  }
}
