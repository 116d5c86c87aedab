package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.JsonNode;

class LiveServerTest {

  private static final String JSON = "Content-Type: application/json";

  private final FakeView view = new FakeView();
  private final LiveServer server = LiveServer.start(view, 0);
  private final URI page = URI.create(server.address());

  @AfterEach
  void stop() {
    server.close();
  }

  /** An answer: its head, and the lines behind it as far as they were asked for. */
  private record Answer(String status, List<String> head, List<String> body) {
    JsonNode json() throws IOException {
      return StableJson.mapper().build().readTree(body.getFirst());
    }
  }

  /** Speaks HTTP by hand: no client lets a test choose the Host. */
  private Answer ask(String request, String host, String body, String... headers)
      throws IOException {
    try (Socket socket = new Socket(page.getHost(), page.getPort())) {
      StringBuilder text = new StringBuilder(request + " HTTP/1.0\r\nHost: " + host + "\r\n");
      for (String header : headers) {
        text.append(header).append("\r\n");
      }
      text.append("Content-Length: ").append(body.length()).append("\r\n\r\n").append(body);
      socket.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String status = in.readLine();
      List<String> head = new ArrayList<>();
      for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
        head.add(line);
      }
      List<String> rest = new ArrayList<>();
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        rest.add(line);
        if (line.startsWith("data: ")) {
          break; // a stream of events never ends
        }
      }
      return new Answer(status, head, rest);
    }
  }

  private Answer post(String command, String body, String... headers) throws IOException {
    return ask("POST " + page.getPath() + command, page.getAuthority(), body, headers);
  }

  @Test
  void shouldServeThePageAndTheState() throws Exception {
    Answer html = ask("GET " + page.getPath(), page.getAuthority(), "");
    assertThat(html.status()).contains("200");
    assertThat(html.head())
        .anyMatch(line -> line.equalsIgnoreCase("Referrer-Policy: no-referrer"))
        .anyMatch(line -> line.equalsIgnoreCase("X-Frame-Options: DENY"));
    assertThat(String.join("\n", html.body()))
        .contains("connect-src 'self'")
        .contains("kills \\u003c/script\\u003e nodes")
        .doesNotContain("kills </script>");

    Answer events = ask("GET " + page.getPath() + "events", page.getAuthority(), "");
    JsonNode state =
        StableJson.mapper()
            .build()
            .readTree(
                events.body().stream()
                    .filter(line -> line.startsWith("data: "))
                    .findFirst()
                    .orElseThrow()
                    .substring("data: ".length()));
    assertThat(state.path("nodes").path(0).path("role").asString()).isEqualTo("leader");
    assertThat(state.path("leaders").path(0).path("to").isNull()).isTrue();
  }

  @Test
  void shouldCarryOutCommands() throws Exception {
    Answer killed = post("inject", "{\"fault\":\"kill:leader@a=1\"}", JSON);
    assertThat(killed.json().path("exitCode").asInt()).isZero();
    assertThat(killed.json().path("sentence").asString()).isEqualTo("kill:leader@a=1 is active.");
    post("heal", "{}", JSON);
    post("heal", "{\"number\":3}", JSON);
    post("send", "{\"count\":10}", JSON + "; charset=utf-8");
    post("read", "{}", JSON, "Origin: http://" + page.getAuthority());
    post("rate", "{\"perSecond\":5}", JSON);
    assertThat(view.commands)
        .containsExactly(
            "inject kill:leader@a=1", "heal null", "heal 3", "send 10", "read", "rate 5");
  }

  @Test
  void shouldReturnTheMessagesOfATopic() throws Exception {
    JsonNode answer = post("messages", "{\"topic\":\"orders\"}", JSON).json();

    assertThat(view.commands).containsExactly("messages orders");
    assertThat(answer.path("exitCode").asInt()).isZero();
    assertThat(answer.path("messages"))
        .extracting(message -> message.path("body").asString())
        .containsExactly("YQ==", "/w==");
  }

  @Test
  void shouldSayWhyACommandFailed() throws Exception {
    JsonNode failed = post("inject", "{\"fault\":\"broken\"}", JSON).json();
    assertThat(failed.path("exitCode").asInt()).isEqualTo(75);
    assertThat(failed.path("sentence").asString()).isEqualTo("It was not injected.");
    assertThat(post("explode", "{}", JSON).json().path("exitCode").asInt()).isEqualTo(64);
    assertThat(post("heal", "{", JSON).json().path("exitCode").asInt()).isEqualTo(64);
  }

  @Test
  void shouldRefuseWhoeverDoesNotKnowTheSecret() throws Exception {
    for (String path : List.of("/", "/events", "/00000000000000000000000000000000/heal")) {
      assertThat(ask("GET " + path, page.getAuthority(), "").status()).contains("403");
      assertThat(ask("POST " + path, page.getAuthority(), "{}", JSON).status()).contains("403");
    }
    assertThat(view.commands).isEmpty();
  }

  @Test
  void shouldRefuseRequestsOfOtherPages() throws Exception {
    String heal = "POST " + page.getPath() + "heal";
    // A foreign name that was bent to loopback.
    assertThat(ask(heal, "evil.example:" + page.getPort(), "{}", JSON).status()).contains("403");
    assertThat(ask(heal, page.getAuthority(), "{}", JSON, "Origin: http://evil.example").status())
        .contains("403");
    assertThat(ask(heal, page.getAuthority(), "{}", JSON, "Origin: null").status()).contains("403");
    // All that a form of another page can send.
    assertThat(post("heal", "{}", "Content-Type: text/plain").status()).contains("415");
    assertThat(post("heal", "{}").status()).contains("415");
    assertThat(view.commands).isEmpty();
  }
}
