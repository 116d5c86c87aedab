package org.ordeal.model.configuration;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The meaning of lines in the logs of a system, as {@link SystemTraits#logFacts} declares it. No
 * other line of a log has a part in a verdict. Immutable.
 *
 * @param dropsMessage lines by which a broker gives up a stored message. The group {@code message}
 *     is the value that our client has sent
 * @param brokenStore lines by which a broker reports stored data that it cannot process. A larger
 *     heap does not help such a broker
 */
public record LogFacts(List<Pattern> dropsMessage, List<Pattern> brokenStore) {

  static final LogFacts NONE = new LogFacts(List.of(), List.of());

  static final LogFacts APACHE =
      new LogFacts(
          patterns(
              // PopReviveService could not write a retry.
              "^.*?revive error, msg is.*?ordeal:(?<message>[^:]+):",
              // The timer store in RocksDB could not write a timer that is due.
              "Message processing failed after 3 retries.*?ordeal:(?<message>[^:]+):"),
          patterns(
              // A slot of the timer wheel has a million entries or more.
              "dequeue_read_timerlog\\S+ \\S+ num:\\d{7}",
              "main - \\[BUG]The mappedFile queue's data is damaged.*/dledger-\\w+/data/",
              "Accelerated recovery is enabled but checkpoint's logicsPhysicalOffset is invalid"));

  private static List<Pattern> patterns(String... expressions) {
    return Stream.of(expressions).map(Pattern::compile).toList();
  }

  /** Returns the values of the messages that these lines name as dropped. */
  public Set<String> droppedMessages(Collection<String> lines) {
    return lines.stream()
        .flatMap(line -> dropsMessage.stream().flatMap(drop -> drop.matcher(line).results()))
        .map(match -> match.group("message"))
        .collect(Collectors.toUnmodifiableSet());
  }
}
