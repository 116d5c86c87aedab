package org.ordeal.runner.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.availability.Availability;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.HistorySource;
import org.ordeal.history.Results;
import org.ordeal.history.Unavailability;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.verdict.HistoryJudgement;
import org.ordeal.verdict.Judgement;
import org.ordeal.verdict.WorkloadChecks;
import org.ordeal.verdict.promise.Excuses;

/** The end of a run: checks, verdict, results and reports, of however much is known. */
final class RunVerdict {

  /** Number of sends in a phase below which nothing can be said of it. */
  static final long FLOOR = 20;

  private final RunPlan plan;
  private final RunContext parts;
  private final RunDirectory run;
  private final Progress progress;
  private final RunFindings findings;
  private final long startMillis;

  RunVerdict(
      RunPlan plan,
      RunContext parts,
      RunDirectory run,
      Progress progress,
      RunFindings findings,
      long startMillis) {
    this.plan = plan;
    this.parts = parts;
    this.run = run;
    this.progress = progress;
    this.findings = findings;
    this.startMillis = startMillis;
  }

  /** Checks, judges, writes. */
  Results close() {
    progress.phase("check");
    Map<String, CheckResult> checks = new TreeMap<>();
    try {
      findings.merge(run, plan, startMillis);
      findings.compareWithCounters();
      findings.compareWithCapacity();
      if (findings.counts().invoked() > 0 || findings.doubts().isEmpty()) {
        checks.putAll(
            new WorkloadChecks(plan.workload().checks(), parts.checks())
                .judge(HistorySource.of(run.history()), CheckBudget.standard()));
      }
    } catch (IOException ours) {
      findings.doubt("The history could not be written: %s.".formatted(ours.getMessage()));
    }
    if (!checks.isEmpty() || !findings.doubts().isEmpty()) {
      // Beside other checks only: that a disk is one proves nothing of what runs on it.
      findings.proof().ifPresent(proof -> checks.put(proof.check(), proof));
    }
    findings.drainEnded();
    Results results = results(judge(checks));
    write(results);
    progress.phase("report");
    report();
    return results;
  }

  private Judgement judge(Map<String, CheckResult> checks) {
    return HistoryJudgement.of(
        HistorySource.of(run.history()),
        new HistoryJudgement.Known(
            Excuses.of(
                    plan.traits(), plan.spec().topology(), plan.promise(), plan.request().require())
                .with(plan.request().properties()),
            findings.faults(),
            findings.unrecovered(),
            findings.doubts()),
        checks,
        FLOOR);
  }

  /** Leaves what is known of a run that the machine could not carry out. */
  void abandon(ExitCode code) {
    List<Doubt> doubts = findings.doubts();
    String reason = String.join(" ", doubts.stream().map(Doubt::sentence).toList());
    Results judged = results(new Judgement(Verdict.UNKNOWN, reason, Map.of(), List.of(), doubts));
    write(
        new Results(
            judged.verdict(),
            code.number(),
            judged.reason(),
            judged.messages(),
            judged.unrecovered(),
            judged.unavailability(),
            judged.checks(),
            judged.faults(),
            judged.failures(),
            judged.doubts(),
            judged.notes()));
  }

  private void write(Results results) {
    try {
      Documents.write(run.results(), results);
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The results could not be written to %s: %s. Free some room, or give another --store. The verdict was %s: %s"
              .formatted(
                  run.results(), unwritable.getMessage(), results.verdict(), results.reason()),
          unwritable);
    }
  }

  private void report() {
    for (RunContext.ReportWriter report : parts.reports()) {
      try {
        report.write(run);
      } catch (IOException | RuntimeException failed) {
        progress.say("A report could not be written: %s".formatted(failed));
      }
    }
  }

  private Results results(Judgement judgement) {
    String reason = judgement.reason();
    if (judgement.verdict() == Verdict.FAIL && !findings.recoveryReasons().isEmpty()) {
      reason += " " + String.join(" ", findings.recoveryReasons());
    }
    return new Results(
        judgement.verdict(),
        judgement.verdict().exitCode(),
        reason,
        MessageTotals.of(judgement.checks(), findings.counts()),
        findings.unrecovered(),
        unavailability(),
        judgement.checks(),
        findings.faults(),
        judgement.failures(),
        judgement.doubts(),
        findings.notes());
  }

  private List<Unavailability> unavailability() {
    if (findings.counts().sendsAcknowledged() == 0) {
      return List.of();
    }
    try {
      return Availability.of(HistorySource.of(run.history())).unavailability();
    } catch (IOException | HistoryFormatException | IllegalArgumentException unreadable) {
      progress.say("Unavailability could not be measured: %s".formatted(unreadable.getMessage()));
      return List.of();
    }
  }
}
