package org.ordeal.live.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

class StoreServerTest {

  @TempDir private Path directory;

  @Test
  void shouldListRunsAndServeTheirFilesAndNothingElse() throws Exception {
    Path store = Files.createDirectories(directory.resolve("store"));
    Path run = Files.createDirectories(store.resolve("durability/20260101T000000.000"));
    Files.writeString(run.resolve("run.json"), "{ cut");
    Files.writeString(run.resolve("report.html"), "<p>report</p>");
    Files.writeString(run.resolve("a <b> #1?.log"), "log");
    Files.writeString(directory.resolve("secret"), "secret");
    Files.createSymbolicLink(store.resolve("out"), directory.resolve("secret"));
    try (StoreServer server = StoreServer.start(store, 0)) {
      assertThat(get(server, "").body())
          .contains("no results")
          .contains("href=\"./durability/20260101T000000.000/\"");
      assertThat(get(server, "durability/20260101T000000.000/report.html").body())
          .isEqualTo("<p>report</p>");
      assertThat(get(server, "durability/20260101T000000.000/").body())
          .contains("run.json")
          .contains("a &lt;b&gt; #1?.log")
          .contains("./a%20%3Cb%3E%20%231%3F.log");
      assertThat(get(server, "durability/20260101T000000.000/a%20%3Cb%3E%20%231%3F.log").body())
          .isEqualTo("log");
      assertThat(get(server, "durability").headers().firstValue("Location"))
          .contains(URI.create(server.address()).getPath() + "durability/");
      assertThat(get(server, "out").statusCode()).isEqualTo(404);
      assertThat(get(server, "..%2Fsecret").statusCode()).isEqualTo(404);
      assertThat(get(server, "nothing").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void shouldMakeThePageOfARunThatHasNoneAndWriteNoFile() throws Exception {
    Path run = Files.createDirectories(directory.resolve("copied"));
    for (String file : List.of("run.json", "results.json")) {
      Files.copy(Path.of("../verdict/src/test/findings/failed-sync", file), run.resolve(file));
    }
    try (StoreServer server = StoreServer.start(directory, 0)) {
      assertThat(get(server, "").body()).contains("1 run: 1 failed", "./copied/report.html");
      assertThat(get(server, "copied/report.html").body()).contains("messages were lost</h1>");
      assertThat(get(server, "copied/report.html").body()).contains("href=\"./../\">All runs");
      assertThat(get(server, "report.html").statusCode()).isEqualTo(404);
    }
    assertThat(run.resolve("report.html")).doesNotExist();
  }

  @Test
  void shouldLinkFromAStoredReportAndASummaryBackToAllRuns() throws Exception {
    String stored = "<p class=\"eyebrow\">Pass · $1</p>";
    Path run = Files.createDirectories(directory.resolve("log/a run"));
    Files.writeString(run.resolve("report.html"), stored);
    Files.writeString(directory.resolve("index.html"), stored);
    try (StoreServer server = StoreServer.start(directory, 0)) {
      assertThat(get(server, "log/a%20run/report.html").body())
          .contains("href=\"./../../\">All runs", "Pass · $1");
      assertThat(get(server, "index.html").body()).contains("href=\"./\">All runs");
    }
    assertThat(run.resolve("report.html")).hasContent(stored);
  }

  @Test
  void shouldSayThatAPortIsTakenOrAStoreMissing() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> StoreServer.start(directory, taken.getLocalPort()))
          .isInstanceOf(EnvironmentException.class)
          .hasMessageContaining("in use");
    }
    assertThatThrownBy(() -> StoreServer.start(directory.resolve("none"), 0))
        .isInstanceOf(UsageException.class);
  }

  @Test
  void shouldAnswerOnlyWithTheSecretAndOnLoopbackNames() throws Exception {
    Files.writeString(directory.resolve("a.log"), "log");
    try (StoreServer server = StoreServer.start(directory, 0)) {
      URI page = URI.create(server.address());
      assertThat(status(page, "localhost:9", page.getPath() + "a.log")).contains("200");
      assertThat(status(page, "localhost.example.org", page.getPath())).contains("403");
      for (String path : List.of("/", "/a.log", "/" + "0".repeat(32) + "/a.log")) {
        assertThat(status(page, "127.0.0.1", path)).as(path).contains("403");
      }
    }
  }

  @Test
  void shouldWithholdPrivateFilesAlsoBehindLinks() throws Exception {
    permit(directory, "rwxr-xr-x");
    Path secret = permit(Files.createFile(directory.resolve("cluster.json")), "rw-------");
    Files.createSymbolicLink(directory.resolve("link"), secret);
    Path closed = permit(Files.createDirectory(directory.resolve("closed")), "rwx------");
    permit(Files.createFile(closed.resolve("a.log")), "rw-r--r--");
    try (StoreServer server = StoreServer.start(directory, 0)) {
      for (String path : List.of("cluster.json", "link", "closed/", "closed/a.log")) {
        assertThat(get(server, path).statusCode()).as(path).isEqualTo(403);
      }
    }
  }

  @Test
  void shouldServeAStoreThatIsPrivateAsAWhole() throws Exception {
    permit(directory, "rwx------");
    permit(Files.createFile(directory.resolve("report.html")), "rw-------");
    try (StoreServer server = StoreServer.start(directory, 0)) {
      assertThat(get(server, "report.html").statusCode()).isEqualTo(200);
    }
  }

  private static Path permit(Path file, String permissions) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  private static String status(URI page, String host, String path) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), page.getPort())) {
      socket
          .getOutputStream()
          .write(
              ("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n")
                  .getBytes(StandardCharsets.UTF_8));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
          .readLine();
    }
  }

  private static HttpResponse<String> get(StoreServer server, String path) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(server.address() + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
