package org.ordeal.cli.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.Candidate;
import org.ordeal.campaigns.reproduce.ClusterTrials;
import org.ordeal.campaigns.reproduce.KnownBug;
import org.ordeal.campaigns.reproduce.KnownBugRuns;
import org.ordeal.campaigns.reproduce.RecordedTrials;
import org.ordeal.campaigns.reproduce.Reproducer;
import org.ordeal.campaigns.reproduce.Reproduction;
import org.ordeal.campaigns.reproduce.ReproductionReport;
import org.ordeal.campaigns.reproduce.Signature;
import org.ordeal.campaigns.reproduce.Variants;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Series;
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
      "Finds the smallest schedule with which a failed run fails again, and measures how often.",
      "Writes repro.json (the schedule) and repro.md (the command and a JUnit test) into the run's"
          + " directory. An interrupted search continues when the same command is called again; a"
          + " longer --time continues one whose time was over.",
      "For a published bug of Apache RocketMQ, runs a release that has it and one that has not, and"
          + " adds the results to those in --store.",
      "Exit code: 0 the failure occurred again; 1 the release without the bug failed too; 2 the"
          + " failure did not occur, or the command was interrupted."
    },
    footer = {"  ordeal reproduce store/latest --time 30m", "  ordeal reproduce rocketmq-2706"})
public final class ReproduceCommand extends Subcommand {

  private static final String ALL_BUGS = "known-bugs";

  @Parameters(
      paramLabel = "RUN",
      description =
          "A run directory whose verdict is fail, the name of a published bug (see 'ordeal list"
              + " bugs'), or known-bugs for all of these.")
  private Path run;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "1h",
      description = "Time for all runs together. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "For published bugs: runs of each release. Default: ${DEFAULT-VALUE}.")
  private int runs;

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      description = "For published bugs: run this system only, such as a build of your own.")
  private @Nullable String system;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      description =
          "Where the run directories go. Default: repro-runs in the failed run's directory; store for published bugs.")
  private @Nullable Path store;

  @Mixin private SecretOptions secrets;

  @Override
  public Integer call() {
    Console console = Console.of(spec, false);
    List<KnownBug> bugs =
        KnownBug.all().stream()
            .filter(bug -> run.toString().equals(ALL_BUGS) || run.toString().equals(bug.name()))
            .toList();
    if (bugs.isEmpty()) {
      for (String option : List.of("--system", "--runs")) {
        if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
          throw new UsageException(
              "%s is for published bugs (see 'ordeal list bugs'): a run is repeated with its own system."
                  .formatted(option));
        }
      }
      return search(console);
    }
    if (runs < 1) {
      throw new UsageException("--runs must be at least 1.");
    }
    Path place = store == null ? Path.of("store") : store;
    return console.interruptible(
        "Interrupted.", new KnownBugRuns(bugs, system, runs, place, console.trials())::run);
  }

  private int search(Console console) {
    RunDirectory stored = RunDirectory.existing(run);
    Results failed = stored.readResults();
    if (failed.verdict() != Verdict.FAIL) {
      throw new UsageException(
          "%s did not fail (its verdict is %s), so there is nothing to reproduce."
              .formatted(run, failed.verdict().label()));
    }

    List<Results> rounds = Judge.of(stored).rounds(CheckBudget.standard());
    Schedule schedule = ScheduleFile.read(stored.executed());
    // Of a series, the first round that failed is enough: it began with a sound cluster.
    List<Integer> starts = new ArrayList<>();
    int begun = 0;
    for (Results round : rounds) {
      starts.add(begun);
      begun += round.faults().size();
    }
    int first = rounds.stream().map(Results::verdict).toList().indexOf(Verdict.FAIL);
    if (first >= 0 && begun == schedule.faults().size()) {
      failed = rounds.get(first);
      schedule = new Series(schedule, starts).round(first);
    }
    RunSpec request = secrets.repeat(stored, schedule);
    Invocation invocation =
        new Invocation(
            stored.info().origin().command(), store == null ? stored.file("repro-runs") : store);
    RunPlan plan = Trials.plan(request);
    console.seed(plan.schedule().seed(), plan.traits());
    Trials trials = console.trials();
    String build =
        Trials.harnessDigest()
            + trials.system(request).digest()
            + plan.needs()
                .upgradeTo()
                .map(other -> trials.system(request.withSystem(other)).digest())
                .orElse("");
    Signature signature = Signature.of(failed);
    console.say("Looks for the anomaly '%s'.".formatted(signature.worst()));
    RecordedTrials recorded =
        new RecordedTrials(
            stored.file("repro-runs.json"),
            build,
            new ClusterTrials(trials, request, invocation, signature));
    return console.interruptible(
        "The search was interrupted; the same command continues it.",
        () -> search(stored, plan, signature, recorded, console));
  }

  private ExitCode search(
      RunDirectory stored,
      RunPlan plan,
      Signature signature,
      RecordedTrials trials,
      Console console)
      throws InterruptedException {
    if (trials.unused() > 0) {
      console.say("Continues with the results of %d runs.".formatted(trials.unused()));
    }
    List<List<String>> groups = RunPlan.groups(plan.spec());
    Variants variants = new Variants(groups.size() > 1 ? List.of() : groups.getFirst());
    Reproduction found =
        new Reproducer(trials, variants, time, console::say).search(Candidate.of(plan));
    if (found.original().failures() == 0) {
      console.result(
          "The failure did not occur again in %d runs (95 %%: less than %.2f), %d more were inconclusive."
              .formatted(found.fresh().runs(), found.fresh().high(), found.inconclusive()));
      return ExitCode.INCONCLUSIVE;
    }
    ReproductionReport report = new ReproductionReport(plan.request(), signature, found);
    if (!found.complete()) {
      console.say("The search did not decide every step; a longer --time continues it.");
    }
    console.result(report.line());
    console.result(report.write(stored.path()).toString());
    return found.reproduced() ? ExitCode.PASS : ExitCode.INCONCLUSIVE;
  }
}
