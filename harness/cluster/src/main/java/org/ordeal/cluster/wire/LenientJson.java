package org.ordeal.cluster.wire;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.ObjectReader;

/**
 * Reads JSON as fastjson writes it: keys may be numbers or whole objects, which no other parser
 * takes. An object as a key becomes a text with its entries in order of their names. Numbers and
 * literals become text; a string that looks like one of them keeps its quotes.
 */
public final class LenientJson {

  private static final Pattern LITERAL =
      Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?|true|false|null");

  /** A string, a literal, punctuation, or the empty token at the end. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\G\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"|[-+.\\dEtruefalsn]++|[\\[\\]{}:,]|\\z)");

  private static final ObjectReader STRING =
      StableJson.mapper()
          .build()
          .readerFor(String.class)
          .with(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .with(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER);

  private final Matcher tokens;
  private String next = "";
  private int at;

  private LenientJson(String text) {
    tokens = TOKEN.matcher(text);
    take();
  }

  /**
   * Reads one value: a map, a list or a text.
   *
   * @throws IllegalArgumentException where it is no JSON
   */
  public static Object parse(String text) {
    LenientJson parser = new LenientJson(text);
    Object value = parser.value();
    if (!parser.next.isEmpty()) {
      throw parser.failure();
    }
    return value;
  }

  private Object value() {
    String token = take();
    return switch (token) {
      case "{" -> {
        Map<String, Object> object = new LinkedHashMap<>();
        entries(
            "}",
            () -> {
              String key = key(value());
              expect(":");
              object.put(key, value());
            });
        yield object;
      }
      case "[" -> {
        List<Object> list = new ArrayList<>();
        entries("]", () -> list.add(value()));
        yield list;
      }
      case "}", "]", ":", ",", "" -> throw failure();
      default -> token.startsWith("\"") ? string(token) : token;
    };
  }

  /** Reads entries up to their end. A trailing comma is an error, since clients reject it. */
  private void entries(String end, Runnable entry) {
    for (boolean first = true; !next.equals(end); first = false) {
      if (!first) {
        expect(",");
      }
      entry.run();
    }
    take();
  }

  private static String key(Object value) {
    return value instanceof Map<?, ?> map
        ? new TreeMap<>(map)
            .entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(joining(",", "{", "}"))
        : String.valueOf(value);
  }

  private String string(String token) {
    try {
      String string = STRING.readValue(token);
      return LITERAL.matcher(string).matches() ? '"' + string + '"' : string;
    } catch (JacksonException badEscape) {
      throw new IllegalArgumentException("no JSON before character " + at, badEscape);
    }
  }

  private void expect(String wanted) {
    if (!take().equals(wanted)) {
      throw failure();
    }
  }

  private String take() {
    String token = next;
    if (!tokens.find()) {
      throw failure();
    }
    next = tokens.group(1);
    at = tokens.start(1);
    return token;
  }

  private IllegalArgumentException failure() {
    return new IllegalArgumentException("no JSON at character " + at);
  }
}
