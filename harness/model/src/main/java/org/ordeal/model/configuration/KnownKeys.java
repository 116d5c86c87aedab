package org.ordeal.model.configuration;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.failure.Suggestions;

/** The configuration keys of Apache RocketMQ, with the versions that know each. Immutable. */
public final class KnownKeys {

  /** The processes that read a property file. */
  public enum ServerKind {
    BROKER("broker"),
    NAMESRV("NameServer"),
    CONTROLLER("controller"),
    PROXY("proxy");

    private final String text;

    ServerKind(String text) {
      this.text = text;
    }

    /** Returns the name of the process, for sentences. */
    public String describe() {
      return text;
    }
  }

  /** The ways in which a value is parsed. */
  public enum Type {
    BOOLEAN("true or false"),
    INT("whole number"),
    LONG("whole number"),
    DECIMAL("number"),
    TEXT("text");

    private final String expected;

    Type(String expected) {
      this.expected = expected;
    }

    /** Returns the parser for the parameter of a setter; empty where RocketMQ skips the setter. */
    public static Optional<Type> ofParameter(String simpleName) {
      return switch (simpleName) {
        case "int", "Integer" -> Optional.of(INT);
        case "long", "Long" -> Optional.of(LONG);
        case "double", "Double", "float", "Float" -> Optional.of(DECIMAL);
        case "boolean", "Boolean" -> Optional.of(BOOLEAN);
        case "String" -> Optional.of(TEXT);
        default -> Optional.empty();
      };
    }

    /** Returns whether RocketMQ reads a value as it is written. */
    public boolean parses(String value) {
      return switch (this) {
        case TEXT -> true;
        case BOOLEAN -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
        case INT -> fits(value, Integer.SIZE);
        case LONG -> fits(value, Long.SIZE);
        case DECIMAL -> value.matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?[fFdD]?");
      };
    }

    /** Returns the rest of a sentence that begins with the key, if a value does not parse. */
    public Optional<String> problem(String value) {
      if (parses(value)) {
        return Optional.empty();
      }
      boolean overflows = this != BOOLEAN && value.matches("[+-]?\\d+");
      return Optional.of(
          "is '%s', which is %s: RocketMQ silently uses %s."
              .formatted(
                  value,
                  overflows ? "too large" : "no " + expected,
                  this == BOOLEAN ? "false" : "its default"));
    }

    private static boolean fits(String value, int bits) {
      return value.matches("[+-]?\\d+") && new BigInteger(value).bitLength() < bits;
    }
  }

  /**
   * One key.
   *
   * @param since first version of the table that knows it
   * @param until last version of the table that knows it
   */
  public record Key(Type type, String since, String until) {}

  /** Prefix of the keys that only the reference broker has. */
  private static final String OWN = "ordeal";

  private static final String LAST_OF_FOUR = "4.9.7";

  private final Map<ServerKind, Map<String, Key>> keys = new EnumMap<>(ServerKind.class);
  private final List<String> versions;

  private KnownKeys(List<String> lines) {
    for (ServerKind kind : ServerKind.values()) {
      keys.put(kind, new HashMap<>());
    }
    for (String line : lines) {
      if (!line.startsWith("#")) {
        String[] row = line.split("\t", -1);
        Objects.requireNonNull(keys.get(ServerKind.valueOf(row[1].toUpperCase(Locale.ROOT))))
            .put(row[0], new Key(Type.valueOf(row[2].toUpperCase(Locale.ROOT)), row[3], row[4]));
      }
    }
    versions =
        keys.values().stream()
            .flatMap(table -> table.values().stream())
            .flatMap(key -> Stream.of(key.since(), key.until()))
            .distinct()
            .sorted(Comparator.comparing(KnownKeys::number))
            .toList();
  }

  /** Reads the table that is part of this package. */
  public static KnownKeys load() {
    return new KnownKeys(TextFiles.resource(KnownKeys.class, "keys.tsv").lines().toList());
  }

  private static String number(String version) {
    return Stream.of(version.split("\\.")).map("%4s"::formatted).collect(Collectors.joining());
  }

  public String oldest() {
    return versions.getFirst();
  }

  public String newest() {
    return versions.getLast();
  }

  /** Returns whether a process of some version takes a key from its file. */
  public boolean knows(ServerKind kind, String name) {
    return key(kind, name) != null;
  }

  /** Returns whether a key is reserved for the reference broker. */
  public static boolean isOfReference(String name) {
    return name.startsWith(OWN);
  }

  /** Returns the keys that a process of any version takes from its file. */
  public Set<String> names(ServerKind kind) {
    return Set.copyOf(table(kind).keySet());
  }

  /**
   * Returns the key of a version whose name is nearest to an unknown one.
   *
   * @param version empty for the newest
   */
  public Optional<String> nearest(ServerKind kind, String name, String version) {
    String wanted = version.isEmpty() || isBefore(newest(), version) ? newest() : version;
    List<String> names =
        table(kind).entrySet().stream()
            .filter(key -> !isBefore(wanted, key.getValue().since()))
            .filter(key -> !isBefore(key.getValue().until(), wanted))
            .map(Map.Entry::getKey)
            .toList();
    return Suggestions.nearest(name, names).stream().findFirst();
  }

  /**
   * Returns whether a version certainly lacks a key. The table has some releases only, and says
   * nothing about those between the last one without a key and the first one with it.
   */
  public boolean lacks(String version, Key key) {
    // Later releases of 4.9 got none of the keys of 5.
    String asked =
        version.startsWith("4.") && isBefore(LAST_OF_FOUR, version) ? LAST_OF_FOUR : version;
    return versions.stream()
        .anyMatch(
            known ->
                (!isBefore(known, asked) && isBefore(known, key.since()))
                    || (isBefore(key.until(), known) && !isBefore(asked, known)));
  }

  /** Returns whether a version certainly has a key. A server echoes any key of its file. */
  public boolean has(String version, ServerKind kind, String name) {
    Key key = key(kind, name);
    return key != null && !isBefore(version, key.since()) && !lacks(version, key);
  }

  /** Returns whether a system is Apache's, and has these broker keys. No release is the newest. */
  public boolean hasAll(SystemTraits system, Map<String, String> properties) {
    String release = system.release().isEmpty() ? newest() : system.release();
    return system.lineage() == SystemTraits.Lineage.APACHE
        && properties.keySet().stream().allMatch(name -> has(release, ServerKind.BROKER, name));
  }

  /** Returns a key as a version spells it; two keys were corrected in 4.5.2. */
  public static String spelling(String version, String key) {
    String word = version.matches("4\\.([0-4]\\..*|5\\.[01])") ? "maped" : "mapped";
    return key.replaceFirst("^mapp?ed(?=FileSize(CommitLog|ConsumeQueue)$)", word);
  }

  /** Returns properties with the keys of a version; empty for the newest, which Ordeal uses. */
  public static Map<String, String> spelling(String version, Map<String, String> properties) {
    Map<String, String> spelt = new LinkedHashMap<>();
    properties.forEach((key, value) -> spelt.put(spelling(version, key), value));
    return spelt;
  }

  /** Returns whether a version is older than another. */
  public boolean isBefore(String version, String other) {
    return number(version).compareTo(number(other)) < 0;
  }

  /**
   * Returns a key; null where no version knows it. The file of a name server is also that of the
   * controller in it.
   */
  public @Nullable Key key(ServerKind kind, String name) {
    if (isOfReference(name)) {
      return new Key(Type.TEXT, oldest(), newest());
    }
    Key key = table(kind).get(name);
    return key == null && kind == ServerKind.NAMESRV ? table(ServerKind.CONTROLLER).get(name) : key;
  }

  private Map<String, Key> table(ServerKind kind) {
    return Objects.requireNonNull(keys.get(kind));
  }
}
