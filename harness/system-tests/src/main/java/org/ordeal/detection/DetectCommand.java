package org.ordeal.detection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.ordeal.campaigns.Testbed;
import org.ordeal.cli.PluginCommand;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.Version;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal dev detect}: how many seeded bugs are caught, and how many alarms are false. */
@Command(
    name = "detect",
    hidden = true,
    description = {
      "Measures whether Ordeal notices what is wrong: runs reference brokers with a known bug each,"
          + " and correct ones under difficult conditions.",
      "Needs a checkout of the repository. An interrupted benchmark continues when the same command"
          + " is called again.",
      "Exit code: 0 every bug was caught by an anomaly that names it, and no alarm was false; 1 a bug"
          + " survived or an alarm was false; 2 a bug was caught by other anomalies only, was never"
          + " reached, or its runs were inconclusive."
    },
    footer = {
      "  ordeal dev detect",
      "  ordeal dev detect ack-before-fsync stale-leader",
      "  ordeal dev detect --blind --time 10m"
    })
public final class DetectCommand extends Subcommand implements PluginCommand {

  private static final String INTERRUPTED =
      "The benchmark was interrupted; the same command continues it.";

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "Mutants and controls. Default: all.")
  private List<String> names = List.of();

  @Option(
      names = "--blind",
      description =
          "Know nothing of a mutant: try conformance, run, explore and further seeds of run and 'run log', all with"
              + " their defaults. Default: use the scenario that was written for it.")
  private boolean blind;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "Time for each mutant with --blind. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Largest number of directed runs of each; a bug that is caught is not run again. Default:"
              + " ${DEFAULT-VALUE}.")
  private int seeds;

  @Mixin private StoreOption store;

  @Override
  public Integer call() {
    if (seeds < 1 || !time.isPositive()) {
      throw new UsageException("--seeds must be at least 1, and --time more than 0.");
    }
    if (given(blind ? "--seeds" : "--time")) {
      throw new UsageException(
          "--blind is limited by --time, and a directed benchmark by --seeds.");
    }
    List<Subject> subjects =
        names.isEmpty()
            ? Subjects.all().stream().filter(subject -> !(blind && subject.control())).toList()
            : names.stream().map(Subjects::named).toList();
    if (blind && subjects.stream().anyMatch(Subject::control)) {
      throw new UsageException("A control is nothing but its scenario: run it without --blind.");
    }
    Console console = Console.of(spec, false);
    return console.interruptible(INTERRUPTED, () -> run(subjects, console));
  }

  private ExitCode run(List<Subject> subjects, Console console) {
    Path directory = store.directory(RunDirectory.DETECTION);
    Benchmark benchmark =
        new Benchmark(
            directory,
            () ->
                Testbed.harnessDigest()
                    + new ReferenceProvider().resolve("", console::log).digest(),
            new MutantRuns(new Invocation(commandLine(), directory.resolve("runs"))),
            console.testbed());
    BlindRuns steps = new BlindRuns(directory.resolve("runs"), console.testbed());
    List<Score> scores = new ArrayList<>();
    Mode mode = blind ? Mode.BLIND : Mode.DIRECTED;
    try {
      for (Subject subject : subjects) {
        scores.add(
            new Score(
                subject,
                blind ? benchmark.blind(subject, time, steps) : benchmark.of(subject, seeds)));
      }
    } catch (InterruptedException asked) {
      console.log(INTERRUPTED);
    }
    Path table = directory.resolve("detection-%s.md".formatted(mode.label()));
    Documents.saveText(
        table, "Measured by Ordeal %s.%n%n%s".formatted(Version.build(), Score.table(scores)));
    Documents.save(
        directory.resolve("detection-%s.json".formatted(mode.label())),
        scores.stream().flatMap(score -> score.trials().stream()).toList());
    if (blind) {
      List<Score> first =
          scores.stream()
              .map(one -> new Score(one.subject(), benchmark.firstTry(one.subject())))
              .toList();
      Documents.saveText(directory.resolve("first-try.md"), Score.table(first));
      console.log(
          "At their first try: %d of %d caught."
              .formatted(first.stream().filter(Score::good).count(), first.size()));
    }
    Predicate<Score> control = score -> score.subject().control();
    console.result(
        "%s: %d of %d mutants caught, %d of %d controls quiet. %s"
            .formatted(
                mode.label(),
                scores.stream().filter(control.negate()).filter(Score::good).count(),
                subjects.stream().filter(subject -> !subject.control()).count(),
                scores.stream().filter(control).filter(Score::good).count(),
                subjects.stream().filter(Subject::control).count(),
                table));
    return exitCode(scores, subjects.size());
  }

  private static ExitCode exitCode(List<Score> scores, int wanted) {
    List<DetectionOutcome> outcomes = scores.stream().map(Score::outcome).toList();
    if (outcomes.contains(DetectionOutcome.SURVIVED)
        || outcomes.contains(DetectionOutcome.FALSE_ALARM)) {
      return ExitCode.VIOLATED;
    }
    return scores.size() == wanted && scores.stream().allMatch(Score::good)
        ? ExitCode.PASS
        : ExitCode.INCONCLUSIVE;
  }
}
