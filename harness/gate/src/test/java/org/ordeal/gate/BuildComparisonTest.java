package org.ordeal.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.gate.FakeGate.FakeBuild;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;

/**
 * Measures false closings and power on made-up builds, of whose pairs one in five comes apart.
 * docs/developers/gate.md quotes the output.
 */
class BuildComparisonTest {

  private static final int GATES = Integer.getInteger("ordeal.gates", 100);
  private static final int FAULTS = 12;
  private static final long HUGE = 100_000;
  private static final FakeBuild SOUND = (_, _) -> List.of();

  /** Loses about 40 messages under three faults, and has lesser symptoms under all. */
  private static final FakeBuild FLAWED =
      both(
          under(0, 0.8, loss(LossPlace.ON_MINORITY, 40)),
          under(1, 0.5, loss(LossPlace.ON_MINORITY, 40)),
          under(3, 0.1, loss(LossPlace.ON_MINORITY, 40)),
          under(2, 1, lesser("always")),
          under(4, 0.5, lesser("often")),
          everywhere(0.1, lesser("seldom")),
          everywhere(0.02, lesser("rare")));

  private static Function<Random, Occurrence> loss(LossPlace place, double median) {
    return random ->
        new Occurrence(
            new Symptom("", "lost", "", place, Harm.PLAIN_LOSS),
            Math.round(median * Math.exp(0.7 * random.nextGaussian())),
            "");
  }

  private static Function<Random, Occurrence> lesser(String anomaly) {
    return _ -> FakeGate.shown(anomaly, Harm.VIOLATION, 1);
  }

  /** Takes one number, so that the symptoms after it do not depend on its outcome. */
  private static FakeBuild everywhere(double rate, Function<Random, Occurrence> symptom) {
    return (_, random) -> {
      Random own = new Random(random.nextLong());
      return own.nextDouble() < rate ? List.of(symptom.apply(own)) : List.of();
    };
  }

  private static FakeBuild under(int fault, double rate, Function<Random, Occurrence> symptom) {
    return (kind, random) ->
        (FakeGate.fault(kind) == fault ? everywhere(rate, symptom) : SOUND).run(kind, random);
  }

  private static FakeBuild only(String runtime, FakeBuild build) {
    return (kind, random) -> (kind.endsWith(runtime) ? build : SOUND).run(kind, random);
  }

  private static FakeBuild both(FakeBuild... builds) {
    return (kind, random) ->
        Stream.of(builds).flatMap(build -> build.run(kind, random).stream()).toList();
  }

  /** Returns gates with some clusters, each of which has a real try for three of its faults. */
  private static Stream<FakeGate> gates(int clusters) {
    return IntStream.range(0, GATES)
        .mapToObj(
            seed -> {
              FakeGate gate = new FakeGate(new SplittableRandom(seed).nextLong());
              IntStream.range(0, clusters).forEach(i -> gate.ruleWithFaults("r" + i, FAULTS, 3));
              return gate;
            });
  }

  private static double closedShare(
      String title, int clusters, int shards, FakeBuild newer, FakeBuild older) {
    int closed = 0;
    long tries = 0;
    for (FakeGate gate : gates(clusters).toList()) {
      closed += gate.playInShards(newer, older, shards).open() ? 0 : 1;
      tries += gate.candidate.size() + gate.baseline.size();
    }
    System.out.printf(
        "%s; %d clusters, %d shards: %d of %d gates closed, after %d tries on average%n",
        title, clusters, shards, closed, GATES, tries / GATES);
    return (double) closed / GATES;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void shouldSeldomCloseForEqualBuilds(int shards) {
    assertThat(closedShare("equal builds", 3, shards, FLAWED, FLAWED)).isLessThanOrEqualTo(0.02);
  }

  /** The rates are near those at which a loss closes most gates. */
  @ParameterizedTest
  @CsvSource({"simulated, 0.015, 0.06", "real, 0.05, 0.15"})
  void shouldBoundTheClosingsForARareLossThatBothBuildsHave(
      String runtime, double rate, double bound) {
    FakeBuild build = only(runtime, everywhere(rate, loss(LossPlace.ON_MINORITY, 40)));

    assertThat(
            closedShare(
                "equal builds, a loss in %s of %s".formatted(rate, runtime), 1, 1, build, build))
        .isLessThanOrEqualTo(bound);
  }

  @Test
  void shouldSeldomCloseForEqualBuildsWhosePairsAllComeApart() {
    long closed =
        gates(1)
            .filter(
                gate -> {
                  gate.apart = 1;
                  return !gate.play(FLAWED, FLAWED).open();
                })
            .count();

    System.out.printf("equal builds, all pairs apart: %d of %d gates closed%n", closed, GATES);
    assertThat(closed).isLessThanOrEqualTo(GATES / 10);
  }

  @ParameterizedTest
  @CsvSource({
    "simulated, 1.0, 1.0",
    "simulated, 0.5, 0.7",
    "simulated, 0.25, 0.25",
    "real, 1.0, 1.0",
    "real, 0.5, 0.03"
  })
  void shouldFindANewSymptomAmongTheInheritedOnes(String runtime, double rate, double power) {
    FakeBuild worse = both(FLAWED, only(runtime, under(1, rate, lesser("new"))));

    assertThat(
            closedShare("a new symptom in %s of %s".formatted(rate, runtime), 1, 1, worse, FLAWED))
        .isGreaterThanOrEqualTo(power);
  }

  @ParameterizedTest
  @CsvSource({"1.0, 1.0", "0.5, 0.7", "0.25, 0.3"})
  void shouldFindANewLossAmongTheInheritedOnes(double rate, double power) {
    FakeBuild worse = both(FLAWED, under(5, rate, loss(LossPlace.ON_MAJORITY, 1)));

    assertThat(closedShare("a new loss in " + rate, 1, 1, worse, FLAWED))
        .isGreaterThanOrEqualTo(power);
  }

  @ParameterizedTest
  @CsvSource({"0, 0.8, 400, 0.9", "3, 1.0, 40, 0.9", "3, 0.5, 40, 0.6"})
  void shouldFindAnInheritedLossThatHasGrown(int fault, double rate, int size, double power) {
    FakeBuild worse = both(FLAWED, under(fault, rate, loss(LossPlace.ON_MINORITY, size)));

    assertThat(closedShare("further losses of %d in %s".formatted(size, rate), 1, 1, worse, FLAWED))
        .isGreaterThanOrEqualTo(power);
  }

  /** Fault 0 has a real try, and the baseline loses 40 messages on a minority under it. */
  @ParameterizedTest
  @CsvSource({
    "5, lost, '', ON_MAJORITY, PLAIN_LOSS",
    "0, lost, '', ON_MINORITY, PLAIN_LOSS",
    "2, committed-missing, transaction, ON_MAJORITY, VIOLATION",
    "5, skipped-by-tag, '', NONE, VIOLATION",
    "5, unrecovered, '', NONE, VIOLATION",
    "5, never-delivered, delay, NONE, VIOLATION",
    "5, unexpected, 'delay, changed', NONE, VIOLATION"
  })
  void shouldNeverOpenAfterItHasSeenANewLoss(
      int fault, String anomaly, String detail, LossPlace place, Harm harm) {
    var lost = new Occurrence(new Symptom("", anomaly, detail, place, harm), HUGE, "");
    FakeBuild worse = both(FLAWED, under(fault, 0.2, _ -> lost));
    List<Boolean> opened = new ArrayList<>();

    for (FakeGate gate : gates(1).limit(30).toList()) {
      boolean open = gate.play(worse, FLAWED).open();
      if (hasSeenAHugeLoss(gate)) {
        opened.add(open || gate.play(worse, FLAWED, GateDecision::requests).open());
      }
    }

    assertThat(opened).hasSizeGreaterThan(5).containsOnly(false);
  }

  private static boolean hasSeenAHugeLoss(FakeGate gate) {
    return gate.candidate.stream()
        .flatMap(made -> made.occurrences().stream())
        .anyMatch(shown -> shown.amount() >= HUGE);
  }

  /** Many of these gates close by chance, which further tries could correct. */
  @Test
  void shouldKeepAFailedRowFailedWhateverTheFurtherTriesShow() {
    FakeBuild older =
        both(everywhere(0.3, lesser("often")), everywhere(0.02, loss(LossPlace.ON_NO_DISK, 9)));
    FakeBuild worse = both(older, everywhere(0.4, lesser("often")));
    int failed = 0;

    for (FakeGate gate : gates(1).limit(20).toList()) {
      List<String> before = failedRows(gate.play(worse, older));
      failed += before.size();

      assertThat(failedRows(gate.play(worse, older, GateDecision::requests))).containsAll(before);
    }
    assertThat(failed).isGreaterThan(5);
  }

  private static List<String> failedRows(GateDecision decision) {
    return decision.rows().stream()
        .filter(row -> row.standing() == Standing.BROKEN)
        .map(GateDecision.DecidedRow::fault)
        .toList();
  }

  /** The candidate loses once, under fault 1. A try of the baseline has lost as many before. */
  @ParameterizedTest
  @CsvSource({
    "r 0 simulated, 0, fault 0, dledger sync, ON_MINORITY, 40, RARE",
    "r 0 simulated, 0, fault 0, dledger sync, ON_MINORITY, 10, BROKEN",
    "r 0 simulated, 0, fault 0, dledger sync, ON_NO_DISK, 40, BROKEN",
    "r 0 simulated, 0, fault 0, single sync, ON_MINORITY, 40, BROKEN",
    "r 0 simulated, 0, disk-error, dledger sync, ON_MINORITY, 40, BROKEN",
    "r 0 simulated, -1, fault 0, dledger sync, ON_MINORITY, 40, BROKEN",
    "other 0 simulated, 0, fault 0, dledger sync, ON_MINORITY, 40, BROKEN",
    "of another policy, 0, fault 0, dledger sync, ON_MINORITY, 40, BROKEN"
  })
  void shouldExcuseALossOnlyByALikeLossOfItsRule(
      String kind,
      int number,
      String fault,
      String cluster,
      LossPlace place,
      long size,
      Standing standing) {
    FakeGate gate = new FakeGate(1).ruleWithFaults("r", 2, 0).ruleWithFaults("other", 1, 0);
    Occurrence earlier =
        new Occurrence(new Symptom(fault, "lost", "", place, Harm.PLAIN_LOSS), size, "");
    gate.baseline.add(
        new TryResult(
            new TryId(kind, cluster, number, 1, "1970-01-01T00:00:00Z", "old"),
            TryState.COMPLETE,
            "",
            "",
            List.of(FaultTrials.of(fault, 100, Optional.empty())),
            List.of(earlier)));
    var lost = new Symptom("", "lost", "", LossPlace.ON_MINORITY, Harm.PLAIN_LOSS);
    gate.candidate.add(
        gate.result(
            "r 1 simulated", 0, 7, TryState.COMPLETE, List.of(new Occurrence(lost, 40, ""))));

    assertThat(gate.play(SOUND, SOUND).rows().get(1).standing()).isEqualTo(standing);
  }
}
