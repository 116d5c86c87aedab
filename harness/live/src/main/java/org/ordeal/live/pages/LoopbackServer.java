package org.ordeal.live.pages;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.ordeal.cluster.wire.PublishedPorts;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

/**
 * An HTTP server that answers only those who were given its address. Thread-safe.
 *
 * <p>Every account and web page on the machine can reach loopback. Therefore every path begins with
 * a secret of 128 bits; {@code Host} must be loopback (the port may be that of a tunnel), so that
 * no foreign name can be bound to it; and {@code Origin}, if a browser sends it, must be the page's
 * own. All other requests get the status 403.
 *
 * <p>In the harness's image it listens on every address of the container, under any name, since
 * published ports do not lead to loopback. The secret and {@code Origin} guard it there.
 */
public final class LoopbackServer implements AutoCloseable {

  /** Answers admitted requests. */
  public interface Handler {
    /** Answers a request for a path, which is given without the secret and a leading slash. */
    void answer(HttpExchange exchange, String path) throws IOException;
  }

  public static final String TEXT = "text/plain; charset=utf-8";
  public static final String HTML = "text/html; charset=utf-8";

  private static final int SECRET_BYTES = 16;
  private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final boolean published = PublishedPorts.inUse();
  private final HttpServer server;
  private final String prefix;

  /**
   * Binds the port.
   *
   * @param port 0 for any that is free
   * @throws UsageException if the number is no port
   * @throws EnvironmentException if the port is taken
   */
  public LoopbackServer(int port) {
    if (port < 0 || port > 65_535) {
      throw new UsageException("--port %d is no port; give 0 to 65535.".formatted(port));
    }
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    prefix = "/" + HexFormat.of().formatHex(secret) + "/";
    try {
      InetAddress address = InetAddress.ofLiteral(published ? "0.0.0.0" : "127.0.0.1");
      int number = published && port == 0 ? PublishedPorts.LIVE_PAGE : port;
      server = HttpServer.create(new InetSocketAddress(address, number), 0);
    } catch (IOException taken) {
      throw new EnvironmentException(
          "Port %d on loopback is in use (%s); give another port, or 0 for any."
              .formatted(port, taken.getMessage()),
          taken);
    }
  }

  /**
   * Begins to answer.
   *
   * @param command the command that prints the address, named in refusals
   */
  public void serve(String command, Handler handler) {
    server.createContext("/", exchange -> answer(exchange, command, handler));
    server.setExecutor(threads);
    server.start();
  }

  /** Returns the address for a browser, with the secret. */
  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + prefix;
  }

  private void answer(HttpExchange exchange, String command, Handler handler) throws IOException {
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      headers.set("Cache-Control", "no-store");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("X-Frame-Options", "DENY");
      headers.set("Cross-Origin-Resource-Policy", "same-origin");
      String path = exchange.getRequestURI().getPath();
      if (admits(exchange.getRequestHeaders(), path)) {
        handler.answer(exchange, path.substring(prefix.length()));
      } else {
        send(exchange, 403, TEXT, "Open the whole address that '%s' prints.".formatted(command));
      }
    }
  }

  private boolean admits(Headers request, String path) {
    String host = request.getFirst("Host");
    String origin = request.getFirst("Origin");
    return host != null
        && (published || LOOPBACK.matcher(host).matches())
        && (origin == null || origin.equals("http://" + host))
        && MessageDigest.isEqual(
            prefix.getBytes(StandardCharsets.UTF_8),
            Arrays.copyOf(path.getBytes(StandardCharsets.UTF_8), prefix.length()));
  }

  /** Sends a whole answer. */
  public static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
