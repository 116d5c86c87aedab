package org.ordeal.suite.policy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.Symptom;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.trial.AnomalyNames;
import org.ordeal.suite.trial.ImageScenario;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.suite.trial.RunScenario;

/**
 * The conditions of a release. Immutable.
 *
 * @param baseline the system, or the directory of results, to compare with; null for none
 * @param rules by stage, and then by line
 * @param omitted what the author has left out, for the summary
 * @param coverage the minimum percentage of the changed lines that must run
 * @param time the limit of one call that makes results
 * @param warnings a sentence for each key that has no effect
 */
public record Policy(
    String name,
    @Nullable String baseline,
    List<PolicyRule> rules,
    Tolerances tolerances,
    List<String> omitted,
    Optional<Double> coverage,
    Optional<Duration> time,
    List<String> warnings) {

  /** The message for a baseline such as that of an unset variable of a pipeline. */
  public static final String EMPTY_BASELINE =
      "The baseline is empty. Name your last release, as in rocketmq:5.5.1 or dist:DIR, or leave the baseline out.";

  static final List<String> KEYS =
      List.of(
          "name baseline defaults guarantees transitions scenarios controls explorations searches conformance accept notes omitted coverage time"
              .split(" "));
  static final List<String> ACCEPTANCE_KEYS =
      List.of("guarantee", "fault", "anomaly", "detail", "reason", "until");

  /**
   * None of these weakens a trial: a trial needs its own fail-over, and its own messages at risk.
   */
  private static final Set<NoteKind> HARMLESS =
      EnumSet.of(
          NoteKind.NO_FAIL_OVER, NoteKind.LOAD_SHORT, NoteKind.SATURATED, NoteKind.SERIES_ENDED);

  /** The failures, and the kinds of notes, that do not close the gate. */
  public record Tolerances(List<Acceptance> accepted, Set<NoteKind> notes) {}

  /**
   * Reads a policy file. Bytes that are not UTF-8 are an error only outside comments.
   *
   * @throws UsageException if it is missing or is not a valid policy
   */
  public static Policy read(Path path) {
    return read(path, Map.of());
  }

  /** Reads a policy file, with some keys of its {@code defaults} replaced. */
  public static Policy read(Path path, Map<String, String> defaults) {
    try {
      String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
      return parse(
          PolicyEntry.parse(path.toString(), text, KEYS).withDefaults(defaults),
          path.toString(),
          specsBeside(path.toString()));
    } catch (NoSuchFileException e) {
      throw new UsageException(
          "There is no policy file %s. 'ordeal gate --init' writes one.".formatted(path), e);
    } catch (IOException e) {
      throw new UsageException("Cannot read the policy %s: %s.".formatted(path, e), e);
    }
  }

  /** Reads the text of a policy, whose paths are relative to its file. */
  public static Policy parse(String file, String text) {
    return parse(file, text, specsBeside(file));
  }

  private static Function<String, RunSpec> specsBeside(String file) {
    return name -> SpecFile.read(Path.of(file).resolveSibling(name));
  }

  /**
   * Reads the text of a policy.
   *
   * @param specs gives the specification that an entry of {@code scenarios} names
   * @throws UsageException if it is not a valid policy
   */
  public static Policy parse(String file, String text, Function<String, RunSpec> specs) {
    return parse(PolicyEntry.parse(file, text, KEYS), file, specs);
  }

  private static Policy parse(PolicyEntry policy, String file, Function<String, RunSpec> specs) {
    List<PolicyRule> rules = new ArrayList<>();
    rules(policy, "guarantees", GuaranteeRule.KEYS).map(GuaranteeRule::of).forEach(rules::add);
    rules(policy, "transitions", GuaranteeRule.TRANSITION_KEYS)
        .map(GuaranteeRule::ofTransitions)
        .forEach(rules::add);
    policy
        .entries("scenarios", "rule", ScenarioRule.KEYS)
        .forEach(entry -> rules.add(ScenarioRule.of(entry, specs)));
    if (rules.isEmpty()) {
      throw policy.error(
          "The policy asks for no guarantee under 'guarantees', so it would let everything pass.");
    }
    rules(policy, "controls", ControlRule.KEYS).map(ControlRule::of).forEach(rules::add);
    rules(policy, "explorations", ExplorationRule.KEYS)
        .map(ExplorationRule::of)
        .forEach(rules::add);
    policy
        .entries("searches", "rule", SearchRule.KEYS)
        .forEach(entry -> rules.add(SearchRule.of(entry)));
    rules(policy, "conformance", ConformanceRule.KEYS).map(ConformanceRule::of).forEach(rules::add);
    rules.sort(
        Comparator.comparing(
            PolicyRule::scope,
            Comparator.comparingInt(Scope::stage).thenComparingInt(Scope::line)));
    Set<NoteKind> notes = EnumSet.copyOf(HARMLESS);
    notes.addAll(policy.list("notes", kind -> Values.constant("note", NoteKind.class, kind)));
    List<Acceptance> accepted =
        policy
            .entries("accept", "accepted failure", ACCEPTANCE_KEYS)
            .map(entry -> acceptance(entry, rules))
            .toList();
    return new Policy(
        policy.value("name", name -> name).orElse(file),
        policy.value("baseline", name -> baseline(file, name)).orElse(null),
        List.copyOf(rules),
        new Tolerances(accepted, notes),
        policy.list("omitted", what -> what),
        policy.minimumPercent("coverage"),
        policy.millis("time").map(millis -> Duration.ofMillis(Math.round(millis))),
        policy.warnings());
  }

  private static Stream<PolicyEntry> rules(PolicyEntry policy, String key, List<String> keys) {
    return policy.rules(key, keys, GuaranteeRule.KEYS);
  }

  private static String baseline(String file, String given) {
    if (given.isEmpty()) {
      throw new UsageException(EMPTY_BASELINE);
    }
    String name = SpecFile.systemName(given);
    return isSystem(name) ? name : Path.of(file).resolveSibling(name).toString();
  }

  /** Returns whether a baseline names a system, and not stored results. */
  public static boolean isSystem(String baseline) {
    return Systems.providers().stream().anyMatch(each -> Scope.names(each.scheme(), baseline));
  }

  private static Acceptance acceptance(PolicyEntry entry, List<PolicyRule> rules) {
    Supplier<UsageException> incomplete =
        () ->
            entry.error(
                "An accepted failure needs 'fault', 'anomaly', 'reason' and 'until', as in: {fault: partition, anomaly: lost, reason: 'see ticket 12', until: 2027-06-30}.");
    return new Acceptance(
        entry
            .value(
                "guarantee",
                PolicyEntry.among("guarantee", rules.stream().map(rule -> rule.scope().id())))
            .orElse(""),
        entry.value("fault", Policy::rowFault).orElseThrow(incomplete),
        entry
            .value("anomaly", PolicyEntry.among("anomaly", AnomalyNames.all()))
            .orElseThrow(incomplete),
        entry.value("detail", String::strip).orElse(""),
        entry.value("reason", text -> text).filter(text -> !text.isEmpty()).orElseThrow(incomplete),
        entry.value("until", LocalDate::parse).orElseThrow(incomplete));
  }

  /** Returns a fault as the rows of the gate spell it. */
  private static String rowFault(String word) {
    if (FaultClass.named(word).isPresent()) {
      throw new UsageException(
          "An accepted failure has one fault, and %s is a class. Copy the fault from its row."
              .formatted(word));
    }
    boolean special =
        List.of(
                    Symptom.NO_FAULT,
                    RunScenario.ANY_FAULT,
                    HoldTrial.NAME,
                    ImageScenario.FAULT,
                    "upgrade")
                .contains(word)
            || ConformanceSuite.areaNames().contains(word);
    return special ? word : RequiredFault.parse(word, true).toString();
  }

  /**
   * Returns a part of the rules.
   *
   * @param patterns names of rules, in which {@code *} is any text, {@code stage-N}, {@code
   *     nightly}, or {@code line-N} for a rule without a name; empty for all but the nightly rules
   * @param topology leaves out the guarantees of other topologies; null leaves out none
   * @throws UsageException if a pattern or the topology fits no rule
   */
  public List<PolicyRule> only(List<String> patterns, @Nullable Topology topology) {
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
    return part;
  }
}
