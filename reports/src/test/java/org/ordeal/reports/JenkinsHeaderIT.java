package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.reports.summary.SummaryWriter;
import tools.jackson.databind.node.ObjectNode;

/** Reads pages in Chromium under the header that Jenkins gives archived files by default. */
@Timeout(400)
final class JenkinsHeaderIT {
  private static final String HEADER =
      "sandbox allow-same-origin; default-src 'none'; img-src 'self'; style-src 'self';";

  @TempDir Path scratch;

  @Test
  void shouldShowTheWholeSummary() throws Exception {
    String output =
        inspect(
            "index.html",
            1280,
            """
        [getComputedStyle(find("header")).borderTopWidth, page.querySelectorAll(".rows .badge").length,
         [...page.querySelectorAll(".bars g, .curves polyline")]
           .filter(one => one.getBoundingClientRect().width > 10).length]
        """);

    // In both modes: bars for no fault, two faults and exposure; curves for the first and the last.
    assertThat(output).contains("seen 6px,%d,12.".formatted(RowStatus.values().length));
    assertThat(Chromium.console(output)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void shouldHaveTheWholeAnswerOfASummaryOnTheFirstScreen(int width) throws Exception {
    assertThat(
            inspect(
                "index.html", width, "[shown('h1'), shown('.answer'), facts(), fits(), whole()]"))
        .contains(
            "seen true,true,Lost,Linearizable,Latency,Settings,Not tested,Knossos,Runs,true,true.");
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void shouldHaveTheWholeAnswerOfARunOnTheFirstScreen(int width) throws Exception {
    String output =
        inspect(
            "a%20run/report.html",
            width,
            "[page.styleSheets.length, shown('h1'), facts(), shown('#repeat'), shown('noscript p')]");

    assertThat(output).contains("seen 0,true,Lost,Settings,Not tested,Knossos,true,true.");
  }

  /** Returns a summary with texts as long as those of a real gate. */
  static Summary gate(Path store) throws IOException {
    Summary rows = SummaryTest.sample(store, "dledger", RowStatus.values());
    List<String> untested =
        List.of(
            "controller mode, master and slave, more than one group",
            "clock-skew, disk-full, disk-loss, failed syncs, damaged files, rolling upgrades",
            "transactions, timers, POP consumers, gRPC clients, access control and TLS",
            "the faults " + "one-of-many, ".repeat(80));
    ObjectNode stale = SampleRun.JSON.valueToTree(rows.runs().getFirst().results());
    ObjectNode check = stale.withObject("/checks/linearizability").put("check", "linearizable-log");
    check.withObject("/counts").put(Results.STALE_READS, 11);
    Results results = SampleRun.JSON.treeToValue(stale, Results.class);
    Path run = rows.runs().getFirst().directory();
    return new Summary(
            "policy chaos on Apache RocketMQ 5.5.1",
            Verdict.FAIL,
            "The gate is closed: 1 of 8 guarantees is broken.",
            rows.rows(),
            List.of(
                new SummaryRun(run, "dledger", "ASYNC_FLUSH", "process", results),
                rows.runs().getLast()),
            List.of(new SummarySection("Not tested", SectionStyle.NOT_TESTED, untested)))
        .withAnswers(
            List.of(
                new SummaryAnswer(
                    "Which guarantees hold?",
                    RowStatus.FAIL,
                    "7 of 8. A power loss of all brokers loses messages with SYNC_FLUSH."),
                new SummaryAnswer(
                    "Is the build worse than its baseline?",
                    RowStatus.PASS,
                    "No. The baseline 5.5.1 shows the same loss about as often.")))
        .withSettings(
            Map.of(
                "dledger",
                List.of(
                    "flushDiskType=SYNC_FLUSH", "enableDLegerCommitLog=true", "inSyncReplicas=1")))
        .withKnossos(
            Collections.nCopies(
                3, "Knossos did not run, so only one engine checked linearizability."));
  }

  /** The header forbids scripts, so a page without it looks into a frame of the same origin. */
  private String inspect(String page, int width, String expression) throws Exception {
    Path store = scratch.resolve("store");
    new SummaryWriter(gate(store)).write(store);
    Files.writeString(
        scratch.resolve("probe.html"),
        """
        <!doctype html><link rel="icon" href="data:,">
        <iframe src="store/%s" width="%d" height="700"></iframe>
        <script>onload = () => {
          const page = frames[0].document, find = what => page.querySelector(what);
          const box = what => find(what).getBoundingClientRect();
          const shown = what => box(what).height > 0 && box(what).bottom < 700;
          const facts = () => [...page.querySelectorAll(".key-facts > div")]
            .filter(one => one.getBoundingClientRect().bottom < 700).map(one => one.firstChild.innerText);
          const fits = () => page.documentElement.scrollWidth <= page.documentElement.clientWidth;
          const whole = () => [...page.querySelectorAll(".key-facts dd")]
            .every(fact => fact.scrollHeight <= fact.clientHeight + 1 && !/(…|\\.\\.\\.)/.test(fact.innerText));
          document.title = "seen " + %s + ".";
        }</script>
        """
            .formatted(page, width, expression));
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            SimpleFileServer.createFileHandler(scratch));
    server
        .createContext("/store/", SimpleFileServer.createFileHandler(store))
        .getFilters()
        .add(
            Filter.beforeHandler(
                "Jenkins",
                call -> call.getResponseHeaders().set("Content-Security-Policy", HEADER)));
    server.start();
    try {
      return Chromium.run(
          scratch,
          URI.create("http://127.0.0.1:%d/probe.html".formatted(server.getAddress().getPort())),
          "--dump-dom");
    } finally {
      server.stop(0);
    }
  }
}
