package org.ordeal.campaigns.gate;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.verdict.evidence.Causes;

/**
 * Decides whether a single run closes the gate: by its verdict or by its notes, whether or not a
 * demand is about the run.
 *
 * @param today the day on which the gate decides
 */
record Admission(Policy policy, LocalDate today) {

  private static final Set<Doubt.Kind> OF_NODES_THAT_STAY_DOWN =
      Set.of(
          Doubt.Kind.NOTHING_AT_STAKE,
          Doubt.Kind.NOT_HEALED,
          Doubt.Kind.NOT_DRAINED,
          Doubt.Kind.UNDECIDED_CHECK,
          Doubt.Kind.FAULT_WITHOUT_EVIDENCE);

  /** Returns what stands against a run, and its known failures; empty for a plain pass. */
  List<Finding> review(JudgedRun run) {
    List<Demand> demands = policy.demands().stream().filter(d -> d.scope().contains(run)).toList();
    int line = demands.isEmpty() ? 0 : demands.getFirst().scope().entry().line();
    String path = run.stored().path().toString();
    List<Finding> findings = new ArrayList<>();
    run.results().notes().stream()
        .filter(note -> !policy.notes().contains(note.kind()))
        .map(note -> "%s 'notes: [%s]' would accept this.".formatted(note.sentence(), note.kind()))
        .forEach(sentence -> findings.add(new Finding(line, false, sentence, path, null)));
    // The log lines that may follow are in the run's own report.
    String reason = run.results().reason().lines().findFirst().orElse("");
    if (run.is(Verdict.UNKNOWN)) {
      findings.add(new Finding(line, false, "A run is inconclusive: " + reason, path, null));
    } else if (run.is(Verdict.FAIL)
        && (demands.isEmpty() || !demands.stream().allMatch(demand -> demand.expects(run)))) {
      findings.add(failure(run, line, "A promise was broken: " + reason));
    }
    return findings;
  }

  /** Accepts a failed run only if each of its failures is known, and it leaves no other doubt. */
  private Finding failure(JudgedRun run, int line, String sentence) {
    Set<String> known = new LinkedHashSet<>();
    Set<String> unknown = new LinkedHashSet<>();
    for (Failure failure : run.results().failures()) {
      List<KnownFinding> fitting =
          policy.known().stream().filter(finding -> finding.isAbout(failure, run)).toList();
      Optional<KnownFinding> covering =
          fitting.stream().filter(f -> f.objection(failure, run, today).isEmpty()).findFirst();
      if (covering.isPresent()) {
        known.add(covering.get().words());
        continue;
      }
      StringBuilder why = new StringBuilder(KnownFinding.cause(failure).orElse(failure.sentence()));
      for (KnownFinding finding : fitting) {
        String objection = finding.objection(failure, run, today).orElseThrow();
        why.append(" (line %d %s)".formatted(finding.line(), objection));
      }
      unknown.add(why.toString());
    }
    unknown.addAll(doubts(run.results()));
    String path = run.stored().path().toString();
    if (unknown.isEmpty() && !known.isEmpty()) {
      return new Finding(line, true, sentence, path, String.join(" ", known));
    }
    String rest = " Not among the known findings: %s".formatted(String.join("; ", unknown));
    return new Finding(line, false, sentence + (policy.known().isEmpty() ? "" : rest), path, null);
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
          && (check.operations() == 0 || !Causes.anomalies(check).isEmpty())) {
        doubts.add(check.check() + ": " + check.reason());
      }
    }
    return doubts;
  }
}
