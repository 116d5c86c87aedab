package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.text.Plurals.counted;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.gate.Confidence;
import org.ordeal.gate.Finding;
import org.ordeal.gate.Gate;
import org.ordeal.gate.GateDecision;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.RuleCheck;
import org.ordeal.gate.Standing;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.Note;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.ledger.SearchFailure;
import org.ordeal.suite.policy.GuaranteeRule;
import org.ordeal.suite.policy.GuaranteeRule.KnossosUse;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.policy.ScenarioRule;
import org.ordeal.suite.policy.SearchRule;
import org.ordeal.suite.trial.JudgedRun;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.SearchScenario;

/** Applies the keys that limit figures, and the policy's list of notes. Not thread-safe. */
final class RuleChecks {

  static final String NOTES = "notes";
  static final String COVERAGE = "coverage";

  private final Policy policy;
  private final SecondOpinion knossos;

  /** A gate decides after each try, and must not read all runs again each time. */
  private final Map<String, List<Note>> notes = new HashMap<>();

  private final Map<List<Object>, List<RuleCheck>> limits = new HashMap<>();

  RuleChecks(Policy policy, SecondOpinion knossos) {
    this.policy = policy;
    this.knossos = knossos;
  }

  /** Returns the results by the name of their rule. */
  Map<String, List<RuleCheck>> of(
      BuildGate gate,
      GateDecision decision,
      List<SearchFailure> searched,
      List<RuleCheck> ofWholeBuild) {
    Map<String, List<RuleCheck>> all = new LinkedHashMap<>();
    Map<String, List<DecidedRow>> rows =
        decision.rows().stream().collect(groupingBy(DecidedRow::rule));
    gate.plan
        .rules()
        .forEach(
            (name, rule) -> {
              boolean asked = gate.plan.isAsked(rule);
              List<RuleCheck> own = ofRule(gate, name, rule, rows.getOrDefault(name, List.of()));
              all.put(
                  name,
                  own.stream()
                      .filter(check -> asked || check.standing() == Standing.BROKEN)
                      .toList());
            });
    for (TryResult one : gate.tries(BuildRole.CANDIDATE)) {
      for (Note note : unacceptedNotes(gate, one)) {
        String message =
            "%s 'notes: [%s]' would accept this.".formatted(note.message(), note.kind());
        all.merge(
            gate.ruleOf(one.id().kind()),
            List.of(new RuleCheck(NOTES, Standing.UNDECIDED, message)),
            (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList());
      }
    }
    for (SearchFailure found : searched) {
      if (found.build().equals(gate.build.digest())
          && !gate.accepts(Gate.OTHER_RESULTS, found.shown().symptom())) {
        all.merge(
            Gate.OTHER_RESULTS,
            List.of(ofSearch(found)),
            (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
      }
    }
    List<RuleCheck> whole = new ArrayList<>();
    if (!gate.tries(BuildRole.CANDIDATE).isEmpty()
        && !Digests.identifies(gate.build.digest())
        && decision.damaged().isEmpty()) {
      whole.add(
          new RuleCheck(
              "build", Standing.UNDECIDED, ReleaseGate.unidentified(gate.build.system())));
    }
    whole.addAll(ofWholeBuild);
    all.put(GateDecision.WHOLE_BUILD, whole);
    return all;
  }

  private static RuleCheck ofSearch(SearchFailure found) {
    String what =
        "(%s): %s [%s]"
            .formatted(
                found.shown().symptom().anomaly(),
                found.shown().example().lines().findFirst().orElse(""),
                found.witness());
    return found.worse()
        ? new RuleCheck(
            "search",
            Standing.BROKEN,
            "In a search, this build was worse than its baseline " + what)
        : new RuleCheck(
            "search",
            Standing.UNDECIDED,
            "A search has seen a loss, and has not decided whether the baseline has it too %s The same 'ordeal search' command continues."
                .formatted(what));
  }

  /** Applies the policy's minimum, if it has one. Unmeasured coverage never meets a minimum. */
  Optional<RuleCheck> ofCoverage(@Nullable LineCoverage coverage) {
    String found = coverage == null ? "Coverage " + GateReport.COVERAGE_NEEDS : coverage.share();
    return policy
        .coverage()
        .map(
            minimum ->
                new RuleCheck(
                    COVERAGE,
                    coverage != null && coverage.percent() >= minimum
                        ? Standing.KEPT
                        : Standing.UNDECIDED,
                    "%s. Required: %s %%.".formatted(found, minimum)));
  }

  private List<Note> unacceptedNotes(BuildGate gate, TryResult one) {
    if (one.state() != TryState.COMPLETE
        || !(gate.plan.scenario(one.id().kind()) instanceof RunScenario)) {
      return List.of();
    }
    return notes.computeIfAbsent(
        one.id().directory(),
        directory ->
            new RunDirectory(Path.of(directory))
                .evidence().stream()
                    .flatMap(evidence -> evidence.notes().stream())
                    // A baseline may share a symptom.
                    .filter(
                        note ->
                            !note.kind().isSymptom()
                                && !policy.tolerances().notes().contains(note.kind()))
                    .toList());
  }

  private List<RuleCheck> ofRule(
      BuildGate gate, String name, PlannedRule planned, List<DecidedRow> rows) {
    boolean complete = !rows.isEmpty() && rows.stream().allMatch(DecidedRow::complete);
    List<TryResult> own = counted(gate, name, planned, BuildRole.CANDIDATE);
    List<RuleCheck> checks = new ArrayList<>();
    if (planned.rule() instanceof ScenarioRule scenario && scenario.lost() > 0 && complete) {
      long lost = own.stream().mapToLong(TryResult::permittedLosses).sum();
      if (lost < scenario.lost() && rows.stream().allMatch(row -> row.findings().isEmpty())) {
        checks.add(
            new RuleCheck(
                "lost",
                Standing.UNDECIDED,
                "The settings permit a loss, but the faults were too weak to show it (%d lost, %d required)."
                    .formatted(lost, scenario.lost())));
      }
    }
    if (planned.rule() instanceof SearchRule search && complete) {
      search
          .shortfall(
              own.stream()
                  .filter(one -> gate.plan.scenario(one.id().kind()) instanceof SearchScenario)
                  .toList())
          .ifPresent(why -> checks.add(new RuleCheck("trials", Standing.UNDECIDED, why)));
    }
    if (planned.rule() instanceof GuaranteeRule rule && !own.isEmpty()) {
      if (!rule.limits().isEmpty()) {
        List<TryResult> earlier =
            rule.limits().needBaseline()
                ? counted(gate, name, planned, BuildRole.BASELINE)
                : List.of();
        // Further runs can still move a median.
        Standing exceeded =
            complete || !gate.plan.isAsked(planned) ? Standing.BROKEN : Standing.UNDECIDED;
        checks.addAll(
            limits.computeIfAbsent(
                List.of(gate.build, name, own.size(), earlier.size(), exceeded),
                _ -> rule.limits().evaluate(judged(gate, own), judged(gate, earlier), exceeded)));
      }
      if (rule.knossos() != KnossosUse.NONE) {
        own.stream()
            .filter(
                one ->
                    planned.faults().isEmpty()
                        || planned.faults().stream()
                            .anyMatch(
                                fault -> one.trialsOf(fault.toString()).findAny().isPresent()))
            .forEach(
                one ->
                    checks.add(
                        knossos.check(Path.of(one.id().directory()), gate.runs, rule.knossos())));
      }
      rule.bound()
          .ifPresent(
              limit ->
                  rows.stream()
                      .filter(row -> row.complete() && isOfFault(planned, row))
                      .forEach(row -> checks.add(bound(row, limit))));
    }
    return checks.stream().distinct().toList();
  }

  private static boolean isOfFault(PlannedRule planned, DecidedRow row) {
    return planned.faults().isEmpty()
        || planned.faults().stream().anyMatch(fault -> fault.toString().equals(row.fault()));
  }

  /** Returns the tries with a trial of a rule. */
  private static List<TryResult> counted(
      BuildGate gate, String name, PlannedRule planned, BuildRole role) {
    Set<String> kinds = gate.kindsOf(name);
    return gate.tries(role).stream()
        .filter(one -> kinds.contains(one.id().kind()))
        .filter(
            one ->
                planned.rows().stream()
                    .anyMatch(row -> one.trialsOf(row.fault()).findAny().isPresent()))
        .toList();
  }

  private static List<JudgedRun> judged(BuildGate gate, List<TryResult> tries) {
    return tries.stream().map(one -> gate.runs.of(Path.of(one.id().directory()))).toList();
  }

  /**
   * Bounds the share of trials that fail. Inherited and accepted failures count against it, and no
   * trial of a cluster with a failure counts for it.
   */
  private static RuleCheck bound(DecidedRow row, double limit) {
    Set<Symptom> symptoms = row.findings().stream().map(Finding::symptom).collect(toSet());
    Predicate<TryResult> fails =
        one -> one.occurrences().stream().anyMatch(shown -> symptoms.contains(shown.symptom()));
    long failed = row.tries().stream().filter(fails).count();
    List<Long> passed =
        row.tries().stream()
            .filter(fails.negate())
            .map(one -> one.trialsOf(row.fault()).count())
            .filter(trials -> trials > 0)
            .toList();
    long trials = passed.stream().mapToLong(Long::longValue).sum();
    double share = Confidence.upperBound(failed, trials);
    String message =
        "%s: %d of %s failed. With 95 %% confidence, fewer than %s of such trials fail"
            .formatted(
                row.fault(),
                failed,
                Plurals.counted(failed + trials, "trial"),
                RowText.percent(share));
    // Trials on one cluster share its state.
    if (trials > passed.size()) {
      message +=
          " if trials on one cluster are independent; otherwise, fewer than %s of such runs"
              .formatted(RowText.percent(Confidence.upperBound(failed, passed.size())));
    }
    return new RuleCheck(
        "bound",
        share < limit ? Standing.KEPT : Standing.UNDECIDED,
        "%s. The limit is %s.".formatted(message, RowText.percent(limit)));
  }
}
