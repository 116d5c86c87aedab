package org.ordeal.remoting.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.ByteBufUtil;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Reads headers in both formats, and writes them in JSON, like Apache RocketMQ. Stateless and
 * thread-safe.
 */
public final class HeaderCodec {
  private static final int MAX_FIELDS = 4096;

  private static final JsonFactory JSON =
      JsonFactory.builderWithJackson2Defaults()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNestingDepth(4).maxNameLength(1024).build())
          // fastjson, which Apache's clients use, is no stricter.
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .build();

  private HeaderCodec() {}

  /**
   * Reads the header that fills {@code in}.
   *
   * @throws CorruptFrameException when it is not a header of that format
   */
  public static Command decode(HeaderFormat format, ByteBuf in, byte @Nullable [] body)
      throws CorruptFrameException {
    try {
      return format == HeaderFormat.JSON ? decodeJson(in, body) : decodeBinary(in, body);
    } catch (IndexOutOfBoundsException e) {
      throw new CorruptFrameException("A header ends too early.");
    }
  }

  public static void encode(Command command, ByteBuf out) {
    try (var generator =
        JSON.createGenerator(
            ObjectWriteContext.empty(), (OutputStream) new ByteBufOutputStream(out))) {
      generator.writeStartObject();
      generator.writeNumberProperty("code", command.code());
      if (!command.fields().isEmpty()) {
        generator.writeObjectPropertyStart("extFields");
        for (var field : command.fields().entrySet()) {
          generator.writeStringProperty(field.getKey(), field.getValue());
        }
        generator.writeEndObject();
      }
      generator.writeNumberProperty("flag", command.flag());
      generator.writeStringProperty("language", command.language().name());
      generator.writeNumberProperty("opaque", command.opaque());
      if (command.remark() != null) {
        generator.writeStringProperty("remark", command.remark());
      }
      generator.writeStringProperty("serializeTypeCurrentRPC", "JSON");
      generator.writeNumberProperty("version", command.version());
      generator.writeEndObject();
    }
  }

  private static Command decodeJson(ByteBuf in, byte @Nullable [] body)
      throws CorruptFrameException {
    int code = 0;
    int flag = 0;
    int version = 0;
    int opaque = 0;
    var language = Language.JAVA;
    String remark = null;
    Map<String, String> fields = Map.of();
    try (var parser = JSON.createParser(ObjectReadContext.empty(), ByteBufUtil.getBytes(in))) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new CorruptFrameException("A JSON header is no object.");
      }
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        var name = parser.currentName();
        var value = parser.nextToken();
        switch (name) {
          case "code" -> code = integer(parser, value);
          case "flag" -> flag = integer(parser, value);
          case "version" -> version = integer(parser, value);
          case "opaque" -> opaque = integer(parser, value);
          case "language" -> language = Language.named(text(parser, value));
          case "remark" -> remark = value == JsonToken.VALUE_NULL ? null : text(parser, value);
          case "extFields" -> fields = fields(parser, value);
          default -> parser.skipChildren();
        }
      }
      if (parser.currentToken() != JsonToken.END_OBJECT) {
        throw new CorruptFrameException("A JSON header does not end.");
      }
    } catch (JacksonException e) {
      throw new CorruptFrameException("A JSON header cannot be read: " + Bodies.firstLine(e));
    }
    return new Command(code, flag, language, version, opaque, remark, fields, body);
  }

  private static int integer(JsonParser parser, JsonToken token) throws CorruptFrameException {
    if (token != JsonToken.VALUE_NUMBER_INT) {
      throw new CorruptFrameException(
          "The header's " + parser.currentName() + " is no whole number.");
    }
    return parser.getIntValue();
  }

  private static String text(JsonParser parser, JsonToken token) throws CorruptFrameException {
    if (!token.isScalarValue()) {
      throw new CorruptFrameException("The header's " + parser.currentName() + " is no text.");
    }
    return parser.getString();
  }

  private static Map<String, String> fields(JsonParser parser, JsonToken token)
      throws CorruptFrameException {
    if (token == JsonToken.VALUE_NULL) {
      return Map.of();
    }
    if (token != JsonToken.START_OBJECT) {
      throw new CorruptFrameException("The header's extFields are no object.");
    }
    var fields = new HashMap<String, String>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      var name = parser.currentName();
      var value = parser.nextToken();
      if (value != JsonToken.VALUE_NULL) {
        put(fields, name, text(parser, value));
      }
    }
    return fields;
  }

  private static void put(Map<String, String> fields, String name, String value)
      throws CorruptFrameException {
    if (fields.size() >= MAX_FIELDS) {
      throw new CorruptFrameException("A header has more than " + MAX_FIELDS + " fields.");
    }
    fields.put(name, value);
  }

  private static Command decodeBinary(ByteBuf in, byte @Nullable [] body)
      throws CorruptFrameException {
    int code = in.readShort();
    var language = Language.of(in.readByte());
    int version = in.readShort();
    int opaque = in.readInt();
    int flag = in.readInt();
    var remark = read(in, length(in, in.readInt()));
    var map = in.readSlice(length(in, in.readInt()));
    var fields = new HashMap<String, String>();
    while (map.isReadable()) {
      var name = read(map, length(map, map.readShort()));
      put(fields, name, read(map, length(map, map.readInt())));
    }
    return new Command(
        code, flag, language, version, opaque, remark.isEmpty() ? null : remark, fields, body);
  }

  private static int length(ByteBuf in, int length) throws CorruptFrameException {
    if (length < 0 || length > in.readableBytes()) {
      throw new CorruptFrameException(
          "A binary header tells a length of " + length + " with " + in.readableBytes() + " left.");
    }
    return length;
  }

  private static String read(ByteBuf in, int length) {
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }
}
