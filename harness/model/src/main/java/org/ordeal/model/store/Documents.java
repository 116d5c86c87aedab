package org.ordeal.model.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

/**
 * Reads and writes the JSON documents of run directories. Writes are atomic: a temporary file is
 * written and then moved. Safe for use by several threads, not on one file.
 */
public final class Documents {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .addModule(
              new SimpleModule()
                  .addSerializer(Duration.class, new StdDelegatingSerializer(new ToMillis()))
                  .addDeserializer(
                      Duration.class, new StdDelegatingDeserializer<>(new FromMillis())))
          .build();

  private Documents() {}

  /** Returns a document as indented text; maps in order of their keys. */
  public static String text(Object document) {
    try {
      return JSON.writeValueAsString(document);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Converts a part of a document.
   *
   * @throws IllegalArgumentException where it is none of that type
   */
  static <T> T convert(JsonNode part, Class<T> type) {
    return JSON.convertValue(part, type);
  }

  /**
   * Returns a document in which some values, at any depth, are replaced.
   *
   * @throws IllegalArgumentException where the result is no document of that type
   */
  public static <T> T overlay(T document, JsonNode changes, Class<T> type) {
    try {
      return convert(JSON.updateValue(JSON.<JsonNode>valueToTree(document), changes), type);
    } catch (JsonProcessingException unfit) {
      throw new IllegalArgumentException(unfit);
    }
  }

  /** Writes a document atomically. */
  public static void write(Path file, Object document) throws IOException {
    writeText(file, text(document) + "\n");
  }

  /** Writes a text atomically. */
  public static void writeText(Path file, String text) throws IOException {
    Path beside = file.resolveSibling("." + file.getFileName() + ".part");
    Files.writeString(beside, text);
    try {
      Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING);
    }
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
      writeText(file, text);
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "%s cannot be written: %s.".formatted(file, unwritable), unwritable);
    }
  }

  /**
   * Reads a document.
   *
   * @throws UsageException where it is missing, unreadable or corrupt
   */
  public static <T> T read(Path file, Class<T> type) {
    try {
      T document = JSON.readValue(Files.readAllBytes(file), type);
      if (document == null) {
        throw new UsageException("%s holds null, not a document.".formatted(file));
      }
      return document;
    } catch (NoSuchFileException missing) {
      throw new UsageException("There is no %s.".formatted(file), missing);
    } catch (JsonProcessingException corrupt) {
      int line = corrupt.getLocation() == null ? 0 : corrupt.getLocation().getLineNr();
      throw new UsageException(
          "%s:%d is corrupt: %s".formatted(file, line, corrupt.getOriginalMessage()), corrupt);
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

  private static final class FromMillis extends StdConverter<Long, Duration> {
    @Override
    public Duration convert(Long millis) {
      return Duration.ofMillis(millis);
    }
  }
}
