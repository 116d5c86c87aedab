package org.ordeal.cluster.wire;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Frames of RocketMQ's remoting protocol, in both header formats.
 *
 * <pre>
 *   length     int32   of everything behind it
 *   header     int32   upper byte: 0 = JSON, 1 = binary; lower three: length of the header
 *   header     bytes
 *   body       bytes
 *
 *   binary header: code int16, language int8, version int16, opaque int32, flag int32,
 *                  remark (int32 length, UTF-8), fields (int32 length; each: int16 length, name,
 *                  int32 length, value)
 * </pre>
 *
 * Headers are maps, so that a case can send any that it wants. Source: {@code RemotingCommand} and
 * {@code RocketMQSerializable} of Apache RocketMQ 5.
 */
public final class WireFormat {

  /** Longest frame that is accepted, in bytes. */
  static final int MOST_BYTES = 64 << 20;

  private static final int LENGTH_MASK = 0xFFFFFF;
  private static final int BINARY = 1;
  private static final List<String> LANGUAGES =
      List.of(
          "JAVA", "CPP", "DOTNET", "PYTHON", "DELPHI", "ERLANG", "RUBY", "OTHER", "HTTP", "GO",
          "PHP", "OMS", "RUST");
  private static final ObjectMapper JSON = new ObjectMapper();

  private WireFormat() {}

  /**
   * Returns a whole frame.
   *
   * @param header names and values as in the JSON format; {@code extFields} is a map
   */
  public static byte[] frame(Map<String, Object> header, byte[] body, boolean binary) {
    try {
      byte[] encoded = binary ? binary(header) : JSON.writeValueAsBytes(header);
      return frame(
          4 + encoded.length + body.length,
          (binary ? BINARY : 0) << 24 | encoded.length,
          encoded,
          body);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("This header cannot be written: " + header, e);
    }
  }

  /** Returns a frame with the given lengths, true or not. */
  public static byte[] frame(int length, int headerWord, byte[] header, byte[] body) {
    return ByteBuffer.allocate(8 + header.length + body.length)
        .putInt(length)
        .putInt(headerWord)
        .put(header)
        .put(body)
        .array();
  }

  /**
   * Reads a frame without its first length.
   *
   * @throws IOException where it is no command
   */
  public static WireAnswer read(byte[] frame) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(frame);
    int word = in.getInt();
    int length = word & LENGTH_MASK;
    if (length > in.remaining()) {
      throw new IOException("a header of %d bytes does not fit its frame".formatted(length));
    }
    byte[] header = new byte[length];
    in.get(header);
    byte[] body = new byte[in.remaining()];
    in.get(body);
    return word >>> 24 == BINARY ? binary(header, body) : json(header, body);
  }

  private static WireAnswer json(byte[] header, byte[] body) throws IOException {
    JsonNode read = JSON.readTree(header);
    Map<String, String> fields = new LinkedHashMap<>();
    read.path("extFields")
        .properties()
        .forEach(field -> fields.put(field.getKey(), field.getValue().asText()));
    return new WireAnswer(
        read.path("code").asInt(),
        read.path("opaque").asInt(),
        read.path("flag").asInt(),
        false,
        read.path("remark").asText(""),
        fields,
        body);
  }

  private static WireAnswer binary(byte[] header, byte[] body) {
    ByteBuffer in = ByteBuffer.wrap(header);
    int code = in.getShort();
    in.get();
    in.getShort();
    int opaque = in.getInt();
    int flag = in.getInt();
    String remark = text(in, in.getInt());
    int end = in.getInt() + in.position();
    Map<String, String> fields = new LinkedHashMap<>();
    while (in.position() < end) {
      String name = text(in, in.getShort());
      fields.put(name, text(in, in.getInt()));
    }
    return new WireAnswer(code, opaque, flag, true, remark, fields, body);
  }

  private static String text(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static byte[] binary(Map<String, Object> header) {
    byte[] remark = bytes(header.getOrDefault("remark", ""));
    Map<?, ?> fields = header.get("extFields") instanceof Map<?, ?> given ? given : Map.of();
    int length =
        fields.entrySet().stream()
            .mapToInt(field -> 6 + bytes(field.getKey()).length + bytes(field.getValue()).length)
            .sum();
    ByteBuffer out = ByteBuffer.allocate(21 + remark.length + length);
    out.putShort((short) number(header, "code"));
    out.put((byte) Math.max(0, LANGUAGES.indexOf(String.valueOf(header.get("language")))));
    out.putShort((short) number(header, "version"));
    out.putInt(number(header, "opaque"));
    out.putInt(number(header, "flag"));
    out.putInt(remark.length).put(remark);
    out.putInt(length);
    fields.forEach(
        (name, value) ->
            out.putShort((short) bytes(name).length)
                .put(bytes(name))
                .putInt(bytes(value).length)
                .put(bytes(value)));
    return out.array();
  }

  private static int number(Map<String, Object> header, String name) {
    return header.get(name) instanceof Number number ? number.intValue() : 0;
  }

  private static byte[] bytes(Object text) {
    return String.valueOf(text).getBytes(StandardCharsets.UTF_8);
  }
}
