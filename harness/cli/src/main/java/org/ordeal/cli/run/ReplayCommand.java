package org.ordeal.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.campaigns.Trials;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.history.Note;
import org.ordeal.history.Schedule;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.run.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal replay}: the executed schedule of a run, once more. */
@Command(
    name = "replay",
    description = {
      "Repeats a run with the faults that were injected.",
      "System, topology and seed are the same. Each fault follows the same event at the same"
          + " distance and hits the nodes that now have the same roles. The interleaving differs."
    },
    footer = "  ordeal replay store/latest")
public final class ReplayCommand extends Subcommand {

  @Parameters(paramLabel = "RUN", description = "A run directory.")
  private Path run;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Where the new run directory goes. Default: ${DEFAULT-VALUE}.")
  private Path store;

  /** Ways to read the node names of an executed schedule. */
  enum Binding {
    ROLES,
    NODES
  }

  @Option(
      names = "--as",
      paramLabel = "roles|nodes",
      defaultValue = "roles",
      description =
          "Targets of the faults: roles (the present leader in place of the former one) or nodes"
              + " (the same names). Default: ${DEFAULT-VALUE}.")
  private Binding as;

  @Option(names = "--dry-run", description = "Print the schedule as JSON and exit.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Mixin private SecretOptions secrets;

  @Override
  public Integer call() {
    RunDirectory stored = RunDirectory.existing(run);
    Schedule executed = ScheduleFile.read(stored.executed());
    if (as == Binding.NODES) {
      executed =
          new Schedule(
              executed.seed(),
              executed.durationMillis(),
              executed.faults().stream().map(Schedule.Entry::byName).toList());
    }
    RunPlan plan = Trials.plan(secrets.repeat(stored, executed));
    Console console = Console.of(spec, json || dryRun);

    Invocation invocation = new Invocation(commandLine(), store);
    SingleRun replay = new SingleRun(console, plan, invocation, _ -> caveats(stored));
    return dryRun ? replay.dryRun() : replay.run(console.progress());
  }

  /** Returns the caveats of the recorded run, whose cluster the replay shares. */
  private static List<Note> caveats(RunDirectory stored) {
    return Files.exists(stored.results())
        ? stored.readResults().notes().stream()
            .filter(note -> note.kind() == Note.Kind.UNLIKE_FILES)
            .toList()
        : List.of();
  }
}
