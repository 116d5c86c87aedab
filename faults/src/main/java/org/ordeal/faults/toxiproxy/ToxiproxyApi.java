package org.ordeal.faults.toxiproxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.toxiproxy.link.Toxic;

/**
 * The routes of Toxiproxy's HTTP API, and what they answer.
 *
 * <p>Requests may come in at once; each waits until what it asked for is done.
 */
record ToxiproxyApi(ProxyCollection proxies) {
  /** The release of the Go server whose answers these are. */
  static final String VERSION = "2.12.0";

  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";

  /**
   * A request.
   *
   * @param path the path, decoded
   * @param userAgent the client's name of itself; empty where it gave none
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Request(String method, String path, String userAgent, byte[] body) {}

  /**
   * An answer.
   *
   * @param contentType null where there is no body
   * @param location where to look instead, for status 301
   */
  record Response(
      int status, @Nullable String contentType, String body, @Nullable String location) {

    private static Response json(int status, JsonNode body) {
      return new Response(status, JSON, body.toString(), null);
    }

    private static Response empty(int status) {
      return new Response(status, null, "", null);
    }

    static Response text(int status, String body) {
      return new Response(status, TEXT, body, null);
    }

    /**
     * Returns whether browsers are told not to guess the type: Go does so for all plain-text
     * errors.
     */
    boolean nosniff() {
      return status >= 400 && TEXT.equals(contentType);
    }
  }

  private interface Action {
    Response run() throws ApiException;
  }

  /** Carries a request out. */
  Response handle(Request request) {
    String clean = clean(request.path());
    if (!clean.equals(request.path())) {
      return new Response(301, null, "", clean);
    }
    Map<String, Action> route = route(clean.substring(1).split("/", -1), request.body());
    if (route.isEmpty()) {
      return Response.text(404, "404 page not found\n");
    }
    Action action = route.get(request.method());
    if (action == null) {
      return Response.empty(405);
    }
    if (request.userAgent().startsWith("Mozilla/")) {
      return Response.text(403, "User agent not allowed\n");
    }
    try {
      return action.run();
    } catch (ApiException e) {
      return Response.text(e.status(), error(e) + "\n");
    }
  }

  /** Returns the actions of a path by method; empty where the path is unknown. */
  private Map<String, Action> route(String[] path, byte[] body) {
    if (path.length == 1) {
      return topRoute(path[0], body);
    }
    if (!path[0].equals("proxies") || path[path.length - 1].isEmpty()) {
      return Map.of();
    }
    if (path.length == 2) {
      return proxyRoute(path[1], body);
    }
    if (!path[2].equals("toxics") || path.length > 4) {
      return Map.of();
    }
    if (path.length == 4) {
      return toxicRoute(path[1], path[3], body);
    }
    Action list = () -> Response.json(200, proxies.get(path[1]).json().path("toxics"));
    Action add = () -> toxic(proxies.get(path[1]).toxics().add(RequestBodies.parse(body)));
    return Map.of("GET", list, "POST", add);
  }

  private Map<String, Action> topRoute(String name, byte[] body) {
    return switch (name) {
      case "reset" -> Map.of("POST", this::reset);
      case "proxies" -> Map.of("GET", this::proxyIndex, "POST", () -> createProxy(body));
      case "populate" -> Map.of("POST", () -> populate(body));
      case "version" -> Map.of("GET", ToxiproxyApi::version);
      default -> Map.of();
    };
  }

  private Map<String, Action> proxyRoute(String name, byte[] body) {
    Action show = () -> Response.json(200, proxies.get(name).json());
    Action update =
        () -> {
          Proxy proxy = proxies.get(name);
          proxy.update(RequestBodies.proxy(RequestBodies.parse(body), proxy.current()));
          return Response.json(200, proxy.json());
        };
    Action delete =
        () -> {
          proxies.remove(name);
          return Response.empty(204);
        };
    return Map.of("GET", show, "POST", update, "PATCH", update, "DELETE", delete);
  }

  private Map<String, Action> toxicRoute(String proxy, String name, byte[] body) {
    Action show = () -> toxic(proxies.get(proxy).toxics().get(name));
    Action update =
        () -> toxic(proxies.get(proxy).toxics().update(name, RequestBodies.parse(body)));
    Action delete =
        () -> {
          proxies.get(proxy).toxics().remove(name);
          return Response.empty(204);
        };
    return Map.of("GET", show, "POST", update, "PATCH", update, "DELETE", delete);
  }

  private static Response version() {
    return new Response(
        200, JSON + ";charset=utf-8", object().put("version", VERSION) + "\n", null);
  }

  private Response reset() throws ApiException {
    for (Proxy proxy : proxies.all()) {
      proxy.start();
      proxy.toxics().reset();
    }
    return Response.empty(204);
  }

  private Response proxyIndex() {
    ObjectNode index = object();
    proxies.all().forEach(proxy -> index.set(proxy.name(), proxy.json()));
    return Response.json(200, index);
  }

  private Response createProxy(byte[] body) throws ApiException {
    return Response.json(
        201, proxies.create(RequestBodies.newProxy(RequestBodies.parse(body))).json());
  }

  /** Creates proxies up to the first that fails, and lists those that were created. */
  private Response populate(byte[] body) {
    ArrayNode done = JsonNodeFactory.instance.arrayNode();
    ObjectNode answer = object();
    try {
      for (RequestBodies.ProxyInput input : RequestBodies.populate(RequestBodies.parse(body))) {
        done.add(proxies.createOrReplace(input).json());
      }
    } catch (ApiException e) {
      answer = error(e);
    }
    answer.set("proxies", done.isEmpty() ? answer.nullNode() : done);
    return Response.json(answer.path("status").asInt(201), answer);
  }

  private static Response toxic(Toxic toxic) {
    return Response.json(200, toxic.json());
  }

  private static ObjectNode error(ApiException error) {
    return object().put("error", error.getMessage()).put("status", error.status());
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** A path without empty, {@code .} and {@code ..} parts, as Go's routers want it. */
  private static String clean(String path) {
    List<String> kept = new ArrayList<>();
    for (String part : path.split("/")) {
      if (part.equals("..")) {
        if (!kept.isEmpty()) {
          kept.removeLast();
        }
      } else if (!part.isEmpty() && !part.equals(".")) {
        kept.add(part);
      }
    }
    String clean = "/" + String.join("/", kept);
    return path.endsWith("/") && clean.length() > 1 ? clean + "/" : clean;
  }
}
