package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;
import org.ordeal.conformance.Transcript.StepResult;
import org.ordeal.conformance.Transcript.Timing;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;

/** Verdicts on a case of two steps, by the codes of its answers. */
class AnswerComparisonTest {

  private static final InetSocketAddress NOWHERE = InetSocketAddress.createUnresolved("none", 1);
  private static final ConformanceCase CASE =
      new ConformanceCase("area", "case", "A case.", List.of(), List.of());
  private static final Map<String, RecordedAnswers> RECORDED =
      Map.of(
          "area",
          new RecordedAnswers(
              Map.of(
                  "case",
                  Map.of(
                      "5.1.0",
                      codes("0", "0"),
                      "5.5.0",
                      codes("1", "17"),
                      AnswerComparison.REFERENCE,
                      codes("29", "17")))));

  private static final Case OLDER = judged("", Map.of(), 0, 0);
  private static final Case NEWER = judged("", Map.of(), 1, 17);

  private static Answers codes(String first, String second) {
    return new Answers(List.of(Map.of("code", first), Map.of("code", second)));
  }

  private static CaseStatus judged(Map<String, String> chosen, int... codes) {
    return judged("", chosen, codes).outcome();
  }

  private static Case judged(String release, Map<String, String> chosen, int... codes) {
    return new AnswerComparison(RECORDED, chosen, release).judge(transcript(CASE, codes));
  }

  private static Transcript transcript(ConformanceCase asked, int... codes) {
    List<StepResult> entries = new ArrayList<>();
    for (int code : codes) {
      entries.add(
          new StepResult(
              Step.read("ask"),
              new Observation(
                  Reaction.ANSWERED,
                  new WireCommand(code, 1, 1, false, "", Map.of(), new byte[0], "")),
              asked.equals(CASE) ? BodyKind.NONE : BodyKind.JSON,
              "",
              Timing.IN_TIME));
    }
    PassNames names =
        new PassNames(new Target("", NOWHERE, NOWHERE, "none:1", "b", "c", null), "abcdef", 0);
    return new Transcript(asked, names, entries, "", 0, Restart.STOP);
  }

  @Test
  void shouldAcceptEitherVersionButNoMixture() {
    assertThat(judged(Map.of(), 0, 0)).isEqualTo(CaseStatus.SAME);
    assertThat(judged(Map.of(), 1, 17)).isEqualTo(CaseStatus.SAME);
    assertThat(judged(Map.of(), 0, 17)).isEqualTo(CaseStatus.DIFFERENT);
  }

  @Test
  void shouldAcceptAChosenDifferenceOnlyAsRecordedAndWithAReason() {
    Map<String, String> chosen = Map.of("area/*", "A reason.");
    assertThat(judged(chosen, 29, 17)).isEqualTo(CaseStatus.CHOSEN);
    assertThat(judged(chosen, 29, 0)).isEqualTo(CaseStatus.DIFFERENT);
    assertThat(judged(Map.of(), 29, 17)).isEqualTo(CaseStatus.DIFFERENT);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 0",
    "storeType=defaultRocksDB, 0",
    "popConsumerKVServiceInit=true, 0",
    "popConsumerKVServiceEnable=true popConsumerKVServiceInit=true storeType=defaultRocksDB, 1"
  })
  void shouldHoldABuildToTheAnswerOfItsSwitches(String switches, int wanted) {
    var suite = ConformanceSuite.ofCases(List.of("pop/ack-field-missing-consumerGroup"));
    var judge = AnswerComparison.of(suite.areas(), "rocketmq:5.5.1", List.of(switches.split(" ")));

    for (int code : List.of(0, 1, 29)) {
      var results = List.of(judge.judge(transcript(suite.cases().getFirst(), code)));
      var stored = new ConformanceReport("", "", "", 0, results, List.of());
      assertThat(suite.heldToOneRelease(stored, "rocketmq:5.5.1", List.of()).cases())
          .extracting(Case::outcome)
          .containsExactly(code == wanted ? CaseStatus.SAME : CaseStatus.DIFFERENT);
    }
  }

  @Test
  void shouldNotFindABrokersNameWithinARandomOne() {
    assertThat(AnswerView.mentions("topic[T_xg0y_0001]", "g0")).isFalse();
    assertThat(AnswerView.mentions("brokerName=g0,", "g0")).isTrue();
    assertThat(AnswerView.mentions("Topic:a", ":")).isTrue();
    assertThat(AnswerView.mentions("any", "")).isTrue();
  }

  @Test
  void shouldNotLetTheReferenceBrokerTakeUpABugOfApache() {
    assertThat(judged(Map.of("area/*", "A reason."), 1, 17)).isEqualTo(CaseStatus.DIFFERENT);
    assertThat(judged(Map.of("other/*", "A reason."), 0, 0)).isEqualTo(CaseStatus.DIFFERENT);
    assertThat(judged(Map.of("other/*", "A reason."), 1, 17)).isEqualTo(CaseStatus.SAME);
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.0, false, true",
    "5.5.2, false, true",
    "6.0.0, false, true",
    "5.1.4, true, false",
    "4.9.7, true, false",
    "5.3.3, true, true"
  })
  void shouldHoldABuildToItsOwnRelease(String release, boolean older, boolean newer) {
    assertThat(judged(release, Map.of(), 0, 0).passed()).isEqualTo(older);
    assertThat(judged(release, Map.of(), 1, 17).passed()).isEqualTo(newer);
    assertThat(held(release, List.of(), OLDER, NEWER)).as("stored").containsExactly(older, newer);
  }

  @Test
  void shouldHoldAnyOtherBrokerToItsBaselineOrToOneRelease() {
    assertThat(held("", List.of(), OLDER, OLDER, NEWER)).containsExactly(true, true, false);
    assertThat(held("", List.of(), OLDER, NEWER)).containsExactly(false, true);
    assertThat(held("", List.of(NEWER), OLDER)).containsExactly(false);
    assertThat(held("5.3.3", List.of(NEWER), OLDER, NEWER)).containsExactly(false, true);
    assertThat(held("5.5.0", List.of(OLDER), OLDER, NEWER)).containsExactly(false, true);
  }

  private static List<Boolean> held(String release, List<Case> baseline, Case... results) {
    var report = new ConformanceReport("", "", "", 0, List.of(results), List.of());
    return new AnswerComparison(RECORDED, Map.of(), release)
        .hold(report, baseline).cases().stream().map(Case::passed).toList();
  }
}
