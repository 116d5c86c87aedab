package org.ordeal.campaigns.gate;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Standing;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;

/**
 * Decides whether a single run or exploration closes the gate, whether or not a demand is about it.
 *
 * @param today the day on which the gate decides
 */
record Admission(Policy policy, LocalDate today, Tested release, Tested baseline) {

  private static final Set<Doubt.Kind> OF_NODES_THAT_STAY_DOWN =
      Set.of(
          Doubt.Kind.NOTHING_AT_STAKE,
          Doubt.Kind.NOT_HEALED,
          Doubt.Kind.NOT_DRAINED,
          Doubt.Kind.UNDECIDED_CHECK,
          Doubt.Kind.FAULT_WITHOUT_EVIDENCE);

  private static final Set<AnomalyKind> LOSSES =
      Set.of(AnomalyKind.LOST, AnomalyKind.NEVER_DELIVERED, AnomalyKind.COMMITTED_MISSING);

  /** Returns what stands against the release, and its accepted failures. */
  List<Finding> review() {
    List<Finding> findings = new ArrayList<>();
    for (StoredRun run : release.unsettled()) {
      if (release.runs().stream().noneMatch(judged -> judged.info().equals(run.info()))) {
        String sentence = "A run has no history, so it may hide a failure; run it again.";
        findings.add(new Finding(0, Status.UNMET, sentence, run.path().toString()));
      }
    }
    release.runs().forEach(run -> findings.addAll(review(run)));
    release
        .explorations()
        .forEach((path, each) -> review(path.toString(), each).ifPresent(findings::add));
    return findings;
  }

  private List<Finding> review(JudgedRun run) {
    List<RunDemand> demands =
        policy.demands().stream()
            .flatMap(demand -> demand instanceof RunDemand runs ? Stream.of(runs) : Stream.empty())
            .filter(
                d ->
                    Scope.names(d.scope().system(), run.info().system()) && d.scope().contains(run))
            .toList();
    int line = demands.isEmpty() ? 0 : demands.getFirst().scope().entry().line();
    String path = run.stored().path().toString();
    List<Finding> findings = new ArrayList<>();
    run.results().notes().stream()
        .filter(note -> !policy.notes().contains(note.kind()))
        .map(note -> "%s 'notes: [%s]' would accept this.".formatted(note.sentence(), note.kind()))
        .forEach(sentence -> findings.add(new Finding(line, Status.UNMET, sentence, path)));
    // The log lines that may follow are in the run's own report.
    String reason = run.results().reason().lines().findFirst().orElse("");
    if (run.is(Verdict.UNKNOWN)) {
      findings.add(new Finding(line, Status.UNMET, "A run is inconclusive: " + reason, path));
    } else if (run.is(Verdict.FAIL)
        && (demands.isEmpty() || !demands.stream().allMatch(demand -> demand.expects(run)))) {
      findings.add(failure(run, line, "A guarantee was violated: " + reason));
    }
    return findings;
  }

  /** Accepts a failed run only if it is known or old as a whole, and leaves no other doubt. */
  private Finding failure(JudgedRun run, int line, String sentence) {
    String path = run.stored().path().toString();
    List<String> defects = run.results().failures().stream().map(KnownFinding::id).toList();
    List<String> against = objections(defects, run.missingMessages(), run.otherAnomalies());
    Status status = Status.KNOWN;
    if (!against.isEmpty() && release.differsFrom(baseline)) {
      Optional<String> worse = Regression.of(run, release.runs(), baseline.runs());
      status = Status.OLD;
      against =
          worse.isEmpty() ? List.of() : Stream.concat(against.stream(), worse.stream()).toList();
    }
    against = Stream.concat(against.stream(), doubts(run.results()).stream()).toList();
    return against.isEmpty()
        ? new Finding(
            line,
            status,
            sentence
                + (status == Status.OLD ? " The baseline fails in the same way." : ids(defects)),
            path)
        : new Finding(
            line, Status.FAIL, sentence + " Not accepted: " + String.join("; ", against), path);
  }

  private Optional<Finding> review(String path, ExplorationResults explored) {
    String sentence = "An exploration did not pass: " + explored.reason();
    if (explored.verdict() == Verdict.FAIL) {
      List<String> defects =
          explored.groups().stream().filter(FailureGroup::fails).map(KnownFinding::id).toList();
      // An image does not count its messages; a loss costs at least one.
      boolean lost =
          explored.groups().stream()
              .anyMatch(group -> group.fails() && LOSSES.contains(group.finding().kind()));
      List<String> against = new ArrayList<>(objections(defects, lost ? 1 : 0, 0));
      against.addAll(explored.doubts());
      explored.groups().stream()
          .filter(group -> group.standing() == Standing.PROPOSED && !group.finding().waived())
          .forEach(group -> against.add("no process has tried this proposal: " + group.sentence()));
      return Optional.of(
          against.isEmpty()
              ? new Finding(0, Status.KNOWN, sentence + ids(defects), path)
              : new Finding(
                  0, Status.FAIL, sentence + " Not accepted: " + String.join("; ", against), path));
    }
    // An exploration that passed is its own repetition.
    boolean repeated =
        release.explorations().values().stream()
            .filter(other -> other.verdict() != Verdict.UNKNOWN)
            .anyMatch(other -> other.subject().spec().equals(explored.subject().spec()));
    return repeated ? Optional.empty() : Optional.of(new Finding(0, Status.UNMET, sentence, path));
  }

  /** Returns why the policy does not accept some failures, given by {@link KnownFinding#id}. */
  private List<String> objections(List<String> ids, long cost, long anomalies) {
    if (ids.isEmpty() || ids.contains("")) {
      return List.of("it is no known finding");
    }
    return ids.stream()
        .distinct()
        .flatMap(
            id ->
                policy.known().stream()
                    .filter(known -> known.finding().equals(id))
                    .findFirst()
                    .map(known -> known.objection(cost, anomalies, today).stream())
                    .orElse(Stream.of("the policy lacks 'known: [{finding: %s}]'".formatted(id))))
        .toList();
  }

  private static String ids(List<String> ids) {
    return ids.stream().distinct().collect(Collectors.joining(", ", " Known: ", "."));
  }

  /**
   * Returns why a run would be inconclusive without its failure. A cluster that stays down leaves
   * some doubts, but no check that broke or that missed messages.
   */
  private static List<String> doubts(Results results) {
    boolean down = !results.unrecovered().isEmpty();
    List<String> doubts = new ArrayList<>();
    results.doubts().stream()
        .filter(doubt -> !down || !OF_NODES_THAT_STAY_DOWN.contains(doubt.kind()))
        .forEach(doubt -> doubts.add(doubt.sentence()));
    if (!down && results.messages().undecided() > 0) {
      doubts.add(results.messages().undecided() + " acknowledged messages are undecided");
    }
    for (CheckResult check : results.checks().values()) {
      if (!down && check.verdict() == Verdict.FAIL && check.doubt() != null) {
        doubts.add(check.check() + ": " + check.doubt());
      } else if (down
          && check.verdict() == Verdict.UNKNOWN
          && (check.operations() == 0 || !check.violations().isEmpty())) {
        doubts.add(check.check() + ": " + check.reason());
      }
    }
    return doubts;
  }
}
