package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Templates;
import tools.jackson.databind.JsonNode;

/** Loads pages in a real browser: what its console says, what its script does, what one sees. */
@Timeout(400)
final class ReportInChromiumIT {
  @TempDir Path scratch;

  @SuppressWarnings("NullAway.Init") // JUnit sets the directory
  ReportInChromiumIT() {}

  @Test
  void shouldRunUnderItsOwnPolicyWithoutAComplaint() throws Exception {
    Path page = ReportWriter.write(SampleRun.of(Verdict.FAIL).write(scratch.resolve("run")), null);
    String output = Chromium.run(scratch, page, "--dump-dom");
    assertThat(Chromium.console(output)).isEmpty();
    assertThat(output).contains("<html lang=\"en\" class=\"scripted\">");
  }

  @Test
  void shouldTakeHostileStringsForText() throws Exception {
    SampleRun hostile = new SampleRun(Verdict.FAIL, 20, 60, ReportPageTest.HOSTILE);
    Path page = ReportWriter.write(SampleEvidence.write(hostile, 1, scratch.resolve("run")), null);
    String output = Chromium.run(scratch, page, "--dump-dom", "--window-size=1366,1600");
    assertThat(Chromium.console(output)).isEmpty();
    assertThat(output)
        .contains("class=\"scripted\"", "skipped the sync&lt;/script")
        .doesNotContain("<img");
  }

  @Test
  void shouldZoomSelectAnAnomalyAndFindItsLogLine() throws Exception {
    Path run =
        SampleEvidence.write(new SampleRun(Verdict.FAIL, 20, 60, ""), 10, scratch.resolve("run"));
    JsonNode seen =
        play(
            ReportWriter.write(run, null),
            1366,
            """
        const strip = find(".strip").getBoundingClientRect();
        const point = (type, at) => find(".strip").dispatchEvent(new PointerEvent(type,
          {bubbles: true, clientX: strip.left + strip.width * timeline.share(at)}));
        const picture = find("#charts canvas").toDataURL();
        point("pointerdown", 45);
        point("pointerup", 45);
        seen.elsewhere = text("#evidence");
        point("pointerdown", 10);
        point("pointermove", 20);
        point("pointerup", 20);
        await null; // uPlot draws in a microtask.
        seen.zoom = [Math.round(find("#tracks").dataset.from), Math.round(find("#tracks").dataset.to),
          Math.round(parseFloat(find("a.mark").style.left)), picture !== find("#charts canvas").toDataURL()].join();
        find("a.mark").click();
        seen.anomaly = text("#inspector");
        seen.tracks = find("#tracks").textContent;
        find("#filter").value = "SKIPPED -dispatched";
        find("#filter").dispatchEvent(new Event("input", {bubbles: true}));
        seen.filtered = text("#evidence");
        find("#filter").value = "";
        for (const tab of ["replicas", "threads"]) {
          find(`button[data-tab=${tab}]`).click();
          seen[tab] = text("#evidence");
        }
        seen.sections = text("#sections");
        """);
    String line = "15.137 n0 console.log WARN skipped the sync";
    assertThat(seen.path("elsewhere").asString())
        .contains("45.001 n2 store.log")
        .doesNotContain(line);
    assertThat(seen.path("zoom").asString()).isEqualTo("10,20,51,true");
    assertThat(seen.path("anomaly").asString())
        .contains(
            "acknowledged message m-17-8201 at offset 1404",
            line,
            "15.101 n1 store.log",
            "RemotingTimeoutException");
    assertThat(seen.path("filtered").asString()).contains(line).doesNotContain("store.log");
    assertThat(seen.path("tracks").asString())
        .contains("load paused", "send per second", "send latency", "n1 4 kB", "processor use")
        .doesNotContain("review", "drain per");
    assertThat(seen.path("replicas").asString())
        .contains(
            "1404 m-17-8201 by n0 at 15.141 s not read m-17-8201 at 26.000 s another nothing (next offset 1400)");
    assertThat(seen.path("threads").asString())
        .contains("n0 at 50.000 s", "BLOCKED Flusher in Store.flush");
    assertThat(seen.path("sections").asString()).contains("Timeline", "Anomalies", "Setting");
  }

  @Test
  void shouldFitANarrowScreenFollowKeysAndExplainBars() throws Exception {
    Path run = new SampleRun(Verdict.FAIL, 20, 60, "").write(scratch.resolve("run"));
    JsonNode seen =
        play(
            ReportWriter.write(run, null),
            500,
            """
        find("#tracks").dispatchEvent(new KeyboardEvent("keydown", {key: "ArrowRight"}));
        seen.moment = text("#moment");
        find(".operation.failing").dispatchEvent(new Event("focus"));
        seen.note = find(".picture-note").textContent;
        const bar = find(".operation rect").outerHTML;
        find("button.scale").click();
        seen.moved = bar !== find(".operation rect").outerHTML;
        seen.fits = document.documentElement.scrollWidth <= document.documentElement.clientWidth;
        """);
    assertThat(seen.toString())
        .contains("15.7", "#20 process 4: read 42", "moved\":true", "fits\":true");
  }

  @Test
  void shouldKeepItsStateInTheAddress() throws Exception {
    Path run =
        SampleEvidence.write(new SampleRun(Verdict.FAIL, 20, 60, ""), 1, scratch.resolve("run"));
    JsonNode seen =
        play(
            ReportWriter.write(run, null),
            "?view=10-20&at=15.141&tab=logs&filter=skipped&node=n0#anomaly-3",
            1366,
            """
        await new Promise(loaded => addEventListener("load", loaded));
        seen.restored = [find("#tracks").dataset.from, find("#tracks").dataset.to, text("#moment"),
          find("#filter").value, find("#node").value, find("#anomaly-3").open].join();
        find("#zoom-out").click();
        find("button[data-tab=threads]").click();
        await new Promise(later => setTimeout(later, 500));
        seen.address = location.search + location.hash;
        """);
    assertThat(seen.path("restored").asString()).isEqualTo("10,20,15.141 s,skipped,n0,true");
    assertThat(seen.path("address").asString())
        .isEqualTo("?view=4.859-24.859&at=15.141&tab=threads&filter=skipped&node=n0#anomaly-3");
  }

  @Test
  void shouldHideNoTabStopBehindTheInspector() throws Exception {
    Path run =
        SampleEvidence.write(new SampleRun(Verdict.FAIL, 20, 60, ""), 1, scratch.resolve("run"));
    JsonNode seen =
        play(
            ReportWriter.write(run, null),
            1366,
            """
        find("button[data-tab=logs]").click();
        find("#enlarge").click();
        const stops = [...document.querySelectorAll("#tracks :is(a,button,summary)")].filter(one => one.checkVisibility());
        seen.stops = stops.length;
        seen.hidden = stops.filter(one => {
          one.focus();
          one.dispatchEvent(new FocusEvent("focusin", {bubbles: true})); // A headless window has no focus.
          return one.getBoundingClientRect().bottom > find("#inspector").getBoundingClientRect().top;
        }).length;
        """);
    assertThat(seen.path("stops").asInt()).isGreaterThan(10);
    assertThat(seen.path("hidden").asInt()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1366, 500})
  void shouldFilterTheRunsOfAStoreByThePagesOwnWords(int width) throws Exception {
    for (Verdict verdict : Verdict.values()) {
      Path run = scratch.resolve("store/failed-sync-" + verdict.exitCode());
      new SampleRun(verdict, 1, 60, "").write(run);
    }
    Files.writeString(Files.createDirectory(scratch.resolve("cut")).resolve("run.json"), "{");
    Path index = Files.writeString(scratch.resolve("runs.html"), StoreIndex.page(scratch));
    JsonNode seen =
        play(
            index,
            "?filter=dledger+-unknown+-pass",
            width,
            """
        seen.rows = text(".runs tbody");
        seen.found = text(".reason").match(/\\d+ (?!runs)[a-z ]+/g).map(part => {
          find("#run-filter").value = part.replace(/\\d+ /, "");
          find("#run-filter").dispatchEvent(new Event("input"));
          return part + ": " + text("#run-count");
        }).join(", ");
        """);

    assertThat(seen.path("rows").asString()).startsWith("Fail").containsOnlyOnce("store/failed-");
    assertThat(seen.path("found").asString())
        .isEqualTo(
            "1 failed: 1 of 4, 1 unknown: 1 of 4, 1 passed: 1 of 4, 1 without results: 1 of 4");
  }

  @ParameterizedTest
  @ValueSource(ints = {1366, 500})
  void shouldLeadFromTheHeaderToAStaleRead(int width) throws Exception {
    String page = ReportWriter.page(Path.of("../harness/verdict/src/test/findings/lagging-master"));
    JsonNode seen =
        play(
            Files.writeString(scratch.resolve("report.html"), page),
            width,
            """
        const target = link => find(link.getAttribute("href"));
        const note = target([...document.querySelectorAll("header a")].find(link => link.innerText === "Stale reads"));
        seen.note = note.innerText;
        seen.example = target(note.querySelector("a")).querySelector("summary").innerText;
        seen.fits = document.documentElement.scrollWidth <= document.documentElement.clientWidth;
        """);

    assertThat(seen.path("note").asString()).startsWith("91 stale reads");
    assertThat(seen.path("example").asString()).startsWith("Stale read");
    assertThat(seen.path("fits").asBoolean()).isTrue();
  }

  /** Prints the times, and asserts the sizes on which they depend. */
  @Test
  void shouldStayLightForTheRunOfAnHour() throws Exception {
    int linesPerSecond = Integer.getInteger("ordeal.report.lines", 5);
    Path run =
        SampleEvidence.write(
            new SampleRun(Verdict.FAIL, 20, 3_600, ""), linesPerSecond, scratch.resolve("run"));
    long begin = System.nanoTime();
    Path page = ReportWriter.write(run, null);
    long millis = (System.nanoTime() - begin) / 1_000_000;
    JsonNode seen =
        play(
            page,
            1366,
            """
        seen.found = text("#evidence").includes("skipped the sync");
        seen.elements = document.querySelectorAll("*").length;
        seen.openedMillis = Math.round(performance.now());
        """);
    System.out.printf("%d bytes, written in %d ms: %s%n", Files.size(page), millis, seen);
    assertThat(Files.size(page)).isLessThan(6_000_000);
    assertThat(seen.path("elements").asInt()).isBetween(1, 10_000);
    assertThat(seen.path("found").asBoolean()).isTrue();
  }

  /** Plays the user in a copy of a page without its policy; returns the script's {@code seen}. */
  private JsonNode play(Path page, int width, String script) throws Exception {
    return play(page, "", width, script);
  }

  private JsonNode play(Path page, String query, int width, String script) throws Exception {
    String probe =
        """
        <script>(async () => {
        const seen = {};
        const find = selector => document.querySelector(selector);
        const text = selector => find(selector).innerText.replace(/\\s+/g, " ");
        %s
        document.title = "SEEN" + encodeURIComponent(JSON.stringify(seen));
        })();</script>
        """
            .formatted(script);
    String text =
        Files.readString(page)
            .replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", probe + "</body>");
    Path copy = Files.writeString(scratch.resolve("probe.html"), text);
    String output =
        Chromium.run(
            scratch,
            URI.create(copy.toUri() + query),
            "--dump-dom",
            "--virtual-time-budget=2000",
            "--window-size=" + width + ",1200");
    assertThat(Chromium.console(output)).isEmpty();
    var title = Pattern.compile("<title>SEEN(.*)</title>").matcher(output);
    assertThat(title.find()).as("the script came to its end").isTrue();
    return SampleRun.JSON.readTree(URLDecoder.decode(title.group(1), StandardCharsets.UTF_8));
  }

  @Test
  void shouldShowALiveClusterAndTakeItsNamesForText() throws Exception {
    var kill =
        Map.of(
            "name",
            "kill",
            "description",
            "kills",
            "targets",
            List.of("leader"),
            "settings",
            List.of());
    String page = Templates.livePage(List.of(kill));
    String name =
        ReportPageTest.HOSTILE
            .chars()
            .mapToObj("\\u%04x"::formatted)
            .collect(Collectors.joining("", "\"", "\""));
    // A copy without the policy: the test's own scripts play the server.
    String server =
        "<script>EventSource = class { constructor() { window.events = this; } };</script>";
    String event =
        """
        <script>
        const name = %s;
        events.onmessage({data: JSON.stringify({system: name, configuration: name,
          now: 9000, nameServer: name, samples: [{at: 8500, stored: 20, refused: 0, median: 1, worst: 2}],
          nodes: [{name: "n0", kind: "broker", group: name, state: "running", role: "leader", term: 3, address: name}],
          links: [], leaders: [{group: name, node: "n0", term: 3, from: 1000, to: null}],
          faults: [{number: 0, fault: "kill", target: name, nodes: [name], stage: "healed", from: 2000, to: 3000, trouble: name}],
          topics: [{name: name, queues: [{group: name, id: 0, begin: 0, end: 7}]}],
          consumers: [{name: name, topic: name, consumed: 1, lag: 2}],
          messages: {perSecond: 0, outages: [], acknowledged: 7, refused: 0, unknown: 0, lastRead: null}})});
        </script>
        """
            .formatted(name);
    String text =
        page.replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", server)
            .replace("</body>", event + "</body>");
    Path copy = Files.writeString(scratch.resolve("live.html"), text);
    String output = Chromium.run(scratch, copy, "--dump-dom");
    assertThat(Chromium.console(output)).isEmpty();
    assertThat(output)
        .contains("role=\"status\">Serving</span>", "leads, term 3", "&lt;img src=x")
        .doesNotContain("<img");
  }

  @Test
  void shouldShowSomethingInLightAndDark() throws Exception {
    Path page = ReportWriter.write(SampleRun.of(Verdict.PASS).write(scratch.resolve("run")), null);
    int light = corner(page, "light.png", "--blink-settings=preferredColorScheme=1");
    int dark = corner(page, "dark.png", "--blink-settings=preferredColorScheme=0");
    assertThat(light & 0xff).isGreaterThan(200);
    assertThat(dark & 0xff).isLessThan(60);
  }

  private int corner(Path page, String name, String scheme) throws Exception {
    Path picture = scratch.resolve(name);
    Chromium.run(scratch, page, "--screenshot=" + picture, "--window-size=1300,900", scheme);
    return ImageIO.read(picture.toFile()).getRGB(3, 880);
  }
}
