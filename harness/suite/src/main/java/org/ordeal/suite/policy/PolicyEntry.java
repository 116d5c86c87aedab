package org.ordeal.suite.policy;

import java.io.StringReader;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.Suggestions;
import org.ordeal.model.failure.UsageException;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * One mapping of a policy file, with its line numbers. Every mistake is reported as a {@link
 * UsageException} that names the line. Immutable.
 */
public final class PolicyEntry {

  /** Keys with which earlier releases accepted failures. Without them, a gate is only stricter. */
  private static final Set<String> REMOVED = Set.of("known", "tolerate", "regression");

  /** The character into which a decoder turns bytes that are not UTF-8. */
  private static final char UNDECODED = '\uFFFD';

  private static final String NOT_UTF_8 = "This is not UTF-8 text. Save the policy as UTF-8.";

  private final String file;
  private final Node node;
  private final Map<String, Node> values = new LinkedHashMap<>();

  /** From the command line; they replace those of the file. */
  private final Map<String, Node> givenDefaults = new HashMap<>();

  /** The line on which each removed key first stands; shared by the entries of a file. */
  private final Map<String, Integer> removed;

  private PolicyEntry(
      String file, Node node, String what, Collection<String> keys, Map<String, Integer> removed) {
    this.file = file;
    this.node = node;
    this.removed = removed;
    if (!(node instanceof MappingNode mapping)) {
      throw error("A %s is expected here, as 'key: value' lines.".formatted(what));
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple tuple : mapping.getValue()) {
      String key = text(tuple.getKeyNode());
      if (!seen.add(key)) {
        throw error(tuple.getKeyNode(), "'%s' is there twice.".formatted(key));
      }
      if (REMOVED.contains(key)) {
        removed.putIfAbsent(key, line(tuple.getKeyNode()));
      } else if (!keys.contains(key)) {
        throw error(
            tuple.getKeyNode(),
            "A %s has no '%s'. %s".formatted(what, key, Suggestions.message(key, keys)));
      } else if (key.equals("like") && isEmpty(tuple.getValueNode())) {
        throw error(
            tuple.getKeyNode(), "'like' is empty. Name your property files, or leave it out.");
      } else if (!tuple.getValueNode().getTag().equals(Tag.NULL)) {
        values.put(key, tuple.getValueNode());
      }
    }
  }

  private static boolean isEmpty(Node value) {
    return value.getTag().equals(Tag.NULL)
        || (value instanceof ScalarNode word && word.getValue().isBlank())
        || (value instanceof SequenceNode list && list.getValue().isEmpty());
  }

  /** Returns the outermost mapping of a policy, which may have the given keys. */
  static PolicyEntry parse(String file, String text, Collection<String> keys) {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    Node root;
    try {
      root = new Yaml(options).compose(new StringReader(text));
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine() + 1;
      throw new UsageException("%s:%d: No YAML: %s.".formatted(file, line, e.getProblem()), e);
    } catch (ReaderException e) {
      throw new UsageException("%s: %s".formatted(file, NOT_UTF_8), e);
    } catch (YAMLException e) {
      throw new UsageException("%s: No YAML: %s.".formatted(file, e.getMessage()), e);
    }
    if (root == null) {
      throw new UsageException("%s: The policy is empty.".formatted(file));
    }
    return new PolicyEntry(file, root, "policy", keys, new TreeMap<>());
  }

  /** Returns a sentence for each removed key among the entries that were read so far. */
  List<String> warnings() {
    return removed.entrySet().stream()
        .map(
            key ->
                "%s:%d: '%s' has no effect any more: delete it. A 'baseline' shows which failures are inherited, and 'accept' takes those that you have examined."
                    .formatted(file, key.getValue(), key.getKey()))
        .toList();
  }

  /** Returns the mappings that are listed under a key; each may have the given keys. */
  Stream<PolicyEntry> entries(String key, String kind, Collection<String> keys) {
    return switch (values.get(key)) {
      case null -> Stream.empty();
      case SequenceNode list ->
          list.getValue().stream().map(entry -> new PolicyEntry(file, entry, kind, keys, removed));
      case Node other -> throw error(other, "A list is expected here, each entry after a '-'.");
    };
  }

  PolicyEntry withDefaults(Map<String, String> given) {
    given.forEach(
        (key, text) ->
            givenDefaults.put(
                key,
                new ScalarNode(
                    Tag.STR,
                    text,
                    node.getStartMark(),
                    node.getEndMark(),
                    DumperOptions.ScalarStyle.PLAIN)));
    return this;
  }

  /**
   * Returns the rules under a key. Each takes those of its keys that it lacks from {@code
   * defaults}, but a rule that describes its cluster takes no other description.
   */
  Stream<PolicyEntry> rules(String key, Collection<String> keys, Collection<String> defaultKeys) {
    Node defaults = values.get("defaults");
    Map<String, Node> inherited =
        defaults == null
            ? Map.of()
            : new PolicyEntry(file, defaults, "rule", defaultKeys, removed).values;
    List<PolicyEntry> rules = entries(key, "rule", keys).toList();
    for (PolicyEntry rule : rules) {
      Set<String> wanted = new HashSet<>(keys);
      if (rule.values.containsKey("topology")) {
        wanted.remove("like");
      } else if (rule.values.containsKey("like")) {
        wanted.removeAll(Set.of("topology", "nodes", "flush"));
      }
      wanted.forEach(
          own ->
              rule.values.computeIfAbsent(
                  own, _ -> givenDefaults.getOrDefault(own, inherited.get(own))));
    }
    return rules.stream();
  }

  /** Returns a path that is relative to the policy. */
  Path path(String name) {
    return Path.of(file).resolveSibling(name);
  }

  /** Returns the first line, from 1. */
  int line() {
    return line(node);
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  /** Returns the value of a key; the parser throws a {@link UsageException} for a wrong one. */
  <T> Optional<T> value(String key, Function<String, T> parser) {
    return Optional.ofNullable(values.get(key)).map(value -> parsed(value, text(value), parser));
  }

  /** Returns the values of a list, or of words with commas between them. */
  <T> List<T> list(String key, Function<String, T> parser) {
    return switch (values.get(key)) {
      case null -> List.of();
      case SequenceNode list ->
          list.getValue().stream().map(value -> parsed(value, text(value), parser)).toList();
      case Node words ->
          Stream.of(text(words).split("\\s*,\\s*")).map(w -> parsed(words, w, parser)).toList();
    };
  }

  /** Returns the mapping of words under a key, in order of the names. */
  Map<String, String> mapping(String key) {
    Map<String, String> words = new TreeMap<>();
    checkMapping(
        key,
        (name, value) -> {
          if (words.put(name, value) != null) {
            throw new UsageException("'%s' is there twice.".formatted(name));
          }
        });
    return words;
  }

  /**
   * Gives each name and value of the mapping under a key to a check, and adds the line to the
   * {@link UsageException} of that check.
   */
  public void checkMapping(String key, BiConsumer<String, String> check) {
    switch (values.get(key)) {
      case null -> {}
      case MappingNode pairs -> {
        for (NodeTuple pair : pairs.getValue()) {
          String name = text(pair.getKeyNode());
          String value = text(pair.getValueNode());
          try {
            check.accept(name, value);
          } catch (UsageException wrong) {
            throw error(pair.getKeyNode(), String.valueOf(wrong.getMessage()));
          }
        }
      }
      case Node other -> throw error(other, "A mapping such as {name: value} is expected here.");
    }
  }

  /** Returns a whole number above 0. */
  Optional<Long> count(String key) {
    return matching(key, "[1-9][0-9_]{0,17}", "A whole number above 0")
        .map(text -> Long.parseLong(text.replace("_", "")));
  }

  /** Returns a whole number above 0, at most the largest {@code int}. */
  Optional<Integer> size(String key) {
    return count(key).map(count -> Math.clamp(count, 1, Integer.MAX_VALUE));
  }

  Optional<Boolean> flag(String key) {
    return matching(key, "(?i)true|false", "true or false").map(Boolean::valueOf);
  }

  /** Returns a share between 0 and 1, both excluded. */
  Optional<Double> share(String key) {
    return matching(key, "0?\\.0{0,12}[1-9]\\d*", "A share between 0 and 1 such as 0.05")
        .map(Double::valueOf);
  }

  /** Returns a number above 0. */
  Optional<Double> factor(String key) {
    return matching(key, "(?=.*[1-9])\\d*\\.?\\d+", "A factor above 0 such as 1.5")
        .map(Double::valueOf);
  }

  /** Returns a number above 0 that is written as in {@code 2x}; empty for any other value. */
  Optional<Double> multiple(String key) {
    return value(key, text -> text)
        .filter(text -> text.matches("(?=.*[1-9])\\d*\\.?\\d+x"))
        .map(text -> Double.valueOf(text.replace("x", "")));
  }

  /** Returns a percentage, at least 0 and below 100. */
  Optional<Double> percent(String key) {
    return matching(key, "\\d\\d?(\\.\\d+)? ?%", "A percentage such as 5%")
        .map(text -> Double.valueOf(text.replace("%", "")));
  }

  /** Returns a percentage from 0 to 100. As a maximum, 100 would limit nothing. */
  Optional<Double> minimumPercent(String key) {
    return value(key, text -> text).orElse("").matches("100 ?%")
        ? Optional.of(100.0)
        : percent(key);
  }

  /** Returns a time in milliseconds. It needs its unit: a limit of 50 may mean ms as well as s. */
  Optional<Double> millis(String key) {
    var _ = matching(key, ".*\\D", "A time such as 500ms or 15s");
    return value(key, text -> Values.duration(text).toNanos() / 1e6);
  }

  private Optional<String> matching(String key, String form, String expected) {
    return value(
        key,
        text -> {
          if (!text.matches(form)) {
            throw new UsageException("%s is expected, not '%s'.".formatted(expected, text));
          }
          return text;
        });
  }

  /** Returns a parser that accepts the given names only. */
  static Function<String, String> among(String kind, Stream<String> names) {
    List<String> known = names.toList();
    return name -> UsageException.named(kind, name, known, String::valueOf);
  }

  private <T> T parsed(Node value, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (UsageException wrong) {
      throw error(value, String.valueOf(wrong.getMessage()));
    } catch (DateTimeException wrong) {
      throw error(value, "A date such as 2027-01-31 is expected, not '%s'.".formatted(text));
    }
  }

  private String text(Node value) {
    if (value instanceof ScalarNode scalar) {
      if (scalar.getValue().indexOf(UNDECODED) >= 0) {
        throw error(value, NOT_UTF_8);
      }
      return scalar.getValue().strip();
    }
    throw error(value, "One word is expected here.");
  }

  /** Returns the error for a mistake in this entry as a whole. */
  public UsageException error(String message) {
    return error(node, message);
  }

  /** Returns an error of planning with the line of this entry, unless it has a line already. */
  public UsageException located(UsageException cause) {
    String message = String.valueOf(cause.getMessage());
    return message.startsWith(file + ":") ? cause : error(message);
  }

  private UsageException error(Node at, String message) {
    return new UsageException("%s:%d: %s".formatted(file, line(at), message));
  }
}
