package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;
import static org.ordeal.history.InconclusiveReason.byMachine;
import static org.ordeal.history.InconclusiveReason.spoiled;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.verdict.findings.KnownDefects;

/**
 * Decides whether a single run or exploration closes the gate, whether or not a rule is about it.
 *
 * @param today the day on which the gate decides
 */
record Admission(Policy policy, LocalDate today, BuildResults release, BuildResults baseline) {

  private static final Set<AnomalyKind> LOSSES =
      Set.of(AnomalyKind.LOST, AnomalyKind.NEVER_DELIVERED, AnomalyKind.COMMITTED_MISSING);

  /** Returns what stands against the release, and its accepted failures. */
  List<RuleResult> evaluate() {
    List<RuleResult> ruleResults = new ArrayList<>();
    for (StoredRun run : release.unsettled()) {
      if (release.runs().stream().noneMatch(judged -> judged.info().equals(run.info()))) {
        String message = "A run has no history, so it may hide a failure; run it again.";
        ruleResults.add(new RuleResult(0, Status.UNMET, message, run.path().toString()));
      }
    }
    release.runs().forEach(run -> ruleResults.addAll(evaluate(run)));
    if (release.differsFrom(baseline)) {
      ruleResults.addAll(Regression.ofTables(release.runs(), baseline.runs()));
    }
    release.explorations().forEach((path, each) -> ruleResults.addAll(evaluate(path, each)));
    return ruleResults;
  }

  /** Returns the failures of single results, and those of the rules that were not asked for. */
  List<RuleResult> failuresOutside(List<PolicyRule> asked) {
    String system = release.build().system();
    BuildResults admitted = release.admittedBy(this);
    Stream<RuleResult> ofRules =
        policy.rules().stream()
            .filter(rule -> !asked.contains(rule) && rule.scope().isPossibleOn(system))
            .flatMap(rule -> rule.on(system, null, "").evaluate(admitted, baseline).stream());
    return Stream.concat(evaluate().stream(), ofRules)
        .filter(one -> one.status() == Status.FAIL)
        .toList();
  }

  /** Returns the same run, with the way in which its failure is accepted, if it is. */
  JudgedRun admit(JudgedRun run) {
    Status status = run.is(Verdict.FAIL) ? failure(run, 0, "").status() : Status.FAIL;
    return status == Status.FAIL
        ? run
        : new JudgedRun(
            run.stored(), run.results(), run.rounds(), run.withoutFact(), Optional.of(status));
  }

  private List<RunRule> rules(JudgedRun run) {
    return policy.rules().stream()
        .flatMap(rule -> rule instanceof RunRule runs ? Stream.of(runs) : Stream.empty())
        .filter(rule -> Scope.names(rule.scope().system(), run.info().system()))
        .filter(rule -> rule.scope().contains(run))
        .toList();
  }

  private List<RuleResult> evaluate(JudgedRun run) {
    List<RunRule> rules = rules(run);
    int line = rules.isEmpty() ? 0 : rules.getFirst().scope().entry().line();
    List<RuleResult> ruleResults = new ArrayList<>();
    run.results().notes().stream()
        .filter(note -> !policy.notes().contains(note.kind()))
        .filter(note -> !run.spoiled() || note.kind() == NoteKind.NODE_ENDED)
        .map(note -> "%s 'notes: [%s]' would accept this.".formatted(note.message(), note.kind()))
        .forEach(message -> ruleResults.add(run.result(line, Status.UNMET, message)));
    if (run.spoiled() || run.is(Verdict.UNKNOWN)) {
      var tries =
          release.runs().stream().filter(other -> other.stored().job().equals(run.stored().job()));
      boolean repeated = !release.unsettled().contains(run.stored());
      ruleResults.add(
          inconclusive(
              line,
              run.stored().path(),
              run.inconclusive(),
              tries.map(JudgedRun::inconclusive),
              repeated));
    }
    if (run.is(Verdict.FAIL)
        && !run.lacksItsCause()
        && (rules.isEmpty() || !rules.stream().allMatch(rule -> rule.expects(run)))) {
      ruleResults.add(failure(run, line, "A guarantee was violated: " + reason(run.results())));
    }
    return ruleResults;
  }

  /** Returns one line on why a run failed. Known defects must not hide a new failure. */
  private static String reason(Results run) {
    List<String> unknown =
        run.failures().stream().filter(one -> one.known() == null).map(Failure::message).toList();
    boolean mixed = !unknown.isEmpty() && unknown.size() < run.failures().size();
    return (mixed ? String.join(" ", unknown) : run.reason()).lines().findFirst().orElse("");
  }

  /**
   * Accepts a failed run only if it is known or old as a whole, and the broker left nothing else
   * inconclusive.
   */
  private RuleResult failure(JudgedRun run, int line, String message) {
    List<Failure> failures = run.results().failures();
    List<String> defects = failures.stream().map(AcceptedDefect::id).toList();
    Optional<Double> factor =
        rules(run).stream().flatMap(rule -> rule.regression().stream()).min(Double::compare);
    List<String> against =
        new ArrayList<>(
            factor.isPresent()
                ? List.of("'regression' needs a --baseline that fails no less")
                : objections(
                    defects,
                    id -> AcceptedDefect.messages(id, run),
                    id -> AcceptedDefect.anomalies(id, run)));
    failures.stream()
        .flatMap(failure -> Stream.ofNullable(failure.resembles()))
        .distinct()
        .forEach(id -> against.add("it only resembles " + id));
    run.withoutFact()
        .forEach(
            (id, count) ->
                against.add(
                    "for %s labelled %s, it was not measured that %s"
                        .formatted(
                            Plurals.counted(count, "missing message"),
                            id,
                            KnownDefects.named(id).orElseThrow().fact().clause)));
    if (!run.spoiled() && run.results().messages().undecided() > 0) {
      against.add("nothing was measured for the messages that could not be read");
    }
    Status status = Status.KNOWN;
    if (!against.isEmpty() && release.differsFrom(baseline)) {
      status = Status.OLD;
      Regression.of(run, release.runs(), baseline.runs(), factor.orElse(1.0))
          .ifPresentOrElse(against::add, against::clear);
    }
    if (!run.spoiled()) {
      run.inconclusive().forEach(why -> against.add(why.message()));
    }
    return decision(run.result(line, status, message), defects, against);
  }

  /**
   * Judges an inconclusive run or exploration. A repetition settles it only if the harness spoiled
   * it. What spoils every try of a job, with no sign of a failing machine, is the broker's doing.
   *
   * @param tries the reasons of each try of the same job
   */
  private static RuleResult inconclusive(
      int line,
      Path path,
      List<InconclusiveReason> reasons,
      Stream<List<InconclusiveReason>> tries,
      boolean repeated) {
    long unexplained = tries.filter(own -> !own.isEmpty() && !byMachine(own)).count();
    Status status = repeated ? Status.OK : Status.UNMET;
    String message =
        "A run is unknown because of the harness or its machine; "
            + (repeated ? "it was repeated: " : "run it again: ");
    if (!byMachine(reasons) && (!spoiled(reasons) || unexplained >= Campaign.MAX_TRIES)) {
      status =
          reasons.stream().anyMatch(why -> why.kind() == NOT_SERVING) ? Status.FAIL : Status.UNMET;
      message =
          "A run is unknown, and the broker may be the cause, so a repetition cannot replace it: ";
    }
    message +=
        reasons.stream()
            .limit(byMachine(reasons) ? 1 : reasons.size())
            .flatMap(why -> why.message().lines().limit(1))
            .collect(joining(" "));
    return new RuleResult(line, status, message, path.toString());
  }

  private List<RuleResult> evaluate(Path path, ExplorationResults explored) {
    List<RuleResult> ruleResults = new ArrayList<>();
    if (!ExplorationRule.counts(explored)) {
      List<ExplorationResults> tries =
          release.explorations().values().stream()
              .filter(other -> conditions(other).equals(conditions(explored)))
              .toList();
      var reasons = tries.stream().map(ExplorationResults::inconclusive);
      boolean repeated = tries.stream().anyMatch(ExplorationRule::counts);
      ruleResults.add(inconclusive(0, path, explored.inconclusive(), reasons, repeated));
    }
    if (explored.verdict() == Verdict.FAIL) {
      List<FailureGroup> failed = explored.groups().stream().filter(FailureGroup::fails).toList();
      List<String> defects = failed.stream().map(AcceptedDefect::id).toList();
      Function<List<String>, List<String>> objectionsTo =
          ids -> objections(ids, id -> harm(id, failed, true), id -> harm(id, failed, false));
      List<String> against = objectionsTo.apply(defects);
      // Accepted defects must not hide the failure that closes the gate.
      String told =
          failed.stream()
              .filter(group -> !objectionsTo.apply(List.of(AcceptedDefect.id(group))).isEmpty())
              .map(FailureGroup::message)
              .distinct()
              .collect(joining(" "));
      String message =
          against.isEmpty()
              ? "Crash images show only accepted failures."
              : "Crash images show a failure: " + told;
      ruleResults.add(
          decision(new RuleResult(0, Status.KNOWN, message, path.toString()), defects, against));
    }
    return ruleResults;
  }

  /**
   * Returns the request for an exploration without its time and seed, which a repetition changes.
   */
  private static List<?> conditions(ExplorationResults explored) {
    ExplorationSpec spec = explored.subject().spec();
    return List.of(spec.configuration(), spec.metadata(), spec.require());
  }

  /** Returns the most losses, or other anomalies, in a kept image of a defect. */
  private static long harm(String id, List<FailureGroup> groups, boolean losses) {
    return groups.stream()
        .filter(group -> AcceptedDefect.id(group).equals(id))
        .filter(group -> LOSSES.contains(group.anomaly().kind()) == losses)
        .mapToLong(group -> group.anomaly().count())
        .reduce(0, Math::max);
  }

  /** Returns why the policy does not accept some failures, given by {@link AcceptedDefect#id}. */
  private List<String> objections(
      List<String> ids, ToLongFunction<String> cost, ToLongFunction<String> anomalies) {
    if (ids.isEmpty() || ids.contains("")) {
      return List.of("it is no known finding");
    }
    List<String> against = new ArrayList<>();
    for (String id : new LinkedHashSet<>(ids)) {
      policy.known().stream()
          .filter(known -> known.defectId().equals(id))
          .findFirst()
          .map(known -> known.objection(cost.applyAsLong(id), anomalies.applyAsLong(id), today))
          .orElse(Optional.of("the policy lacks 'known: [{finding: %s}]'".formatted(id)))
          .ifPresent(against::add);
    }
    return against;
  }

  /**
   * Returns the result of an accepted failure with its ground, or else a refusal with the
   * objections.
   */
  private static RuleResult decision(RuleResult accepted, List<String> ids, List<String> against) {
    String ground =
        accepted.status() == Status.OLD
            ? " The baseline fails in the same way."
            : ids.stream().distinct().collect(joining(", ", " Known: ", "."));
    String why = against.isEmpty() ? ground : " Not accepted: " + String.join("; ", against);
    Status status = against.isEmpty() ? accepted.status() : Status.FAIL;
    return new RuleResult(accepted.line(), status, accepted.message() + why, accepted.run());
  }
}
