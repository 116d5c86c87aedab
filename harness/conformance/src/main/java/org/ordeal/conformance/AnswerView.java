package org.ordeal.conformance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.ordeal.cluster.wire.LenientJson;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;

/**
 * Flattens an answer into names and values: {@code code}, {@code fields.NAME} and {@code
 * body.PATH}. Lists are ordered by content, since RocketMQ's are mostly sets; messages keep their
 * order.
 *
 * <p>The answer to a send also has a {@code position}: that of the message in the commit log, which
 * is a part of its id and which later answers repeat. For a batch there is one for each message.
 */
final class AnswerView {

  /** Runs of digits and hexadecimal digits that may differ between passes. */
  private static final Pattern VARYING = Pattern.compile("[0-9A-F]{6,}|\\d+");

  /** Id of a stored message: address and port of the broker, then the position. */
  private static final Pattern STORED_ID =
      Pattern.compile("([0-9A-F]{16}|[0-9A-F]{40})[0-9A-F]{16}");

  private static final int POSITION_DIGITS = 16;
  private static final int HEXADECIMAL = 16;
  private static final int LONG_TEXT = 200;

  private final Map<String, String> values = new TreeMap<>();
  private final UnaryOperator<String> names;

  private AnswerView(UnaryOperator<String> names) {
    this.names = names;
  }

  /**
   * Returns an answer's names and values.
   *
   * @param names hides the names of a pass, or returns its argument
   */
  static Map<String, String> of(
      Observation observation, BodyKind kind, String about, UnaryOperator<String> names) {
    AnswerView view = new AnswerView(names);
    if (observation.outcome() != Reaction.ANSWERED) {
      view.put("outcome", observation.outcome().name().toLowerCase(Locale.ROOT));
    }
    observation.command().ifPresent(answer -> view.answer(answer, kind, about));
    return view.values;
  }

  private void answer(WireCommand answer, BodyKind kind, String about) {
    values.put("code", Integer.toString(answer.code()));
    if (answer.binary()) {
      values.put("header", "binary");
    }
    Map<String, String> fields = new TreeMap<>(answer.fields());
    StoredMessages.properties(Objects.requireNonNullElse(fields.remove("properties"), ""))
        .forEach((name, value) -> fields.put("properties." + name, value));
    fields.forEach((name, value) -> put("fields." + name, value));
    String ids = answer.fields().get("msgId");
    if (ids != null && answer.fields().containsKey("queueOffset")) {
      stored(ids.split(",", -1));
    }
    if (kind != BodyKind.NONE && answer.body().length == 0) {
      values.put("body", "none");
      return;
    }
    switch (kind) {
      case JSON -> json(new String(answer.body(), StandardCharsets.UTF_8), about);
      case MESSAGES -> messages(answer.body());
      case TEXT -> text(new String(answer.body(), StandardCharsets.UTF_8), about);
      case NONE -> {}
    }
  }

  private void stored(String[] ids) {
    values.remove("fields.msgId");
    for (int i = 0; i < ids.length; i++) {
      String index = ids.length == 1 ? "" : "[" + i + "]";
      put("fields.msgId" + index, ids[i]);
      if (STORED_ID.matcher(ids[i]).matches()) {
        String position = ids[i].substring(ids[i].length() - POSITION_DIGITS);
        values.put(
            "position" + index, Long.toString(Long.parseUnsignedLong(position, HEXADECIMAL)));
      }
    }
  }

  private void put(String path, String value) {
    String hidden = names.apply(value);
    if (hidden.length() > LONG_TEXT) {
      CRC32 sum = new CRC32();
      sum.update(hidden.getBytes(StandardCharsets.UTF_8));
      hidden =
          "%s... (%d characters, CRC %08x)"
              .formatted(hidden.substring(0, 20), hidden.length(), sum.getValue());
    }
    values.put(path, hidden);
  }

  private void json(String text, String about) {
    Object parsed;
    try {
      parsed = LenientJson.parse(text);
    } catch (IllegalArgumentException e) {
      put("body", text);
      return;
    }
    flat("body", about.isEmpty() ? parsed : pruned(parsed, about));
  }

  /** Keeps only the entries of lists and tables that contain a text. */
  private static Object pruned(Object value, String about) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> kept = new LinkedHashMap<>();
      map.forEach(
          (name, entry) -> {
            if (mentions(String.valueOf(name), about)) {
              kept.put(String.valueOf(name), entry);
            } else if (mentions(String.valueOf(entry), about)) {
              kept.put(String.valueOf(name), pruned(entry, about));
            }
          });
      return kept;
    }
    if (value instanceof List<?> list) {
      return list.stream().filter(entry -> mentions(String.valueOf(entry), about)).toList();
    }
    return value;
  }

  /** Returns whether a text contains another as a word: a random name may contain "g0". */
  static boolean mentions(String text, String about) {
    String edge = "(?:(?<!\\p{Alnum})|(?!\\p{Alnum}))";
    return text.contains(about)
        && Pattern.compile(edge + Pattern.quote(about) + edge).matcher(text).find();
  }

  private void flat(String path, Object value) {
    switch (value) {
      case Map<?, ?> map -> {
        if (map.isEmpty()) {
          values.put(path, "{}");
        }
        map.forEach((name, entry) -> flat(path + "." + names.apply(String.valueOf(name)), entry));
      }
      case List<?> list -> {
        if (list.isEmpty()) {
          values.put(path, "[]");
        }
        List<Object> ordered = new ArrayList<>(list);
        // Numbers decide last: queues that differ in their ids only come in any order.
        ordered.sort(
            Comparator.comparing(
                entry -> names.apply(String.valueOf(entry)),
                Comparator.comparing((String text) -> VARYING.matcher(text).replaceAll("#"))
                    .thenComparing(Comparator.naturalOrder())));
        for (int i = 0; i < ordered.size(); i++) {
          flat(path + "[" + i + "]", ordered.get(i));
        }
      }
      default -> put(path, String.valueOf(value));
    }
  }

  private void messages(byte[] body) {
    List<Map<String, String>> messages;
    try {
      messages = StoredMessages.read(body);
    } catch (IllegalArgumentException e) {
      put("body", "no messages: " + e.getMessage());
      return;
    }
    values.put("messages", Integer.toString(messages.size()));
    for (int i = 0; i < messages.size(); i++) {
      String path = "message[" + i + "].";
      messages.get(i).forEach((name, value) -> put(path + name, value));
    }
  }

  /** Splits each line into words, since column widths depend on the names in them. */
  private void text(String text, String about) {
    List<String> lines =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && mentions(line, about))
            .toList();
    for (int i = 0; i < lines.size(); i++) {
      String[] words = lines.get(i).split("\\s+");
      for (int j = 0; j < words.length; j++) {
        put("line[%02d].%02d".formatted(i, j), words[j]);
      }
    }
  }
}
