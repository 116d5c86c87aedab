package org.ordeal.history.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;

/** The notations in which the reader's tests write their histories. */
enum Notation {
  JSONL,
  EDN;

  byte[] write(List<Operation> operations) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (HistoryWriter json = HistoryWriter.to(out)) {
      for (Operation one : operations) {
        if (this == JSONL) {
          json.write(one);
        } else {
          out.writeBytes(
              "{:index %s, :time %s, :process %s, :type :%s, :f %s, :value %s, :key %s, :node %s, :error %s}\n"
                  .formatted(
                      one.index(),
                      one.time(),
                      one.byNemesis() ? ":nemesis" : one.process(),
                      one.type().name().toLowerCase(Locale.ROOT),
                      edn(one.f()),
                      edn(one.value()),
                      edn(one.key()),
                      edn(one.node()),
                      edn(one.error()))
                  .getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    return out.toByteArray();
  }

  private static String edn(@Nullable Object value) {
    return switch (value) {
      case null -> "nil";
      case String text ->
          text.chars()
              .mapToObj(
                  c ->
                      c < ' ' || c == '"' || c == '\\' || Character.isSurrogate((char) c)
                          ? "\\u%04x".formatted(c)
                          : Character.toString(c))
              .collect(Collectors.joining("", "\"", "\""));
      case List<?> list ->
          list.stream().map(Notation::edn).collect(Collectors.joining(" ", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> edn(entry.getKey()) + " " + edn(entry.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      default -> value.toString();
    };
  }
}
