package org.ordeal.campaigns.gate;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.Suggestions;
import org.ordeal.model.failure.UsageException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads a policy and keeps its line numbers. Every mistake is reported with its line. */
final class PolicyReader {
  private static final Set<String> SCOPE =
      Set.of("workload", "system", "topology", "flush", "runtime", "faults");
  private static final Set<String> PROMISE =
      Set.of("runs", "seeds", "acknowledged", "bound", "unavailability", "p99", "p99Factor");
  private static final Set<String> CONTROL = Set.of("runs", "lost");
  private static final Set<String> KNOWN =
      Set.of("anomaly", "system", "fault", "reason", "expires");

  /** Stands among the anomalies of a known finding for nodes that do not come back. */
  static final String UNRECOVERED = "unrecovered";

  /** Stands in a known finding for runs without faults. */
  static final String NO_FAULT = "none";

  private final String file;

  private PolicyReader(String file) {
    this.file = file;
  }

  /**
   * Reads a policy file.
   *
   * @throws UsageException if it is missing or is not a valid policy
   */
  static Policy read(Path path) {
    String text;
    try {
      text = Files.readString(path);
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no policy file %s.".formatted(path), e);
    } catch (IOException e) {
      throw new UsageException("Cannot read the policy %s: %s.".formatted(path, e), e);
    }
    return parse(path.toString(), text);
  }

  static Policy parse(String file, String text) {
    Node root;
    try {
      root = new Yaml(new SafeConstructor(new LoaderOptions())).compose(new StringReader(text));
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine() + 1;
      throw new UsageException("%s:%d: no YAML: %s.".formatted(file, line, e.getProblem()), e);
    } catch (YAMLException e) {
      throw new UsageException("%s: no YAML: %s.".formatted(file, e.getMessage()), e);
    }
    return new PolicyReader(file).policy(root);
  }

  private Policy policy(@Nullable Node root) {
    if (root == null) {
      throw new UsageException("%s: the policy is empty.".formatted(file));
    }
    Map<String, Node> values =
        mapping(root, Set.of("name", "promises", "controls", "known"), "policy");
    Node name = values.get("name");
    List<Policy.Demand> promises = demands(values.get("promises"), PROMISE);
    List<Policy.Demand> controls = demands(values.get("controls"), CONTROL);
    if (promises.isEmpty()) {
      throw error(root, "the policy asks for no promise, so it would let everything pass");
    }
    return new Policy(
        name == null ? file : text(name), promises, controls, knownFindings(values.get("known")));
  }

  private List<Policy.Demand> demands(@Nullable Node node, Set<String> keys) {
    Set<String> known = new TreeSet<>(SCOPE);
    known.addAll(keys);
    return entries(node).stream()
        .map(entry -> demand(entry, mapping(entry, known, "demand")))
        .toList();
  }

  private List<Node> entries(@Nullable Node node) {
    if (node == null) {
      return List.of();
    }
    if (node instanceof SequenceNode sequence) {
      return sequence.getValue();
    }
    throw error(node, "a list is expected here, each entry beginning with '-'");
  }

  private Policy.Demand demand(Node entry, Map<String, Node> values) {
    Map<String, Integer> lines = new HashMap<>();
    values.forEach((key, value) -> lines.put(key, line(value)));
    return new Policy.Demand(
        line(entry),
        new Policy.Scope(
            optional(values.get("workload"), PolicyNames::workload),
            optional(values.get("system"), PolicyNames::system),
            constant(values.get("topology"), "topology", Topology.class),
            constant(values.get("flush"), "flush mode", Flush.class),
            optional(values.get("runtime"), PolicyNames::runtime),
            names(values.get("faults"), PolicyNames::fault)),
        new Policy.Least(
            (int) number(values.get("runs"), 1),
            (int) number(values.get("seeds"), 1),
            number(values.get("acknowledged"), 1),
            values.containsKey("lost")
                ? OptionalLong.of(number(values.get("lost"), 1))
                : OptionalLong.empty()),
        new Policy.Limits(
            share(values.get("bound")),
            millis(values.get("unavailability")),
            millis(values.get("p99")),
            factor(values.get("p99Factor"))),
        lines);
  }

  private List<Policy.KnownFinding> knownFindings(@Nullable Node node) {
    List<Policy.KnownFinding> findings = new ArrayList<>();
    for (Node entry : entries(node)) {
      Map<String, Node> values = mapping(entry, KNOWN, "known finding");
      List<String> failures = names(required(entry, values, "anomaly"), PolicyNames::failure);
      Set<AnomalyKind> anomalies = new TreeSet<>();
      failures.forEach(failure -> AnomalyKind.named(failure).ifPresent(anomalies::add));
      Node fault = required(entry, values, "fault");
      findings.add(
          new Policy.KnownFinding(
              line(entry),
              anomalies,
              failures.contains(UNRECOVERED),
              name(required(entry, values, "system"), PolicyNames::system),
              text(fault).equals(NO_FAULT) ? NO_FAULT : name(fault, PolicyNames::faultName),
              text(required(entry, values, "reason")),
              date(required(entry, values, "expires"))));
    }
    return findings;
  }

  private Node required(Node entry, Map<String, Node> values, String key) {
    Node node = values.get(key);
    if (node == null || (node instanceof ScalarNode scalar && scalar.getValue().isBlank())) {
      throw error(
          entry,
          "a known finding needs '%s'; it has anomaly, system, fault, reason and expires"
              .formatted(key));
    }
    return node;
  }

  private Map<String, Node> mapping(Node node, Set<String> known, String what) {
    if (!(node instanceof MappingNode mapping)) {
      throw error(node, "a %s is expected here, as 'key: value' lines".formatted(what));
    }
    Map<String, Node> values = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      String key = text(tuple.getKeyNode());
      if (!known.contains(key)) {
        throw error(
            tuple.getKeyNode(),
            "a %s has no '%s'. %s".formatted(what, key, Suggestions.sentence(key, known)));
      }
      if (values.put(key, tuple.getValueNode()) != null) {
        throw error(tuple.getKeyNode(), "'%s' is there twice".formatted(key));
      }
    }
    return values;
  }

  private String text(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw error(node, "one word is expected here");
  }

  /** Reads a name and rejects it if it is unknown. */
  private String name(Node node, Function<String, Optional<String>> complaint) {
    return checked(node, text(node).strip(), complaint);
  }

  private String checked(Node node, String name, Function<String, Optional<String>> complaint) {
    Optional<String> sentence = complaint.apply(name);
    if (sentence.isPresent()) {
      throw error(node, sentence.get());
    }
    return name;
  }

  private <E extends Enum<E>> @Nullable E constant(
      @Nullable Node node, String kind, Class<E> type) {
    List<String> names = Stream.of(type.getEnumConstants()).map(String::valueOf).toList();
    String name = optional(node, given -> PolicyNames.among(kind, given, names));
    return name == null ? null : UsageException.parse(kind, type, name);
  }

  private @Nullable String optional(
      @Nullable Node node, Function<String, Optional<String>> complaint) {
    return node == null ? null : name(node, complaint);
  }

  private List<String> names(@Nullable Node node, Function<String, Optional<String>> complaint) {
    if (node == null) {
      return List.of();
    }
    if (node instanceof SequenceNode sequence) {
      return sequence.getValue().stream().map(entry -> name(entry, complaint)).toList();
    }
    return Stream.of(text(node).strip().split("\\s*,\\s*"))
        .map(name -> checked(node, name, complaint))
        .toList();
  }

  private long number(@Nullable Node node, long otherwise) {
    if (node == null) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(text(node).replace("_", ""));
      if (number < 1) {
        throw error(node, "a number above 0 is expected, not '%s'".formatted(text(node)));
      }
      return number;
    } catch (NumberFormatException e) {
      throw error(node, "a whole number is expected, not '%s'".formatted(text(node)));
    }
  }

  private OptionalDouble factor(@Nullable Node node) {
    return decimal(node, Double.MAX_VALUE, "a factor above 0 such as 1.5");
  }

  private OptionalDouble share(@Nullable Node node) {
    return decimal(node, 1, "a share between 0 and 1 such as 0.05");
  }

  private OptionalDouble decimal(@Nullable Node node, double below, String what) {
    if (node == null) {
      return OptionalDouble.empty();
    }
    try {
      double number = Double.parseDouble(text(node));
      if (number > 0 && number < below) {
        return OptionalDouble.of(number);
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw error(node, "%s is expected, not '%s'".formatted(what, text(node)));
  }

  private LocalDate date(Node node) {
    try {
      return LocalDate.parse(text(node).strip());
    } catch (DateTimeParseException e) {
      throw error(node, "a date such as 2027-01-31 is expected, not '%s'".formatted(text(node)));
    }
  }

  private OptionalDouble millis(@Nullable Node node) {
    if (node == null) {
      return OptionalDouble.empty();
    }
    String text = text(node).strip();
    double unit = text.endsWith("ms") ? 1 : text.endsWith("s") ? 1000 : Double.NaN;
    try {
      double amount = Double.parseDouble(text.replaceAll("m?s$", "").strip());
      if (!Double.isNaN(unit) && amount >= 0) {
        return OptionalDouble.of(amount * unit);
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw error(node, "a time such as 250ms or 10s is expected, not '%s'".formatted(text));
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  private UsageException error(Node node, String what) {
    String end = what.endsWith("?") || what.endsWith(".") ? "" : ".";
    return new UsageException("%s:%d: %s%s".formatted(file, line(node), what, end));
  }
}
