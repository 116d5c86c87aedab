package org.ordeal.conformance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.Brokers.SharedStep;
import org.ordeal.history.format.TextFiles;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Reads the files of cases, {@code cases/AREA.yaml}.
 *
 * <p>A case with {@code each} is a table: it stands for one case per row, in which {@code @column}
 * is replaced by the row's value.
 *
 * <p>{@code expect} states the outcome: for each step a code, or a map with the code and the values
 * that the case is about. A table may have a map of such lists, by rows: {@code "a; b": [0, 17]}.
 */
public final class CaseFiles {

  /** A gate asks for every area before each of its runs. */
  private static final Map<String, Area> AREAS = new ConcurrentHashMap<>();

  private CaseFiles() {}

  /** Returns a map with the names as text; an empty one for anything that is no map. */
  public static Map<String, Object> map(@Nullable Object source) {
    Map<String, Object> map = new LinkedHashMap<>();
    if (source instanceof Map<?, ?> given) {
      given.forEach(
          (name, value) -> map.put(String.valueOf(name), value == null ? Absent.VALUE : value));
    }
    return map;
  }

  /** Returns a {@link #map} with its values as text too. */
  static Map<String, String> textMap(@Nullable Object source) {
    Map<String, String> texts = new LinkedHashMap<>();
    map(source).forEach((name, value) -> texts.put(name, value.toString()));
    return texts;
  }

  /** Reads each item of a list; nothing of anything that is no list. */
  static <T> List<T> list(@Nullable Object source, Function<Object, T> reader) {
    return source instanceof List<?> items ? items.stream().map(reader).toList() : List.of();
  }

  /** Marks a value that a case removes: {@code null} in its file. */
  enum Absent {
    VALUE;

    @Override
    public String toString() {
      return "null";
    }
  }

  /**
   * One area.
   *
   * @param name as on the command line
   * @param title for people
   * @param demands what the protocol demands, as Markdown
   * @param entries in order
   * @param properties of the broker, beside the usual ones
   * @param restarts the ways in which its cases are run, each in a cluster of its own; empty where
   *     they share the broker of the other areas
   */
  public record Area(
      String name,
      String title,
      String demands,
      List<CaseEntry> entries,
      Map<String, String> properties,
      List<Restart> restarts) {

    boolean expires() {
      return cases().stream().anyMatch(each -> each.events().contains(SharedStep.EXPIRE));
    }

    /** Returns the cases of all entries. */
    public List<ConformanceCase> cases() {
      return entries.stream().flatMap(entry -> entry.cases().stream()).toList();
    }

    /** Returns the area with only the given cases. */
    Area only(Predicate<ConformanceCase> wanted) {
      List<CaseEntry> kept = entries.stream().map(entry -> entry.only(wanted)).toList();
      return new Area(name, title, demands, kept, properties, restarts);
    }
  }

  /**
   * An entry of the file.
   *
   * @param name name of its case, or the common beginning of the names of a table's cases
   * @param shows its sentence, in which {@code @column} stands for the values of a table
   * @param expected its {@code expect} by rows; {@code *} stands for all rows
   * @param cases one, or one per row
   */
  record CaseEntry(
      String name, String shows, Map<String, Object> expected, List<ConformanceCase> cases) {

    private CaseEntry only(Predicate<ConformanceCase> wanted) {
      return new CaseEntry(name, shows, expected, cases.stream().filter(wanted).toList());
    }
  }

  /**
   * Reads a document of this package.
   *
   * @throws IllegalStateException where it is not on the class path or is no YAML
   */
  static Map<String, Object> document(String name) {
    return parse(TextFiles.resource(CaseFiles.class, name));
  }

  /** Returns a YAML text as a {@link #map}. */
  public static Map<String, Object> parse(String yaml) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE); // cases share many values
    return map(new Yaml(new SafeConstructor(options)).load(yaml));
  }

  /** Reads an area: its title, what the protocol demands, and its cases in order. */
  public static Area area(String name) {
    return AREAS.computeIfAbsent(name, CaseFiles::readArea);
  }

  private static Area readArea(String name) {
    Map<String, Object> document = document("cases/" + name + ".yaml");
    List<CaseEntry> entries = new ArrayList<>();
    map(document.get("cases")).forEach((title, body) -> entries.add(entry(name, title, map(body))));

    return new Area(
        name,
        String.valueOf(document.get("title")),
        String.valueOf(document.get("demands")).strip(),
        List.copyOf(entries),
        textMap(document.get("properties")),
        list(document.get("restarts"), Restart::named));
  }

  private static CaseEntry entry(String area, String title, Map<String, Object> source) {
    List<ConformanceCase> cases = new ArrayList<>();
    if (source.remove("each") instanceof List<?> rows) {
      for (Object row : rows) {
        Map<String, Object> values = row instanceof Map<?, ?> ? map(row) : Map.of("value", row);
        Object suffix = values.getOrDefault("name", values.get("value"));
        cases.add(read(area, title + "-" + suffix, map(replace(source, values))));
      }
    } else {
      cases.add(read(area, title, source));
    }
    Object expected = source.get("expect");
    return new CaseEntry(
        title,
        String.valueOf(source.get("shows")),
        map(expected instanceof List<?> ? Map.of("*", expected) : expected),
        List.copyOf(cases));
  }

  private static ConformanceCase read(String area, String name, Map<String, Object> source) {
    try {
      return new ConformanceCase(
          area,
          name,
          String.valueOf(source.get("shows")),
          list(source.get("given"), Step::read),
          list(source.get("steps"), Step::read));
    } catch (RuntimeException e) {
      throw new IllegalStateException("The case %s/%s: %s".formatted(area, name, e), e);
    }
  }

  private static Object replace(Object source, Map<String, Object> values) {
    return switch (source) {
      case Map<?, ?> map -> {
        Map<String, Object> replaced = new LinkedHashMap<>();
        map(map)
            .forEach(
                (key, value) ->
                    replaced.put(String.valueOf(replace(key, values)), replace(value, values)));
        yield replaced;
      }
      case List<?> list -> list.stream().map(each -> replace(each, values)).toList();
      case String text -> {
        Object whole = text.startsWith("@") ? values.get(text.substring(1)) : null;
        if (whole != null) {
          yield whole;
        }
        String replaced = text;
        for (Map.Entry<String, Object> value : values.entrySet()) {
          replaced = replaced.replace("@" + value.getKey(), String.valueOf(value.getValue()));
        }
        yield replaced;
      }
      default -> source;
    };
  }

  /**
   * Returns the reason of a chosen difference: the first that applies.
   *
   * @param chosen reasons by id of the case; {@code *} stands for any letters
   */
  public static Optional<String> reason(Map<String, ?> chosen, String id) {
    return chosen.entrySet().stream()
        .filter(entry -> fits(entry.getKey(), id))
        .map(entry -> String.valueOf(entry.getValue()))
        .findFirst();
  }

  static boolean fits(String pattern, String id) {
    return !pattern.contains("*")
        ? id.equals(pattern)
        : id.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
  }
}
