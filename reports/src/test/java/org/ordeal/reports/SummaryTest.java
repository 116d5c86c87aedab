package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.WarmUpFigures;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.reports.summary.SummaryWriter;
import org.w3c.dom.Element;
import tools.jackson.databind.node.ObjectNode;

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
    "RARE, 0, 0, 1",
    "INHERITED, 0, 0, 1",
    "ACCEPTED, 0, 0, 1",
    "NOT_RUN, 0, 1, 1",
    "SKIPPED, 0, 0, 1",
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

  /** The Maven plugin takes a report in which everything is skipped for no pass. */
  @ParameterizedTest
  @CsvSource({
    "NOT_RUN, UNKNOWN, 3, 2",
    "ACCEPTED, FAIL, 3, 2",
    "PASS, RARE, 2, 1",
    "PASS, PASS, 2, 0"
  })
  void shouldSkipAnAnswerInJunitThatNeitherPassesNorFails(
      RowStatus row, RowStatus answer, int tests, int skipped) throws Exception {
    Element suite = xml(plain(row).withAnswers(List.of(new SummaryAnswer("Hold?", answer, "So."))));

    assertThat(suite.getElementsByTagName("testcase").getLength()).isEqualTo(tests);
    assertThat(suite.getElementsByTagName("skipped").getLength()).isEqualTo(skipped);
    assertThat(suite.getAttribute("tests")).isEqualTo(String.valueOf(tests));
    assertThat(suite.getAttribute("skipped")).isEqualTo(String.valueOf(skipped));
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

  private SummaryRun run(String name, Flush flush, UnaryOperator<RunInfo> change, int faults)
      throws IOException {
    SampleRun sample = new SampleRun(Verdict.PASS, 1, 60, "");
    RunDirectory run = new RunDirectory(sample.write(store.resolve(name)));
    RunInfo info = change.apply(sample.info(flush, "process"));
    run.write(info);
    ObjectNode results = SampleRun.JSON.valueToTree(sample.results());
    if (faults < 2) {
      results.withArray("faults").remove(1);
    }
    SampleRun.JSON.writeValue(run.results().toFile(), results);
    return new SummaryRun(
        run.path(), "dledger", flush.property(), info.runtime(), run.readResults());
  }

  private static SummaryWriter writer(SummaryRun... runs) {
    return new SummaryWriter(
        new Summary("", Verdict.PASS, "", List.of(), List.of(runs), List.of()));
  }

  private static List<String> latencyHeadings(SummaryWriter writer) {
    return writer.lines().stream()
        .filter(line -> line.startsWith("median"))
        .map(line -> line.replaceAll(".*maximum +| +(?= )", ""))
        .toList();
  }

  @Test
  void shouldGiveEachFaultItsHistogramInBothModes() throws IOException {
    SummaryWriter writer =
        writer(run("a", Flush.ASYNC, info -> info, 2), run("s", Flush.SYNC, info -> info, 2));

    assertThat(latencyHeadings(writer)).containsExactly("SYNC_FLUSH ASYNC_FLUSH");
    assertThat(writer.lines())
        .anyMatch(line -> line.matches("kill:\\w+( +\\S+ ms / \\S+ s / \\S+ s; outage: 2.1 s){2}"));
    assertThat(writer.write(store))
        .content()
        .contains("Latency, no fault (cold)", "Latency, kill:", "Latency, partition:")
        .containsPattern("median [^<]* with SYNC_FLUSH, [^<]* with ASYNC_FLUSH .cold JVMs.");
  }

  @Test
  void shouldPutOnlyLikeRunsSideBySide() throws IOException {
    SummaryRun sync = run("sync", Flush.SYNC, info -> info, 2);
    SummaryRun otherFaults = run("faults", Flush.ASYNC, info -> info, 1);
    SummaryRun otherRate =
        run("rate", Flush.ASYNC, info -> info.with(info.spec().withRate(9), info.criteria()), 2);
    SummaryRun warm =
        run("warm", Flush.ASYNC, info -> info.warmed(new WarmUpFigures(9_000, 500)), 2);

    for (SummaryRun unlike : List.of(otherFaults, otherRate, warm)) {
      assertThat(latencyHeadings(writer(sync, unlike)))
          .containsExactlyInAnyOrder("SYNC_FLUSH", "ASYNC_FLUSH");
    }
    SummaryRun twin = run("twin", Flush.ASYNC, info -> info, 2);
    assertThat(latencyHeadings(writer(sync, otherFaults, twin)))
        .containsExactly("SYNC_FLUSH ASYNC_FLUSH", "ASYNC_FLUSH");
  }

  @Test
  void shouldGiveEachGroupOfLatenciesItsOwnHeadingAndLinks() throws IOException {
    SummaryRun plain = run("plain", Flush.SYNC, info -> info, 2);
    SummaryRun boxed =
        run(
            "boxed",
            Flush.SYNC,
            _ -> new SampleRun(Verdict.PASS, 1, 60, "").info(Flush.SYNC, "container"),
            2);
    SummaryRun kill = run("kill", Flush.ASYNC, info -> info, 1);
    SummaryWriter writer = writer(plain, boxed, kill);

    assertThat(writer.lines())
        .filteredOn(line -> line.startsWith("Latency ("))
        .map(line -> line.replaceFirst(".*cold JVMs; ", ""))
        .containsExactly(
            "as processes, not in containers; under kill, partition):",
            "as processes, not in containers; under kill):",
            "in containers, started by Testcontainers):");
    assertThat(writer.write(store))
        .content()
        .contains(
            "\"./plain\">run 1 (SYNC_FLUSH)",
            "\"./boxed\">run 1 (SYNC_FLUSH)",
            "\"./kill\">run 1 (ASYNC_FLUSH)");
  }

  @Test
  void shouldPutAdviceAndACommandBesideAFailedRowAndACauseBesideAGreenOne() throws IOException {
    Summary summary = sample(store, "x", RowStatus.FAIL, RowStatus.PASS, RowStatus.INHERITED);
    Files.writeString(store.resolve("a run/executed.json"), "{}");
    new SummaryWriter(summary).write(store);

    for (String file : List.of("index.html", "summary.md")) {
      assertThat(store.resolve(file))
          .content()
          .containsPattern(
              "(?s)FAIL.*What to do.*Repeat it: ordeal run [^<]*spec [^<]*a run.*run 1 .*fail"
                  + ".*INHERITED.*PASS.*Run 1 failed, [^<]*: 3 of 35,241 acknowledged")
          .containsOnlyOnce("Repeat it")
          .containsOnlyOnce("Run 1 failed");
    }
  }

  @Test
  void shouldSayEachThingOfTheFirstScreenOnceAndWhole() throws IOException {
    String page = Files.readString(new SummaryWriter(JenkinsHeaderIT.gate(store)).write(store));
    String header = page.substring(0, page.indexOf("</header>"));

    assertThat(page).containsOnlyOnce("Knossos did not run").containsOnlyOnce("inSyncReplicas=1");
    assertThat(header)
        .contains("rolling upgrades; and 2 more below", "ASYNC_FLUSH: no, 11 stale reads")
        .doesNotContain("2 pass", "transactions");
    assertThat(page).contains("2 pass", "access control and TLS");
  }

  @Test
  void shouldShowNoLatencyOfARunThatOnlyHoldsTheBroker() throws IOException {
    SummaryRun run = run("holds", Flush.SYNC, info -> info, 1);
    ObjectNode results = SampleRun.JSON.valueToTree(run.results());
    results.withObject("/faults/0/traits").putArray("effects").add("tests-acknowledgements");
    Results held = SampleRun.JSON.treeToValue(results, Results.class);

    assertThat(latencyHeadings(writer(run))).hasSize(1);
    assertThat(latencyHeadings(writer(new SummaryRun(run.directory(), "", "", "process", held))))
        .isEmpty();
  }

  @Test
  void shouldNameTheGuaranteesThatNoRunHasTested() throws IOException {
    SummaryRun first = tested("first", GuaranteeKind.STORED);
    SummaryRun second = tested("second", GuaranteeKind.SYNCED);

    assertThat(writer(first, second).lines()).contains("Not tested: the expiry of old files");
    assertThat(ReportWriter.page(first.directory()))
        .contains("the flush mode; the expiry of old files; speed", "nothing was there to test");
  }

  private SummaryRun tested(String name, GuaranteeKind tested) throws IOException {
    RunDirectory run = new RunDirectory(run(name, Flush.SYNC, info -> info, 2).directory());
    ObjectNode results = SampleRun.JSON.valueToTree(run.readResults());
    results.putPOJO(
        "guarantees",
        Stream.of(GuaranteeKind.STORED, GuaranteeKind.SYNCED, GuaranteeKind.EXPIRY)
            .map(
                kind ->
                    new GuaranteeStatus(kind, kind == tested, false, "nothing was there to test"))
            .toList());
    SampleRun.JSON.writeValue(run.results().toFile(), results);
    return new SummaryRun(run.path(), "dledger", "SYNC_FLUSH", "process", run.readResults());
  }

  @Test
  void shouldKeepSimulatedRunsApartAndShowNoLatencyOfThem() throws IOException {
    SummaryRun real = run("sync", Flush.SYNC, info -> info, 2);
    SummaryWriter writer =
        writer(
            new SummaryRun(
                real.directory(), "dledger", "SYNC_FLUSH", "simulation", real.results()));

    assertThat(latencyHeadings(writer)).isEmpty();
    assertThat(writer.write(store))
        .content()
        .contains("dledger, simulated", "SYNC_FLUSH, simulated: 0 of 35,241")
        .doesNotContain("Latency, no fault", "median");
  }

  @Test
  void shouldNeverShowAnInheritedLossAsGreen() throws IOException {
    assertThat(new SummaryWriter(plain(RowStatus.INHERITED)).write(store))
        .content()
        .contains("compact loss", "1 inherited");
    assertThat(new SummaryWriter(plain(RowStatus.PASS)).write(store))
        .content()
        .contains("compact good");
  }

  private static Summary plain(RowStatus status) {
    SummaryRow row = new SummaryRow("kill", "", status, "", List.of(), List.of(), List.of());
    return new Summary("", Verdict.PASS, "", List.of(row), List.of(), List.of());
  }

  @Test
  void shouldPutEachMessageIntoOneBar() throws IOException {
    Summary summary = sample(store, "x", RowStatus.PASS);
    String page = Files.readString(new SummaryWriter(summary).write(store));

    long inBars =
        Pattern.compile("<title>SYNC_FLUSH: ([\\d,]+) of")
            .matcher(
                page.substring(page.indexOf("Exposure: OK"), page.indexOf("Latency, no fault")))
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
