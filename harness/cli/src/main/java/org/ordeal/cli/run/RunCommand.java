package org.ordeal.cli.run;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.KnownBug;
import org.ordeal.campaigns.reproduce.KnownBugRuns;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.live.manual.LiveServer;
import org.ordeal.live.manual.RunWatch;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import org.ordeal.workloads.ApplicationWorkload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal run}: one workload on one cluster under faults, to a verdict. */
@Command(
    name = "run",
    description = "Runs a workload under faults, and checks the promises.",
    footer = {
      "  ordeal run durability --faults kill,partition --time 60s --seed 1",
      "  ordeal run --system 5.5.1 --like conf/ --faults mixed",
      "  ordeal run --bug rocketmq-2706",
      "",
      "The same seed gives the same schedule and messages, but not the same interleaving."
    })
public final class RunCommand extends Subcommand {

  @Parameters(
      paramLabel = "WORKLOAD",
      arity = "0..1",
      defaultValue = ApplicationWorkload.NAME,
      description = "See 'ordeal help workloads'. Default: ${DEFAULT-VALUE}.")
  private String workload;

  @Mixin private RunOptions options;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed of the schedule and the messages. Default: a random one, which is printed.")
  private @Nullable Long seed;

  @Option(
      names = "--dry-run",
      description = "Print the schedule as JSON, in the format that --schedule reads, and exit.")
  private boolean dryRun;

  @Option(names = "--watch", description = "Serve a page on loopback that shows the run live.")
  private boolean watch;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Option(
      names = "--bug",
      paramLabel = "NAME",
      description =
          "Run a published bug (see 'ordeal help bugs'), or all, on a release that has it and on one"
              + " that has not, or on --system. Exit code: 0 the bug occurred, 1 the sound release failed too, 2 it did not occur.")
  private @Nullable String bug;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "With --bug: runs of each release. Default: ${DEFAULT-VALUE}.")
  private int runs;

  private int knownBugs(String name) {
    for (ArgSpec argument : spec.commandLine().getParseResult().matchedArgs()) {
      String word = argument instanceof OptionSpec option ? option.longestName() : workload;
      if (!List.of("--bug", "--runs", "--system", "--store").contains(word)) {
        throw new UsageException(
            "--bug and %s cannot be combined: the bug has its own run.".formatted(word));
      }
    }
    if (runs < 1) {
      throw new UsageException("--runs must be at least 1.");
    }
    List<KnownBug> bugs =
        name.equals("all")
            ? KnownBug.all()
            : List.of(UsageException.named("bug", name, KnownBug.all(), KnownBug::name));
    String system = given("--system") ? options.tested.system : null;
    Console console = Console.of(spec, false);
    return console.interruptible(
        "Interrupted.", new KnownBugRuns(bugs, system, runs, options.store, console.trials())::run);
  }

  @Override
  public Integer call() {
    if (bug != null) {
      return knownBugs(bug);
    }
    refuse("needs --bug", "--runs");
    RunPlan plan = Trials.plan(options.request(workload, seed));
    // A schedule on standard output is one that --schedule reads: nothing else goes there.
    Console console = Console.of(spec, json || dryRun);
    options.likeness().forEach(console::say);
    Invocation invocation = new Invocation(commandLine(), options.store);
    SingleRun run =
        new SingleRun(console, plan, invocation, settings -> options.caveats(plan, settings));
    if (dryRun) {
      return run.dryRun();
    }
    if (!watch) {
      return run.run(console.progress());
    }
    RunWatch watched = new RunWatch(console.progress());
    try (LiveServer page = LiveServer.start(watched, 0)) {
      console.say("live page " + page.address());
      return run.run(watched);
    }
  }
}
