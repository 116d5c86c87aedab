package org.ordeal.faults.toxiproxy;

import com.google.common.io.Files;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.ordeal.faults.toxiproxy.RequestBodies.ProxyInput;
import org.ordeal.faults.toxiproxy.link.Toxic;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
  record ApiRequest(String method, String path, String userAgent, byte[] body) {}

  private static FullHttpResponse json(int status, JsonNode body) {
    return response(status, JSON, body.toString());
  }

  private static FullHttpResponse empty(int status) {
    return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
  }

  /**
   * Returns an error as the Go server does: as plain text, of which no browser guesses the type.
   */
  static FullHttpResponse text(int status, String body) {
    FullHttpResponse response = response(status, TEXT, body);
    response.headers().set("X-Content-Type-Options", "nosniff");
    return response;
  }

  private static FullHttpResponse response(int status, String type, String body) {
    FullHttpResponse response = empty(status);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
    response.content().writeCharSequence(body, StandardCharsets.UTF_8);
    return response;
  }

  private interface ApiAction {
    FullHttpResponse run() throws ApiException;
  }

  /** Carries a request out. */
  FullHttpResponse handle(ApiRequest request) {
    String clean = clean(request.path());
    if (!clean.equals(request.path())) {
      FullHttpResponse moved = empty(301);
      moved.headers().set(HttpHeaderNames.LOCATION, clean);
      return moved;
    }
    Map<String, ApiAction> route = route(clean.substring(1).split("/", -1), request.body());
    if (route.isEmpty()) {
      return text(404, "404 page not found\n");
    }
    ApiAction action = route.get(request.method());
    if (action == null) {
      return empty(405);
    }
    if (request.userAgent().startsWith("Mozilla/")) {
      return text(403, "User agent not allowed\n");
    }
    try {
      return action.run();
    } catch (ApiException e) {
      return text(e.status(), error(e) + "\n");
    }
  }

  /** Returns the actions of a path by method; empty where the path is unknown. */
  private Map<String, ApiAction> route(String[] path, byte[] body) {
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
    ApiAction list = () -> json(200, proxies.get(path[1]).json().path("toxics"));
    ApiAction add = () -> toxic(proxies.get(path[1]).toxics().add(RequestBodies.parse(body)));
    return Map.of("GET", list, "POST", add);
  }

  private Map<String, ApiAction> topRoute(String name, byte[] body) {
    return switch (name) {
      case "reset" -> Map.of("POST", this::reset);
      case "proxies" -> Map.of("GET", this::proxyIndex, "POST", () -> createProxy(body));
      case "populate" -> Map.of("POST", () -> populate(body));
      case "version" -> Map.of("GET", ToxiproxyApi::version);
      default -> Map.of();
    };
  }

  private Map<String, ApiAction> proxyRoute(String name, byte[] body) {
    ApiAction show = () -> json(200, proxies.get(name).json());
    ApiAction update =
        () -> {
          Proxy proxy = proxies.get(name);
          proxy.update(RequestBodies.proxy(RequestBodies.parse(body), proxy.current()));
          return json(200, proxy.json());
        };
    ApiAction delete =
        () -> {
          proxies.remove(name);
          return empty(204);
        };
    return Map.of("GET", show, "POST", update, "PATCH", update, "DELETE", delete);
  }

  private Map<String, ApiAction> toxicRoute(String proxy, String name, byte[] body) {
    ApiAction show = () -> toxic(proxies.get(proxy).toxics().get(name));
    ApiAction update =
        () -> toxic(proxies.get(proxy).toxics().update(name, RequestBodies.parse(body)));
    ApiAction delete =
        () -> {
          proxies.get(proxy).toxics().remove(name);
          return empty(204);
        };
    return Map.of("GET", show, "POST", update, "PATCH", update, "DELETE", delete);
  }

  private static FullHttpResponse version() {
    return response(200, JSON + ";charset=utf-8", object().put("version", VERSION) + "\n");
  }

  private FullHttpResponse reset() throws ApiException {
    for (Proxy proxy : proxies.all()) {
      proxy.start();
      proxy.toxics().reset();
    }
    return empty(204);
  }

  private FullHttpResponse proxyIndex() {
    ObjectNode index = object();
    proxies.all().forEach(proxy -> index.set(proxy.name(), proxy.json()));
    return json(200, index);
  }

  private FullHttpResponse createProxy(byte[] body) throws ApiException {
    return json(201, proxies.create(RequestBodies.newProxy(RequestBodies.parse(body))).json());
  }

  /** Creates proxies up to the first that fails, and lists those that were created. */
  private FullHttpResponse populate(byte[] body) {
    ArrayNode done = JsonNodeFactory.instance.arrayNode();
    ObjectNode answer = object();
    try {
      for (ProxyInput input : RequestBodies.populate(RequestBodies.parse(body))) {
        done.add(proxies.createOrReplace(input).json());
      }
    } catch (ApiException e) {
      answer = error(e);
    }
    answer.set("proxies", done.isEmpty() ? answer.nullNode() : done);
    return json(answer.path("status").asInt(201), answer);
  }

  private static FullHttpResponse toxic(Toxic toxic) {
    return json(200, toxic.json());
  }

  private static ObjectNode error(ApiException error) {
    return object().put("error", error.getMessage()).put("status", error.status());
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** A path without empty, {@code .} and {@code ..} parts, as Go's routers want it. */
  private static String clean(String path) {
    String clean = Files.simplifyPath("/" + path);
    return path.endsWith("/") && clean.length() > 1 ? clean + "/" : clean;
  }
}
