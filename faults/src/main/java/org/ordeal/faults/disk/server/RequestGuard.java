package org.ordeal.faults.disk.server;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.control.ControlSecret;

/**
 * Refuses requests that do not come from the process that started the daemon. Thread-safe.
 *
 * <p>The secret keeps other accounts out. A browser cannot know it either; {@code Host}, {@code
 * Origin} and the content type are checked all the same, so that a page that learns it, by whatever
 * mistake, is still refused.
 *
 * @param port at which the server listens on loopback
 */
record RequestGuard(ControlSecret secret, int port) {
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int UNSUPPORTED_TYPE = 415;

  /** Reason for which a request is refused, with its HTTP status. */
  record HttpRefusal(int status, String reason) {}

  /** Returns why a request is refused, or null if it may be served. Does not read its body. */
  @Nullable HttpRefusal check(HttpExchange exchange) {
    Headers headers = exchange.getRequestHeaders();
    Set<String> hosts = Set.of("127.0.0.1:" + port, "localhost:" + port);
    List<String> host = headers.getOrDefault("Host", List.of());
    if (host.size() != 1 || !hosts.contains(host.getFirst().toLowerCase(Locale.ROOT))) {
      return new HttpRefusal(
          FORBIDDEN, "The Host header must name the address at which the disk daemon listens.");
    }
    if (headers.containsKey("Origin")) {
      return new HttpRefusal(FORBIDDEN, "The disk daemon takes no requests from web pages.");
    }
    List<String> given = headers.getOrDefault(ControlSecret.HEADER, List.of());
    if (given.size() != 1 || !secret.matches(given.getFirst())) {
      return new HttpRefusal(
          UNAUTHORIZED,
          "The request lacks the secret of this disk daemon. It is the second line of the daemon's"
              + " standard output, a header to be sent with each request.");
    }
    return hasBody(headers) && !isJson(headers)
        ? new HttpRefusal(UNSUPPORTED_TYPE, "A body must have the content type application/json.")
        : null;
  }

  private static boolean hasBody(Headers headers) {
    String length = headers.getFirst("Content-Length");
    return headers.containsKey("Transfer-Encoding") || (length != null && !length.equals("0"));
  }

  private static boolean isJson(Headers headers) {
    String type = headers.getFirst("Content-Type");
    return type != null
        && type.split(";", 2)[0].trim().toLowerCase(Locale.ROOT).equals("application/json");
  }
}
