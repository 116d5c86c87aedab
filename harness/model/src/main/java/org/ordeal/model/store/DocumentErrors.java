package org.ordeal.model.store;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.Suggestions;
import org.ordeal.model.failure.UsageException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Finds what is wrong with a document, and describes it by its fields instead of our classes. */
final class DocumentErrors {
  /** A component of a record, with what reflection says about it. */
  private record DocumentField(
      RecordComponent part, String key, boolean optional, boolean untyped) {
    DocumentField(RecordComponent part) {
      this(
          part,
          DocumentErrors.key(part),
          part.getAnnotatedType().toString().contains(Nullable.class.getName()),
          part.getGenericType().getTypeName().contains(Object.class.getName()));
    }
  }

  private static final ClassValue<List<DocumentField>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<DocumentField> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents()).map(DocumentField::new).toList();
        }
      };

  private DocumentErrors() {}

  /**
   * Returns a document after checking that only {@link Nullable} components of its records are
   * null. Jackson passes null for every absent field, which would fail far from the file.
   *
   * @throws IllegalArgumentException naming the first missing field
   */
  static <T> T requireComplete(T document) {
    check(document, "");
    return document;
  }

  private static void check(@Nullable Object value, String path) {
    switch (value) {
      case null -> throw new IllegalArgumentException(name(path) + " is missing.");
      case Object[] array -> check(Arrays.asList(array), path);
      case Collection<?> all -> all.forEach(each -> check(each, path + "[]"));
      case Map<?, ?> map -> map.forEach((key, each) -> check(each, path + "." + key));
      case Record parts -> {
        for (DocumentField declared : FIELDS.get(parts.getClass())) {
          Object field = get(parts, declared.part);
          if (field == null ? !declared.optional : !declared.untyped) {
            check(field, path + "." + declared.key);
          }
        }
      }
      default -> {}
    }
  }

  private static String key(RecordComponent part) {
    JsonProperty named = part.getAccessor().getAnnotation(JsonProperty.class);
    return named == null || named.value().isEmpty() ? part.getName() : named.value();
  }

  private static @Nullable Object get(Record parts, RecordComponent part) {
    try {
      part.getAccessor().setAccessible(true);
      return part.getAccessor().invoke(parts);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Returns the message for an exception of Jackson or of {@link #requireComplete}. */
  static String describe(Exception wrong) {
    if (!(wrong instanceof JacksonException mapping)) {
      return String.valueOf(wrong.getMessage());
    }
    String field =
        name(
            mapping.getPath().stream()
                .map(
                    step ->
                        step.getIndex() < 0
                            ? "." + step.getPropertyName()
                            : "[" + step.getIndex() + "]")
                .collect(joining()));
    if (!(mapping instanceof DatabindException)) {
      // The token may be a secret whose quotes were forgotten.
      String syntax =
          mapping
              .getOriginalMessage()
              .replaceFirst("(?<=^Unrecognized token) '[^']*'", "")
              .replace("Duplicate Object property", "Duplicate field");
      return mapping.getPath().isEmpty() ? syntax : "%s is invalid: %s".formatted(field, syntax);
    }
    if (mapping instanceof UnrecognizedPropertyException unknown) {
      List<String> known =
          unknown.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
      return "%s is unknown. %s"
          .formatted(field, Suggestions.message(unknown.getPropertyName(), known));
    }
    // Jackson has no exception of its own for an absent property that is declared as required.
    if (mapping.getOriginalMessage().startsWith("Missing required")) {
      return field + " is missing.";
    }
    if (mapping instanceof MismatchedInputException other && other.getTargetType() != null) {
      return "%s must be %s.".formatted(field, expected(other.getTargetType()));
    }
    return switch (mapping.getCause()) {
      case null -> mapping.getOriginalMessage();
      case NullPointerException _ -> field + " lacks a required field.";
      case UsageException usage when mapping.getPath().isEmpty() ->
          String.valueOf(usage.getMessage());
      case Throwable cause -> "%s is invalid: %s".formatted(field, cause.getMessage());
    };
  }

  private static String name(String path) {
    return path.isEmpty() ? "The document" : "The field " + path.replaceFirst("^\\.", "");
  }

  private static String expected(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + Documents.text(type.getEnumConstants());
    }
    return switch (type.getSimpleName().toLowerCase(Locale.ROOT)) {
      case "int", "integer", "long" -> "a whole number";
      case "double" -> "a number";
      case "boolean" -> "true or false";
      case "string" -> "a string";
      default ->
          type.isArray() || Collection.class.isAssignableFrom(type) ? "a list" : "one object";
    };
  }
}
