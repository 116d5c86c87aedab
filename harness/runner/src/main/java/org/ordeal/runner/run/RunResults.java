package org.ordeal.runner.run;

import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.findings.Labeller;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.LostMessages;
import org.ordeal.reports.ReportWriter;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.Judge.Judgement;

/**
 * The end of a run or an audit, in two steps: it stores history and evidence; then it asks the
 * {@link Judge}, and writes results, reports and the seal.
 *
 * @param checks every check there is, by name
 * @param reports each is written on its own: one that fails does not stop the next
 */
public record RunResults(
    RunDirectory run,
    Map<String, HistoryCheck> checks,
    List<ReportStep> reports,
    Progress progress) {

  /** The reports that every run gets. */
  public static final List<ReportStep> REPORTS =
      List.of(RunResults::listLosses, ReportWriter::write, (run, _) -> ReportWriter.writeXml(run));

  /** Writes one report of a finished run into its directory. */
  @FunctionalInterface
  public interface ReportStep {
    void write(Path run, HistorySource history) throws IOException;
  }

  /** Names every lost message. Results have only examples, so the judge is asked again. */
  private static void listLosses(Path directory, HistorySource source) throws IOException {
    RunDirectory run = new RunDirectory(directory);
    Results results = run.readResults();
    if (results.missingMessages() > 0 && Files.exists(run.history())) {
      History history = History.of(source);
      Judge judge = Judge.of(run, HistoryChecks.byName(), history);
      LostMessages.of(results, judge.anomalies(CheckBudget.standard()), history).write(directory);
    }
  }

  /** Returns the end of a run with the checks on the class path and all reports. */
  public static RunResults of(RunDirectory run, Progress progress) {
    return new RunResults(run, HistoryChecks.byName(), REPORTS, progress);
  }

  /**
   * Judges the run, complete or not, and stores the results.
   *
   * @throws EnvironmentException where the directory cannot be written
   */
  public RunOutcome conclude(HistoryFile history, RunEvidence seen) {
    progress.phase("check");
    store(history, seen);
    return judgeAndSeal();
  }

  /**
   * Judges what {@link #store} has left in the directory, and writes results, reports and seal.
   *
   * @throws EnvironmentException where the directory cannot be written
   */
  public RunOutcome judgeAndSeal() {
    HistorySource decoded = decode();
    Judgement judgement = judge(decoded);
    Results results = judgement.results();
    write(results);
    progress.phase("report");
    for (ReportStep report : reports) {
      try {
        report.write(run.path(), decoded);
      } catch (IOException | RuntimeException failed) {
        progress.log("A report could not be written: %s".formatted(failed));
      }
    }
    seal(judgement);
    return new RunOutcome(run, results, ExitCode.of(results.verdict()));
  }

  /** Stores what is known of a run that the machine could not execute. */
  void abandon(HistoryFile history, RunEvidence seen, ExitCode code) {
    store(history, seen);
    Judgement judgement = judge(decode());
    write(judgement.results().withExitCode(code.number()));
    seal(judgement);
  }

  /**
   * Writes history and evidence.
   *
   * @throws EnvironmentException where the directory cannot be written
   */
  public void store(HistoryFile history, RunEvidence seen) {
    RunEvidence evidence;
    try {
      evidence = history.write(run, run.info().reachedSteadyState()).addTo(seen);
    } catch (IOException | UncheckedIOException ours) {
      String why = "The history could not be written: %s.".formatted(ours.getMessage());
      evidence = seen.with(new InconclusiveReason(INCOMPLETE_HISTORY, why));
    }
    try {
      run.write(evidence);
    } catch (IOException unwritable) {
      throw unwritable("evidence", unwritable, "");
    }
  }

  /** Decodes the history once for the judge and the reports. */
  private HistorySource decode() {
    HistorySource file = HistorySource.of(run.history());
    try {
      return History.of(file);
    } catch (IOException | HistoryFormatException unreadable) {
      return file; // The judge says why, and the report shows the readable part.
    }
  }

  private Judgement judge(HistorySource history) {
    Judge judge = Judge.of(run, checks, history);
    Judgement judged = judge.judgeStages(CheckBudget.standard());
    return new Judgement(Labeller.of(judge).label(judged.results()), judged.stages());
  }

  private void seal(Judgement judgement) {
    try {
      run.seal(judgement.results().verdict(), judgement.stages());
    } catch (IOException unwritable) {
      throw unwritable("seal", unwritable, "");
    }
  }

  private void write(Results results) {
    try {
      Documents.write(run.results(), results);
    } catch (IOException unwritable) {
      String verdict = " The verdict was %s: %s".formatted(results.verdict(), results.reason());
      throw unwritable("results", unwritable, verdict);
    }
  }

  private EnvironmentException unwritable(String what, IOException cause, String more) {
    return new EnvironmentException(
        "The %s could not be written to %s: %s. Free some room, or give another --store.%s"
            .formatted(what, run.path(), cause.getMessage(), more),
        cause);
  }
}
