package org.ordeal.history.format;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes a history as JSON, one operation a line. Not thread-safe.
 *
 * <p>What {@link HistoryReader} reads back equals what was written, except that minus zero is zero.
 * Rules are not checked here: a recorder writes what it saw.
 */
public final class HistoryWriter implements Closeable {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final JsonFactory JSON =
      StableJson.factory()
          .rootValueSeparator((String) null)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .build();

  private final JsonGenerator json;

  private HistoryWriter(JsonGenerator json) {
    this.json = json;
  }

  /** Creates (or empties) a file; it is compressed if its name ends with {@code .gz}. */
  public static HistoryWriter create(Path file) throws IOException {
    OutputStream out = Files.newOutputStream(file);
    try {
      return to(file.toString().endsWith(".gz") ? new GZIPOutputStream(out, BUFFER_BYTES) : out);
    } catch (IOException e) {
      out.close();
      throw e;
    }
  }

  /** Writes to a stream, which {@link #close} closes. */
  public static HistoryWriter to(OutputStream out) throws IOException {
    return new HistoryWriter(JSON.createGenerator(ObjectWriteContext.empty(), out));
  }

  /**
   * Writes one line.
   *
   * @throws IllegalArgumentException if the value is no plain data
   */
  public void write(Operation operation) throws IOException {
    try {
      json.writeStartObject();
      field("index", operation.index());
      field("time", operation.time());
      field("process", operation.byNemesis() ? "nemesis" : operation.process());
      field("type", operation.type());
      field("f", operation.f());
      json.writeName("value");
      value(operation.value());
      field("key", operation.key());
      field("node", operation.node());
      field("error", operation.error());
      json.writeEndObject();
      json.writeRaw('\n');
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  private void field(String name, @Nullable Object value) {
    if (value != null) {
      json.writeName(name);
      value(value);
    }
  }

  private void value(@Nullable Object value) {
    if (value instanceof Double number && !Double.isFinite(number)) {
      throw new IllegalArgumentException("JSON has no way to write " + number);
    } else if (value instanceof Float number) {
      value(number.doubleValue());
    } else if (value instanceof Double number) {
      json.writeNumber(number);
    } else if (value instanceof Long
        || value instanceof Integer
        || value instanceof Short
        || value instanceof Byte) {
      json.writeNumber(((Number) value).longValue());
    } else if (value instanceof String text) {
      json.writeString(text);
    } else if (value instanceof Boolean truth) {
      json.writeBoolean(truth);
    } else if (value == null) {
      json.writeNull();
    } else if (value instanceof Enum<?> constant) {
      json.writeString(constant.name().toLowerCase(Locale.ROOT));
    } else if (value instanceof List<?> list) {
      json.writeStartArray();
      for (Object element : list) {
        value(element);
      }
      json.writeEndArray();
    } else if (value instanceof Map<?, ?> map) {
      json.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        json.writeName(String.valueOf(entry.getKey()));
        value(entry.getValue());
      }
      json.writeEndObject();
    } else {
      throw new IllegalArgumentException(
          "cannot write a value of " + value.getClass() + " into a history: it is no plain data");
    }
  }

  /** Hands what was written so far to the operating system. */
  public void flush() throws IOException {
    try {
      json.flush();
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      json.close();
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
  }
}
