package org.ordeal.live.pages;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.StoreIndex;

/**
 * Serves a store on loopback: a list of its runs, newest first, and its files, read-only. Nothing
 * outside of the store is served. Safe for use by several threads.
 *
 * <p>The server reads with its owner's rights, and every account and web page on the machine can
 * reach loopback. Therefore every path begins with a secret of 128 bits, and {@code Host} must be
 * loopback (the port may be that of a tunnel). Files that were made private are withheld even then:
 * they hold secrets that allow more than reading.
 */
public final class StoreServer implements AutoCloseable {

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "json", "application/json",
          "jsonl", "text/plain; charset=utf-8",
          "xml", "application/xml",
          "log", "text/plain; charset=utf-8",
          "hlog", "text/plain; charset=utf-8",
          "conf", "text/plain; charset=utf-8");

  private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");

  private final String prefix;
  private final Path store;
  private final HttpServer server;

  private StoreServer(Path store, HttpServer server) {
    byte[] secret = new byte[16];
    new SecureRandom().nextBytes(secret);
    this.prefix = "/" + HexFormat.of().formatHex(secret) + "/";
    this.store = store;
    this.server = server;
  }

  /**
   * Starts.
   *
   * @param port 0 for any that is free
   * @throws UsageException where there is no such store
   * @throws EnvironmentException where the port is taken
   */
  public static StoreServer start(Path store, int port) {
    if (port < 0 || port > 65_535) {
      throw new UsageException("--port %d is no port; give 0 to 65535.".formatted(port));
    }
    try {
      Path real = store.toRealPath();
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      StoreServer serving = new StoreServer(real, server);
      server.createContext("/", serving::answer);
      server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
      server.start();
      return serving;
    } catch (BindException taken) {
      throw new EnvironmentException(
          "Port %d on loopback is in use; give another --port, or 0 for any.".formatted(port),
          taken);
    } catch (IOException missing) {
      throw new UsageException("There is no store at %s.".formatted(store), missing);
    }
  }

  /** Returns where to point a browser, with the secret. */
  public String address() {
    return "http://%s:%d%s"
        .formatted(
            InetAddress.getLoopbackAddress().getHostAddress(),
            server.getAddress().getPort(),
            prefix);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
      if (!admits(exchange)) {
        refuse(exchange, "Open the whole address that 'ordeal serve' printed.");
        return;
      }
      if (!exchange.getRequestMethod().equals("GET")) {
        send(exchange, 405, "text/plain", "Only GET is answered.".getBytes(StandardCharsets.UTF_8));
        return;
      }
      String path = exchange.getRequestURI().getPath().substring(prefix.length() - 1);
      if (path.equals("/")) {
        StringWriter index = new StringWriter();
        StoreIndex.write(store, index);
        sendPage(exchange, index);
        return;
      }
      Path file = inside(path.substring(1));
      if (file == null) {
        send(exchange, 404, "text/plain", "Not in the store.".getBytes(StandardCharsets.UTF_8));
      } else if (madePrivate(file)) {
        refuse(exchange, "Only its owner may read this; open it in the store's directory.");
      } else if (Files.isDirectory(file) && !path.endsWith("/")) {
        // Links on the page of a directory are relative to it.
        exchange
            .getResponseHeaders()
            .set("Location", exchange.getRequestURI().getRawPath().replaceFirst("^/+", "/") + "/");
        exchange.sendResponseHeaders(302, -1);
      } else if (Files.isDirectory(file)) {
        StringWriter files = new StringWriter();
        StoreIndex.writeFiles(file, path, files);
        sendPage(exchange, files);
      } else {
        exchange.getResponseHeaders().set("Content-Type", type(file));
        long length = Files.size(file);
        exchange.sendResponseHeaders(200, length == 0 ? -1 : length);
        try (OutputStream out = exchange.getResponseBody()) {
          Files.copy(file, out);
        }
      }
    }
  }

  private boolean admits(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    byte[] path = exchange.getRequestURI().getPath().getBytes(StandardCharsets.UTF_8);
    return host != null
        && LOOPBACK.matcher(host).matches()
        && MessageDigest.isEqual(
            prefix.getBytes(StandardCharsets.UTF_8), Arrays.copyOf(path, prefix.length()));
  }

  /**
   * Returns whether a file, or a directory above it, is owner-only within one that is not. Under
   * umask 077 all files are owner-only, and the secret alone guards them.
   */
  private boolean madePrivate(Path file) throws IOException {
    Path parent = file.getParent();
    if (parent == null || file.equals(store)) {
      return false;
    }
    return (ownerOnly(file) && !ownerOnly(parent)) || madePrivate(parent);
  }

  private static boolean ownerOnly(Path file) throws IOException {
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
    return !permissions.contains(PosixFilePermission.GROUP_READ)
        && !permissions.contains(PosixFilePermission.OTHERS_READ);
  }

  private static void refuse(HttpExchange exchange, String advice) throws IOException {
    send(exchange, 403, "text/plain", advice.getBytes(StandardCharsets.UTF_8));
  }

  /** The file of that name, or null where it is not in the store, links followed. */
  private @Nullable Path inside(String name) {
    try {
      Path real = store.resolve(name).toRealPath();
      return real.startsWith(store) ? real : null;
    } catch (IOException | java.nio.file.InvalidPathException missing) {
      return null;
    }
  }

  private static String type(Path file) {
    String name = String.valueOf(file.getFileName());
    return TYPES.getOrDefault(
        name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
  }

  private static void sendPage(HttpExchange exchange, StringWriter page) throws IOException {
    send(
        exchange,
        200,
        "text/html; charset=utf-8",
        page.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int code, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(code, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
