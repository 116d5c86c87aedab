package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Verdict;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;
import org.ordeal.reports.ConformanceReport.Difference;

/** A report of two cases that are the same, one of them in 3 of 4 tries. */
class ConformanceReportTest {

  private static final String TRIES = "Differed in 1 of 4 tries.";
  private static final String DIFFERENCE = "answer 2, awaited: too late, not absent";

  @TempDir private Path directory;

  private static ConformanceReport report(CaseStatus outcome, String... untested) {
    Case steady =
        new Case(
            "timers",
            "level",
            "A case.",
            new Comparison(CaseStatus.SAME, List.of("5.1.0"), List.of(), "", 1, 0),
            1);
    Case other =
        new Case(
            "timers",
            "second",
            "Another case.",
            new Comparison(
                outcome,
                List.of("5.1.0"),
                List.of(new Difference(2, "awaited", "absent", "too late")),
                TRIES,
                4,
                1),
            1);
    return new ConformanceReport(
        "broker", "", "2026-01-01T00:00:00Z", 2, List.of(steady, other), List.of(untested));
  }

  @Test
  void shouldNotPassWithAFlakyCase() {
    ConformanceReport report = report(CaseStatus.FLAKY);

    assertThat(report.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(report.versions()).isEqualTo("Like 5.1.0 in 1.");
    assertThat(report.headline())
        .isEqualTo("broker answers like Apache RocketMQ in 1 of 2 cases, and is flaky in 1.");
  }

  @Test
  void shouldTellTheDifferenceOfAFlakyCaseOnThePage() throws Exception {
    Path page = report(CaseStatus.FLAKY).write(directory);

    assertThat(page).content().contains("<h2>Flaky</h2>", "timers/second", TRIES);
  }

  @Test
  void shouldTellTheDifferenceOfAFlakyCaseInXmlAsAnError() throws Exception {
    String xml =
        Files.readString(report(CaseStatus.FLAKY).write(directory).resolveSibling("junit.xml"));

    assertThat(xml)
        .contains(
            "failures=\"0\"",
            "errors=\"1\"",
            "<error message=\"Another case.\">" + TRIES,
            DIFFERENCE)
        .doesNotContain("<failure");
  }

  @Test
  void shouldTellADifferenceInXmlAsAFailure() throws Exception {
    String xml =
        Files.readString(report(CaseStatus.DIFFERENT).write(directory).resolveSibling("junit.xml"));

    assertThat(xml)
        .contains("failures=\"1\"", "<failure message=\"Another case.\">" + TRIES, DIFFERENCE)
        .doesNotContain("<error");
  }

  @Test
  void shouldSayWhatWasLeftOutOfAPass() throws Exception {
    Path page =
        report(CaseStatus.SAME, "No <disks>.")
            .map(one -> one.since(report(CaseStatus.SAME)))
            .write(directory);

    assertThat(page).content().contains("No &lt;disks&gt;.");
    assertThat(page.resolveSibling("junit.xml"))
        .content()
        .contains("tests=\"3\"", "skipped=\"1\"", "<skipped message=\"No &lt;disks&gt;.\"/>");
  }

  /** Each difference is the value's name, Apache's value and the system's. */
  @ParameterizedTest
  @CsvSource({
    "body absent none; code 0 20; message[0].body x absent; messages 2 absent, MESSAGES, 2",
    "fields.offset 0 2; fields.more absent 1, MESSAGES, 2",
    "message[0].body x y, MESSAGES, 1",
    "code 0 absent; messages 1 absent; outcome absent closed, CLIENT, 1",
    "code 0 3; messages 1 absent, CLIENT, 1",
    "code 1 0, CLIENT, 1",
    "fields.queueId 0 absent, CLIENT, 1",
    "body.lockOKMQSet[0].queueId absent 0, CLIENT, 1",
    "code 1 13; fields.TRACE_ON absent true, ERROR_CODE, 1",
    "body.mappingDetail absent null; fields.topicVersion absent 22, ADDITION, 2"
  })
  void shouldRankACaseByItsWorstDifferenceAndLeaveOutWhatFollows(
      String all, Impact impact, int shown) {
    List<Difference> differences =
        Stream.of(all.split("; "))
            .map(one -> one.split(" "))
            .map(one -> new Difference(1, one[0], one[1], one[2]))
            .toList();
    Case result =
        new Case(
            "a",
            "b",
            "",
            new Comparison(CaseStatus.DIFFERENT, List.of(), differences, "", 3, 3),
            0);

    assertThat(result.impact()).isEqualTo(impact);
    assertThat(result.essentials()).hasSize(shown);
  }
}
