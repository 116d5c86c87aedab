package org.ordeal.faults.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the status codes and fields for malformed requests, beyond the transcript. */
@Timeout(120)
abstract class BadRequestsConformance {
  private final TestServer.Kind kind;

  BadRequestsConformance(TestServer.Kind kind) {
    this.kind = kind;
  }

  private record Case(String method, String path, String body) {}

  private static Case proxy(String body) {
    return new Case("POST", "/proxies", body);
  }

  private static Case toxic(String body) {
    return new Case("POST", "/proxies/a/toxics", body);
  }

  private static Case update(String body) {
    return new Case("PATCH", "/proxies/a/toxics/t", body);
  }

  private static final List<Case> CASES =
      List.of(
          proxy("{\"name\":\"x\",}"),
          proxy("{,}"),
          proxy("{'a':1}"),
          proxy("{\"name\""),
          proxy("[1,"),
          proxy(" "),
          proxy("{\"a\":1 \"b\"}"),
          proxy("{\"a\" 1}"),
          proxy("[1 2]"),
          proxy("{\"a\":tru}"),
          proxy("{\"a\":\"\\x\"}"),
          proxy("{\"a\":\"\\u12x4\"}"),
          proxy("{\"a\":\"x\ty\"}"),
          proxy("{\"a\":-}"),
          proxy("{\"a\":1.}"),
          proxy("{\"a\":1e}"),
          proxy("{\"name\":5}"),
          proxy("{\"enabled\":\"no\"}"),
          proxy("{\"Logger\":5}"),
          proxy("5x"),
          proxy("true"),
          toxic("[]"),
          toxic("{\"type\":5}"),
          toxic("{\"type\":\"latency\",\"attributes\":5}"),
          toxic("{\"type\":\"latency\",\"toxicity\":1e60}"),
          toxic("{\"type\":\"latency\",\"name\":\"f\",\"attributes\":{\"latency\":1.5}}"),
          toxic("{\"type\":\"slicer\",\"attributes\":{\"delay\":\"x\"}}"),
          update("{\"toxicity\":\"x\"}"),
          update("{\"attributes\":5}"),
          update("[]"),
          new Case("POST", "/populate", "[5]"),
          new Case("POST", "/populate", "[{\"name\":5}]"),
          new Case("POST", "/populate", "[{\"enabled\":5}]"));

  private static final List<Case> ADDRESSES =
      List.of(
          listen("bad"),
          listen("1:2:3"),
          listen("127.0.0.1:abc"),
          listen("127.0.0.1:99999"),
          listen("[::1]"),
          listen("[::1"),
          listen("203.0.113.1:0"));

  private static Case listen(String address) {
    String body = "{\"name\":\"x\",\"upstream\":\"u:1\",\"listen\":\"" + address + "\"}";
    return new Case("POST", "/proxies", body);
  }

  @Test
  void shouldRefuseBadBodiesAndAddressesWithTheStatusOfTheGoServer() throws Exception {
    try (TestServer server = kind.start();
        HttpClient http = HttpClient.newHttpClient()) {
      server.client().createProxy("a", "127.0.0.1:0", "127.0.0.1:1").disable();
      send(http, server, toxic("{\"type\":\"latency\",\"name\":\"t\"}"));
      for (Case one : CASES) {
        assertRefused(send(http, server, one), 400, one);
      }
      for (Case one : ADDRESSES) {
        assertRefused(send(http, server, one), 500, one);
      }
    }
  }

  private static void assertRefused(HttpResponse<String> answer, int status, Case one)
      throws IOException {
    assertThat(answer.statusCode()).as(one.toString()).isEqualTo(status);
    assertThat(json(answer.body()).path("status").asInt()).as(one.toString()).isEqualTo(status);
    assertThat(json(answer.body()).path("error").asString()).as(one.toString()).isNotBlank();
  }

  @Test
  void shouldReturnNumbersAndStringsUnchanged() throws Exception {
    try (TestServer server = kind.start();
        HttpClient http = HttpClient.newHttpClient()) {
      server.client().createProxy("a", "127.0.0.1:0", "127.0.0.1:1").disable();
      int number = 0;
      for (String toxicity : List.of("0.1", "1e-7", "1e+30", "0.00001234", "0", "0.5", "1.5e-9")) {
        String body =
            "{\"type\":\"noop\",\"name\":\"" + number++ + "\",\"toxicity\":" + toxicity + "}";
        assertThat(json(send(http, server, toxic(body)).body()).path("toxicity").floatValue())
            .isEqualTo(Float.parseFloat(toxicity));
      }
      String name = "\"\\u003c\\u0026\\u003e\\u2028é\\n\\u0001\\\"\\\\\"";
      String body = "{\"name\":" + name + ",\"upstream\":\"u:1\",\"enabled\":false}";
      assertThat(json(send(http, server, proxy(body)).body()).get("name")).isEqualTo(json(name));
      HttpResponse<String> moved = send(http, server, new Case("GET", "//proxies", ""));
      assertThat(moved.statusCode()).isEqualTo(301);
      assertThat(moved.headers().firstValue("Location")).contains("/proxies");
    }
  }

  private static JsonNode json(String text) throws IOException {
    return JsonMapper.builderWithJackson2Defaults().build().readTree(text);
  }

  private static HttpResponse<String> send(HttpClient http, TestServer server, Case one)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(
                URI.create("http://" + server.host() + ":" + server.port() + one.path()))
            .timeout(Duration.ofSeconds(60))
            .method(one.method(), HttpRequest.BodyPublishers.ofString(one.body()))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
