package org.ordeal.cluster.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads JSON as fastjson writes it: keys may be numbers or whole objects, which no other parser
 * takes. An object as a key becomes a text with its entries in order of their names. Numbers and
 * literals become text; a string that looks like one of them keeps its quotes.
 */
public final class LenientJson {

  private static final Pattern LITERAL =
      Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?|true|false|null");

  private final String text;
  private int at;

  private LenientJson(String text) {
    this.text = text;
  }

  /**
   * Reads one value: a map, a list or a text.
   *
   * @throws IllegalArgumentException where it is no JSON
   */
  public static Object parse(String text) {
    LenientJson parser = new LenientJson(text);
    Object value = parser.value();
    parser.blanks();
    if (parser.at < text.length()) {
      throw parser.failure();
    }
    return value;
  }

  private Object value() {
    blanks();
    return switch (peek()) {
      case '{' -> object();
      case '[' -> list();
      case '"' -> {
        String string = string();
        yield LITERAL.matcher(string).matches() ? '"' + string + '"' : string;
      }
      default -> literal();
    };
  }

  private Map<String, Object> object() {
    Map<String, Object> object = new LinkedHashMap<>();
    at++;
    blanks();
    while (peek() != '}') {
      String key = key(value());
      blanks();
      expect(':');
      object.put(key, value());
      separate('}');
    }
    at++;
    return object;
  }

  /** Reads what is between two entries, or before the end: clients reject a trailing comma. */
  private void separate(char end) {
    blanks();
    if (peek() != end) {
      expect(',');
      blanks();
      if (peek() == end) {
        throw failure();
      }
    }
  }

  private static String key(Object value) {
    return value instanceof Map<?, ?> map
        ? new TreeMap<>(map)
            .entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(",", "{", "}"))
        : String.valueOf(value);
  }

  private List<Object> list() {
    List<Object> list = new ArrayList<>();
    at++;
    blanks();
    while (peek() != ']') {
      list.add(value());
      separate(']');
    }
    at++;
    return list;
  }

  private String string() {
    StringBuilder string = new StringBuilder();
    at++;
    while (peek() != '"') {
      char letter = text.charAt(at++);
      if (letter != '\\') {
        string.append(letter);
        continue;
      }
      char escaped = peek();
      at++;
      switch (escaped) {
        case 'n' -> string.append('\n');
        case 't' -> string.append('\t');
        case 'r' -> string.append('\r');
        case 'b' -> string.append('\b');
        case 'f' -> string.append('\f');
        case 'u' -> {
          if (at + 4 > text.length()) {
            throw failure();
          }
          string.append((char) Integer.parseInt(text.substring(at, at + 4), 16));
          at += 4;
        }
        default -> string.append(escaped);
      }
    }
    at++;
    return string.toString();
  }

  private String literal() {
    int begin = at;
    while (at < text.length() && "+-.0123456789truefalsenullE".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    if (begin == at) {
      throw failure();
    }
    return text.substring(begin, at);
  }

  private void expect(char wanted) {
    if (peek() != wanted) {
      throw failure();
    }
    at++;
  }

  private void blanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private char peek() {
    if (at >= text.length()) {
      throw failure();
    }
    return text.charAt(at);
  }

  private IllegalArgumentException failure() {
    return new IllegalArgumentException("no JSON at character " + at);
  }
}
