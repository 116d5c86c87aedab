package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.html.Templates;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Timeout(300)
final class ReportPageTest {
  static final String HOSTILE =
      "</script></title></style><img src=x onerror=alert(1)>\"'`]]>&amp;\u2028\u2029\u202e\u0007{{";

  @TempDir Path scratch;

  @SuppressWarnings("NullAway.Init") // JUnit sets the directory
  ReportPageTest() {}

  /** Replaces AssertJ's containsSubsequence, which takes seconds on a page of this size. */
  private static String inOrder(String... parts) {
    return "(?s)" + String.join(".*?", Arrays.stream(parts).map(Pattern::quote).toList());
  }

  private static String page(Path run) throws IOException {
    return Files.readString(ReportWriter.write(run, null));
  }

  @ParameterizedTest
  @EnumSource
  void shouldTellVerdictAndReasonFirst(Verdict verdict) throws Exception {
    SampleRun sample = SampleRun.of(verdict);
    String page = page(sample.write(scratch.resolve("run")));
    assertThat(page)
        .contains(
            switch (verdict) {
              case PASS -> "acknowledged messages was lost; the flush mode was not tested</h1>";
              case FAIL -> "acknowledged messages were lost</h1>";
              case UNKNOWN -> "This run proves nothing";
            })
        .contains(sample.results().reason().replace("'", "&#39;").replace(">", "&gt;"));
  }

  @Test
  void shouldShowTheRecoveryApartFromTheLengthOfAFault() throws Exception {
    SampleRun sample = new SampleRun(Verdict.PASS, 1, 60, "");
    Path run = sample.write(scratch.resolve("run"));
    ObjectNode results = SampleRun.JSON.valueToTree(sample.results());
    ObjectNode fault = results.withObject("/faults/1").put("endNanos", 57_200_000_000L);
    fault
        .withArray("evidence")
        .addPOJO(new Evidence(35_800_000_000L, "n1", "healing", Fact.HEALING));
    SampleRun.JSON.writeValue(run.resolve("results.json").toFile(), results);

    assertThat(page(run))
        .containsPattern("34[.0]* s until 35.8\\d* s; recovery until 57.2")
        .containsOnlyOnce("recovery until")
        .containsOnlyOnce("recovery from partition");
  }

  @Test
  void shouldShowRatesLatenciesFaultsRolesOutagesAndAnomalies() throws Exception {
    String page = page(SampleRun.of(Verdict.FAIL).write(scratch.resolve("run")));
    assertThat(page)
        .contains("master \u00b7 term 2")
        .containsPattern(
            inOrder(
                "</h1>",
                "kill on n0",
                "n0 is master",
                "class=\"mark\"",
                "id=\"charts\"",
                "class=\"tiles\""))
        .contains("Exposure on one disk by percentile", "250 ms")
        .contains("outages per queue", "whole cluster", "class=\"outage\"")
        .contains("writes resumed after", "acknowledged message m-17-8201 at offset 1404")
        .containsPattern("20[^<]* to 21[^<]*: acknowledged, lost later")
        .contains(
            "(cold JVMs)",
            "Fault 1: kill of n0",
            "Fault 2: partition",
            "during faults",
            "only successful operations")
        .contains("process 4711 is gone, exit code 137")
        .contains("was acknowledged at offset 1404", "[1404,&quot;m-17-8201&quot;]")
        .contains("class=\"operation failing\"", "Never came back")
        .contains(
            "matches no known finding",
            "Just before, one of these was the case",
            "the log has 43 entries; of the open")
        .doesNotContain("could not be read");
  }

  @Test
  void shouldLinkOnlyFilesThatExist() throws Exception {
    Path run = new SampleRun(Verdict.PASS, 5, 60, "").write(scratch.resolve("run"));
    Files.delete(run.resolve("latency.hlog"));
    Files.createDirectories(run.resolve("nodes"));
    assertThat(page(run))
        .contains("href=\"./results.json\"", "href=\"./history.jsonl\"", "href=\"./nodes/\"")
        .doesNotContain("latency.hlog");
  }

  @Test
  void shouldSayWhatToDoAboutAKnownDefect() throws Exception {
    Path run = new SampleRun(Verdict.FAIL, 5, 60, "").write(scratch.resolve("run"));
    Path file = run.resolve("results.json");
    JsonNode results = SampleRun.JSON.readTree(file.toFile());
    var known = new DefectMatch("two-masters", "It has two masters", "Upgrade.", Map.of());
    results.get("failures").forEach(one -> ((ObjectNode) one).putPOJO("known", known));
    SampleRun.JSON.writeValue(file.toFile(), results);
    assertThat(page(run))
        .containsPattern(inOrder("It has two masters", "two-masters", "Upgrade.", "</header>"))
        .doesNotContain("matches no known finding");
  }

  @Test
  void shouldFoldCountersThatAreZero() throws Exception {
    assertThat(page(new SampleRun(Verdict.PASS, 5, 60, "").write(scratch.resolve("pass"))))
        .containsPattern(inOrder(">Duplicated<", "<summary>Zero:", ">Lost<"));
    assertThat(page(new SampleRun(Verdict.FAIL, 5, 60, "").write(scratch.resolve("fail"))))
        .containsPattern(inOrder(">Lost<", "<summary>Zero:"));
  }

  @Test
  void shouldLinkNowhereElse() throws Exception {
    String page =
        Templates.fill(
            "reports/files.html",
            Map.of(
                "title", "\ud800", "names", List.of("javascript:alert(1)//\"x", "//elsewhere/x")));

    assertThat(page)
        .contains("href=\"./javascript:", "<title>\\ud800")
        .doesNotContainPattern("href=\"(?!#|data:|\\.\\.?/)");
  }

  @Test
  void shouldSayWhenAFaultLeftNoEvidence() throws Exception {
    String page = page(SampleRun.of(Verdict.UNKNOWN).write(scratch.resolve("run")));
    assertThat(page)
        .contains("no evidence")
        .contains("There is no evidence that this fault was active.")
        .contains("span fault unproven");
  }

  @Test
  void shouldNeedNothingFromElsewhere() throws Exception {
    String page = page(SampleRun.of(Verdict.FAIL).write(scratch.resolve("run")));
    assertThat(page).contains("default-src 'none'");
    assertThat(page).doesNotContainPattern(Pattern.compile("(?:src|href)=\"(?!#|data:|\\./)"));
    assertThat(page.replace("/*! https://github.com/leeoniya/uPlot", ""))
        .doesNotContain("http://", "https://", "@import", "url(");
    assertThat(page).doesNotContainPattern(" style=\"").doesNotContainPattern(" on[a-z]+=\"");
  }

  @ParameterizedTest
  @EnumSource
  void shouldEscapeHostileStringsWhereverTheyStand(Verdict verdict) throws Exception {
    SampleRun sample = new SampleRun(verdict, 20, 60, HOSTILE);
    String page = page(SampleEvidence.write(sample, 1, scratch.resolve("run")));
    assertThat(page).doesNotContain("<img", "\u2028", "\u2029", "\u202e", "\u0007");
    assertThat(page).contains("&lt;img src=x onerror=alert(1)&gt;");
    assertThat(Pattern.compile("<script").matcher(page).results().count()).isEqualTo(2);
    assertThat(Pattern.compile("</script").matcher(page).results().count()).isEqualTo(2);
    assertThat(Pattern.compile("</style").matcher(page).results().count()).isEqualTo(1);
  }

  @Test
  void shouldStaySmallForALongHistory() throws Exception {
    // One byte for each of the 48,000 further events would show.
    String few = page(new SampleRun(Verdict.FAIL, 100, 60, "").write(scratch.resolve("few")));
    String many = page(new SampleRun(Verdict.FAIL, 500, 60, "").write(scratch.resolve("many")));
    assertThat(many.length()).isLessThan(300_000).isLessThan(few.length() + 20_000);
  }

  @Test
  void shouldReportWhatIsKnownOfARunThatWasCutShort() throws Exception {
    Path run = SampleRun.of(Verdict.UNKNOWN).write(scratch.resolve("run"));
    Files.delete(run.resolve("latency.hlog"));
    Files.delete(run.resolve("history.jsonl"));
    assertThat(page(run)).contains("This run left no history.");
    Files.writeString(run.resolve("history.jsonl"), "{\"index\":0,\"time\":5,\"pro\nxx\n");
    Files.writeString(run.resolve("latency.hlog"), "rubbish,1,2\n");
    assertThat(page(run)).contains("The history could not be read to its end");
    Files.delete(run.resolve("results.json"));
    assertThatThrownBy(() -> ReportWriter.write(run, null))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("results.json");
    Files.writeString(run.resolve("results.json"), "{\"verdict\":");
    assertThatThrownBy(() -> ReportWriter.write(run, null))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("corrupt");
  }

  @Test
  void shouldNameEveryLostMessageAndDrawTheLaneToTheLast() throws Exception {
    Path run = new SampleRun(Verdict.FAIL, 5, 60, "").write(scratch.resolve("run"));
    assertThat(page(run)).contains("m-17-8203").doesNotContain("lost.txt");

    List<Anomaly> lost = IntStream.range(0, 150).mapToObj(ReportPageTest::loss).toList();
    List<Anomaly> twice = Stream.concat(lost.reversed().stream(), lost.stream()).toList();
    LostMessages.of(RunFiles.read(run).results(), twice, History.of(Collections.emptyIterator()))
        .write(run);

    assertThat(Files.readAllLines(run.resolve("lost.txt")))
        .hasSize(151)
        .endsWith("m 149\tlost\torders-3\t149\tn0\t24.900000\t-");
    assertThat(page(run))
        .contains("href=\"./lost.txt\"", "all 150 lines", "10.000 s to 24.900 s: acknowledged");
  }

  private static Anomaly loss(int number) {
    String id = "m\t" + number;
    long nanos = 10_000_000_000L + number * 100_000_000L;
    Operation answer =
        new Operation(
            0,
            nanos,
            1,
            OperationType.OK,
            "send",
            List.of((long) number, id),
            "orders-3",
            "n0",
            null);
    return new Anomaly(AnomalyKind.LOST, "orders-3", "", List.of(answer), AnomalyDetails.of(id));
  }

  @Test
  void shouldGiveACommandThatNamesOnlyWhatExists() throws Exception {
    Path run = new SampleRun(Verdict.FAIL, 5, 60, "").write(scratch.resolve("a run"));
    assertThat(page(run)).containsPattern("--spec <span[^>]*>&#39;[^<]*/a run&#39;</span>");

    Files.move(run.resolve("executed.json"), run.resolve("spec.json"));
    assertThat(page(run)).contains("/a run/spec.json&#39;</span>");

    Files.delete(run.resolve("spec.json"));
    assertThat(page(run)).doesNotContain("ordeal run --spec");
  }

  @Test
  void shouldLinkBackOnlyToASummaryThatExists() throws Exception {
    Path run = new SampleRun(Verdict.PASS, 5, 60, "").write(scratch.resolve("store/log/1"));
    assertThat(page(run)).doesNotContain("Back to the summary");

    new SummaryWriter(Summary.empty("gate")).write(scratch.resolve("store"));
    assertThat(page(run)).contains("href=\"../../index.html\">Back to the summary");
  }

  @Test
  void shouldShowNoSpeedOfASimulatedRun() throws Exception {
    SampleRun sample = new SampleRun(Verdict.PASS, 5, 60, "");
    Path run = sample.write(scratch.resolve("run"));
    assertThat(page(run)).contains("Latency of send", "Repeats and waits", "\"p99\":");

    new RunDirectory(run).write(sample.info(Flush.SYNC, "simulation"));
    assertThat(page(run))
        .contains("Pass \u00b7 simulated")
        .doesNotContain("Latency of send", "Repeats and waits", "\"p99\":", "cold JVMs");
  }

  @Test
  void shouldFindRunsAtAnyDepthOnceEach() throws Exception {
    SampleRun failed = new SampleRun(Verdict.FAIL, 1, 60, "");
    Path store = scratch.resolve("store");
    Path flat = failed.write(store.resolve("copied"));
    failed.write(store.resolve("a/b/c/deep"));
    Files.createSymbolicLink(store.resolve("latest"), flat);

    assertThat(StoreIndex.page(store))
        .contains("2 runs: 2 failed", "./copied/report.html", "./a/b/c/deep/report.html");
    assertThat(StoreIndex.page(flat)).contains("1 run: 1 failed");
  }

  @Test
  void shouldIndexAStore() throws Exception {
    for (Verdict verdict : Verdict.values()) {
      Path run =
          new SampleRun(verdict, 5, 60, HOSTILE).write(scratch.resolve("store/w x/" + verdict));
      ReportWriter.write(run, null);
    }
    Files.createDirectories(scratch.resolve("store/w x/cut"));
    Files.writeString(scratch.resolve("store/w x/cut/run.json"), "{}");
    Files.createDirectories(scratch.resolve("store/matrix"));
    Files.writeString(scratch.resolve("store/matrix/index.html"), "");
    Files.writeString(scratch.resolve("store/matrix/summary.css"), "");
    String page = StoreIndex.page(scratch.resolve("store"));
    assertThat(page)
        .contains("4 runs: 1 failed, 1 unknown, 1 passed, 1 without results.")
        .contains("Summaries: ", "href=\"./matrix/index.html\"")
        .contains("no results", "href=\"./w%20x/FAIL/report.html\"")
        .doesNotContain("<img", "\u2028");
  }
}
