package org.ordeal.remoting.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Reads and writes JSON bodies as RocketMQ does, which is not always JSON: fastjson leaves numeric
 * keys of maps without quotes, and writes maps whose keys are objects as {@code {{..}:{..}}}.
 */
public final class Bodies {
  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builderWithJackson2Defaults()
                  .disable(
                      JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES) // Would keep clients' names.
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(64)
                          .maxStringLength(1 << 20)
                          .maxTokenCount(500_000) // A token takes up to 70 bytes.
                          .build())
                  .build())
          .configureForJackson2()
          .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .build();

  private Bodies() {}

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  public static byte[] write(JsonNode node) {
    return MAPPER.writeValueAsBytes(node);
  }

  public static String text(JsonNode node) {
    return new String(write(node), StandardCharsets.UTF_8);
  }

  /**
   * Reads a body that must be an object.
   *
   * @throws BadRequestException with a message where it is absent or something else
   */
  public static ObjectNode read(byte @Nullable [] body) throws BadRequestException {
    if (body == null || body.length == 0) {
      throw new BadRequestException("The request lacks its body.");
    }
    if (readAny(body) instanceof ObjectNode object) {
      return object;
    }
    throw new BadRequestException("The request's body is no JSON object.");
  }

  /** Returns a text of a body, which must be there and not empty. */
  public static String required(JsonNode body, String name) throws BadRequestException {
    var value = body.path(name).asString("");
    if (value.isEmpty()) {
      throw new BadRequestException("The request's body names no " + name + ".");
    }
    return value;
  }

  /** Reads a body that may be any JSON value. */
  public static JsonNode readAny(byte[] body) throws BadRequestException {
    try {
      return MAPPER.readTree(body);
    } catch (JacksonException e) {
      throw new BadRequestException("The request's body is no JSON: " + firstLine(e));
    }
  }

  /** Sets a map whose keys are objects or numbers, in fastjson's way. */
  public static void putUnquoted(ObjectNode target, String name, Map<?, ?> map) {
    var entries = new StringJoiner(",", "{", "}");
    map.forEach((key, value) -> entries.add(key + ":" + MAPPER.valueToTree(value)));
    target.putRawValue(name, new RawValue(entries.toString()));
  }

  /** Returns a parser's error without the excerpt of the input that follows it. */
  static String firstLine(JacksonException e) {
    return String.valueOf(e.getMessage()).split("\n", 2)[0];
  }
}
