package org.ordeal.model.store;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.StdConvertingSerializer;
import tools.jackson.databind.util.StdConverter;

/**
 * Reads and writes the JSON documents of run directories. Writes are atomic: a temporary file is
 * written and then moved. Safe for use by several threads, not on one file.
 */
public final class Documents {

  private static final ObjectMapper JSON =
      StableJson.mapper()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .addModule(
              new SimpleModule()
                  .addSerializer(Duration.class, new StdConvertingSerializer(new ToMillis()))
                  .addDeserializer(Duration.class, new FromMillis()))
          .build();

  /** For files that people write, in which an unknown field or a fraction is a mistake. */
  private static final ObjectReader STRICT =
      JSON.reader()
          .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .with(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT);

  private Documents() {}

  /** Returns a document as indented text; maps in order of their keys. */
  public static String text(Object document) {
    try {
      return JSON.writeValueAsString(document);
    } catch (JacksonException impossible) {
      throw new UncheckedIOException(StableJson.checked(impossible));
    }
  }

  /**
   * Converts a document that a person has written.
   *
   * @param source names the document in messages
   * @throws UsageException naming the field that is unknown, missing or wrong
   */
  public static <T> T strict(String source, JsonNode document, Class<T> type) {
    try {
      return DocumentErrors.requireComplete(STRICT.treeToValue(document, type));
    } catch (JacksonException | IllegalArgumentException wrong) {
      throw new UsageException("%s: %s".formatted(source, DocumentErrors.describe(wrong)), wrong);
    }
  }

  /** Converts a JSON text, as {@link #strict(String, JsonNode, Class)} converts its tree. */
  public static <T> T strict(String source, String text, Class<T> type) {
    try {
      return strict(source, JSON.readTree(text), type);
    } catch (JacksonException wrong) {
      throw new UsageException("%s: %s".formatted(source, DocumentErrors.describe(wrong)), wrong);
    }
  }

  /** Returns a value as it would be written. */
  public static JsonNode tree(Object document) {
    return JSON.valueToTree(document);
  }

  /** Returns the SHA-256 of a document's text, in hexadecimal. */
  public static String digest(Object document) {
    return Hashing.sha256().hashString(text(document), StandardCharsets.UTF_8).toString();
  }

  /** Writes a document atomically. */
  public static void write(Path file, Object document) throws IOException {
    TextFiles.write(file, text(document) + "\n");
  }

  /**
   * Writes a document, and makes the directories above it.
   *
   * @throws EnvironmentException where it cannot be written
   */
  public static void save(Path file, Object document) {
    saveText(file, text(document) + "\n");
  }

  /** Writes a text as {@link #save} writes a document. */
  public static void saveText(Path file, String text) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      TextFiles.write(file, text);
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "%s cannot be written: %s.".formatted(file, unwritable), unwritable);
    }
  }

  /**
   * Reads a document. That of an older try is {@linkplain Migrations migrated}.
   *
   * @throws UsageException where it is missing, unreadable or corrupt, or lacks a field that may
   *     not be null
   */
  public static <T> T read(Path file, Class<T> type) {
    Consumer<ObjectNode> migration = Migrations.of(file).orElse(null);
    if (migration == null) {
      return readAsStored(file, type);
    }
    return read(
        file,
        bytes -> {
          ObjectNode tree = JSON.readValue(bytes, ObjectNode.class);
          if (tree == null) {
            return null;
          }
          migration.accept(tree);
          return JSON.treeToValue(tree, type);
        });
  }

  /** Reads a document as {@link #read(Path, Class)} does, without a migration. */
  static <T> T readAsStored(Path file, Class<T> type) {
    return read(file, bytes -> JSON.readValue(bytes, type));
  }

  /** Converts a part of a document, or throws {@link IllegalArgumentException}. */
  static <T> T convert(JsonNode part, Class<T> type) {
    try {
      return JSON.convertValue(part, type);
    } catch (JacksonException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }

  private interface DocumentParser<T> {
    @Nullable T parse(byte[] bytes);
  }

  private static <T> T read(Path file, DocumentParser<T> parser) {
    try {
      T document = parser.parse(Files.readAllBytes(file));
      if (document == null) {
        throw new UsageException("%s holds null, not a document.".formatted(file));
      }
      return DocumentErrors.requireComplete(document);
    } catch (IllegalArgumentException incomplete) {
      throw new UsageException(
          "%s is corrupt: %s".formatted(file, incomplete.getMessage()), incomplete);
    } catch (NoSuchFileException missing) {
      throw new UsageException("There is no %s.".formatted(file), missing);
    } catch (JacksonException corrupt) {
      int line = corrupt.getLocation() == null ? 0 : corrupt.getLocation().getLineNr();
      String place = line > 0 ? file + ":" + line : file.toString();
      throw new UsageException(
          "%s is corrupt: %s".formatted(place, DocumentErrors.describe(corrupt)), corrupt);
    } catch (IOException unreadable) {
      throw new UsageException(
          "%s cannot be read: %s".formatted(file, unreadable.getMessage()), unreadable);
    }
  }

  private static final class ToMillis extends StdConverter<Duration, Long> {
    @Override
    public Long convert(Duration time) {
      return time.toMillis();
    }
  }

  /** Reads a number as milliseconds, and a text with a unit as an option does. */
  private static final class FromMillis extends StdScalarDeserializer<Duration> {
    FromMillis() {
      super(Duration.class);
    }

    @Override
    public Duration deserialize(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.VALUE_STRING) || in.getString().matches("\\d+")) {
        return Duration.ofMillis(context.readValue(in, Long.class));
      }
      try {
        return Values.duration(in.getString());
      } catch (UsageException wrong) {
        throw DatabindException.from(in, wrong.getMessage(), wrong);
      }
    }
  }
}
