package org.ordeal.cluster.wire;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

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
  private static final int MAX_BYTES = 64 << 20;

  private static final int LENGTH_MASK = 0xFFFFFF;
  private static final int BINARY = 1;
  private static final int CLIENT_VERSION = 433;
  private static final List<String> LANGUAGES =
      Stream.of(LanguageCode.values()).map(Enum::name).toList();
  private static final ObjectMapper JSON = StableJson.mapper().build();

  private WireFormat() {}

  /** Returns a header as Apache's Java client writes it, which every broker reads; modifiable. */
  public static Map<String, Object> header(
      int code, int opaque, int flag, Map<String, String> fields) {
    Map<String, Object> header =
        new TreeMap<>(Map.of("code", code, "opaque", opaque, "flag", flag, "extFields", fields));
    header.putAll(
        Map.of("language", "JAVA", "version", CLIENT_VERSION, "serializeTypeCurrentRPC", "JSON"));
    return header;
  }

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
    } catch (JacksonException e) {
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
   * Reads the next frame, without its first length.
   *
   * @throws EOFException if the stream ends first
   * @throws IOException if its lengths are impossible
   */
  private static byte[] next(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    int length = in.readInt();
    if (length < 4 || length > MAX_BYTES) {
      throw new IOException("a frame of " + length + " bytes");
    }
    byte[] frame = in.readNBytes(length); // A false length allocates no more than what comes.
    if (frame.length < length) {
      throw new EOFException("a frame ends after %d of %d bytes".formatted(frame.length, length));
    }
    return frame;
  }

  private static int bodyStart(byte[] frame) throws IOException {
    int start = 4 + (ByteBuffer.wrap(frame).getInt() & LENGTH_MASK);
    if (start > frame.length) {
      throw new IOException("a header does not fit its frame of " + frame.length + " bytes");
    }
    return start;
  }

  /**
   * Reads the next command.
   *
   * @throws EOFException if the stream ends first
   * @throws IOException if it is no command
   */
  public static WireCommand read(InputStream in) throws IOException {
    return parse(next(in));
  }

  /** Parses a frame of at least 4 bytes, without its first length. */
  static WireCommand parse(byte[] frame) throws IOException {
    byte[] header = Arrays.copyOfRange(frame, 4, bodyStart(frame));
    byte[] body = Arrays.copyOfRange(frame, bodyStart(frame), frame.length);
    try {
      return frame[0] == BINARY ? binary(header, body) : json(header, body);
    } catch (BufferUnderflowException | NegativeArraySizeException e) {
      throw new IOException("a binary header with impossible lengths", e);
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  /** Reads the next frame and returns it whole, with its header as it was and another body. */
  static byte[] withBody(InputStream in, UnaryOperator<byte[]> change) throws IOException {
    byte[] frame = next(in);
    int start = bodyStart(frame);
    byte[] body = change.apply(Arrays.copyOfRange(frame, start, frame.length));
    return frame(
        start + body.length,
        ByteBuffer.wrap(frame).getInt(),
        Arrays.copyOfRange(frame, 4, start),
        body);
  }

  private static WireCommand json(byte[] header, byte[] body) {
    JsonNode read = JSON.readTree(header);
    Map<String, String> fields = new LinkedHashMap<>();
    read.path("extFields")
        .properties()
        .forEach(field -> fields.put(field.getKey(), fieldText(field.getValue())));
    return new WireCommand(
        int32(read.path("code")),
        int32(read.path("opaque")),
        int32(read.path("flag")),
        false,
        read.path("remark").asString(""),
        fields,
        body,
        fieldText(read.path("language")));
  }

  /** Keeps a null apart from an empty text. */
  private static String fieldText(JsonNode value) {
    return value.isNull() ? "null" : value.asString("");
  }

  /** Takes the low bits of a larger number, and 1 for true. A code of 0 would be a success. */
  private static int int32(JsonNode value) {
    return value.isNumber()
        ? value.numberValue().intValue()
        : value.asInt(value.asBoolean(false) ? 1 : 0);
  }

  private static WireCommand binary(byte[] header, byte[] body) {
    ByteBuffer in = ByteBuffer.wrap(header);
    int code = in.getShort();
    int language = in.get() & 0xFF;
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
    return new WireCommand(
        code,
        opaque,
        flag,
        true,
        remark,
        fields,
        body,
        language < LANGUAGES.size() ? LANGUAGES.get(language) : "");
  }

  private static String text(ByteBuffer in, int length) {
    byte[] bytes =
        new byte[Math.min(length, in.remaining() + 1)]; // a false length allocates nothing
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
