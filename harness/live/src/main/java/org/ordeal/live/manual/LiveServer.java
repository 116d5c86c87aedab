package org.ordeal.live.manual;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.LivePage;

/**
 * Serves the live page of one cluster. Safe for use by several threads.
 *
 * <pre>
 *   GET  /SECRET/         the page
 *   GET  /SECRET/events   the state as server-sent events, four a second
 *   POST /SECRET/inject   {"fault": "kill", "words": ["leader"]}
 *   POST /SECRET/heal     {} or {"number": 3}
 *   POST /SECRET/send     {"count": 1000}
 *   POST /SECRET/read     {}
 *   POST /SECRET/messages {"topic": "orders"}
 *   POST /SECRET/rate     {"perSecond": 20}
 * </pre>
 *
 * <p>A command answers {@code {"exitCode": 0, "sentence": "..."}} when it is done; {@code messages}
 * also the bodies of the topic's messages, as {@code messages} in base64.
 *
 * <p>Whoever can send a command can break the cluster. Therefore the server listens on loopback
 * only; every path begins with a secret of 128 bits; {@code Host} must be loopback (the port may be
 * that of a tunnel), so that no foreign name can be bent to it; {@code Origin}, where a browser
 * sends one, must be the page's own; and a command must be {@code application/json}, which no form
 * of another page can send.
 */
public final class LiveServer implements AutoCloseable {

  private static final int SECRET_BYTES = 16;
  private static final int MOST_REQUEST_BYTES = 64 << 10;
  private static final long EVENT_MILLIS = 250;
  private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");
  private static final String JSON_TYPE = "application/json";

  private final ObjectMapper json = new ObjectMapper();
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final LiveView view;
  private final String secret;
  private final CountDownLatch stop = new CountDownLatch(1);

  private LiveServer(HttpServer server, LiveView view, String secret) {
    this.server = server;
    this.view = view;
    this.secret = secret;
  }

  /**
   * Starts.
   *
   * @param port 0 for any that is free
   * @throws EnvironmentException where the port is taken
   */
  public static LiveServer start(LiveView view, int port) {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    try {
      HttpServer http =
          HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
      LiveServer server = new LiveServer(http, view, HexFormat.of().formatHex(random));
      http.createContext("/", server::answer);
      http.setExecutor(server.threads);
      http.start();
      return server;
    } catch (IOException taken) {
      throw new EnvironmentException(
          "The live page could not be served on port %d of loopback: %s."
              .formatted(port, taken.getMessage()),
          taken);
    }
  }

  /** Returns the page's address, with its secret. */
  public String address() {
    return "http://%s/%s/".formatted(host(), secret);
  }

  private String host() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      headers.set("Cache-Control", "no-store");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("X-Frame-Options", "DENY");
      headers.set("Cross-Origin-Resource-Policy", "same-origin");
      String refusal = refusal(exchange);
      if (refusal != null) {
        send(exchange, 403, "text/plain; charset=utf-8", refusal);
        return;
      }
      String path = exchange.getRequestURI().getPath();
      String begin = "/" + secret + "/";
      if (!MessageDigest.isEqual(
          bytes(path.substring(0, Math.min(path.length(), begin.length()))), bytes(begin))) {
        send(
            exchange,
            404,
            "text/plain; charset=utf-8",
            "There is nothing here. 'ordeal cluster status' prints the whole address.");
        return;
      }
      answer(exchange, path.substring(begin.length()));
    }
  }

  /** Returns why a request is refused whatever it wants; null where it is not. */
  private @Nullable String refusal(HttpExchange exchange) {
    Headers headers = exchange.getRequestHeaders();
    String host = headers.getFirst("Host");
    if (host == null || !LOOPBACK.matcher(host).matches()) {
      return "This page answers at http://%s only.".formatted(host());
    }
    String origin = headers.getFirst("Origin");
    if (origin != null && !origin.equals("http://" + host)) {
      return "This page answers no request from other pages.";
    }
    return null;
  }

  private void answer(HttpExchange exchange, String name) throws IOException {
    boolean get = exchange.getRequestMethod().equals("GET");
    if (get && name.isEmpty()) {
      StringWriter page = new StringWriter();
      LivePage.write(
          page, Map.of("faults", view.control().map(LiveView.Control::faults).orElse(List.of())));
      send(exchange, 200, "text/html; charset=utf-8", page.toString());
    } else if (get && name.equals("events")) {
      events(exchange);
    } else if (exchange.getRequestMethod().equals("POST")) {
      command(exchange, name);
    } else {
      send(exchange, 404, "text/plain; charset=utf-8", "There is no such page.");
    }
  }

  private void events(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      do {
        out.write(bytes("data: " + json.writeValueAsString(view.state()) + "\n\n"));
        out.flush();
      } while (!stop.await(EVENT_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Answer to a command.
   *
   * @param messages bodies of messages; null where none were asked for
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Done(int exitCode, String sentence, @Nullable List<byte[]> messages) {
    Done(ExitCode code, @Nullable String sentence) {
      this(code.number(), String.valueOf(sentence), null);
    }

    Done(String sentence) {
      this(ExitCode.PASS, sentence);
    }
  }

  private void command(HttpExchange exchange, String name) throws IOException {
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    if (type == null || !type.split(";", 2)[0].strip().equalsIgnoreCase(JSON_TYPE)) {
      send(
          exchange,
          415,
          "text/plain; charset=utf-8",
          "A command must be of type application/json.");
      return;
    }
    Done done;
    try {
      byte[] body = exchange.getRequestBody().readNBytes(MOST_REQUEST_BYTES);
      done = carryOut(name, json.readTree(body));
    } catch (OrdealException refused) {
      done = new Done(refused.exitCode(), refused.getMessage());
    } catch (JsonProcessingException broken) {
      done = new Done(ExitCode.USAGE, "The command is no JSON.");
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
      done = new Done(ExitCode.INCONCLUSIVE, "The cluster is being stopped.");
    } catch (RuntimeException defect) {
      done = new Done(ExitCode.INTERNAL, "This is a defect of Ordeal: " + defect);
    }
    send(exchange, 200, JSON_TYPE, json.writeValueAsString(done));
  }

  private Done carryOut(String name, JsonNode command) throws InterruptedException {
    LiveView.Control control =
        view.control()
            .orElseThrow(() -> new UsageException("A run can be watched, and not changed."));
    return switch (name) {
      case "inject" -> {
        List<String> words = new ArrayList<>();
        command.path("words").forEach(word -> words.add(word.asText()));
        yield new Done(control.inject(command.path("fault").asText(), words));
      }
      case "heal" ->
          new Done(
              control.heal(
                  command.has("number") ? (Integer) command.path("number").asInt() : null));
      case "send" -> new Done(control.send(command.path("count").asInt()));
      case "read" -> new Done(control.read());
      case "messages" -> {
        String topic = command.path("topic").asText();
        List<byte[]> messages = control.messages(topic);
        String sentence = "The topic %s has %,d messages.".formatted(topic, messages.size());
        yield new Done(ExitCode.PASS.number(), sentence, messages);
      }
      case "rate" -> new Done(control.rate(command.path("perSecond").asInt(-1)));
      default ->
          throw UsageException.unknownName(
              "command", name, List.of("inject", "heal", "send", "read", "messages", "rate"));
    };
  }

  private static void send(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = bytes(text);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(code, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    stop.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
