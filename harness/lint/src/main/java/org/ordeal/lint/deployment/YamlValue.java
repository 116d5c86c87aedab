package org.ordeal.lint.deployment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A part of a YAML document. One that is absent or of another shape reads as empty.
 *
 * @param node null where it is absent
 */
record YamlValue(@Nullable Node node) {

  static final YamlValue ABSENT = new YamlValue(null);

  private static final String MERGE = "<<";

  /** Returns the value at the end of a path of keys. */
  YamlValue at(String... keys) {
    YamlValue value = this;
    for (String key : keys) {
      value = value.fields().getOrDefault(key, ABSENT);
    }
    return value;
  }

  /** Returns the fields, with those that {@code <<} merges into them. */
  Map<String, YamlValue> fields() {
    Map<String, YamlValue> fields = new LinkedHashMap<>();
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<YamlValue> left = new ArrayDeque<>(List.of(this));
    while (!left.isEmpty()) {
      if (left.removeFirst().node instanceof MappingNode mapping && seen.add(mapping)) {
        Map<String, YamlValue> own = new LinkedHashMap<>();
        for (NodeTuple field : mapping.getValue()) {
          own.put(new YamlValue(field.getKeyNode()).text(), new YamlValue(field.getValueNode()));
        }
        YamlValue merged = own.getOrDefault(MERGE, ABSENT);
        own.remove(MERGE);
        own.forEach(fields::putIfAbsent);
        left.addFirst(merged);
        merged.items().reversed().forEach(left::addFirst);
      }
    }
    return fields;
  }

  /** Returns the keys as they are written, repeated ones too. */
  List<YamlValue> keys() {
    return tuples().map(field -> new YamlValue(field.getKeyNode())).toList();
  }

  List<YamlValue> keysAtAnyDepth() {
    return parts().stream().flatMap(part -> part.keys().stream()).toList();
  }

  /** Returns the texts of all fields, at any depth, whose key matches a pattern. */
  Stream<String> textsAtAnyDepth(String key) {
    return parts().stream()
        .flatMap(YamlValue::tuples)
        .filter(field -> new YamlValue(field.getKeyNode()).text().matches(key))
        .map(field -> new YamlValue(field.getValueNode()).text());
  }

  private Stream<NodeTuple> tuples() {
    return node instanceof MappingNode mapping ? mapping.getValue().stream() : Stream.empty();
  }

  /** Returns this value and all within it, each once: aliases may form a cycle. */
  private List<YamlValue> parts() {
    List<YamlValue> parts = new ArrayList<>();
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<YamlValue> left = new ArrayDeque<>(List.of(this));
    while (!left.isEmpty()) {
      YamlValue part = left.removeFirst();
      if (part.node != null && seen.add(part.node)) {
        parts.add(part);
        left.addAll(part.items());
        part.tuples().forEach(field -> left.add(new YamlValue(field.getValueNode())));
      }
    }
    return parts;
  }

  /** Returns the line, from 1, on which the value begins; 0 where it is absent. */
  int line() {
    return node == null ? 0 : node.getStartMark().getLine() + 1;
  }

  List<YamlValue> items() {
    return node instanceof SequenceNode items
        ? items.getValue().stream().map(YamlValue::new).toList()
        : List.of();
  }

  String text() {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  /** Returns the texts of a list, or the only text. */
  List<String> texts() {
    return text().isEmpty() ? each().toList() : List.of(text());
  }

  /** Returns the text at a path in each item of a list. */
  Stream<String> each(String... path) {
    return items().stream().map(item -> item.at(path).text());
  }

  boolean isPresent() {
    return node != null;
  }

  /** Returns a number from 0 to 999, or else the default. */
  int count(int otherwise) {
    return text().matches("\\d{1,3}") ? Integer.parseInt(text()) : otherwise;
  }

  /** Returns the line, from 1, on which the text begins; 0 where there is none. */
  int firstLine() {
    if (!(node instanceof ScalarNode scalar)) {
      return 0;
    }
    ScalarStyle style = scalar.getScalarStyle();
    boolean block = style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED;
    return scalar.getStartMark().getLine() + (block ? 2 : 1);
  }
}
