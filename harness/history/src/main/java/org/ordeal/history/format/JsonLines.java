package org.ordeal.history.format;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.format.ExactNumbers.NotKept;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Reads operations as JSON, one object a line. */
final class JsonLines extends HistoryReader.Decoder {

  private static final JsonFactory JSON = StableJson.factory().build();

  private final PlainLines shortcut = new PlainLines();
  private final LineSource lines;
  private final String name;
  private final int maxGap;

  /** Why a number of the current line cannot be kept; said only if the line is complete. */
  private @Nullable String inexact;

  JsonLines(InputStream in, String name, int maxGap) {
    this.lines = new LineSource(in, name);
    this.name = name;
    this.maxGap = maxGap;
  }

  @Override
  public @Nullable Operation next(long nextIndex, long lastTime) throws IOException {
    for (long blanks = 0; lines.advance(); blanks += lines.bytes()) {
      if (blanks > maxGap) {
        throw bad("more than " + maxGap + " bytes of blank lines without an operation");
      }
      Operation plain = shortcut.read(lines);
      if (plain != null) {
        return plain;
      }
      if (!lines.blank()) {
        Map<String, @Nullable Object> fields = fields();
        return fields == null
            ? null
            : new OperationFields(fields, false, this::bad).operation(nextIndex, lastTime);
      }
    }
    return null;
  }

  /** Returns the fields of the current line; null if it was cut off. */
  private @Nullable Map<String, @Nullable Object> fields() {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), lines.content())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new StreamReadException(
            parser, "it begins with " + CanonicalText.brief(String.valueOf(parser.getString())));
      }
      Map<String, @Nullable Object> fields = object(parser);
      if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "something follows the object");
      }
      if (inexact != null) {
        throw bad(inexact);
      }
      return fields;
    } catch (JacksonException e) {
      if (lines.terminated()) {
        throw bad(
            "not a JSON object: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      }
      truncated =
          "line "
              + line()
              + " is cut off (it has no line end and cannot be read), and was left out";
      return null;
    }
  }

  private Map<String, @Nullable Object> object(JsonParser parser) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    for (String field = parser.nextName(); field != null; field = parser.nextName()) {
      if (map.containsKey(field)) {
        throw new StreamReadException(parser, "Duplicate field '" + field + "'");
      }
      parser.nextToken();
      map.put(field, value(parser));
    }
    return map;
  }

  private @Nullable Object value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> parser.getString();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case START_OBJECT -> object(parser);
      case START_ARRAY -> {
        List<@Nullable Object> list = new ArrayList<>(2);
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          list.add(value(parser));
        }
        yield list;
      }
      default -> null;
    };
  }

  private @Nullable Object number(JsonParser parser) {
    try {
      if (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT) {
        return ExactNumbers.decimal(parser.getString());
      }
      if (parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
        return parser.getLongValue();
      }
      inexact =
          "the number " + CanonicalText.brief(parser.getString()) + " does not fit in 64 bits";
    } catch (NotKept e) {
      inexact = e.getMessage();
    }
    return null;
  }

  private HistoryFormatException bad(String problem) {
    return new HistoryFormatException(name, line(), problem);
  }

  @Override
  public long line() {
    return lines.line();
  }
}
