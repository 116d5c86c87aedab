package org.ordeal.remoting.protocol;

import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Reads a request's header fields, with a message for each that is missing or malformed. */
public record Fields(Map<String, String> values) {

  public static Fields of(Command request) {
    return new Fields(request.fields());
  }

  public @Nullable String text(String name) {
    return values.get(name);
  }

  public String text(String name, String otherwise) {
    return values.getOrDefault(name, otherwise);
  }

  /** The field's value, which must be there. */
  public String required(String name) throws BadRequestException {
    var value = values.get(name);
    if (value == null) {
      throw new BadRequestException("The header field " + name + " is missing.");
    }
    return value;
  }

  public int number(String name) throws BadRequestException {
    return (int) parse(name, required(name), Integer::parseInt);
  }

  public int number(String name, int otherwise) throws BadRequestException {
    var value = text(name, "");
    return value.isEmpty() ? otherwise : (int) parse(name, value, Integer::parseInt);
  }

  public long large(String name) throws BadRequestException {
    return parse(name, required(name), Long::parseLong);
  }

  public long large(String name, long otherwise) throws BadRequestException {
    var value = text(name, "");
    return value.isEmpty() ? otherwise : parse(name, value, Long::parseLong);
  }

  public boolean flag(String name) {
    return Boolean.parseBoolean(values.get(name));
  }

  private static long parse(String name, String value, ToLongFunction<String> parser)
      throws BadRequestException {
    try {
      return parser.applyAsLong(value);
    } catch (NumberFormatException e) {
      var shown = value.length() > 40 ? value.substring(0, 40) + "..." : value;
      throw new BadRequestException(
          "The header field " + name + " is no number in its range: \"" + shown + "\".");
    }
  }
}
