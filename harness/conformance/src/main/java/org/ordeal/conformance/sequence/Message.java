package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A message as it was sent or read.
 *
 * @param values by the names that answers have, such as {@code body} or {@code properties.TAGS}
 */
record Message(Map<String, String> values) {

  /** Among them: a prefix of another, letters of several bytes, and the lowest hash code. */
  static final List<String> TAGS = List.of("a", "ab", "é标", "polygenelubricants");

  /** Keys that many messages have. The first two have the same hash code. */
  static final List<String> KEYS = List.of("Aa", "BB", "键#1");

  private static final String PROPERTY = "properties.";
  private static final long DAY_MILLIS = 86_400_000;

  /** Generates a message whose body has up to about 2^bits bytes. */
  static Message generate(RandomSource random, int bits) {
    Map<String, String> values = new TreeMap<>();
    String id = random.hex(32).toUpperCase(Locale.ROOT);
    values.put("body", random.hex(random.size(bits)));
    values.put("flag", random.of(0, 1, -1, Integer.MIN_VALUE).toString());
    values.put("reconsumeTimes", "0");
    values.put(PROPERTY + "UNIQ_KEY", id);
    if (!random.oneIn(5)) {
      values.put(PROPERTY + "TAGS", random.among(TAGS));
    }
    if (!random.oneIn(3)) {
      values.put(PROPERTY + "KEYS", random.among(KEYS) + random.of("", " k" + id));
    }
    if (!random.oneIn(4)) {
      values.put(PROPERTY + "n", Integer.toString(random.below(20) - 5));
    }
    if (random.oneIn(2)) {
      // Names that contain those of the broker's own properties.
      String name = random.of("MY_TAGS", "TAGS_2", "NO_DELAY", "AWAIT", "keys", "名");
      values.put(
          PROPERTY + name,
          random.of("x", "é", "😀", "= ").repeat(random.size(Math.min(bits - 3, 12))));
    }
    return new Message(values);
  }

  /** Generates the time of a producer's clock, which may be wrong. */
  static long randomBornTime(RandomSource random) {
    return Session.now() + random.of(0L, 0L, -DAY_MILLIS, DAY_MILLIS);
  }

  Message with(String name, Object value) {
    Map<String, String> changed = new TreeMap<>(values);
    changed.put(name, value.toString());
    return new Message(changed);
  }

  String value(String name) {
    return values.getOrDefault(name, "");
  }

  long number(String name) {
    return Long.parseLong(value(name));
  }

  String property(String name) {
    return value(PROPERTY + name);
  }

  String id() {
    return property("UNIQ_KEY");
  }

  int offset() {
    return (int) number("queueOffset");
  }

  long storeMillis() {
    return number("storeTimestamp");
  }

  long attempts() {
    return number("reconsumeTimes");
  }

  /** Returns the arguments of a send, with further properties for the broker. */
  Map<String, Object> arguments(Map<String, ?> further) {
    Map<String, Object> properties = new TreeMap<>(further);
    values.forEach(
        (name, value) -> {
          if (name.startsWith(PROPERTY)) {
            properties.put(name.substring(PROPERTY.length()), value);
          }
        });
    return Map.of("body", value("body"), "flag", (int) number("flag"), "properties", properties);
  }

  /** Requires that a message which was read has all values of this one, and no other tag or key. */
  void requireIn(Message read) {
    Stream.concat(
            values.keySet().stream(),
            Stream.of(PROPERTY + "TAGS", PROPERTY + "KEYS", PROPERTY + "n"))
        .filter(name -> !value(name).equals(read.value(name)))
        .forEach(name -> requireEqual(read + ", " + name, value(name), read.value(name)));
  }

  @Override
  public String toString() {
    String place = values.containsKey("queueId") ? " at " + value("queueId") + ":" + offset() : "";
    return "Message %.8s%s".formatted(id(), place);
  }
}
