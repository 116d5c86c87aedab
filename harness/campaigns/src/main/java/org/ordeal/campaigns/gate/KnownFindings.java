package org.ordeal.campaigns.gate;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ordeal.campaigns.gate.Policy.KnownFinding;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Explanation;
import org.ordeal.history.Failure;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LossCause;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.verdict.evidence.Causes;

/**
 * Compares the failures of a run with the known findings of a policy.
 *
 * <p>An anomaly that a fault can explain is known where each of its occurrences is explained by the
 * fault that the finding names; one that nothing explains, such as two replicas that differ, where
 * the run had no other fault. A run is accepted only if everything that failed in it is known.
 *
 * @param findings those of the policy
 * @param today the day on which the gate decides
 */
record KnownFindings(List<KnownFinding> findings, LocalDate today) {

  private static final Set<Doubt.Kind> OF_NODES_THAT_STAY_DOWN =
      Set.of(
          Doubt.Kind.NOTHING_AT_STAKE,
          Doubt.Kind.NOT_HEALED,
          Doubt.Kind.NOT_DRAINED,
          Doubt.Kind.UNDECIDED_CHECK,
          Doubt.Kind.FAULT_WITHOUT_EVIDENCE);

  /**
   * The answer for one run.
   *
   * @param accepted whether all that failed is known
   * @param sentences the findings that cover it, or what no finding covers
   */
  record Answer(boolean accepted, List<String> sentences) {}

  Answer of(StoredRun run) {
    Set<String> unknown = new LinkedHashSet<>();
    Set<KnownFinding> used = new LinkedHashSet<>();
    if (!run.results().unrecovered().isEmpty()) {
      settle(
          run,
          "%s did not come back".formatted(String.join(", ", run.results().unrecovered())),
          KnownFinding::unrecovered,
          faults -> faults.containsAll(faultsOf(run)),
          used,
          unknown);
    }
    for (Failure failure : run.results().failures()) {
      Optional<AnomalyKind> cause = cause(failure);
      if (cause.isPresent()) {
        settle(
            run,
            cause.get().id(),
            finding -> finding.anomalies().contains(cause.get()),
            faults -> covers(cause.get(), faults, run) && follows(failure, faults, run),
            used,
            unknown);
      } else if (failure.unrecovered().isEmpty()) {
        unknown.add(failure.sentence().replaceAll("\\.$", ""));
      }
    }
    unknown.addAll(doubts(run.results()));
    boolean accepted = unknown.isEmpty() && !used.isEmpty();
    return new Answer(
        accepted,
        accepted
            ? used.stream().map(KnownFindings::words).toList()
            : findings.isEmpty() ? List.of() : List.copyOf(unknown));
  }

  /**
   * Returns why a run proves nothing beside its failure: without that it would be inconclusive. A
   * cluster that stays down leaves some doubts, but no check that broke or that missed messages.
   */
  private static List<String> doubts(Results results) {
    boolean down = !results.unrecovered().isEmpty();
    List<String> doubts = new ArrayList<>();
    results.doubts().stream()
        .filter(doubt -> !down || !OF_NODES_THAT_STAY_DOWN.contains(doubt.kind()))
        .forEach(doubt -> doubts.add(doubt.sentence()));
    for (CheckResult check : results.checks().values()) {
      if (!down && check.verdict() == Verdict.FAIL && check.doubt() != null) {
        doubts.add(check.check() + ": " + check.doubt());
      } else if (down
          && check.verdict() == Verdict.UNKNOWN
          && (check.operations() == 0 || !Causes.anomalies(check).isEmpty())) {
        doubts.add(check.check() + ": " + check.reason());
      }
    }
    return doubts.stream().map(sentence -> sentence.replaceAll("\\.$", "")).toList();
  }

  /** Looks for findings about one failure whose faults cover it; notes them, or the failure. */
  private void settle(
      StoredRun run,
      String failure,
      Predicate<KnownFinding> about,
      Predicate<Set<String>> covered,
      Set<KnownFinding> used,
      Set<String> unknown) {
    List<KnownFinding> fitting =
        findings.stream().filter(about).filter(finding -> run.of(finding.system())).toList();
    List<KnownFinding> valid =
        fitting.stream().filter(finding -> !today.isAfter(finding.expires())).toList();
    if (!valid.isEmpty() && covered.test(faults(valid))) {
      used.addAll(valid);
    } else if (!fitting.isEmpty() && covered.test(faults(fitting))) {
      fitting.stream()
          .filter(finding -> !valid.contains(finding))
          .forEach(
              finding ->
                  unknown.add(
                      "%s, whose known finding in line %d expired on %s"
                          .formatted(failure, finding.line(), finding.expires())));
    } else {
      unknown.add(failure);
    }
  }

  private static Set<String> faults(List<KnownFinding> findings) {
    Set<String> faults = new TreeSet<>();
    findings.forEach(finding -> faults.add(finding.fault()));
    return faults;
  }

  private static Set<String> faultsOf(StoredRun run) {
    Set<String> faults = new TreeSet<>();
    run.results().faults().stream().map(FaultRecord::fault).forEach(faults::add);
    return faults.isEmpty() ? Set.of(PolicyReader.NO_FAULT) : faults;
  }

  /** Returns the anomaly that the others of a failure follow from; empty where none is named. */
  private static Optional<AnomalyKind> cause(Failure failure) {
    return failure.anomalies().keySet().stream().min(Comparator.naturalOrder());
  }

  private static boolean covers(AnomalyKind kind, Set<String> faults, StoredRun run) {
    List<FaultRecord> injected = run.results().faults();
    // What no fault explains, such as a message still in a log, is known only where no other fault
    // acted.
    boolean alone =
        faults.containsAll(faultsOf(run))
            && (injected.isEmpty() || injected.stream().anyMatch(run.excuses()::disturbsBrokers));
    if (kind.causes().isEmpty() || injected.isEmpty()) {
      return alone;
    }
    List<CheckResult> failed = failed(run);

    return failed.stream().anyMatch(check -> found(check, kind) > 0)
        && failed.stream()
            .allMatch(
                check ->
                    explained(check, kind, named(faults, run))
                            + (alone ? check.counts().getOrDefault(kind.inLog(), 0L) : 0)
                        >= found(check, kind));
  }

  private static List<CheckResult> failed(StoredRun run) {
    return run.results().checks().values().stream()
        .filter(check -> check.verdict() == Verdict.FAIL)
        .toList();
  }

  /**
   * Returns whether everything that a failure counts beside its cause comes of the same faults, as
   * far as faults explain it. What is a mere detail of a loss needs no fault, unless another fault
   * that can take messages acted.
   */
  private static boolean follows(Failure failure, Set<String> faults, StoredRun run) {
    boolean alone =
        run.results().faults().stream()
            .filter(fault -> fault.traits().takes(LossCause.UNREPLICATED))
            .allMatch(fault -> faults.contains(fault.fault()));
    return failure.anomalies().keySet().stream()
        .allMatch(
            kind ->
                failed(run).stream()
                    .allMatch(
                        check ->
                            explained(check, kind, named(faults, run))
                                >= (alone || kind.causes().isEmpty()
                                    ? explained(check, kind, _ -> true)
                                    : found(check, kind))));
  }

  /** Matches faults of these names that left evidence and hit a broker or controller. */
  private static Predicate<Explanation.Candidate> named(Set<String> faults, StoredRun run) {
    return fault ->
        faults.contains(fault.fault())
            && fault
                .among(run.results().faults())
                .filter(run.excuses()::disturbsBrokers)
                .isPresent();
  }

  private static long explained(
      CheckResult check, AnomalyKind kind, Predicate<Explanation.Candidate> fault) {
    return check.explanations().stream()
        .filter(explanation -> explanation.anomaly() == kind)
        .filter(explanation -> explanation.holdsWith(fault))
        .mapToLong(Explanation::count)
        .sum();
  }

  private static long found(CheckResult check, AnomalyKind kind) {
    long listed = check.anomalies().stream().filter(anomaly -> anomaly.kind() == kind).count();
    return Math.max(check.count(kind), listed);
  }

  private static String words(KnownFinding finding) {
    List<String> failures = new ArrayList<>();
    finding.anomalies().stream().map(AnomalyKind::id).sorted().forEach(failures::add);
    if (finding.unrecovered()) {
      failures.add(PolicyReader.UNRECOVERED);
    }
    return "%s under %s (line %d, until %s): %s"
        .formatted(
            String.join(", ", failures),
            finding.fault(),
            finding.line(),
            finding.expires(),
            finding.reason());
  }
}
