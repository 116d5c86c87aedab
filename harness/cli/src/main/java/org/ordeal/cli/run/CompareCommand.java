package org.ordeal.cli.run;

import java.util.List;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.compare.PairedRuns;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal compare}: whether one system is slower than another. */
@Command(
    name = "compare",
    modelTransformer = CompareCommand.WithoutSystem.class,
    description = {
      "Runs two systems in turns under the same load and faults, and compares the latency of sends"
          + " and the longest outages.",
      "Exit code: 0 B is not slower; 1 it is, or one of its runs broke a promise; 2 the runs do not"
          + " decide: give more --pairs."
    },
    footer = "  ordeal compare rocketmq:5.1.0 rocketmq:5.5.0 --topology single --time 20s")
public final class CompareCommand extends Subcommand {

  private static final int FEWEST_PAIRS = 4;

  @Parameters(index = "0", paramLabel = "A", description = "System to compare with.")
  private String before;

  @Parameters(index = "1", paramLabel = "B", description = "System that may be slower.")
  private String after;

  @Option(
      names = "--workload",
      paramLabel = "WORKLOAD",
      defaultValue = "durability",
      description = "See 'ordeal help workloads'. Default: ${DEFAULT-VALUE}.")
  private String workload;

  @Option(
      names = "--pairs",
      paramLabel = "N",
      defaultValue = "5",
      description = "Runs of each system, at least 4. Default: ${DEFAULT-VALUE}.")
  private int pairs;

  @Option(
      names = "--margin",
      paramLabel = "FACTOR",
      defaultValue = "1.2",
      description =
          "Systems whose times differ by less than this factor are the same. Default:"
              + " ${DEFAULT-VALUE}.")
  private double margin;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the first pair. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Mixin private RunOptions options;

  /** Leaves out the option that the two arguments stand for. */
  static final class WithoutSystem implements CommandLine.IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      return command.remove(command.findOption("--system"));
    }
  }

  @Override
  public Integer call() {
    if (pairs < FEWEST_PAIRS) {
      throw new UsageException(
          "--pairs must be at least %d: fewer runs cannot decide.".formatted(FEWEST_PAIRS));
    }
    if (!(margin > 1)) {
      throw new UsageException("--margin must be above 1.");
    }
    PairedRuns runs = new PairedRuns(request(before), request(after), pairs, margin);
    Console console = Console.of(spec, false);
    options.likeness().forEach(console::say);
    RunPlan last = Trials.plan(runs.after());
    options
        .caveats(last, last.configuration().properties())
        .forEach(note -> console.say(note.sentence()));
    Trials trials = console.trials();
    // Downloads come first: Ctrl-C ends them at once, and no run is made in vain.
    List.of(runs.before(), runs.after()).forEach(trials::system);
    Invocation invocation = new Invocation(commandLine(), options.store);
    return console.interruptible(
        "The comparison was interrupted.", () -> runs.run(trials, invocation));
  }

  /** Returns the run of one system. Planning it checks the options. */
  private RunSpec request(String system) {
    options.tested.system = system;
    return Trials.plan(options.request(workload, seed)).request();
  }
}
