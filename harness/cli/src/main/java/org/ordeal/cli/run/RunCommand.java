package org.ordeal.cli.run;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.reproduce.KnownBugRuns;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Invocation;
import org.ordeal.verdict.findings.KnownBug;
import org.ordeal.verdict.findings.KnownDefects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal run}: one workload on one cluster under faults, to a verdict. */
@Command(
    name = "run",
    description = "Runs a workload under faults, and checks the guarantees.",
    footer = {
      "  ordeal run durability --faults kill,partition --time 60s --seed 1",
      "  ordeal run --system 5.5.1 --like conf/ --faults mixed",
      "  ordeal run --spec store/latest/spec.json"
    })
public final class RunCommand extends Subcommand {

  @Parameters(
      paramLabel = "WORKLOAD",
      arity = "0..1",
      description = "See 'ordeal help workloads'. Default: application.")
  private @Nullable String workload;

  @Mixin private RunOptions options;

  @Option(
      names = "--dry-run",
      description = "Print the schedule as JSON, in the format that --schedule reads, and exit.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      description = "Print every step, the settings, and the evidence for the verdict.")
  private boolean verbose;

  @Option(
      names = "--bug",
      paramLabel = "NAME",
      description =
          "Run a published bug (see 'ordeal help bugs'), or all, on a release that has it and on one"
              + " that has not, or on --system. Exit code: 0 the bug occurred, 1 the other release failed too, 2 it did not occur.")
  private @Nullable String bug;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "With --bug: runs of each release. Default: ${DEFAULT-VALUE}.")
  private int runs;

  private int knownBugs(String name) {
    for (ArgSpec argument : spec.commandLine().getParseResult().matchedArgs()) {
      String word =
          argument instanceof OptionSpec option ? option.longestName() : String.valueOf(workload);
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
            ? KnownDefects.bugs()
            : List.of(UsageException.named("bug", name, KnownDefects.bugs(), KnownBug::name));
    String system = given("--system") ? options.tested.system : null;
    Console console = Console.of(spec, false);
    return console.interruptible(
        "Interrupted.",
        new KnownBugRuns(
                bugs,
                system,
                runs,
                new Invocation(commandLine(), options.store.path()),
                console.testbed())
            ::run);
  }

  /**
   * Lets a run whose faults and time the user has left to us end after three minutes, or after five
   * with a broker that recovers more slowly. The last retries, the final reads and the judge take
   * the rest.
   */
  private @Nullable Instant roundsUntil(RunSpec request) {
    boolean chosen = Stream.of("--time", "--faults", "--spec", "--schedule").anyMatch(this::given);
    boolean reference = Systems.traits(request.system()).lineage() == Lineage.REFERENCE;
    return chosen ? null : Instant.now().plusSeconds(reference ? 135 : 235);
  }

  @Override
  public Integer call() {
    if (bug != null) {
      return knownBugs(bug);
    }
    refuse("needs --bug", "--runs");
    RunSpec request = options.request(workload);
    // A schedule on standard output is one that --schedule reads: nothing else goes there.
    Console console = Console.of(spec, json || dryRun).verbose(verbose);
    options.like.messages().forEach(console::log);
    Invocation invocation =
        new Invocation(commandLine(), options.store.path(), null, roundsUntil(request));
    SingleRun run = new SingleRun(console, request, invocation, options.like.notes());
    return dryRun ? run.dryRun() : run.run();
  }
}
