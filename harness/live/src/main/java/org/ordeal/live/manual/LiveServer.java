package org.ordeal.live.manual;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static org.ordeal.live.pages.LoopbackServer.HTML;
import static org.ordeal.live.pages.LoopbackServer.TEXT;
import static org.ordeal.live.pages.LoopbackServer.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.StableJson;
import org.ordeal.live.pages.LoopbackServer;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.html.Templates;
import org.ordeal.verdict.program.ProgramResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Serves the live page of one cluster. Safe for use by several threads.
 *
 * <pre>
 *   GET  /SECRET/         the page
 *   GET  /SECRET/events   the state as server-sent events, four a second
 *   POST /SECRET/inject   {"fault": "kill:leader"}
 *   POST /SECRET/heal     {} or {"number": 3}
 *   POST /SECRET/send     {"count": 1000}
 *   POST /SECRET/read     {}
 *   POST /SECRET/messages {"topic": "orders"}
 *   POST /SECRET/check    {"topic": "orders", "group": "shop"}
 *   POST /SECRET/forget   {}
 *   POST /SECRET/leaders  {}
 *   POST /SECRET/topic    {"topic": "orders", "queues": 4, "attributes": ""}
 *   POST /SECRET/rate     {"perSecond": 20}
 * </pre>
 *
 * <p>A command answers {@code {"exitCode": 0, "sentence": "..."}} when it is done; {@code messages}
 * also the topic's {@code messages}, with their bodies in base64.
 *
 * <p>Whoever can send a command can break the cluster. Therefore {@link LoopbackServer} guards it,
 * and a command must be {@code application/json}, which no form of another page can send.
 */
public final class LiveServer implements AutoCloseable {

  private static final int MAX_REQUEST_BYTES = 64 << 10;
  private static final long EVENT_MILLIS = 250;
  private static final String JSON_TYPE = "application/json";

  private final ObjectMapper json = StableJson.mapper().build();
  private final LoopbackServer server;
  private final LiveView view;
  private final CountDownLatch stop = new CountDownLatch(1);

  private LiveServer(LiveView view, int port) {
    this.server = new LoopbackServer(port);
    this.view = view;
  }

  /**
   * Starts the server.
   *
   * @param port 0 for any that is free
   * @throws EnvironmentException where the port is taken
   */
  public static LiveServer start(LiveView view, int port) {
    LiveServer live = new LiveServer(view, port);
    live.server.serve("ordeal cluster status", live::answer);
    return live;
  }

  /** Returns the page's address, with its secret. */
  public String address() {
    return server.address();
  }

  private void answer(HttpExchange exchange, String name) throws IOException {
    boolean get = exchange.getRequestMethod().equals("GET");
    if (get && name.isEmpty()) {
      send(exchange, 200, HTML, Templates.livePage(view.faults()));
    } else if (get && name.equals("events")) {
      events(exchange);
    } else if (exchange.getRequestMethod().equals("POST")) {
      command(exchange, name);
    } else {
      send(exchange, 404, TEXT, "There is no such page.");
    }
  }

  private void events(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      do {
        String event = "data: " + json.writeValueAsString(view.state()) + "\n\n";
        out.write(event.getBytes(StandardCharsets.UTF_8));
        out.flush();
      } while (!stop.await(EVENT_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Answer to a command.
   *
   * @param program null where no check was asked for
   * @param messages null where none were asked for
   */
  @JsonInclude(NON_NULL)
  private record CommandResult(
      int exitCode,
      @JsonProperty("sentence") String message,
      @Nullable ProgramResult program,
      @Nullable List<LiveView.Stored> messages) {
    CommandResult(ExitCode code, @Nullable String message) {
      this(code.number(), String.valueOf(message), null, null);
    }

    CommandResult(String message) {
      this(ExitCode.PASS, message);
    }
  }

  private void command(HttpExchange exchange, String name) throws IOException {
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    if (type == null || !type.split(";", 2)[0].strip().equalsIgnoreCase(JSON_TYPE)) {
      send(exchange, 415, TEXT, "A command must be of type application/json.");
      return;
    }
    CommandResult done;
    try {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES);
      done = carryOut(name, json.readTree(body));
    } catch (OrdealException refused) {
      done = new CommandResult(refused.exitCode(), refused.getMessage());
    } catch (JacksonException broken) {
      done = new CommandResult(ExitCode.USAGE, "The command is no JSON.");
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
      done = new CommandResult(ExitCode.INCONCLUSIVE, "The cluster is being stopped.");
    } catch (RuntimeException defect) {
      done = new CommandResult(ExitCode.INTERNAL, "This is a defect of Ordeal: " + defect);
    }
    send(exchange, 200, JSON_TYPE, json.writeValueAsString(done));
  }

  private CommandResult carryOut(String name, JsonNode command) throws InterruptedException {

    return switch (name) {
      case "inject" -> new CommandResult(view.inject(command.path("fault").asString("")));
      case "heal" ->
          new CommandResult(
              view.heal(command.has("number") ? (Integer) command.path("number").asInt(0) : null));
      case "send" -> new CommandResult(view.send(command.path("count").asInt(0)));
      case "read" -> new CommandResult(view.read());
      case "messages" -> {
        String topic = command.path("topic").asString("");
        List<LiveView.Stored> messages = view.messages(topic);
        String message = "The topic %s has %,d messages.".formatted(topic, messages.size());
        yield new CommandResult(ExitCode.PASS.number(), message, null, messages);
      }
      case "check" -> {
        ProgramResult result =
            view.check(command.path("topic").asString(""), command.path("group").asString(""));
        yield new CommandResult(
            ExitCode.PASS.number(), String.join("\n", result.lines()), result, null);
      }
      case "forget" -> new CommandResult(view.reset());
      case "leaders" -> new CommandResult(view.awaitLeaders());
      case "topic" ->
          new CommandResult(
              view.createTopic(
                  command.path("topic").asString(""),
                  command.path("queues").asInt(0),
                  command.path("attributes").asString("")));
      case "rate" -> new CommandResult(view.rate(command.path("perSecond").asInt(-1)));
      default ->
          throw UsageException.unknownName(
              "command",
              name,
              List.of("inject", "heal", "send", "read", "messages", "leaders", "topic", "rate"));
    };
  }

  @Override
  public void close() {
    stop.countDown();
    server.close();
  }
}
