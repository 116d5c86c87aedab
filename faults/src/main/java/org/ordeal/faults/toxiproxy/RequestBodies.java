package org.ordeal.faults.toxiproxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ordeal.faults.toxiproxy.link.Toxic.ToxicSettings;
import org.ordeal.faults.toxiproxy.link.ToxicType;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Parses the bodies of requests by the rules of the Go server: names of fields match in any case of
 * letters, unknown fields are ignored, and {@code null} leaves a field as it was.
 */
final class RequestBodies {

  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private RequestBodies() {}

  /** A proxy as a request gives it. */
  record ProxyInput(String name, String listen, String upstream, boolean enabled) {

    /** The values of a new proxy that a request does not name. */
    static final ProxyInput DEFAULTS = new ProxyInput("", "", "", true);
  }

  /** Returns the first JSON value of a body. */
  static JsonNode parse(byte[] body) throws ApiException {
    try {
      JsonNode value = JSON.readTree(body);
      if (value.isMissingNode()) {
        throw ApiException.badRequestBody("it is empty");
      }
      return value;
    } catch (JacksonException malformed) {
      throw ApiException.badRequestBody("it is not JSON");
    }
  }

  /** Reads {@code POST /proxies} and {@code PATCH /proxies/NAME}. */
  static ProxyInput proxy(JsonNode body, ProxyInput defaults) throws ApiException {
    field(body, "Logger", JsonNode::isObject); // Clients send it back as they got it.
    return new ProxyInput(
        text(body, "name", defaults.name()),
        text(body, "listen", defaults.listen()),
        text(body, "upstream", defaults.upstream()),
        field(body, "enabled", JsonNode::isBoolean).asBoolean(defaults.enabled()));
  }

  /** Reads a proxy that is to be created. */
  static ProxyInput newProxy(JsonNode body) throws ApiException {
    ProxyInput input = proxy(body, ProxyInput.DEFAULTS);
    if (input.name().isEmpty() || input.upstream().isEmpty()) {
      String field = input.name().isEmpty() ? "name" : "upstream";
      throw new ApiException(400, "missing required field: " + field);
    }
    return input;
  }

  /** Reads {@code POST /populate}. */
  static List<ProxyInput> populate(JsonNode body) throws ApiException {
    if (!body.isArray() && !body.isNull()) {
      throw ApiException.badRequestBody("it is not an array");
    }
    List<ProxyInput> inputs = new ArrayList<>();
    for (JsonNode element : body) {
      inputs.add(newProxy(element));
    }
    return inputs;
  }

  /** Reads the settings of a toxic: what the body does not name stays as it is. */
  static ToxicSettings settings(JsonNode body, ToxicType type, ToxicSettings current)
      throws ApiException {
    JsonNode given = field(body, "attributes", JsonNode::isObject);
    long[] attributes = current.attributes().clone();
    for (int i = 0; i < attributes.length; i++) {
      attributes[i] =
          field(given, type.attributes().get(i), value -> value.isInt() || value.isLong())
              .asLong(attributes[i]);
    }
    JsonNode toxicity =
        field(
            body,
            "toxicity",
            value -> value.isNumber() && Float.isFinite(value.floatValue(Float.NaN)));
    return new ToxicSettings((float) toxicity.asDouble(current.toxicity()), attributes);
  }

  /** Returns a field that is a string. */
  static String text(JsonNode body, String name, String absent) throws ApiException {
    return field(body, name, JsonNode::isString).asString(absent);
  }

  /** Returns a field, or the missing node where it is absent or null. */
  private static JsonNode field(JsonNode object, String name, Predicate<JsonNode> valid)
      throws ApiException {
    if (!object.isObject() && !object.isNull() && !object.isMissingNode()) {
      throw ApiException.badRequestBody("an object is expected");
    }
    JsonNode found = MissingNode.getInstance();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (field.getKey().equalsIgnoreCase(name) && !field.getValue().isNull()) {
        found = field.getValue();
        if (!valid.test(found)) {
          throw ApiException.badRequestBody("the field %s has a wrong type".formatted(name));
        }
      }
    }
    return found;
  }
}
