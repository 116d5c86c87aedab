package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.reports.summary.SummaryWriter;
import org.w3c.dom.Element;

class SummaryTest {
  @TempDir Path store;

  /** Returns a summary with a row for each status, and one run in each flush mode. */
  static Summary sample(Path store, String text, RowStatus... statuses) throws IOException {
    Path run = new SampleRun(Verdict.FAIL, 20, 60, "").write(store.resolve("a run"));
    ReportWriter.write(run, null);
    Results results = RunFiles.read(run).results();
    return new Summary(
        text,
        Verdict.PASS,
        text,
        Stream.of(statuses)
            .map(
                one ->
                    new SummaryRow(
                        "rule-" + one, text, one, text, List.of(), List.of(text), List.of(run)))
            .toList(),
        List.of(
            new SummaryRun(run, text, "ASYNC_FLUSH", "process", results),
            new SummaryRun(run, text, "SYNC_FLUSH", "container", results)),
        Stream.of(SectionStyle.values())
            .map(style -> new SummarySection(text, style, List.of(text)))
            .toList());
  }

  private Element xml(Summary summary) throws Exception {
    new SummaryWriter(summary).write(store);
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(store.resolve("junit.xml").toFile())
        .getDocumentElement();
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, 0, 0, 0",
    "PASS_WITH_HARM, 0, 0, 0",
    "NOT_RUN, 0, 1, 1",
    "UNKNOWN, 0, 1, 0",
    "FAIL, 1, 0, 0"
  })
  void shouldBeGreenInJunitOnlyIfEveryRowPassed(
      RowStatus status, int failures, int errors, int skipped) throws Exception {
    Element suite = xml(sample(store, "x", RowStatus.PASS, status));

    assertThat(
            Stream.of("failure", "error", "skipped")
                .map(tag -> suite.getElementsByTagName(tag).getLength()))
        .containsExactly(failures, errors, skipped);
    assertThat(
            Stream.of("failures", "errors", "skipped")
                .map(suite::getAttribute)
                .map(Integer::valueOf))
        .containsExactly(failures, errors, skipped);
  }

  @ParameterizedTest
  @CsvSource({"PASS, 0", "FAIL, 2"})
  void shouldFailAnAnswerInJunitOnlyWithTheSummary(RowStatus row, int failures) throws Exception {
    Element suite =
        xml(
            sample(store, "x", row)
                .withAnswers(List.of(new SummaryAnswer("Do they hold?", RowStatus.FAIL, "No.")))
                .withSettings(Map.of("dledger", List.of("flushDiskType=SYNC_FLUSH"))));

    assertThat(suite.getElementsByTagName("failure").getLength()).isEqualTo(failures);
    assertThat(suite.getAttribute("failures")).isEqualTo(String.valueOf(failures));
    for (String file : List.of("junit.xml", "index.html", "summary.md")) {
      assertThat(store.resolve(file)).content().contains("Do they hold?", "flushDiskType=SYNC");
    }
  }

  @Test
  void shouldNotPassUnfinishedOrEmpty() throws Exception {
    assertThat(xml(sample(store, "x", RowStatus.PASS).unfinished("cut")).getAttribute("errors"))
        .isEqualTo("1");
    assertThat(xml(Summary.empty("x")).getAttribute("errors")).isEqualTo("1");
  }

  @Test
  void shouldPrintFailuresFirstAndTheRuntimesLast() throws IOException {
    List<String> lines =
        new SummaryWriter(sample(store, "x", RowStatus.PASS, RowStatus.FAIL)).lines();

    assertThat(lines.get(2)).startsWith("fail").endsWith("a run/report.html]");
    assertThat(lines.get(3)).startsWith("pass");
    assertThat(lines.getLast()).contains("as processes");
    assertThat(lines.get(lines.size() - 2)).contains("in containers");
  }

  @Test
  void shouldTakeHostileStringsForTextInEveryFormat() throws Exception {
    xml(sample(store, ReportPageTest.HOSTILE + "\n# a | [b](c)", RowStatus.values()));

    assertThat(store.resolve("index.html"))
        .content()
        .contains("href=\"./a%20run/report.html\"")
        .doesNotContain("<img", "<script", "<style", " style=\"");
    assertThat(store.resolve("summary.md"))
        .content()
        .contains("(<./a%20run/report.html>)")
        .doesNotContain("\n# a", "a | ", "[b]")
        .doesNotContainPattern("[^\\\\]<(img|script)");
  }

  @Test
  void shouldPutEachMessageIntoOneBar() throws IOException {
    Summary summary = sample(store, "x", RowStatus.PASS);
    String page = Files.readString(new SummaryWriter(summary).write(store));

    long inBars =
        Pattern.compile("<title>SYNC_FLUSH: ([\\d,]+) of")
            .matcher(page.substring(page.indexOf("Exposure: OK")))
            .results()
            .mapToLong(bar -> Long.parseLong(bar.group(1).replace(",", "")))
            .sum();
    assertThat(inBars)
        .isEqualTo(
            summary.runs().getFirst().results().exposure().oneCopy().orElseThrow().messages());
  }

  @Test
  void shouldDrawAGridOfRowsThatRepeatForSeveralClusters() throws IOException {
    List<SummaryRow> cells =
        Stream.of("single", "dledger")
            .flatMap(
                cluster ->
                    Stream.of("kill", "pause@a=1")
                        .map(
                            fault ->
                                new SummaryRow(
                                    fault,
                                    cluster,
                                    RowStatus.PASS,
                                    "",
                                    List.of(),
                                    List.of(),
                                    List.of())))
            .toList();

    assertThat(
            new SummaryWriter(new Summary("", Verdict.PASS, "", cells, List.of(), List.of()))
                .write(store))
        .content()
        .contains("\"#row-0\"", "\"#row-3\"");
  }
}
