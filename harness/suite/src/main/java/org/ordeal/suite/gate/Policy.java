package org.ordeal.suite.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results.Failure;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;

/**
 * The conditions of a release. Immutable.
 *
 * @param rules in the order of the output
 * @param notes kinds of notes that do not close the gate
 * @param known failures that do not close the gate
 * @param omitted what the author has left out, for the summary
 * @param coverage the minimum percentage of the changed lines that must run
 */
public record Policy(
    String name,
    List<PolicyRule> rules,
    List<NoteKind> notes,
    List<AcceptedDefect> known,
    List<String> omitted,
    Optional<Double> coverage) {

  /**
   * Reads a policy file.
   *
   * @throws UsageException if it is missing or is not a valid policy
   */
  public static Policy read(Path path) {
    try {
      return parse(path.toString(), Files.readString(path));
    } catch (NoSuchFileException e) {
      throw new UsageException(
          "There is no policy file %s. 'ordeal gate --init' writes one.".formatted(path), e);
    } catch (IOException e) {
      throw new UsageException("Cannot read the policy %s: %s.".formatted(path, e), e);
    }
  }

  /** Returns whether a failure is a defect under {@code known}, whatever its amount. */
  public boolean lists(Failure failure) {
    return known.stream().anyMatch(one -> one.defectId().equals(AcceptedDefect.id(failure)));
  }

  static Policy parse(String file, String text) {
    return parse(file, text, name -> SpecFile.read(Path.of(file).resolveSibling(name)));
  }

  /**
   * Reads the text of a policy.
   *
   * @param specs gives the specification that an entry of {@code scenarios} names
   * @throws UsageException if it is not a valid policy
   */
  public static Policy parse(String file, String text, Function<String, RunSpec> specs) {
    PolicyEntry policy =
        PolicyEntry.parse(
            file,
            text,
            List.of(
                "name",
                "defaults",
                "omitted",
                "guarantees",
                "promises",
                "scenarios",
                "transitions",
                "controls",
                "explorations",
                "conformance",
                "coverage",
                "notes",
                "known"));
    List<PolicyRule> rules = new ArrayList<>();
    // Earlier versions wrote 'promises'.
    Stream.of("guarantees", "promises")
        .flatMap(key -> rules(policy, key, GuaranteeRule.KEYS))
        .map(entry -> GuaranteeRule.of(Scope.of(entry)))
        .flatMap(GuaranteeRule::parts)
        .forEach(rules::add);
    policy
        .entries("scenarios", "rule", ScenarioRule.KEYS)
        .forEach(entry -> rules.add(ScenarioRule.of(entry, specs)));
    rules(policy, "transitions", TransitionRule.KEYS).map(TransitionRule::of).forEach(rules::add);
    if (rules.isEmpty()) {
      throw policy.error(
          "The policy asks for no guarantee under 'guarantees', so it would let everything pass.");
    }
    rules(policy, "controls", ControlRule.KEYS).map(ControlRule::of).forEach(rules::add);
    rules(policy, "explorations", ExplorationRule.KEYS)
        .map(ExplorationRule::of)
        .forEach(rules::add);
    rules(policy, "conformance", ConformanceRule.KEYS).map(ConformanceRule::of).forEach(rules::add);
    return new Policy(
        policy.value("name", name -> name).orElse(file),
        List.copyOf(rules),
        policy.list("notes", kind -> UsageException.parse("note", NoteKind.class, kind)),
        policy
            .entries("known", "known finding", AcceptedDefect.KEYS)
            .map(AcceptedDefect::of)
            .toList(),
        policy.list("omitted", what -> what),
        policy.minimumPercent("coverage"));
  }

  private static Stream<PolicyEntry> rules(PolicyEntry policy, String key, List<String> keys) {
    return policy.rules(key, keys, GuaranteeRule.KEYS);
  }

  /**
   * Returns a part of the rules, by stage and then by line.
   *
   * @param patterns see {@link Gate#only(List)}
   * @param topology see {@link Gate#only(Topology)}
   * @throws UsageException if a pattern or the topology fits no rule
   */
  List<PolicyRule> only(List<String> patterns, @Nullable Topology topology) {
    List<String> names =
        rules.stream().flatMap(rule -> rule.scope().selectors()).distinct().toList();
    List<String> chosen = new ArrayList<>();
    for (String pattern : patterns) {
      String regex = Pattern.quote(pattern).replace("*", "\\E.*\\Q");
      if (!chosen.addAll(names.stream().filter(one -> one.matches(regex)).toList())) {
        throw UsageException.unknownName("rule", pattern, names);
      }
    }
    List<PolicyRule> part = new ArrayList<>(rules);
    part.removeIf(
        rule ->
            patterns.isEmpty()
                ? rule.scope().nightly()
                : rule.scope().selectors().noneMatch(chosen::contains));
    Predicate<PolicyRule> fits =
        rule -> topology == null || rule.scope().topology().equals(Optional.of(topology));
    if (part.stream().noneMatch(fits)) {
      throw new UsageException(
          "No rule is left to judge. Add --only '*' for the nightly rules, or write a policy with --init --topology.");
    }
    part.removeIf(
        rule -> rule.isGuarantee() && rule.scope().topology().isPresent() && !fits.test(rule));
    part.sort(
        Comparator.comparing(
            PolicyRule::scope,
            Comparator.comparingInt(Scope::stage).thenComparingInt(one -> one.entry().line())));
    return part;
  }
}
