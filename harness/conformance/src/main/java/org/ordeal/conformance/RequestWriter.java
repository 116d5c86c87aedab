package org.ordeal.conformance;

import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.cluster.wire.WireRequests;
import org.ordeal.conformance.RequestTemplates.Template;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * Makes the bytes of requests from their templates, the arguments of a step and the names of the
 * pass. Not thread-safe.
 *
 * <p>A step may give, beside fields: {@code body}; {@code header}, which replaces any value of the
 * header; {@code binary}, for the binary header format. A value that is null is left out. A field
 * that is a map becomes a property string.
 */
record RequestWriter(PassNames names) {

  /** Version of the protocol that the requests name: 5.3.2. */
  private static final int CLIENT_VERSION = 477;

  private static final int ONE_WAY = 2;
  private static final char VALUE = 1;
  private static final char END = 2;
  private static final ObjectMapper JSON = StableJson.mapper().build();

  /**
   * A request that is ready to be sent.
   *
   * @param frame all its bytes; not copied
   * @param oneWay whether it asks for no answer
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record WireRequest(byte[] frame, boolean oneWay) {}

  /**
   * Returns a request.
   *
   * @param opaque its number on its connection
   */
  WireRequest request(Template template, Map<String, Object> arguments, int opaque) {
    boolean binary = Boolean.TRUE.equals(arguments.get("binary"));
    Map<String, String> fields = new LinkedHashMap<>();
    given(template, arguments).forEach((name, value) -> fields.put(name, field(value)));
    Map<String, Object> header = WireFormat.header(template.code(), opaque, 0, fields);
    header.put("version", CLIENT_VERSION);
    CaseFiles.map(arguments.get("header"))
        .forEach((name, value) -> header.put(name, resolved(value)));
    header.values().removeIf(CaseFiles.Absent.VALUE::equals);
    byte[] body = bytes(arguments.getOrDefault("body", template.body()));
    return new WireRequest(
        WireFormat.frame(header, body, binary),
        header.get("flag") instanceof Integer flag && (flag & ONE_WAY) == ONE_WAY);
  }

  /** Returns the fields of a step, with their variables. */
  static Map<String, Object> given(Template template, Map<String, Object> arguments) {
    Map<String, Object> fields = new TreeMap<>(template.fields());
    arguments.forEach(
        (name, value) -> {
          String field = String.valueOf(template.names().getOrDefault(name, name));
          if (List.of("body", "header", "binary").contains(name)) {
            return;
          }
          if (value instanceof CaseFiles.Absent) {
            fields.remove(field);
          } else if (value instanceof Map<?, ?> && fields.get(field) instanceof Map<?, ?> given) {
            Map<String, Object> merged = CaseFiles.map(given);
            merged.putAll(CaseFiles.map(value));
            fields.put(field, merged);
          } else {
            fields.put(field, value);
          }
        });
    return fields;
  }

  /** Returns the text of a field: a map is a property string, as messages have it. */
  private String field(Object value) {
    if (value instanceof Map<?, ?> map && !map.containsKey("size")) {
      return CaseFiles.map(map).entrySet().stream()
          .filter(property -> !(property.getValue() instanceof CaseFiles.Absent))
          .map(property -> property.getKey() + VALUE + field(property.getValue()) + END)
          .collect(joining());
    }
    return value instanceof Map<?, ?>
        ? new String(bytes(value), StandardCharsets.UTF_8)
        : names.resolve(String.valueOf(value));
  }

  /**
   * Returns the bytes of a body.
   *
   * @param source a text, {@code size} letters, {@code hex} digits, the messages of a {@code
   *     batch}, or any other map as JSON
   */
  byte[] bytes(Object source) {
    if (source instanceof CaseFiles.Absent) {
      return new byte[0];
    }
    if (!(source instanceof Map<?, ?> map)) {
      return names.resolve(String.valueOf(source)).getBytes(StandardCharsets.UTF_8);
    }
    if (map.get("size") instanceof Integer size) {
      return "x".repeat(size).getBytes(StandardCharsets.UTF_8);
    }
    if (map.get("hex") instanceof String hex) {
      return HexFormat.of().parseHex(hex);
    }
    if (map.get("batch") instanceof List<?> messages) {
      return batch(messages);
    }
    try {
      return JSON.writeValueAsBytes(resolved(map));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("This body cannot be written: " + source, e);
    }
  }

  private byte[] batch(List<?> messages) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Object each : messages) {
      Map<String, Object> source = CaseFiles.map(each);
      byte[] message =
          WireRequests.forBatch(
              (Integer) source.getOrDefault("flag", 0),
              bytes(source.getOrDefault("body", "")),
              field(source.getOrDefault("properties", Map.of())));
      Collections.nCopies((Integer) source.getOrDefault("times", 1), message)
          .forEach(out::writeBytes);
    }
    return out.toByteArray();
  }

  private Object resolved(Object value) {
    return switch (value) {
      case Map<?, ?> map when map.size() == 1 && map.get("size") instanceof Integer size ->
          "x".repeat(size);
      case Map<?, ?> map -> {
        Map<String, Object> resolved = new LinkedHashMap<>();
        CaseFiles.map(map)
            .forEach(
                (name, entry) -> {
                  if (!(entry instanceof CaseFiles.Absent)) {
                    resolved.put(names.resolve(name), resolved(entry));
                  }
                });
        yield resolved;
      }
      case List<?> list -> list.stream().map(this::resolved).toList();
      case String text -> names.resolve(text);
      default -> value;
    };
  }
}
