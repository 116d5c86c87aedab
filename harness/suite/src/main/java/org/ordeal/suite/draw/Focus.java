package org.ordeal.suite.draw;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Topology;

/**
 * The changed method at which one trial aims. A bug needs its switch, its feature and its fault in
 * the same trial, which independent draws would rarely give (Alipour et al., "Generating Focused
 * Random Tests Using Directed Swarm Testing", 2016). Immutable.
 *
 * @param method empty if the trial aims at nothing
 * @param words those of its subsystems in {@code subsystems.txt}
 */
record Focus(Optional<ChangedMethod> method, List<String> words) {
  static final Focus NONE = new Focus(Optional.empty(), List.of());

  static final List<Subsystem> SUBSYSTEMS =
      TextFiles.resource(Focus.class, "subsystems.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" = ", 2))
          .map(
              cells ->
                  new Subsystem(
                      Pattern.compile(cells[0], Pattern.CASE_INSENSITIVE),
                      List.of(cells[1].split(" "))))
          .toList();

  record Subsystem(Pattern code, List<String> words) {}

  static Focus on(ChangedMethod method) {
    String name = method.owner() + "." + method.name();
    return new Focus(
        Optional.of(method),
        SUBSYSTEMS.stream()
            .filter(subsystem -> subsystem.code.matcher(name).find())
            .flatMap(subsystem -> subsystem.words.stream())
            .toList());
  }

  Set<String> read() {
    return method.map(ChangedMethod::read).orElse(Set.of());
  }

  Set<String> near() {
    return method.map(ChangedMethod::near).orElse(Set.of());
  }

  List<Feature> features() {
    return words.stream().flatMap(word -> Labeled.find(Feature.values(), word).stream()).toList();
  }

  List<Topology> topologies() {
    return words.stream().flatMap(word -> Labeled.find(Topology.values(), word).stream()).toList();
  }

  List<String> faults() {
    return words.stream()
        .filter(word -> Labeled.find(Feature.values(), word).isEmpty())
        .filter(word -> Labeled.find(Topology.values(), word).isEmpty())
        .toList();
  }
}
