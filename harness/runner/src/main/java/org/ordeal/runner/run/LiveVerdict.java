package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.availability.Availability;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.HistorySource;
import org.ordeal.history.Note;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.history.Unavailability;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.HistoryJudgement;
import org.ordeal.verdict.Judgement;
import org.ordeal.verdict.WorkloadChecks;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.verdict.promise.Excuses;

/**
 * Judges what clients recorded on a cluster that the harness did not start, and stores it as every
 * run is stored: history, results and reports.
 *
 * @param load what clients did
 * @param events of others, in order of time
 * @param seen what is known beside the history
 * @param checks names of the checks that must hold
 * @param excuses findings that break no promise
 */
public record LiveVerdict(
    Load load, Iterable<Operation> events, Seen seen, List<String> checks, Excuses excuses) {

  /** Name in {@code run.json} of the runtime of a cluster that the harness did not start. */
  public static final String RUNTIME = "live";

  /** Option in {@code run.json} that names the checks of such a run. */
  public static final String CHECKS = "checks";

  public LiveVerdict {
    checks = List.copyOf(checks);
  }

  /**
   * Load of the clients.
   *
   * @param clients directories of their operation logs
   * @param startMillis start of the run, in milliseconds since 1970
   * @param endNanos when the load had ended; later operations are the drain's
   * @param acknowledged sends that the clients counted as acknowledged
   */
  public record Load(List<Path> clients, long startMillis, long endNanos, long acknowledged) {

    public Load {
      clients = List.copyOf(clients);
    }
  }

  /**
   * Evidence beside the history.
   *
   * @param faults everything that happened to the cluster, in order
   * @param doubts reasons why the run proves nothing
   * @param notes observations that decide nothing
   */
  public record Seen(List<FaultRecord> faults, List<Doubt> doubts, List<Note> notes) {

    public Seen {
      faults = List.copyOf(faults);
      doubts = List.copyOf(doubts);
      notes = List.copyOf(notes);
    }
  }

  /**
   * Checks, judges, and writes everything into the run's directory.
   *
   * @throws IOException where the directory cannot be written
   */
  public RunOutcome close(RunDirectory run, Progress progress) throws IOException {
    progress.phase("check");
    List<Doubt> doubts = new ArrayList<>(seen.doubts());
    List<Note> notes = new ArrayList<>(seen.notes());
    HistoryFile.Counts counts =
        HistoryFile.write(
            run,
            load.clients(),
            events,
            Phases.of(seen.faults(), load.endNanos()),
            load.endNanos(),
            load.startMillis());
    if (counts.sendsAcknowledged() < load.acknowledged()) {
      doubts.add(
          new Doubt(
              Doubt.Kind.INCOMPLETE_HISTORY,
              "The history has %d acknowledged sends, and the clients had counted %d: some were not recorded."
                  .formatted(counts.sendsAcknowledged(), load.acknowledged())));
    }
    Saturation saturation = new Saturation(counts.medianMillisBefore());
    if (saturation.doubted()) {
      doubts.add(new Doubt(Doubt.Kind.SATURATED, saturation.sentence()));
    } else if (saturation.noted()) {
      notes.add(new Note(Note.Kind.SATURATED, saturation.sentence()));
    }
    HistorySource history = HistorySource.of(run.history());
    Map<String, CheckResult> found =
        new TreeMap<>(
            new WorkloadChecks(checks, HistoryChecks.byName())
                .judge(history, CheckBudget.standard()));
    Judgement judgement =
        HistoryJudgement.of(
            history,
            new HistoryJudgement.Known(excuses, seen.faults(), List.of(), doubts),
            found,
            RunVerdict.FLOOR);
    Results results =
        new Results(
            judgement.verdict(),
            judgement.verdict().exitCode(),
            judgement.reason(),
            MessageTotals.of(judgement.checks(), counts),
            List.of(),
            counts.sendsAcknowledged() == 0 ? List.of() : unavailability(history),
            judgement.checks(),
            seen.faults(),
            judgement.failures(),
            judgement.doubts(),
            notes);
    Documents.write(run.results(), results);
    progress.phase("report");
    for (RunContext.ReportWriter report : Reporting.all()) {
      try {
        report.write(run);
      } catch (IOException | RuntimeException failed) {
        progress.say("A report could not be written: %s".formatted(failed));
      }
    }
    return new RunOutcome(run, results, ExitCode.of(results.verdict()));
  }

  private static List<Unavailability> unavailability(HistorySource history) throws IOException {
    return Availability.of(history).unavailability();
  }
}
