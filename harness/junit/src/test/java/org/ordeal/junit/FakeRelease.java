package org.ordeal.junit;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A release whose program starts no cluster, but writes down what it was asked for. Its cluster
 * holds the messages {@code a}, {@code b} and {@code b}, and cannot be paused. A check finds what
 * the name of its topic says.
 */
final class FakeRelease implements AutoCloseable {

  private static final String PROGRAM =
      """
      #!/usr/bin/env bash
      home="$(dirname "$0")"
      printf '%s\\n' "$*" >>"$home/asked"
      for word; do case "$word" in --dir=*) dir="${word#--dir=}" ;; esac; done
      case "$*" in
        *ring*) echo "ordeal: There is no topology called 'ring'."; exit 64 ;;
        cluster*) cp "$home/cluster.json" "$dir/part"; mv "$dir/part" "$dir/cluster.json"; exec cat ;;
        run*) cp "${3#--spec=}" "$home/spec.json"; echo "seed 1"; echo "report $home/report.html" ;;
      esac
      """;

  final List<String> commands = new CopyOnWriteArrayList<>();
  private final Path home;
  private final HttpServer server;

  FakeRelease(Path home) throws IOException {
    this.home = home;
    Path program = Files.writeString(home.resolve("ordeal"), PROGRAM);
    if (!program.toFile().setExecutable(true)) {
      throw new IOException(program + " cannot be made executable");
    }
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/secret/", this::answer);
    server.start();
    Files.writeString(
        home.resolve("cluster.json"),
        "{\"nameServer\": \"127.0.0.1:9876\", \"page\": \"http://127.0.0.1:%d/secret/\"}"
            .formatted(server.getAddress().getPort()));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String name = exchange.getRequestURI().getPath().substring("/secret/".length());
      commands.add(name + " " + body);
      String answer =
          body.contains("pause")
              ? "{\"exitCode\": 75, \"sentence\": \"It cannot be paused.\"}"
              :
"""
{"exitCode": 0, "sentence": "The counts.", "messages": [{"body": "YQ=="}, {"body": "Yg=="}, {"body": "Yg=="}],
 "program": {"lasts": false, "unknown": [%s], "flows": [{"reader": "%s", "lost": 0, "missed": 0, "repeated": 0, "%s": 1}]}}
"""
                  .formatted(
                      body.contains("idle") ? "\"Idle.\"" : "",
                      body.contains("shop") ? "shop" : "",
                      new ObjectMapper().readTree(body).path("topic").asText());
      exchange.sendResponseHeaders(200, answer.length());
      exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Returns the command lines so far. */
  List<String> asked() throws IOException {
    return Files.readAllLines(home.resolve("asked"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
