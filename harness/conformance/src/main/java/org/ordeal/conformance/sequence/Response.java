package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ordeal.cluster.wire.WireCommand;

/**
 * A command of a server.
 *
 * @param messages names and values of each message in its body
 * @param values all its values by path, such as {@code body.consumerIdList[0]}; made on demand
 */
public record Response(
    WireCommand answer, List<Map<String, String>> messages, Supplier<Map<String, String>> values) {

  int code() {
    return answer.code();
  }

  String field(String name) {
    return answer.fields().getOrDefault(name, "");
  }

  long number(String name) {
    require(field(name).matches("-?\\d{1,18}"), "The field " + name, "is no number");
    return Long.parseLong(field(name));
  }

  /** Returns the values whose paths match a regular expression, sorted. */
  List<String> find(String path) {
    Predicate<String> wanted = Pattern.compile(path).asMatchPredicate();
    return values.get().entrySet().stream()
        .filter(each -> wanted.test(each.getKey()))
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  List<Message> read() {
    return messages.stream().map(Message::new).toList();
  }

  @Override
  public String toString() {
    return "code %d %.300s %s %s"
        .formatted(code(), answer.remark(), new TreeMap<>(answer.fields()), read());
  }
}
