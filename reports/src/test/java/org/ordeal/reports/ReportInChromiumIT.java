package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Templates;

/** Loads pages in a real browser: what its console says, what its script does, what one sees. */
@Timeout(400)
final class ReportInChromiumIT {
  @TempDir Path scratch;

  @SuppressWarnings("NullAway.Init") // JUnit sets the directory
  ReportInChromiumIT() {}

  @Test
  void shouldRunUnderItsOwnPolicyWithoutAComplaint() throws Exception {
    Path page = ReportWriter.write(SampleRun.of(Verdict.FAIL).write(scratch.resolve("run")));
    String output = Chromium.run(scratch, page, "--dump-dom");
    assertThat(Chromium.console(output)).isEmpty();
    assertThat(output).contains("<html lang=\"en\" class=\"scripted\">");
  }

  @Test
  void shouldTakeHostileStringsForText() throws Exception {
    SampleRun hostile = new SampleRun(Verdict.FAIL, 20, 60, ReportPageTest.HOSTILE);
    Path page = ReportWriter.write(hostile.write(scratch.resolve("run")));
    String output = Chromium.run(scratch, page, "--dump-dom");
    assertThat(Chromium.console(output)).isEmpty();
    assertThat(output).contains("class=\"scripted\"").doesNotContain("<img");
  }

  @Test
  void shouldReadValuesAtTheCursorAndExplainBars() throws Exception {
    Path page = ReportWriter.write(SampleRun.of(Verdict.FAIL).write(scratch.resolve("run")));
    // A copy without the policy, so that the test's own script may play the user.
    String probe =
        """
        <script>
        const area = document.getElementById("cursor-area");
        area.dispatchEvent(new KeyboardEvent("keydown", {key: "End"}));
        for (let i = 0; i < 13; i++) {
          area.dispatchEvent(new KeyboardEvent("keydown", {key: "PageUp"}));
        }
        const read = document.getElementById("readout").textContent;
        document.querySelector(".operation.failing").dispatchEvent(new Event("focus"));
        const bar = document.querySelector(".operation rect");
        const before = bar.getAttribute("x") + bar.getAttribute("width");
        document.querySelector("button.scale").click();
        const moved = before !== bar.getAttribute("x") + bar.getAttribute("width");
        document.querySelector("svg [data-story]").dispatchEvent(new Event("click"));
        const life = document.getElementById("story").textContent.replace(/\\s+/g, " ")
          + " PINNED " + (document.getElementById("readout").textContent !== read);
        const wide = document.documentElement.scrollWidth > document.documentElement.clientWidth;
        document.title = "READ " + read + " NOTE "
          + document.querySelector(".picture-note").textContent + " MOVED " + moved
          + " LIFE " + life + " WIDE " + wide + " END";
        </script>
        """;
    String text =
        Files.readString(page)
            .replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", probe + "</body>");
    Path copy = Files.writeString(scratch.resolve("probe.html"), text);
    String output = Chromium.run(scratch, copy, "--dump-dom", "--window-size=500,900");
    var title = Pattern.compile("<title>READ (.*) END</title>").matcher(output);
    assertThat(title.find()).as(output).isTrue();
    assertThat(title.group(1))
        .contains("at 21.", "send ", "fault kill n0", "master n1")
        .contains("#20 process 4: read 42")
        .contains("MOVED true", "PINNED true", "acknowledged message m-17-8201 at offset 1404")
        .contains("WIDE false");
  }

  @Test
  void shouldShowALiveClusterAndTakeItsNamesForText() throws Exception {
    String page = Templates.livePage(List.of());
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
        events.onmessage({data: JSON.stringify({system: name, configuration: name, phase: "",
          now: 9000, nameServer: name, samples: [{at: 8500, stored: 20, refused: 0, median: 1, worst: 2}],
          nodes: [{name: "n0", kind: "broker", group: name, state: "running", role: "leader", term: 3, address: name}],
          links: [], leaders: [{group: name, node: "n0", term: 3, from: 1000, to: null}],
          faults: [{number: 0, fault: "kill", target: name, nodes: [name], stage: "healed", from: 2000, to: 3000, trouble: name}],
          topics: [{name: name, queues: [{group: name, id: 0, begin: 0, end: 7}]}],
          consumers: [{name: name, topic: name, consumed: 1, lag: 2}], messages: null})});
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
    Path page = ReportWriter.write(SampleRun.of(Verdict.PASS).write(scratch.resolve("run")));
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
