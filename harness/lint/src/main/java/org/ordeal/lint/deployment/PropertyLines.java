package org.ordeal.lint.deployment;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.Topology;

/**
 * A property file with its line numbers, read as {@link Properties} reads it. Immutable.
 *
 * @param name the file as it was named
 * @param kind the process that reads it
 * @param entries in file order; a key may occur more than once, the last one counts
 * @param comments comment lines, with their numbers
 * @param pods the pods that read it; empty where no manifest tells
 */
public record PropertyLines(
    String name,
    ServerKind kind,
    List<Property> entries,
    List<Comment> comments,
    List<BrokerPods> pods) {

  private static final Set<String> BROKER =
      Set.of(
          "namesrvAddr",
          "flushDiskType",
          "enableDLegerCommitLog",
          "enableControllerMode",
          "fileReservedTime",
          "deleteWhen",
          "autoCreateTopicEnable");

  /** Keys that only a name server or a controller reads. */
  private static final Pattern SERVER =
      Pattern.compile("enableControllerInNamesrv|controllerDLeger.*|jRaft.*|kvConfigPath");

  /** Keys of a broker that people copy into the files of other processes. */
  private static final Pattern STRAY = Pattern.compile("brokerIP[12]|storePath.*|namesrvAddr");

  /** The only blanks that {@link Properties} skips. */
  private static final CharMatcher BLANK = CharMatcher.anyOf(" \t\f");

  private static final CharMatcher BACKSLASH = CharMatcher.is('\\');

  private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d+)?");

  public PropertyLines {
    entries = List.copyOf(entries);
    comments = List.copyOf(comments);
    pods = List.copyOf(pods);
  }

  /**
   * One key and its value, trailing blanks included.
   *
   * @param file name of the file
   * @param line number of the first line, from 1; 0 where the key is absent or set elsewhere
   */
  public record Property(String file, int line, String key, String value) {}

  /** One comment line without its mark. */
  public record Comment(int line, String text) {}

  public static PropertyLines parse(String name, String text) {
    return parse(name, text, 1);
  }

  /**
   * Reads the bytes of a file as RocketMQ does, which is as Latin-1.
   *
   * @param start line on which the bytes begin, if they stand in another file; else 1
   * @throws IllegalArgumentException if {@link Properties} refuses a line
   */
  public static PropertyLines read(String name, byte[] bytes, int start) {
    return parse(name, new String(bytes, StandardCharsets.ISO_8859_1), start);
  }

  /**
   * Reads text that is decoded already.
   *
   * @param start line of the file on which the text begins
   */
  public static PropertyLines parse(String name, String text, int start) {
    List<Property> entries = new ArrayList<>();
    List<Comment> comments = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      int first = i;
      String line = BLANK.trimLeadingFrom(lines.get(i));
      if (line.isEmpty() || line.equals("\\")) {
        continue;
      }
      if (line.charAt(0) == '#' || line.charAt(0) == '!') {
        comments.add(new Comment(first + start, line.substring(1).strip()));
        continue;
      }
      StringBuilder logical = new StringBuilder(line);
      while (isContinued(lines.get(i)) && i + 1 < lines.size()) {
        logical.append('\n').append(lines.get(++i));
      }
      entry(name, first + start, logical.toString()).ifPresent(entries::add);
    }
    return new PropertyLines(name, kind(entries), entries, comments, List.of());
  }

  /** Returns whether a line ends with an odd number of backslashes. */
  private static boolean isContinued(String line) {
    return (line.length() - BACKSLASH.trimTrailingFrom(line).length()) % 2 == 1;
  }

  /** Leaves separators and escapes of one logical line to {@link Properties} itself. */
  private static Optional<Property> entry(String name, int line, String logical) {
    Properties one = new Properties();
    try {
      one.load(new StringReader(logical));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s:%d: %s RocketMQ would not start with this file."
              .formatted(name, line, e.getMessage()),
          e);
    }
    return one.stringPropertyNames().stream()
        .findFirst()
        .map(key -> new Property(name, line, key, one.getProperty(key)));
  }

  /** Returns the file with keys that something else adds to it, or replaces in it. */
  PropertyLines with(Map<String, String> settings) {
    List<Property> all = new ArrayList<>(entries);
    all.removeIf(entry -> settings.containsKey(entry.key()));
    settings.forEach((key, value) -> all.add(new Property(name, 0, key, value)));
    return new PropertyLines(name, kind, all, comments, pods);
  }

  /** Returns the configuration of a process that does not read the file. */
  PropertyLines emptied() {
    return new PropertyLines(name, kind, List.of(), List.of(), pods);
  }

  PropertyLines readBy(List<BrokerPods> readers) {
    return new PropertyLines(name, kind, entries, comments, readers);
  }

  /** Returns the entry of a key, or an empty one without a line: the place of an issue. */
  public Property at(String key) {
    return Objects.requireNonNullElse(get(key), new Property(name, 0, key, ""));
  }

  /** Returns the entry that counts for a key: its last one. */
  public @Nullable Property get(String key) {
    return entries.stream()
        .filter(entry -> entry.key().equals(key))
        .reduce((_, last) -> last)
        .orElse(null);
  }

  /** Returns the value that counts for a key, as RocketMQ reads it, or the default. */
  public String value(String key, String otherwise) {
    Property entry = get(key);
    return entry == null ? otherwise : entry.value();
  }

  /** Returns the value of a key without blanks around it; empty where the key is absent. */
  public String text(String key) {
    return value(key, "").trim();
  }

  /** Returns the name of a broker's replication group; empty where the file has none. */
  public String group() {
    return text("brokerName");
  }

  /** Returns whether a broker may become master: it is no slave, or its group elects. */
  public boolean mayLead() {
    return configuration().mayLead();
  }

  /** Returns the configuration of a broker, as far as this file alone tells it. */
  public Configuration configuration() {
    return Configuration.of(topology(List.of(this)), properties());
  }

  /** Returns the topology of a group; {@code single} if it has no slave and no SYNC_MASTER. */
  static Topology topology(List<PropertyLines> group) {
    return Configuration.topologyOf(
        group.stream().map(PropertyLines::properties).toList(),
        group.stream()
            .noneMatch(file -> file.value("brokerRole", "").matches("SYNC_MASTER|SLAVE")));
  }

  /** Returns whether RocketMQ reads a key as true: only exactly {@code true}, in any case. */
  public boolean isTrue(String key) {
    return Boolean.parseBoolean(value(key, "false"));
  }

  /**
   * Returns every key with the value that counts, as RocketMQ reads it: a number, a role or a flush
   * mode with a blank behind it does not count, and {@code true} with one is false. Other text has
   * no blanks here.
   */
  public Map<String, String> properties() {
    Map<String, String> properties = new TreeMap<>();
    for (Property entry : entries) {
      String meant = OddCharacters.removeFrom(entry.value());
      boolean blanks = !meant.equals(entry.value());
      if (OddCharacters.occurIn(entry.key())) {
        continue; // No release has such a key.
      }
      if (blanks && (NUMBER.matcher(meant).matches() || isChoice(entry.key()))) {
        properties.remove(entry.key());
      } else {
        properties.put(
            entry.key(), blanks && meant.equalsIgnoreCase("true") ? "false" : entry.value().trim());
      }
    }
    return properties;
  }

  /** Returns whether a key takes the name of a constant, and ignores any other text. */
  public static boolean isChoice(String key) {
    return key.equals("brokerRole") || key.equals("flushDiskType");
  }

  /** Returns a number as RocketMQ reads it: the default where the value does not parse. */
  public long number(String key, long otherwise) {
    try {
      return Long.parseLong(value(key, ""));
    } catch (NumberFormatException unreadable) {
      return otherwise;
    }
  }

  /**
   * Infers the process from the keys: any broker key means a broker; controller keys without name
   * server keys mean a controller; anything else is a name server. An address or a path that has
   * strayed into a controller's file does not make it a broker's.
   */
  private static ServerKind kind(List<Property> entries) {
    List<String> keys = entries.stream().map(Property::key).map(OddCharacters::removeFrom).toList();
    boolean ofServer = keys.stream().anyMatch(SERVER.asMatchPredicate());
    if (keys.stream()
        .filter(key -> !ofServer || !STRAY.matcher(key).matches())
        .anyMatch(
            key ->
                key.startsWith("broker")
                    || key.startsWith("dLeger")
                    || key.startsWith("storePath")
                    || BROKER.contains(key))) {
      return ServerKind.BROKER;
    }
    return !keys.contains("enableControllerInNamesrv")
            && keys.stream()
                .anyMatch(key -> key.startsWith("jRaft") || key.startsWith("controller"))
        ? ServerKind.CONTROLLER
        : ServerKind.NAMESRV;
  }
}
