package org.ordeal.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.gate.FakeGate.FakeBuild;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult.TryState;

class GateTest {

  private static final FakeBuild SOUND = (_, _) -> List.of();
  private static final FakeBuild LOSING = always(Harm.PLAIN_LOSS, 20);

  private final FakeGate gate = new FakeGate(1).rule("real", Repetition.TIMED, 1);

  private static FakeBuild always(Harm harm, long amount) {
    return (_, _) -> List.of(FakeGate.shown("lost", harm, amount));
  }

  private static FakeBuild once(Harm harm) {
    AtomicInteger tries = new AtomicInteger();
    String anomaly = harm == Harm.VIOLATION ? "duplicate" : "lost";
    return (_, _) ->
        tries.getAndIncrement() == 0 ? List.of(FakeGate.shown(anomaly, harm, 1)) : List.of();
  }

  private static Standing standing(GateDecision decision) {
    return decision.rows().getFirst().standing();
  }

  @Test
  void shouldStayClosedUntilTheTrialsAreMade() {
    assertThat(standing(gate.decide())).isEqualTo(Standing.NOT_RUN);
    assertThat(gate.decide().open()).isFalse();
    assertThat(gate.play(SOUND, SOUND).open()).isTrue();
    assertThat(gate.baseline).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PLAIN_LOSS, BROKEN",
    "VIOLATION, BROKEN",
    "PERMITTED_LOSS, BROKEN",
    "RISK, UNDECIDED",
    "GAP, UNDECIDED",
    "BEHAVIOUR, KEPT"
  })
  void shouldCloseForEverySymptomWithoutABaseline(Harm harm, Standing standing) {
    gate.source = BaselineSource.NONE;
    gate.play(once(harm), SOUND);
    gate.candidate.add(gate.result("real", 1, 7, TryState.COMPLETE, List.of()));

    assertThat(standing(gate.decide())).isEqualTo(standing);
  }

  @Test
  void shouldOpenForAnInheritedLossAndNeverCallItKept() {
    GateDecision decision = gate.play(LOSING, LOSING);

    assertThat(decision.open()).isTrue();
    assertThat(standing(decision)).isEqualTo(Standing.INHERITED);
    assertThat(gate.baseline).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"PLAIN_LOSS", "GAP", "BEHAVIOUR"})
  void shouldCloseForASymptomThatRecursAndThatTheBaselineLacks(Harm harm) {
    GateDecision decision = gate.play(always(harm, 1), SOUND);

    assertThat(standing(decision)).isEqualTo(Standing.BROKEN);
    assertThat(gate.candidate.size() + gate.baseline.size()).isLessThan(10);
  }

  @ParameterizedTest
  @CsvSource({
    "lost, unrecovered, UNDECIDED",
    "lost, harness, UNDECIDED",
    "unrecovered, harness, UNDECIDED",
    "lost unrecovered, unrecovered, BROKEN",
    "lost, duplicate, BROKEN"
  })
  void shouldNotBlameADrawnTrialThatOnlyTheBaselineCannotFinish(
      String own, String earlier, Standing standing) {
    FakeGate drawn = new FakeGate(1).rule("drawn", Repetition.EXACT, 1);

    GateDecision decision = drawn.play(inDrawnTrial(own), inDrawnTrial(earlier));

    assertThat(decision.rows().getLast().standing()).isEqualTo(standing);
    assertThat(decision.open()).isFalse();
    assertThat(drawn.baseline).hasSize(7);
  }

  @Test
  void shouldNotAddUpTheBreakdownsOfABaselineToARegression() {
    FakeGate drawn = new FakeGate(1);
    IntStream.range(0, 8).forEach(number -> drawn.rule("drawn " + number, Repetition.EXACT, 1));

    assertThat(drawn.play(inDrawnTrial("lost"), inDrawnTrial("unrecovered")).rows())
        .extracting(GateDecision.DecidedRow::standing)
        .contains(Standing.UNDECIDED)
        .doesNotContain(Standing.BROKEN);
  }

  @Test
  void shouldNotTrustABrokenBaselineBecauseTheCandidateBrokeDownOnce() {
    FakeGate drawn = new FakeGate(1).rule("drawn", Repetition.EXACT, 4);
    AtomicInteger tries = new AtomicInteger();
    FakeBuild own =
        (kind, random) ->
            inDrawnTrial(tries.incrementAndGet() == 2 ? "lost unrecovered" : "lost")
                .run(kind, random);

    assertThat(drawn.play(own, inDrawnTrial("unrecovered")).rows().getLast().standing())
        .isEqualTo(Standing.UNDECIDED);
  }

  private static FakeBuild inDrawnTrial(String anomalies) {
    return (_, _) ->
        Stream.of(anomalies.split(" "))
            .map(name -> new Symptom(Symptom.ANY_FAULT, name, "", LossPlace.NONE, Harm.VIOLATION))
            .map(symptom -> new Occurrence(symptom, 1, ""))
            .toList();
  }

  /** Both builds lose in every try, so only the repetitions of one input can tell them apart. */
  @ParameterizedTest
  @CsvSource({
    "5, 5, 0, 7, ON_SAME_INPUT",
    "5, 5, 1, 7, INHERITED",
    "4, 5, 0, 5, INHERITED",
    "0, 0, 1, 1, INHERITED",
    "1, 1, 0, 1, INHERITED"
  })
  void shouldCloseForAnInputThatOnlyTheCandidateAlwaysFailsOn(
      int failed, int turns, int failedBefore, int turnsBefore, Attribution answer) {
    GateDecision decision =
        gate.play(repeated(samples(failed, turns), samples(failedBefore, turnsBefore)), LOSING);

    assertThat(decision.rows().getFirst().findings().getFirst().attribution()).isEqualTo(answer);
    assertThat(decision.open()).isEqualTo(answer == Attribution.INHERITED);
  }

  @Test
  void shouldNotCallAFailureInheritedBecauseTheBaselineFailsOnTheSameInput() {
    assertThat(standing(gate.play(repeated(Samples.NONE, samples(1, 1)), SOUND)))
        .isEqualTo(Standing.BROKEN);
  }

  @ParameterizedTest
  @CsvSource({"old, false", "other, true"})
  void shouldCountRepetitionsOnlyAgainstTheirOwnBaseline(String baseline, boolean open) {
    gate.play(repeated(samples(5, 5), samples(0, 7)), LOSING);
    gate.candidate.replaceAll(one -> one.against(baseline));

    assertThat(gate.play(LOSING, LOSING).open()).isEqualTo(open);
  }

  @Test
  void shouldNotCallASymptomRareBecauseItsFaultAloneLacksIt() {
    gate.kinds.put("real", new TrialKind("real", Repetition.TIMED, Map.of("kill", "alone")));
    gate.kinds.put("alone", new TrialKind("alone", Repetition.TIMED, Map.of()));
    for (int i = 0; i < 3; i++) {
      gate.candidate.add(gate.result("alone", i, i, TryState.COMPLETE, List.of()));
    }
    FakeBuild worse =
        (kind, random) ->
            (kind.equals("real") ? always(Harm.VIOLATION, 1) : SOUND).run(kind, random);

    assertThat(standing(gate.play(worse, SOUND))).isEqualTo(Standing.BROKEN);
  }

  private static FakeBuild repeated(Samples own, Samples earlier) {
    Symptom lost = FakeGate.shown("lost", Harm.PLAIN_LOSS, 20).symptom();
    return (_, _) ->
        List.of(
            new Occurrence(lost, 20, "", new SameInput("old", own, earlier, earlier.hits() > 0)));
  }

  private static Samples samples(int hits, int tries) {
    return new Samples(IntStream.range(0, tries).mapToObj(i -> i < hits ? 1L : 0L).toList());
  }

  @Test
  void shouldCloseForAnInheritedLossThatHasGrown() {
    GateDecision decision = gate.play(always(Harm.PLAIN_LOSS, 200), LOSING);

    assertThat(decision.rows().getFirst().findings().getFirst().attribution())
        .isEqualTo(Attribution.LARGER);
    assertThat(decision.open()).isFalse();
  }

  @Test
  void shouldCloseForANewSymptomOfRealClustersThatIsRareInTheSimulation() {
    FakeBuild seldom = once(Harm.VIOLATION);
    FakeBuild worse =
        (kind, random) ->
            kind.equals("real")
                ? List.of(FakeGate.shown("duplicate", Harm.VIOLATION, 1))
                : seldom.run(kind, random);

    assertThat(standing(new FakeGate(1).ruleOfBothRuntimes().play(worse, SOUND)))
        .isEqualTo(Standing.BROKEN);
  }

  @Test
  void shouldShowABehaviourThatIsTooRareToAttribute() {
    assertThat(standing(gate.play(once(Harm.BEHAVIOUR), SOUND))).isEqualTo(Standing.RARE);
  }

  private static FakeBuild losing(long real, long simulated) {
    return (kind, random) -> {
      long amount = kind.equals("real") ? real : simulated;
      return (amount == 0 ? SOUND : always(Harm.PLAIN_LOSS, amount)).run(kind, random);
    };
  }

  @Test
  void shouldNotBlameTheCandidateForABusyMachine() {
    gate.stored(SOUND, 40);

    assertThat(standing(gate.play(LOSING, LOSING))).isEqualTo(Standing.INHERITED);
  }

  @Test
  void shouldStayClosedIfAStoredBaselineCannotAnswer() {
    gate.source = BaselineSource.STORED;

    assertThat(standing(gate.play(LOSING, LOSING))).isEqualTo(Standing.UNDECIDED);
    assertThat(gate.baseline).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', kill, lost, 2027-01-05, ACCEPTED",
    "real, kill, lost, 2027-01-05, ACCEPTED",
    "'', kill, lost, 2027-01-04, BROKEN",
    "'', pause, lost, 2027-01-05, BROKEN",
    "'', kill, skipped, 2027-01-05, BROKEN",
    "'', '', lost, 2027-01-05, ACCEPTED",
    "other, kill, lost, 2027-01-05, BROKEN"
  })
  void shouldAcceptOneAnomalyOfOneFaultUntilADay(
      String rule, String fault, String anomaly, LocalDate until, Standing standing) {
    gate.source = BaselineSource.NONE;
    gate.acceptances.add(new Acceptance(rule, fault, anomaly, "", "examined", until));

    assertThat(standing(gate.play(LOSING, SOUND))).isEqualTo(standing);
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', ON_NO_DISK, ACCEPTED",
    "'', '', ON_MAJORITY, BROKEN",
    "'', delay, ON_NO_DISK, BROKEN",
    "delay, delay, ON_MINORITY, ACCEPTED",
    "delay, '', ON_NO_DISK, BROKEN",
    "delay; durable before, delay, ON_MAJORITY, ACCEPTED",
    "*, delay, ON_MAJORITY, ACCEPTED"
  })
  void shouldAcceptNoOtherFeatureAndNoDurableMessage(
      String accepted, String detail, LossPlace place, Standing standing) {
    gate.source = BaselineSource.NONE;
    gate.acceptances.add(new Acceptance("", "kill", "lost", accepted, "examined", FakeGate.TODAY));
    gate.acceptances.add(new Acceptance("", "kill", "lost", "other", "examined", LocalDate.MAX));
    var shown = new Occurrence(new Symptom("kill", "lost", detail, place, Harm.VIOLATION), 1, "");

    assertThat(standing(gate.play((_, _) -> List.of(shown), SOUND))).isEqualTo(standing);
  }

  @Test
  void shouldLetNoPassHideADamagedTry() {
    gate.play(SOUND, SOUND);
    gate.candidate.add(gate.result("real", 1, 3, TryState.DAMAGED, List.of()));

    assertThat(gate.decide().open()).isFalse();
  }

  @Test
  void shouldRepeatAbortedTriesButOnlyAFewSpoiledOnes() {
    IntStream.range(0, 9)
        .forEach(i -> gate.candidate.add(gate.result("real", i, i, TryState.ABORTED, List.of())));
    assertThat(gate.decide().requests()).hasSize(1);

    IntStream.range(9, 13)
        .forEach(i -> gate.candidate.add(gate.result("real", i, i, TryState.SPOILED, List.of())));
    assertThat(gate.decide().requests()).isEmpty();
    assertThat(standing(gate.decide())).isEqualTo(Standing.UNDECIDED);
  }

  @Test
  void shouldCloseForAFailureThatNoRuleIsAbout() {
    gate.source = BaselineSource.NONE;
    gate.play(SOUND, SOUND);
    gate.kinds.put("by hand", new TrialKind("by hand", Repetition.TIMED, Map.of()));
    gate.candidate.add(
        gate.result("by hand", -1, 1, TryState.ABORTED, LOSING.run("", new Random(1))));

    assertThat(gate.decide().rows())
        .extracting(DecidedRow::rule, DecidedRow::standing)
        .contains(tuple(Gate.OTHER_RESULTS, Standing.BROKEN));
  }

  @Test
  void shouldRunASimulatedSeedTwiceAndCloseIfItsHistoriesDiffer() {
    FakeGate simulated = new FakeGate(1).rule("simulated", Repetition.EXACT, 3);
    GateDecision decision = simulated.play(SOUND, SOUND);

    assertThat(decision.open()).isTrue();
    assertThat(simulated.candidate).hasSize(4);
    assertThat(decision.rows().getFirst().trials()).isEqualTo(3);

    TryResult replay = simulated.candidate.removeLast();
    simulated.candidate.add(
        new TryResult(replay.id(), replay.state(), "", "another", replay.faults(), List.of()));
    assertThat(simulated.decide().open()).isFalse();
  }

  @Test
  void shouldRunTheBaselineOnlyWithTheSeedsOfASymptom() {
    FakeGate simulated = new FakeGate(1).rule("simulated", Repetition.EXACT, 20);
    simulated.apart = 0;
    FakeBuild build = (kind, random) -> (random.nextBoolean() ? LOSING : SOUND).run(kind, random);

    assertThat(standing(simulated.play(build, build))).isEqualTo(Standing.INHERITED);

    assertThat(simulated.candidate).as("with one seed twice").hasSize(21);
    assertThat(simulated.baseline.stream().map(made -> made.id().seed()))
        .containsExactlyElementsOf(
            simulated.candidate.stream()
                .limit(20)
                .filter(made -> !made.occurrences().isEmpty())
                .map(made -> made.id().seed())
                .toList());
  }

  /** A letter is a pair: the candidate is Worse, Better, Equal with the symptom, or Sound. */
  @ParameterizedTest
  @CsvSource({
    "EEEEEEEEEEEEE, INHERITED",
    "WWWWWWW, BROKEN",
    "SSWWWWWWWBBBBBBB, BROKEN",
    "WWWBWWWWWWWSS, BROKEN",
    "WSWSWSWSWSWSW, BROKEN",
    "WSSSSSS, RARE",
    "WSSESSS, INHERITED",
    "WWBSSSS, INHERITED",
    "WWSSSSS, UNDECIDED",
    "WWSSSSSSSSSSS, RARE",
    "WSS, UNDECIDED"
  })
  void shouldCountOnlyThePairsThatDiffer(String pairs, Standing standing) {
    FakeGate simulated = new FakeGate(1).rule("simulated", Repetition.EXACT, 1);
    List<Occurrence> shown = List.of(FakeGate.shown("duplicate", Harm.VIOLATION, 1));
    for (int seed = 0; seed < pairs.length(); seed++) {
      char pair = pairs.charAt(seed);
      List<Occurrence> own = pair == 'W' || pair == 'E' ? shown : List.of();
      List<Occurrence> earlier = pair == 'B' || pair == 'E' ? shown : List.of();
      simulated.candidate.add(simulated.result("simulated", seed, seed, TryState.COMPLETE, own));
      simulated.baseline.add(simulated.result("simulated", seed, seed, TryState.COMPLETE, earlier));
    }

    assertThat(standing(simulated.decide())).isEqualTo(standing);
  }

  @Test
  void shouldMakeTheHalfOfAPairAgainThatWasAborted() {
    FakeGate simulated = new FakeGate(1).rule("simulated", Repetition.EXACT, 1);
    List<Occurrence> lost = LOSING.run("", new Random(1));
    simulated.candidate.add(simulated.result("simulated", 0, 7, TryState.COMPLETE, lost));
    simulated.baseline.add(simulated.result("simulated", 0, 7, TryState.ABORTED, List.of()));

    assertThat(standing(simulated.play(LOSING, LOSING))).isEqualTo(Standing.INHERITED);
    assertThat(simulated.baseline).hasSize(2).allMatch(made -> made.id().seed() == 7);
  }

  @ParameterizedTest
  @CsvSource({
    "TIMED, VIOLATION, RARE, 2, 1",
    "TIMED, PLAIN_LOSS, BROKEN, 2, 10",
    "TIMED, PERMITTED_LOSS, BROKEN, 2, 10",
    "EXACT, VIOLATION, RARE, 8, 1",
    "EXACT, PLAIN_LOSS, BROKEN, 8, 40"
  })
  void shouldOpenForASymptomThatDoesNotRecurUnlessItIsALoss(
      Repetition repetition, Harm harm, Standing standing, int tries, int ofBaseline) {
    FakeGate seldom = new FakeGate(1).rule("kind", repetition, 1);
    FakeBuild first = once(harm);
    Map<Long, List<Occurrence>> bySeed = new HashMap<>();

    GateDecision decision =
        seldom.play(
            (kind, random) ->
                bySeed.computeIfAbsent(random.nextLong(), _ -> first.run(kind, random)),
            SOUND);

    assertThat(standing(decision)).isEqualTo(standing);
    assertThat(seldom.candidate.size()).isBetween(tries - 1, tries);
    assertThat(seldom.baseline).hasSize(ofBaseline);
  }

  @ParameterizedTest
  @CsvSource({"TIMED, 4", "RETRIED, 2"})
  void shouldCloseAfterAFixedNumberOfTurns(Repetition repetition, int turns) {
    FakeGate real = new FakeGate(1).rule("kind", repetition, 1);

    assertThat(standing(real.play(always(Harm.GAP, 1), SOUND))).isEqualTo(Standing.BROKEN);
    assertThat(real.candidate).hasSize(turns).hasSameSizeAs(real.baseline);
  }

  @Test
  void shouldNotCallASymptomRareThatMostRealTriesShow() {
    FakeGate real = new FakeGate(1).rule("kind", Repetition.TIMED, 10);
    AtomicInteger tries = new AtomicInteger();
    FakeBuild worse =
        (kind, random) ->
            (tries.incrementAndGet() == 2 ? SOUND : always(Harm.GAP, 1)).run(kind, random);

    assertThat(standing(real.play(worse, SOUND))).isEqualTo(Standing.BROKEN);
  }

  /** Each amount is what a build loses in a try. */
  @ParameterizedTest
  @CsvSource({
    // candidate: real, simulated; baseline: real, simulated; the row
    "20, 20, 20, 20, INHERITED",
    "20, 20, 0, 20, INHERITED",
    "20, 0, 20, 0, INHERITED",
    "20, 20, 0, 0, BROKEN",
    "20, 0, 0, 0, BROKEN",
    "200, 20, 20, 20, BROKEN"
  })
  void shouldCompareARealLossWithBothRuntimesOfTheBaseline(
      long real, long simulated, long oldReal, long oldSimulated, Standing standing) {
    FakeGate both = new FakeGate(1).ruleOfBothRuntimes();

    assertThat(standing(both.play(losing(real, simulated), losing(oldReal, oldSimulated))))
        .isEqualTo(standing);
  }

  /** One exploration shows the loss, and none of the baseline. */
  @ParameterizedTest
  @CsvSource({
    "2, 1, true, RARE",
    "2, 1, false, BROKEN",
    "2, 0, false, BROKEN",
    "50, 1, true, BROKEN"
  })
  void shouldExcuseOnlyASmallLossOnAnImageThatTheBaselineFailsToo(
      long size, int failedBefore, boolean alike, Standing standing) {
    Symptom lost = FakeGate.shown("lost", Harm.PLAIN_LOSS, size).symptom();
    var input = new SameInput("old", samples(0, 1), samples(failedBefore, 1), alike);
    gate.candidate.add(
        gate.result(
            "real", 0, 1, TryState.COMPLETE, List.of(new Occurrence(lost, size, "", input))));

    assertThat(standing(gate.play(SOUND, SOUND))).isEqualTo(standing);
  }

  @ParameterizedTest
  @CsvSource({"does-not-start", "hangs"})
  void shouldCloseForABrokerThatOnceDidNotComeBack(String anomaly) {
    Occurrence once = FakeGate.shown(anomaly, Harm.VIOLATION, 1);
    gate.candidate.add(gate.result("real", 0, 1, TryState.COMPLETE, List.of(once)));

    assertThat(standing(gate.play(SOUND, SOUND))).isEqualTo(Standing.BROKEN);
  }

  @Test
  void shouldCloseForAPermittedLossThatNoFaultExplains() {
    var lost = new Symptom(Symptom.NO_FAULT, "lost", "", LossPlace.NONE, Harm.PERMITTED_LOSS);

    assertThat(gate.play((_, _) -> List.of(new Occurrence(lost, 9, "")), SOUND).open()).isFalse();
  }

  @Test
  void shouldGoOnForAsLongAsItsTriesAddTheMessagesOfAQuota() {
    var least = new Quota.Minimums(1, 1, 1_000, 0, Set.of());
    Quota quota = new Quota("real", 1, Set.of("real"), least, false);
    gate.demands.set(0, new Demand("real", "kill", Set.of("real"), List.of(quota), true));

    assertThat(gate.play(SOUND, SOUND).open()).isTrue();
    assertThat(gate.candidate).hasSize(10);
  }

  @ParameterizedTest
  @CsvSource({"ABORTED, 20, RARE", "ABORTED, 500, BROKEN", "COMPLETE, 20, BROKEN"})
  void shouldCompareOnlyTheLossOfAKilledTryWithoutItsPlace(
      TryState state, long size, Standing standing) {
    var placed = new Symptom("kill", "lost", "", LossPlace.ON_MINORITY, Harm.PLAIN_LOSS);
    FakeBuild both = (_, _) -> List.of(new Occurrence(placed, 20, ""));
    gate.candidate.add(
        gate.result("real", 0, 1, state, List.of(new Occurrence(placed.withoutPlace(), size, ""))));

    assertThat(standing(gate.play(both, both))).isEqualTo(standing);
  }
}
