package org.ordeal.faults.disk.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.control.ControlSecret;
import org.ordeal.faults.disk.server.RequestGuard.HttpRefusal;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The HTTP interface of the daemon on loopback; see {@link org.ordeal.faults.disk.DiskControl}. It
 * serves only requests that carry its {@linkplain #secret() secret}. Thread-safe.
 */
public final class DiskServer implements AutoCloseable {

  private final DiskService service;
  private final DiskRoutes routes;
  private final HttpServer http;
  private final ControlSecret secret = ControlSecret.create();
  private final RequestGuard guard;
  private final ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final CountDownLatch stop = new CountDownLatch(1);

  /**
   * Listens on a port of loopback, 0 for a free one.
   *
   * @param helper the set-uid helper to mount with, or null to mount directly
   */
  public DiskServer(int port, @Nullable Path helper) throws IOException {
    service = new DiskService(FuseDiskMount.with(helper));
    routes = new DiskRoutes(service);
    http =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 64);
    guard = new RequestGuard(secret, http.getAddress().getPort());
    http.setExecutor(
        Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("control-", 0).factory()));
    http.createContext("/", this::handle);
    http.start();
  }

  /** Returns where it listens. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
  }

  /** Returns the secret without which it refuses every request. */
  public ControlSecret secret() {
    return secret;
  }

  /** Waits until it is told to stop. */
  public void awaitStop() throws InterruptedException {
    stop.await();
  }

  /** Tells it to stop. */
  public void requestStop() {
    stop.countDown();
  }

  /** Unmounts every disk and stops listening. */
  @Override
  public void close() {
    service.close();
    http.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    HttpRefusal refusal = guard.check(exchange);
    if (refusal == null) {
      serve(exchange);
    } else {
      answer(exchange, refusal.status(), error(refusal.status(), refusal.reason()));
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    int status = 200;
    String answer;
    String path = exchange.getRequestURI().getPath();
    try {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      answer = routes.answer(exchange.getRequestMethod(), path, body);
    } catch (NoSuchElementException e) {
      status = 404;
      answer = error(status, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException | JacksonException e) {
      status = 400;
      answer = error(status, DiskRoutes.reason(e));
    } catch (IOException | RuntimeException e) {
      status = 500;
      answer = error(status, DiskRoutes.reason(e));
      e.printStackTrace();
    }
    answer(exchange, status, answer);
    if (path.equals("/shutdown") && status == 200) {
      stop.countDown();
    }
  }

  private void answer(HttpExchange exchange, int status, String answer) throws IOException {
    byte[] body = answer.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private String error(int status, String message) {
    return json.writeValueAsString(Map.of("error", message, "status", status));
  }
}
