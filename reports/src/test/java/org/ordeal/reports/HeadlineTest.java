package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;

final class HeadlineTest {

  @ParameterizedTest
  @EnumSource
  void shouldHaveShortWordsForEveryAnomaly(AnomalyKind kind) {
    for (long count : List.of(1L, 1_280L)) {
      Headline headline = Headline.of(kind, count, 3_307);
      assertThat(headline.what()).matches("[A-Z1][^\\[\\]{}|/]{15,75}[^. ]");
      assertThat(headline.who()).matches("[A-Z][^\\[\\]{}|/]{20,110}\\.");
    }
  }

  @Test
  void shouldAddUpLossesAndLeaveOutWhatFollowsFromThem() {
    Results results =
        results(
            Verdict.FAIL,
            Map.of("lost", 128L),
            Obligations.NONE,
            new Failure("", Map.of(AnomalyKind.TRUNCATED, 4L, AnomalyKind.LOST, 100L)),
            new Failure("", Map.of(AnomalyKind.LOST, 28L)),
            new Failure("", Map.of(AnomalyKind.DIVERGENCE, 1L)),
            new Failure("", Map.of(), List.of("n1"), null, null, null, null, FailureEvidence.NONE));
    assertThat(Headline.all(results))
        .extracting(Headline::what)
        .containsExactly(
            "128 of 3,307 acknowledged messages were lost",
            "Replicas have different messages at 1 offset",
            "n1 did not recover after the faults ended");
  }

  @Test
  void shouldTellALossOfAnUnknownRun() {
    assertThat(Headline.all(results(Verdict.UNKNOWN, Map.of("lost", 55L), Obligations.NONE)))
        .extracting(Headline::what)
        .containsExactly("This run proves nothing", "55 of 3,307 acknowledged messages were lost");
    assertThat(Headline.all(results(Verdict.UNKNOWN, Map.of(), Obligations.NONE))).hasSize(1);
  }

  @Test
  void shouldTellAPermittedLossAfterTheFailure() {
    Obligations waived =
        new Obligations(
            List.of(new Obligations.Count(Category.SEND, ObligationState.WAIVED, "lost", 5)));
    Failure failure = new Failure("", Map.of(AnomalyKind.DIVERGENCE, 1L));
    assertThat(Headline.all(results(Verdict.FAIL, Map.of("lost", 5L), waived, failure)))
        .extracting(Headline::what)
        .containsExactly(
            "Replicas have different messages at 1 offset",
            "5 of 3,307 acknowledged messages were lost, as these settings allow");
  }

  @Test
  void shouldTellWhatAPassPermitted() {
    assertThat(pass(Map.of("lost", 1L), Obligations.NONE))
        .isEqualTo("1 of 3,307 acknowledged messages was lost, as these settings allow");
    assertThat(pass(Map.of("unreadable", 2L), Obligations.NONE)).contains("cannot be read");
    var waived =
        new Obligations.Count(
            Category.OFFSET_COMMIT, ObligationState.WAIVED, "group-offset-regression", 2);
    assertThat(
            Headline.of(results(Verdict.PASS, Map.of(), new Obligations(List.of(waived)))).line())
        .startsWith("None of 3,307 acknowledged messages was lost.")
        .endsWith("A consumer group lost its committed offset 2 times, as these settings allow.");
  }

  @Test
  void shouldSayThatNothingWasLostOnlyIfEveryMessageWasSeen() {
    assertThat(pass(Map.of(), Obligations.NONE)).startsWith("None of 3,307");
    assertThat(pass(Map.of("undecided", 1L), Obligations.NONE))
        .isEqualTo("No guarantee was violated");
  }

  @Test
  void shouldSayThatAPassWithoutDatedMessagesDidNotTestTheFlushMode() {
    Results dated = results(Verdict.PASS, Map.of(), Obligations.NONE);
    var notFound = new MessageExposure(List.of(), "no message was found in the files", 0);

    assertThat(Headline.of(dated).what()).doesNotContain("flush mode");
    for (MessageExposure none : List.of(MessageExposure.NONE, notFound)) {
      assertThat(Headline.of(with(dated, Map.of(), none)).what())
          .endsWith("; the flush mode was not tested");
    }
  }

  @Test
  void shouldNameEachViolatedCheckAlsoIfALossExplainsIt() {
    Failure loss =
        new Failure(
            "",
            Map.of(
                AnomalyKind.LOST,
                9L,
                AnomalyKind.TRUNCATED,
                4L,
                AnomalyKind.VANISHED,
                7L,
                AnomalyKind.RESURRECTED,
                3L));
    Results results = results(Verdict.FAIL, Map.of("lost", 9L), Obligations.NONE, loss);
    results = failing(results, "log", Map.of("lost", 9L, "truncated", 4L));
    results = failing(results, "existence", Map.of("vanished", 7L, "resurrected", 3L));

    assertThat(Headline.all(results))
        .extracting(Headline::what)
        .containsExactly(
            Headline.of(AnomalyKind.LOST, 9, 3_307).what(),
            Headline.of(AnomalyKind.VANISHED, 7, 3_307).what(),
            Headline.of(AnomalyKind.RESURRECTED, 3, 3_307).what());
  }

  private static Results failing(Results results, String name, Map<String, Long> counts) {
    var check = new CheckResult(name, Verdict.FAIL, "", 1, 0, counts, List.of(), Map.of());
    Map<String, CheckResult> all = new HashMap<>(results.checks());
    all.put(name, check);
    return with(results, all, results.exposure());
  }

  private static String pass(Map<String, Long> counts, Obligations obligations) {
    return Headline.of(results(Verdict.PASS, counts, obligations)).what();
  }

  private static Results results(
      Verdict verdict, Map<String, Long> counts, Obligations obligations, Failure... failures) {
    Map<String, Long> all = new HashMap<>(counts);
    all.put("acknowledged", 3_307L);
    return new Results(
        verdict,
        verdict.exitCode(),
        "",
        MessageCounts.of(all),
        obligations,
        List.of(),
        List.of(failures).stream().flatMap(failure -> failure.unrecovered().stream()).toList(),
        List.of(),
        Map.of(),
        List.of(),
        List.of(failures),
        List.of(),
        List.of(),
        AckTable.NONE,
        new MessageExposure(List.of(TimeToDurable.of(1, 0, 0, new Histogram(3))), "", 1),
        DeliveryFigures.NONE,
        List.of(),
        Set.of());
  }

  private static Results with(
      Results r, Map<String, CheckResult> checks, MessageExposure exposure) {
    return new Results(
        r.verdict(),
        r.exitCode(),
        "",
        r.messages(),
        r.obligations(),
        r.proven(),
        r.unrecovered(),
        List.of(),
        checks,
        r.faults(),
        r.failures(),
        List.of(),
        List.of(),
        AckTable.NONE,
        exposure,
        DeliveryFigures.NONE,
        List.of(),
        Set.of());
  }

  @Test
  void shouldSayOfAPassThatItIsNotLinearizable() {
    Results passed = results(Verdict.PASS, Map.of(), Obligations.NONE);
    var check =
        new CheckResult(
            "linearizable-log",
            Verdict.PASS,
            "",
            1,
            0,
            Map.of(Results.STALE_READS, 3L),
            List.of(),
            Map.of());
    assertThat(Headline.of(with(passed, Map.of(check.check(), check), passed.exposure())).what())
        .endsWith("; not linearizable: 3 stale reads");
  }
}
