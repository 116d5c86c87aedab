package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;
import org.ordeal.conformance.Transcript.StepResult;
import org.ordeal.conformance.Transcript.Timing;
import org.ordeal.history.Verdict;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;

/** Results of a case whose right answer is 0 and whose answers are given, one for each try. */
class CaseRetriesTest {

  private static final InetSocketAddress NOWHERE = InetSocketAddress.createUnresolved("none", 1);
  private static final Target TARGET = new Target("", NOWHERE, NOWHERE, "none:1", "b", "c", null);
  private static final AnswerComparison JUDGE =
      new AnswerComparison(
          Map.of(
              "area",
              new RecordedAnswers(
                  Map.of("case", Map.of("5.1.0", new Answers(List.of(Map.of("code", "0"))))))),
          Map.of(),
          "");

  private static Case result(int... codes) throws InterruptedException {
    return results(Map.of("case", codes)).getFirst();
  }

  private static List<Case> results(Map<String, int[]> codes, Step... steps)
      throws InterruptedException {
    Map<String, Integer> tries = new HashMap<>();
    List<Case> results = new ArrayList<>();
    new CaseRetries(
            JUDGE,
            _ -> {},
            (cases, again, progress) -> {
              assertThat(again).isEqualTo(!tries.isEmpty());
              for (ConformanceCase each : cases) {
                int number = tries.merge(each.name(), 1, Integer::sum);
                progress.accept(
                    transcript(each, codes.getOrDefault(each.name(), new int[0])[number - 1]));
              }
            })
        .run(
            codes.keySet().stream()
                .map(
                    name -> new ConformanceCase("area", name, "A case.", List.of(), List.of(steps)))
                .toList(),
            decided -> results.add(decided.result()));
    codes.forEach((name, all) -> assertThat(tries).containsEntry(name, all.length));
    return results;
  }

  private static Transcript transcript(ConformanceCase of, int code) {
    WireCommand answer = new WireCommand(code, 1, 1, false, "", Map.of(), new byte[0], "");
    return new Transcript(
        of,
        new PassNames(TARGET, "abcdef", 0),
        List.of(
            new StepResult(
                Step.read("ask"),
                new Observation(Reaction.ANSWERED, answer),
                BodyKind.NONE,
                "",
                Timing.IN_TIME)),
        "",
        0,
        Restart.STOP);
  }

  private static Verdict verdict(Case result) {
    return new ConformanceReport("", "", "", 0, List.of(result), List.of()).verdict();
  }

  @Test
  void shouldRunACaseOnceThatIsTheSame() throws Exception {
    Case result = result(0);

    assertThat(result.comparison().outcome()).isEqualTo(CaseStatus.SAME);
    assertThat(result.comparison().tries()).isEqualTo(1);
  }

  @Test
  void shouldFailWhereEveryTryDiffers() throws Exception {
    Case result = result(1, 1, 1);

    assertThat(verdict(result)).isEqualTo(Verdict.FAIL);
    assertThat(result.comparison().note()).isEqualTo("Differed in 3 of 3 tries.");
  }

  @Test
  void shouldNotLetAnotherTryWaiveADrawnSequence() throws Exception {
    assertThat(verdict(results(Map.of("case", new int[] {1}), Step.read("sequence")).getFirst()))
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldFailWhereMostTriesDiffer() throws Exception {
    assertThat(verdict(result(1, 0, 0, 1, 1))).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldReportACaseAsFlakyWhereTheBrokerWasBusyNowAndThen() throws Exception {
    Case result = result(2, 2, 0, 0, 0);

    assertThat(verdict(result)).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.text())
        .isEqualTo(
            """
            flaky      area/case (like 5.1.0)
                A case. Differed in 2 of 5 tries.
                answer 1, code: 2, not 0\
            """);
  }

  @Test
  void shouldNotTakeACaseWithoutRecordedAnswersForDifferent() throws Exception {
    List<Case> results = results(Map.of("unknown", new int[] {1}));

    assertThat(results.getFirst().comparison().outcome()).isEqualTo(CaseStatus.UNRECORDED);
  }

  @Test
  void shouldRunOnlyUndecidedCasesAgain() throws Exception {
    assertThat(results(Map.of("case", new int[] {1, 0, 0, 0}, "unknown", new int[] {0})))
        .extracting(Case::id)
        .containsExactly("area/unknown", "area/case");
  }

  @Test
  void shouldForgiveOnlyTheCodeOfApachesOwnRaceAndOnlyNowAndThen() throws Exception {
    Step racy = Step.read(Map.of("ask", Map.of(), "raceCode", 1));

    assertThat(verdict(results(Map.of("case", new int[] {2, 1, 0, 0, 0}), racy).getFirst()))
        .isEqualTo(Verdict.UNKNOWN);

    assertThat(verdict(results(Map.of("case", new int[] {1, 0, 0, 0}), racy).getFirst()))
        .isEqualTo(Verdict.PASS);
    assertThat(verdict(results(Map.of("case", new int[] {1, 1, 1}), racy).getFirst()))
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldFailForOneWrongAnswerThatCameInTime() throws Exception {
    assertThat(verdict(result(1, 0, 0, 0))).isEqualTo(Verdict.FAIL);
    assertThat(result(1, 2, 0, 0, 0).text()).startsWith("different").contains("code: 1, not 0");
  }

  @Test
  void shouldNotFailACaseThatLostARaceWithAClockBesideAllOthers() throws Exception {
    Step pop = Step.read("pop");

    assertThat(verdict(results(Map.of("case", new int[] {1, 0, 0, 0}), pop).getFirst()))
        .isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(results(Map.of("case", new int[] {1, 0, 1, 0, 0}), pop).getFirst()))
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotExcuseAWrongAnswerBeforeTheClockHasStarted() throws Exception {
    Step[] steps = {Step.read("send"), Step.read("pop")};

    assertThat(verdict(results(Map.of("case", new int[] {1, 0, 0, 0}), steps).getFirst()))
        .isEqualTo(Verdict.FAIL);
  }
}
