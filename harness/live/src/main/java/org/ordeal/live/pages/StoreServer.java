package org.ordeal.live.pages;

import static org.ordeal.live.pages.LoopbackServer.HTML;
import static org.ordeal.live.pages.LoopbackServer.TEXT;
import static org.ordeal.live.pages.LoopbackServer.send;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.ReportWriter;
import org.ordeal.reports.StoreIndex;
import org.ordeal.reports.summary.SummaryWriter;

/**
 * Serves a store on loopback: a list of its runs, newest first, and its files, read-only. Nothing
 * outside of the store is served. Safe for use by several threads.
 *
 * <p>The server reads with its owner's rights, so {@link LoopbackServer} guards it. Files that were
 * made private are withheld even so: they hold secrets that allow more than reading.
 */
public final class StoreServer implements AutoCloseable {

  private final Path store;
  private final LoopbackServer server;

  private StoreServer(Path store, int port) {
    this.store = store;
    this.server = new LoopbackServer(port);
  }

  /**
   * Starts the server.
   *
   * @param port 0 for any that is free
   * @throws UsageException where there is no such store
   * @throws EnvironmentException where the port is taken
   */
  public static StoreServer start(Path store, int port) {
    try {
      StoreServer serving = new StoreServer(store.toRealPath(), port);
      serving.server.serve("ordeal show", serving::answer);
      return serving;
    } catch (IOException missing) {
      throw new UsageException("There is no store at %s.".formatted(store), missing);
    }
  }

  /** Returns where to point a browser, with the secret. */
  public String address() {
    return server.address();
  }

  private void answer(HttpExchange exchange, String path) throws IOException {
    Path file = inside(path);

    if (!exchange.getRequestMethod().equals("GET")) {
      send(exchange, 405, TEXT, "Only GET is answered.");
    } else if (path.isEmpty()) {
      send(exchange, 200, HTML, StoreIndex.page(store));
    } else if (file == null && lacksPage(path)) {
      sendUnwrittenPage(exchange, path);
    } else if (file == null) {
      send(exchange, 404, TEXT, "Not in the store.");
    } else if (madePrivate(file)) {
      send(exchange, 403, TEXT, "Only its owner may read this; open it in the store's directory.");
    } else if (Files.isDirectory(file) && !path.endsWith("/")) {
      // Links on the page of a directory are relative to it.
      exchange
          .getResponseHeaders()
          .set("Location", exchange.getRequestURI().getRawPath().replaceFirst("^/+", "/") + "/");
      exchange.sendResponseHeaders(302, -1);
    } else if (Files.isDirectory(file)) {
      send(exchange, 200, HTML, StoreIndex.files(file, "/" + path));
    } else if (file.endsWith(ReportWriter.PAGE) || file.endsWith(SummaryWriter.PAGE)) {
      String page = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      send(exchange, 200, HTML, StoreIndex.withLinkBack(page, path));
    } else {
      exchange.getResponseHeaders().set("Content-Type", type(file));
      long length = Files.size(file);
      exchange.sendResponseHeaders(200, length == 0 ? -1 : length);
      try (OutputStream out = exchange.getResponseBody()) {
        Files.copy(file, out);
      }
    }
  }

  /** Returns whether a path names the report of a run that has none. */
  private boolean lacksPage(String path) throws IOException {
    Path run = ("/" + path).endsWith("/" + ReportWriter.PAGE) ? folderOf(path) : null;
    return run != null && StoreIndex.isRun(run) && !madePrivate(run.resolve("run.json"));
  }

  private @Nullable Path folderOf(String path) {
    return inside(path.substring(0, path.lastIndexOf('/') + 1));
  }

  private void sendUnwrittenPage(HttpExchange exchange, String path) throws IOException {
    String page;
    try {
      page = ReportWriter.page(Objects.requireNonNull(folderOf(path)));
    } catch (IOException unreadable) {
      send(exchange, 404, TEXT, String.valueOf(unreadable.getMessage()));
      return;
    }
    send(exchange, 200, HTML, StoreIndex.withLinkBack(page, path));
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

  /** Returns the file of that name, or null if it is outside the store after following links. */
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
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "html" -> HTML;
      case "css" -> "text/css";
      case "json" -> "application/json";
      case "xml" -> "application/xml";
      case "md", "txt", "jsonl", "log", "hlog", "conf" -> TEXT;
      default -> "application/octet-stream";
    };
  }

  @Override
  public void close() {
    server.close();
  }
}
