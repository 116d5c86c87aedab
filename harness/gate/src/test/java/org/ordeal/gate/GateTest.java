package org.ordeal.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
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
    return (kind, random) ->
        (tries.getAndIncrement() == 0 ? always(harm, 1) : SOUND).run(kind, random);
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
    assertThat(gate.baseline)
        .singleElement()
        .matches(one -> one.id().seed() == gate.candidate.getFirst().id().seed());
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
    assertThat(drawn.baseline).hasSizeLessThan(10);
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

  @ParameterizedTest
  @CsvSource({"crash-images, BROKEN", "partition, RARE"})
  void shouldTakeNoLossOfCrashImagesAsALossOfTheCluster(String fault, Standing standing) {
    Symptom lost = FakeGate.shown("lost", Harm.PLAIN_LOSS, 1).symptom().under(fault);
    gate.kinds.put("other", new TrialKind("other", Repetition.TIMED, Map.of()));
    gate.baseline.add(
        gate.result("other", 0, 1, TryState.COMPLETE, List.of(new Occurrence(lost, 1, ""))));

    assertThat(standing(gate.play(once(Harm.PLAIN_LOSS), SOUND))).isEqualTo(standing);
  }

  @ParameterizedTest
  @CsvSource({"true, INHERITED", "false, BROKEN"})
  void shouldAddUpNoAcceptedFailureAgainstAnotherRow(boolean accept, Standing third) {
    FakeGate wide = new FakeGate(1);
    List.of("a", "b", "c").forEach(kind -> wide.rule(kind, Repetition.EXACT, 2));
    for (String rule : accept ? List.of("a", "b") : List.<String>of()) {
      wide.acceptances.add(new Acceptance(rule, "kill", "lost", "", "known", FakeGate.TODAY));
    }
    FakeBuild older = (kind, random) -> (kind.equals("c") ? LOSING : SOUND).run(kind, random);

    GateDecision decision = wide.stored(older, 8).play(LOSING, older);

    assertThat(decision.rows().getLast().standing()).isEqualTo(third);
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
    return (_, _) -> List.of(new Occurrence(lost, 20, "", new SameInput("old", own, earlier)));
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
  void shouldOpenForARareSymptomUnlessItIsTheFirstLossOfItsCluster() {
    assertThat(standing(gate.play(once(Harm.VIOLATION), SOUND))).isEqualTo(Standing.RARE);
    assertThat(gate.candidate).hasSize(4);
    assertThat(gate.baseline).hasSize(1);

    FakeGate loss = new FakeGate(1).rule("real", Repetition.TIMED, 1);
    assertThat(standing(loss.play(once(Harm.PLAIN_LOSS), SOUND))).isEqualTo(Standing.BROKEN);
    assertThat(loss.baseline).hasSize(10);

    loss.kinds.put("drawn", new TrialKind("drawn", Repetition.EXACT, Map.of()));
    Symptom drawn = new Symptom(Symptom.ANY_FAULT, "lost", "", LossPlace.NONE, Harm.PLAIN_LOSS);
    loss.baseline.add(
        loss.result("drawn", 0, 1, TryState.COMPLETE, List.of(new Occurrence(drawn, 1, ""))));
    assertThat(standing(loss.decide())).as("beside a drawn trial").isEqualTo(Standing.BROKEN);

    loss.kinds.put("other", new TrialKind("other", Repetition.TIMED, Map.of()));
    loss.baseline.add(loss.result("other", 0, 1, TryState.COMPLETE, LOSING.run("", new Random(1))));
    assertThat(standing(loss.decide())).isEqualTo(Standing.RARE);
  }

  /** Each amount is what a build loses in a try. */
  @ParameterizedTest
  @CsvSource({
    // candidate: real, simulated; baseline: real, simulated; the row; real tries of the baseline
    "20, 20, 20, 20, INHERITED, true",
    "20, 20, 0, 20, BROKEN, true",
    "100, 40, 12, 40, BROKEN, true",
    "20, 20, 0, 0, BROKEN, false",
    "20, 0, 0, 0, BROKEN, true",
    "20, 0, 20, 0, INHERITED, true",
    "200, 20, 20, 20, BROKEN, true",
    "20, 0, 0, 20, BROKEN, true"
  })
  void shouldLetTheSimulationBlameButNeverExcuseARealCluster(
      long real,
      long simulated,
      long oldReal,
      long oldSimulated,
      Standing standing,
      boolean needsRealBaseline) {
    FakeGate both = new FakeGate(1).ruleOfBothRuntimes();

    GateDecision decision = both.play(losing(real, simulated), losing(oldReal, oldSimulated));

    assertThat(standing(decision)).isEqualTo(standing);
    assertThat(both.baseline.stream().anyMatch(one -> one.id().kind().equals("real")))
        .isEqualTo(needsRealBaseline);
  }

  @Test
  void shouldCloseForANewSymptomOfRealClustersThatIsRareInTheSimulation() {
    FakeBuild seldom = once(Harm.VIOLATION);
    FakeBuild worse =
        (kind, random) ->
            (kind.equals("real") ? always(Harm.VIOLATION, 1) : seldom).run(kind, random);

    assertThat(standing(new FakeGate(1).ruleOfBothRuntimes().play(worse, SOUND)))
        .isEqualTo(Standing.BROKEN);
  }

  @Test
  void shouldTakeASimulatedLossOfTheBaselineAsThePrecedentOfOneRealLoss() {
    FakeBuild seldom = once(Harm.PLAIN_LOSS);
    FakeGate both = new FakeGate(1).ruleOfBothRuntimes();

    GateDecision decision =
        both.play(
            (kind, random) -> (kind.equals("real") ? seldom : SOUND).run(kind, random),
            losing(0, 1));

    assertThat(standing(decision)).isEqualTo(Standing.INHERITED);
    assertThat(both.candidate).filteredOn(one -> one.id().kind().equals("real")).hasSize(2);
  }

  @Test
  void shouldCompareTheLikeliestRegressionOfARuleFirst() {
    FakeGate two = new FakeGate(1).rule("a", Repetition.EXACT, 2).rule("b", Repetition.EXACT, 2);
    two.demands.replaceAll(one -> new Demand("rule", "kill", one.kinds(), one.quotas(), true));
    two.stored(SOUND, 1);
    for (int i = 0; i < 2; i++) {
      List<Occurrence> lost = LOSING.run("", new Random(1));
      two.candidate.add(two.result("a", i, i, TryState.COMPLETE, i == 0 ? lost : List.of()));
      two.candidate.add(two.result("b", i, i, TryState.COMPLETE, lost));
    }

    assertThat(two.decide().useful()).extracting(TryRequest::kind).startsWith("b", "a");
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
  @ValueSource(booleans = {true, false})
  void shouldRepeatAFaultAloneIfItsSymptomAllowsThat(boolean needsWholeScenario) {
    gate.kinds.put("alone", new TrialKind("alone", Repetition.TIMED, Map.of()));
    gate.kinds.put("real", new TrialKind("real", Repetition.TIMED, Map.of("kill", "alone")));
    FakeBuild worse =
        (kind, random) ->
            (needsWholeScenario && kind.equals("alone") ? SOUND : LOSING).run(kind, random);

    assertThat(standing(gate.play(worse, SOUND))).isEqualTo(Standing.BROKEN);
    assertThat(gate.candidate.stream().filter(one -> one.id().kind().equals("real")).count() > 1)
        .isEqualTo(needsWholeScenario);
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

  /** The amounts are those of the whole scenario. Under the fault alone, both builds lose 10. */
  @ParameterizedTest
  @CsvSource({"5000, 10, BROKEN", "10, 0, BROKEN", "10, 10, INHERITED"})
  void shouldLetNoShorterTrySettleTheWholeScenario(long newer, long older, Standing standing) {
    gate.kinds.put("alone", new TrialKind("alone", Repetition.TIMED, Map.of()));
    gate.kinds.put("real", new TrialKind("real", Repetition.TIMED, Map.of("kill", "alone")));

    assertThat(standing(gate.play(losing(newer, 10), losing(older, 10)))).isEqualTo(standing);
  }

  @Test
  void shouldCountASymptomAndEachTryOnceIfItRecursAlone() {
    gate.kinds.put("alone", new TrialKind("alone", Repetition.TIMED, Map.of()));
    gate.kinds.put("real", new TrialKind("real", Repetition.TIMED, Map.of("kill", "alone")));
    List<Quota> quotas = gate.demands.removeFirst().quotas();
    gate.demands.add(new Demand("real", "kill", Set.of("real", "alone"), quotas, true));
    FakeBuild worse =
        (_, _) ->
            List.of(FakeGate.shown("a", Harm.VIOLATION, 1), FakeGate.shown("b", Harm.VIOLATION, 1));

    GateDecision decision = gate.play(worse, SOUND);

    assertThat(standing(decision)).isEqualTo(Standing.BROKEN);
    assertThat(decision.rows().getFirst().findings())
        .filteredOn(one -> one.symptom().anomaly().equals("a"))
        .extracting(one -> one.candidate().size())
        .containsExactlyInAnyOrder(1, 3);
  }

  @Test
  void shouldRepeatTheWholeScenarioOfASymptomWithAPrecedent() {
    for (String kind : List.of("alone", "other")) {
      gate.kinds.put(kind, new TrialKind(kind, Repetition.TIMED, Map.of()));
    }
    gate.kinds.put("real", new TrialKind("real", Repetition.TIMED, Map.of("kill", "alone")));
    Function<String, FakeBuild> onlyIn =
        hit ->
            (kind, random) ->
                (kind.equals(hit) ? always(Harm.VIOLATION, 1) : SOUND).run(kind, random);
    gate.stored(onlyIn.apply("other"), 20);

    assertThat(standing(gate.play(onlyIn.apply("real"), onlyIn.apply("other"))))
        .isEqualTo(Standing.BROKEN);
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
}
