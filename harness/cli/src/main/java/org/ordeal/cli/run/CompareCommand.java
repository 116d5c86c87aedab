package org.ordeal.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.compare.Comparison;
import org.ordeal.campaigns.compare.Ratio;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.options.RunOptions;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.Workloads;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
public final class CompareCommand implements Callable<Integer> {

  private static final int FEWEST_PAIRS = 4;

  @Parameters(index = "0", paramLabel = "A", description = "System to compare with.")
  private String before;

  @Parameters(index = "1", paramLabel = "B", description = "System that may be slower.")
  private String after;

  @Option(
      names = "--workload",
      paramLabel = "WORKLOAD",
      defaultValue = "durability",
      description = "See 'ordeal list workloads'. Default: ${DEFAULT-VALUE}.")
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

  @Spec private CommandSpec spec;

  /** Leaves out the option that the two arguments stand for. */
  static final class WithoutSystem implements CommandLine.IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      return command.remove(command.findOption("--system"));
    }
  }

  /**
   * A system and what its runs have shown so far.
   *
   * @param judged whether it is the one that may be slower
   */
  private record Contender(
      String name, boolean judged, SystemUnderTest system, List<RunCost> costs) {}

  @Override
  public Integer call() {
    if (pairs < FEWEST_PAIRS) {
      throw new UsageException(
          "--pairs must be at least %d: fewer runs cannot decide.".formatted(FEWEST_PAIRS));
    }
    if (!(margin > 1)) {
      throw new UsageException("--margin must be above 1.");
    }
    Systems.check(before);
    Systems.check(after);
    ClusterRuntime runtime = Runtimes.named(options.runtime);
    plan(before, seed, null, runtime);
    plan(after, seed, null, runtime);
    runtime
        .missing()
        .ifPresent(
            sentence -> {
              throw new EnvironmentException(sentence);
            });
    Console console = Console.of(spec, false);
    options.likeness().forEach(console::say);
    Contender first = contender(before, false, console);
    Contender second = contender(after, true, console);
    return new Runs(console)
        .interruptible(interruption -> compare(first, second, runtime, interruption, console))
        .number();
  }

  private static Contender contender(String name, boolean judged, Console console) {
    return new Contender(name, judged, Systems.resolve(name, console::say), new ArrayList<>());
  }

  /** Plans a run, which also checks the options. */
  private RunPlan plan(
      String system, long runSeed, @Nullable Integer rate, ClusterRuntime runtime) {
    options.tested.system = system;
    RunSpec request = options.request(workload, runSeed);
    if (rate != null) {
      request = request.withRate(rate);
    }
    RunPlan plan = RunPlan.of(request, Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
    Systems.outline(system).ifPresent(plan::check);
    return plan;
  }

  /**
   * Plans a run with the faults of its pair: as long as the system that reacts later needs them.
   */
  RunPlan paired(String system, long runSeed, @Nullable Integer rate, ClusterRuntime runtime) {
    RunPlan own = plan(system, runSeed, rate, runtime);
    Schedule other =
        plan(system.equals(before) ? after : before, runSeed, rate, runtime).schedule();
    return other.durationMillis() <= own.schedule().durationMillis()
        ? own
        : RunPlan.of(
            own.request().withSchedule(other),
            Workloads.all(),
            FaultCatalogue.ofClassPath(),
            runtime);
  }

  private ExitCode compare(
      Contender first,
      Contender second,
      ClusterRuntime runtime,
      Interruption interruption,
      Console console) {
    Integer rate = options.rate;
    boolean faults = false;
    boolean broken = false;
    boolean proven = true;
    for (int pair = 0; pair < pairs; pair++) {
      // In turns, so that neither always has the machine in the state that the other left.
      for (Contender next : pair % 2 == 0 ? List.of(first, second) : List.of(second, first)) {
        RunPlan plan = paired(next.name(), seed + pair, rate, runtime);
        RunOutcome outcome =
            Run.of(plan, runtime, next.system(), Progress.silent(), interruption)
                .execute(new Invocation(List.of("ordeal", "compare"), options.store));
        if (interruption.asked()) {
          console.say("The comparison was interrupted.");
          return ExitCode.INCONCLUSIVE;
        }
        faults |= !plan.schedule().faults().isEmpty();
        proven &= outcome.results().verdict() != Verdict.UNKNOWN;
        broken |= next.judged() && outcome.results().verdict() == Verdict.FAIL;
        RunCost cost = RunCost.of(outcome.directory(), outcome.results());
        next.costs().add(cost);
        console.say(line(next, cost, outcome));
        if (rate == null) {
          rate = outcome.directory().info().spec().load().rate();
          console.say("All further runs have its rate, %d operations a second.".formatted(rate));
        }
      }
    }
    Comparison comparison = Comparison.of(first.costs(), second.costs(), faults, margin);
    comparison.lines().forEach(console::result);
    console.result(
        "%s compared with %s: %s"
            .formatted(after, before, comparison.change().name().toLowerCase(Locale.ROOT)));
    if (!proven) {
      console.result("Not every run proved something, so the comparison does not either.");
    }
    return exitCode(comparison.change(), broken, proven);
  }

  /**
   * Returns the exit code.
   *
   * @param broken whether a run of the second system broke a promise
   * @param proven whether no run was inconclusive
   */
  static ExitCode exitCode(Ratio.Change change, boolean broken, boolean proven) {
    if (broken) {
      return ExitCode.BROKEN;
    }
    if (!proven || change == Ratio.Change.UNKNOWN) {
      return ExitCode.INCONCLUSIVE;
    }
    return change == Ratio.Change.SLOWER ? ExitCode.BROKEN : ExitCode.PASS;
  }

  private static String line(Contender of, RunCost cost, RunOutcome outcome) {
    Double latency = cost.sendP99Millis();
    return String.format(
        Locale.ROOT,
        "%s: 99 %% of sends within %s, longest outage %.1f s, %s, %s",
        of.name(),
        latency == null ? "an unknown time" : String.format(Locale.ROOT, "%.1f ms", latency),
        cost.outageMillis() / 1_000,
        outcome.results().verdict().name().toLowerCase(Locale.ROOT),
        outcome.directory().path());
  }
}
