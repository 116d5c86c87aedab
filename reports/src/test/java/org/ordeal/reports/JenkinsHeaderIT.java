package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryWriter;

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
            """
        [getComputedStyle(find("header")).borderTopWidth, shown("h1"), shown(".modes"),
         page.querySelectorAll(".rows .badge").length,
         [...page.querySelectorAll(".bars g, .curves polyline")]
           .filter(one => one.getBoundingClientRect().width > 10).length]
        """);

    assertThat(output).contains("seen 6px,true,true,5,8.");
    assertThat(Chromium.console(output)).isEmpty();
  }

  @Test
  void shouldShowTheVerdictOfARunAndTheHintOnTheFirstScreen() throws Exception {
    String output =
        inspect(
            "a%20run/report.html",
            """
        [page.styleSheets.length, find(".eyebrow").innerText.split(" ")[0], shown("h1"), shown("noscript p")]
        """);

    assertThat(output).contains("seen 0,Fail,true,true.");
  }

  /** The header forbids scripts, so a page without it looks into a frame of the same origin. */
  private String inspect(String page, String expression) throws Exception {
    Path store = scratch.resolve("store");
    new SummaryWriter(SummaryTest.sample(store, "text", RowStatus.values())).write(store);
    Files.writeString(
        scratch.resolve("probe.html"),
        """
        <!doctype html><link rel="icon" href="data:,">
        <iframe src="store/%s" width="1280" height="700"></iframe>
        <script>onload = () => {
          const page = frames[0].document, find = what => page.querySelector(what);
          const box = what => find(what).getBoundingClientRect();
          const shown = what => box(what).height > 0 && box(what).bottom < 700;
          document.title = "seen " + %s + ".";
        }</script>
        """
            .formatted(page, expression));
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
