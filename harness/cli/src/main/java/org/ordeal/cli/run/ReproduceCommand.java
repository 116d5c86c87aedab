package org.ordeal.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.reproduce.Candidate;
import org.ordeal.campaigns.reproduce.CandidateRuns;
import org.ordeal.campaigns.reproduce.Reproducer;
import org.ordeal.campaigns.reproduce.Reproduction;
import org.ordeal.campaigns.reproduce.ReproductionReport;
import org.ordeal.campaigns.reproduce.Signature;
import org.ordeal.campaigns.reproduce.Variants;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.OldStore;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.run.Invocation;
import org.ordeal.verdict.Judge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal reproduce}: the smallest schedule that fails as a run did, and how often. */
@Command(
    name = "reproduce",
    description = {
      "Repeats a failed run, and shrinks its schedule.",
      "Writes repro.json (for 'ordeal run --spec') and repro.md (how often it fails) into the run's"
          + " directory. The same command continues a search that was interrupted; a"
          + " longer --budget continues one whose time was over.",
      "Exit code: 0 the failure occurred again; 2 it did not, or the command was interrupted."
    },
    footer = "  ordeal reproduce store/latest --budget 30m")
public final class ReproduceCommand extends Subcommand {

  @Parameters(paramLabel = "RUN", description = "A run directory.")
  private Path run;

  @Option(
      names = "--budget",
      paramLabel = "DURATION",
      defaultValue = "1h",
      description = "Time for all runs of the search together. Default: ${DEFAULT-VALUE}.")
  private Duration budget;

  @Option(
      names = "--property",
      paramLabel = "NAME=VALUE",
      description =
          "A secret property that the run had and did not store; may be given several times.")
  private Map<String, String> secrets = Map.of();

  @Mixin private StoreOption store;

  @Override
  public Integer call() {

    return search(RunDirectory.existing(run), Console.of(spec, false));
  }

  /** Returns the specification of a stored run with its secrets and a schedule. */
  private RunSpec repeat(RunDirectory recorded, Schedule schedule) {
    RunSpec stored = recorded.info().spec();
    Map<String, String> properties = new TreeMap<>(stored.cluster().properties());
    secrets.forEach(
        (name, value) -> {
          if (!Secrets.isSecret(name) || properties.put(name, value) == null) {
            throw new UsageException(
                "%s is no secret property of %s, and a repetition changes nothing else."
                    .formatted(name, recorded.path()));
          }
        });
    RunSpec again = stored.withCluster(stored.cluster().withProperties(properties));
    return OldStore.asIn(recorded.info(), again.withSchedule(schedule), schedule);
  }

  private int search(RunDirectory stored, Console console) {
    Results failed = stored.readResults();
    if (failed.verdict() != Verdict.FAIL) {
      throw new UsageException(
          "%s did not fail (its verdict is %s), so there is nothing to reproduce; 'ordeal run --spec %1$s' repeats it."
              .formatted(run, failed.verdict().label()));
    }

    List<Results> rounds = Judge.of(stored).rounds(CheckBudget.standard());
    Schedule schedule = ScheduleFile.read(stored.executed());
    // Of a series, the first round that failed is enough: it began with a healthy cluster.
    List<Integer> starts = new ArrayList<>();
    int begun = 0;
    for (Results round : rounds) {
      starts.add(begun);
      begun += round.faults().size();
    }
    boolean harmless = failed.failedOnlyByKnownExposure();
    int first =
        rounds.stream()
            .map(
                one ->
                    one.verdict() == Verdict.FAIL && (harmless || !one.failedOnlyByKnownExposure()))
            .toList()
            .indexOf(true);
    if (first >= 0 && begun == schedule.faults().size()) {
      failed = rounds.get(first);
      schedule = Timetable.of(schedule, starts).alone(first);
    }
    RunSpec request = repeat(stored, schedule);
    Invocation invocation =
        new Invocation(
            stored.info().origin().command(),
            given("--store") ? store.path() : stored.file("repro-runs"));
    RunPlan plan = Testbed.plan(request);
    console.seed(plan.schedule().seed(), plan.traits());
    Testbed testbed = console.testbed();
    String build =
        Testbed.harnessDigest()
            + testbed.system(request).digest()
            + plan.needs()
                .upgradeTo()
                .map(other -> testbed.system(request.withSystem(other)).digest())
                .orElse("");
    Signature signature = Signature.of(failed);
    console.log("Looks for the anomaly '%s'.".formatted(signature.worst()));
    CandidateRuns recorded =
        new CandidateRuns(
            testbed,
            request,
            one -> signature.job(one, invocation, console),
            stored.file("repro-results"),
            build);
    return console.interruptible(
        "The search was interrupted; the same command continues it.",
        () -> search(stored, plan, signature, recorded, console));
  }

  private ExitCode search(
      RunDirectory stored, RunPlan plan, Signature signature, CandidateRuns runs, Console console)
      throws InterruptedException {

    Variants variants = new Variants(plan.request());
    Reproduction found =
        new Reproducer(runs, variants, budget, console::log).search(Candidate.of(plan));
    if (found.original().failures() == 0) {
      console.result(
          "The failure did not occur again in %d runs; with 95 %% confidence, its probability is below %.2f. %d more runs were unknown."
              .formatted(found.fresh().runs(), found.fresh().high(), found.inconclusive()));
      return ExitCode.INCONCLUSIVE;
    }
    ReproductionReport report = new ReproductionReport(plan.request(), signature, found);
    if (!found.complete()) {
      console.log("The search did not decide every step; a longer --budget continues it.");
    }
    console.result(report.line());
    console.result(report.write(stored.path()).toString());
    return found.reproduced() ? ExitCode.PASS : ExitCode.INCONCLUSIVE;
  }
}
